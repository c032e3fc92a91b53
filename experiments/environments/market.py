"""The environment of markets: learners submit the sealed orders of some traders, and one step is one period."""

from collections.abc import Mapping, Sequence
from math import nan
from typing import Any, ClassVar

import numpy as np
from gymnasium.spaces import Box, Discrete, MultiDiscrete
from numpy.typing import NDArray
from pettingzoo import ParallelEnv

from ...agents.language.speaker import InvalidAnswers
from ...core.errors import InputError, quote_value
from ...models.catalogue.market import Market
from ...models.market.judge import select_honoured_deals
from ...models.market.scenario import MarketScenario
from ...models.market.sealed import require_sealed_bids
from ...models.seeds import Seed
from ..storage.packet import status_of
from ._episodes import Episodes, checked_seats

__all__ = ["MarketEnvironment"]

Seen = dict[str, NDArray[np.float32]]


class MarketEnvironment(Episodes[MarketScenario], ParallelEnv):  # type: ignore[misc]  # the types of PettingZoo are not read
    """A market with sealed bids or a call auction. ``docs/learning.md`` defines the observations and actions."""

    model: Market
    metadata: ClassVar[dict[str, Any]] = {"name": "accord_market_v0", "render_modes": []}

    def __init__(self, seats: Sequence[int], **parameters: Any) -> None:
        super().__init__(seats, **parameters)
        stages = self.model.schedules.stages
        self._units = max(len(units) for stage in stages for units in (*stage.values, *stage.costs))
        self._prices = low, high = self.model.widest_range
        count = round(high - low) + 2
        tick, units = self.scenario.tick, self._units
        signals = [signal for stage in stages for buyer in stage.signals for signal in buyer]
        amounts = [0, stages[-1].low, stages[-1].high + self.scenario.tax, *signals]
        least, most = min(amounts) - tick, max(amounts) + tick  # values and costs are rounded to ticks
        self._lowest = np.array([0, 0, 0, units * least, 0, *[least] * units], dtype=np.float32)
        self._highest = np.array([1, 1, units, units * most, units, *[most] * units], dtype=np.float32)
        self.observation_spaces = {name: Box(self._lowest, self._highest) for name in self._nodes}
        self.action_spaces = {
            name: Discrete(count) if self._units == 1 else MultiDiscrete([count] * self._units)
            for name in self._nodes
        }

    def _seated(
        self, seats: Sequence[int], parameters: dict[str, Any]
    ) -> tuple[MarketScenario, list[int], list[int]]:
        scenario = Market.Scenario(**parameters)
        require_sealed_bids(scenario.institution)
        # a language model as a conduct would be asked for its claims at once
        self._quiet = scenario.but(conduct="honest") if scenario.conduct.needs_briefing else scenario
        self.model = Market(self._quiet, rng=Seed.of(0))
        nodes = checked_seats(seats, self.model.network.n)
        return scenario, nodes, [node for node in range(self.model.network.n) if node not in nodes]

    def _behaviour(self, node: int) -> dict[str, Any]:
        model, scenario = self.model, self.model.scenario
        is_drawn = scenario.network is not None  # a node can then have another trader in each episode
        name = model.network.node_labels[node]
        if name in scenario.traders.by_name and not (is_drawn and model.schedules.names):
            return {f"traders.{name}": scenario.traders.by_name[name]}
        settings = {}
        for buys in (True, False) if is_drawn and scenario.roles is None else (model.session.buys[node],):
            setting = "trader" if buys or scenario.sellers is None else "sellers"
            settings[setting] = getattr(scenario, setting)
            if (
                scenario.mix.shares
                and scenario.does_mix_apply_to_each_side(model.schedules)[0 if buys else 1]
            ):
                settings["mix"] = scenario.mix
        return settings

    def reset(self, seed: int | None = None, options: Any = None) -> tuple[Seen, dict[str, Any]]:
        """Start an episode. Return the first observations and the infos."""
        first, self._stop = self._next_episode(seed), dict[str, str]()
        try:
            self.model = Market(self.scenario, rng=first)
            self._look()
        except InvalidAnswers as error:  # the first step ends the episode, because PettingZoo needs a step
            self.model, self._stop = Market(self._quiet, rng=first), {"ending": status_of(error).value}
            self._look()
        return {name: self.observe(name) for name in self.agents}, {name: {} for name in self.agents}

    def observe(self, agent: str) -> NDArray[np.float32]:
        """Return what a learner knows before the next period."""
        return np.minimum(np.maximum(self._seen[agent], self._lowest), self._highest)

    def step(self, actions: Mapping[str, Any]) -> tuple[Any, ...]:
        """Hold a period. Return the observations, rewards, terminations, truncations and infos."""
        model, names = self.model, self.agents
        if not names:
            raise InputError("no episode is running", "call env.reset() first")
        if not isinstance(actions, Mapping) or actions.keys() != set(names):
            raise InputError(
                f"actions={quote_value(actions)}: give a dict with one action for each of {names}"
            )
        rewards = dict.fromkeys(names, 0.0)
        try:
            if not self._stop:
                orders = {node: self._order(name, actions[name]) for name, node in self._nodes.items()}
                model.submit_sealed(orders)
                model.step()
                gains = model.session.accounts.latest
                rewards = {name: float(gains[node]) for name, node in self._nodes.items()}
                self._look()
        except InvalidAnswers as error:
            self._stop = {"ending": status_of(error).value}
        is_over = model.clock == self.scenario.periods and not self._stop
        self.agents = names if model.running and not self._stop else []
        ended = dict.fromkeys(names, is_over), dict.fromkeys(names, not (self.agents or is_over))
        seen = {name: self.observe(name) for name in names}
        return seen, rewards, *ended, {name: dict(self._stop) for name in names}

    def _order(self, name: str, action: Any) -> list[float]:
        """Return the price of each unit that an action stands for."""
        session, space = self.model.session, self.action_spaces[name]
        numbers = np.asarray(action)
        if numbers.dtype.kind not in "iu" or not space.contains(numbers.astype(np.int64)):
            raise InputError(f"{name} got the action {quote_value(action)}", f"use an action of {space}")
        own = numbers.ravel().tolist()[: len(session.claims[self._nodes[name]])]
        return [(self._prices[0] + number - 1) * session.tick if number else nan for number in own]

    def _look(self) -> None:
        """Store what each learner knows before the next period."""
        model, session, seen = self.model, self.model.session, {}
        deals = select_honoured_deals(model.period(model.clock)) if model.clock else []
        units = model.upcoming_units() if model.running else [[]] * model.network.n
        if model.widest_range != self._prices or max(map(len, units)) > self._units:
            raise InputError(
                f"valuation={self.scenario.valuation} draws the number of units or the permitted prices, but an "
                "environment has fixed actions",
                "use another valuation, or Market.submit_sealed",
            )
        for name, node in self._nodes.items():
            paid, own = [deal.outcome for deal in deals if node in deal.parties], units[node]
            state = model.clock / self.scenario.periods, session.buys[node], len(paid), sum(paid), len(own)
            seen[name] = np.array([*state, *own, *[0] * (self._units - len(own))], dtype=np.float32)
        self._seen: Seen = seen
