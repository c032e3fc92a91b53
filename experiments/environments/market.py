"""The environment of markets: learners submit the sealed orders of some traders, and one step is one period."""

from collections.abc import Mapping, Sequence
from math import nan
from typing import Any, ClassVar
from warnings import warn

import numpy as np
from gymnasium.spaces import Box, Discrete, MultiDiscrete
from numpy.typing import NDArray
from pettingzoo import ParallelEnv

from ...agents.errors import InputError, quoted
from ...models.catalogue.market import Market
from ...models.market.judge import kept
from ...models.market.sealed import require_sealed
from ...models.seeds import Seed
from . import checked_seats

__all__ = ["MarketEnvironment"]

Seen = dict[str, NDArray[np.float32]]


class MarketEnvironment(ParallelEnv):  # type: ignore[misc]  # the types of PettingZoo are not read
    """A market with sealed bids or a call auction. ``docs/learning.md`` defines the observations and actions.

    The reward is the trader's true gain in the period. ``reset(seed=s)`` starts replicate 0 of the seed s, and each
    ``reset()`` starts the next replicate. Unless `placement` is given, the traitors take the last other seats.

    Parameters
    ----------
    seats
        The nodes of the learners. Their agents have the names party_0, party_1, and so on.
    **parameters
        The parameters of `Market`.

    Attributes
    ----------
    model : Market
        The run of the current episode.
    """

    metadata: ClassVar[dict[str, Any]] = {"name": "accord_market_v0", "render_modes": []}
    render_mode = None

    def __init__(self, seats: Sequence[int], **parameters: Any) -> None:
        scenario = Market.Scenario(**parameters)
        require_sealed(scenario.institution)
        self.model = Market(scenario, rng=Seed.of(0))
        nodes = checked_seats(seats, self.model.network.n)
        others = [node for node in range(self.model.network.n) if node not in nodes]
        if "placement" not in parameters and 0 < len(self.model.traitors) <= len(others):
            scenario = scenario.but(placement=f"given(nodes={others[-len(self.model.traitors) :]})")
        for warning in scenario.setting_warnings():
            warn(warning, stacklevel=3)
        self.scenario, self._seed = scenario, Seed.of(None)
        self._nodes = {f"party_{node}": node for node in nodes}
        self.possible_agents = list(self._nodes)
        self.agents: list[str] = []
        stages = self.model.schedules.stages
        self._units = max(len(units) for stage in stages for units in (*stage.values, *stage.costs))
        self._prices = low, high = self.model.widest_range
        count = round(high - low) + 2
        self.observation_spaces = {name: Box(-np.inf, np.inf, (5 + self._units,)) for name in self._nodes}
        self.action_spaces = {
            name: Discrete(count) if self._units == 1 else MultiDiscrete([count] * self._units)
            for name in self._nodes
        }

    def observation_space(self, agent: str) -> Any:
        """Return the space of the time, the side, the latest deals and the units."""
        return self.observation_spaces[agent]

    def action_space(self, agent: str) -> Any:
        """Return the space of the actions."""
        return self.action_spaces[agent]

    def reset(self, seed: int | None = None, options: Any = None) -> tuple[Seen, dict[str, Any]]:
        """Start an episode. Return the first observations and the infos."""
        first = self._seed if seed is None else Seed.of(seed)
        self._seed = Seed.of(first.number, first.replicate + 1)
        self.model = Market(self.scenario, rng=first)
        self.agents = list(self.possible_agents)
        return self._observed(), {name: {} for name in self.agents}

    def step(self, actions: Mapping[str, Any]) -> tuple[Any, ...]:
        """Hold a period. Return the observations, rewards, terminations, truncations and infos."""
        model, names = self.model, self.agents
        if not names:
            raise InputError("no episode is running; call env.reset() first")
        if not isinstance(actions, Mapping) or actions.keys() != set(names):
            raise InputError(f"actions={quoted(actions)}: give a dict with one action for each of {names}")
        model.submit_sealed({node: self._order(name, actions[name]) for name, node in self._nodes.items()})
        model.step()
        rewards = {name: float(model.session.accounts.latest[node]) for name, node in self._nodes.items()}
        is_over = model.clock == self.scenario.periods
        self.agents = names if model.running else []
        ended = dict.fromkeys(names, is_over), dict.fromkeys(names, not (model.running or is_over))
        return self._observed(), rewards, *ended, {name: {} for name in names}

    def _order(self, name: str, action: Any) -> list[float]:
        """Return the price of each unit that an action stands for."""
        session, space = self.model.session, self.action_spaces[name]
        numbers = np.asarray(action)
        if numbers.dtype.kind not in "iu" or not space.contains(numbers.astype(np.int64)):
            raise InputError(f"{name} got the action {quoted(action)}; use an action of {space}")
        own = numbers.ravel().tolist()[: len(session.claims[self._nodes[name]])]
        return [(self._prices[0] + each - 1) * session.tick if each else nan for each in own]

    def _observed(self) -> Seen:
        """Return what each learner knows before the next period."""
        model, session, seen = self.model, self.model.session, {}
        deals = kept(model.period(model.clock)) if model.clock else []
        units = model.upcoming_units() if model.running else [[]] * model.network.n
        if model.widest_range != self._prices or max(map(len, units)) > self._units:
            raise InputError(
                f"valuation={self.scenario.valuation} draws the number of units or the permitted prices, but an "
                "environment has fixed actions; use another valuation, or Market.submit_sealed"
            )
        for name, node in self._nodes.items():
            paid, own = [deal.outcome for deal in deals if node in deal.parties], units[node]
            state = model.clock / self.scenario.periods, session.buys[node], len(paid), sum(paid), len(own)
            seen[name] = np.array([*state, *own, *[0] * (self._units - len(own))], dtype=np.float32)
        return seen

    def render(self) -> None:
        """Draw nothing. ``env.model.plot()`` draws the episode."""
