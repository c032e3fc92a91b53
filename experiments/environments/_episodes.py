"""Episodes: the seats, seeds and pools that all environments have."""

from abc import ABC, abstractmethod
from collections.abc import Sequence
from contextlib import suppress
from itertools import product
from typing import Any

import numpy as np

from ...core.by_party import PerParty
from ...core.errors import InputError, NoEffectWarning, quote_value
from ...core.user_line import warn_at_user_line
from ...models.placements.given import Given
from ...models.seeds import Purpose, Seed
lazy from ...models.catalogue.market import Market
lazy from ...models.catalogue.negotiation import Negotiation
lazy from ...models.deals.base import DealingScenario

__all__ = ["Episodes", "checked_seats"]


def checked_seats(seats: Any, parties: int) -> list[int]:
    """Return the seats in ascending order, or raise InputError unless they are different nodes of the model."""
    given = list(seats) if hasattr(seats, "__iter__") else []
    nodes = [node for node in range(parties) if node in given]
    if not nodes or len(nodes) != len(given):
        raise InputError(
            f"seats={quote_value(seats)} must list different nodes from 0 to {parties - 1}",
            "use a list such as [0]",
        )
    return nodes


def _pool(name: str, given: Any) -> list[tuple[str, Any]]:
    """Return the name of a parameter with each value that an episode can draw."""
    is_pool = name in ("rivals", "tactic", "domain") and isinstance(given, list | tuple) and bool(given)
    with suppress(TypeError, ValueError, OverflowError):  # rows of numbers are one domain
        is_pool = is_pool and np.asarray(given, dtype=float).ndim != 2
    return [(name, value) for value in (given if is_pool else [given])]


class Episodes[ScenarioT: DealingScenario](ABC):
    """Base of the environments, with the arguments of `environment`. `model` is the run of the current episode.

    ``reset(seed=s)`` starts replicate 0 of the seed s, and each ``reset()`` starts the next replicate. Unless
    `placement` is given, the traitors take the last other seats.
    """

    render_mode = None
    model: Market | Negotiation
    scenario: ScenarioT
    observation_spaces: dict[str, Any]
    action_spaces: dict[str, Any]

    def __init__(self, seats: Sequence[int], render_mode: Any = None, **parameters: Any) -> None:
        if render_mode is not None:
            raise InputError(f"render_mode={quote_value(render_mode)} does not exist", "use env.model.plot()")
        self._scenarios: list[ScenarioT] = []
        warnings: list[Warning] = []
        for drawn in product(*(_pool(name, parameters[name]) for name in sorted(parameters))):
            scenario, nodes, others = self._seated(seats, dict(drawn))
            is_placed = "placement" in parameters or isinstance(scenario.conduct, PerParty)
            if not is_placed and 0 < scenario.traitors <= len(others):
                liars, network = others[-scenario.traitors :], self.model.network
                is_label = any(str(node) in (network.labels or ()) for node in liars)
                scenario = scenario.but(
                    placement=Given.at(liars, network) if is_label else Given(nodes=liars)
                )
            self._scenarios.append(scenario)
            warnings += [caution.to_warning() for caution in scenario.list_all_cautions()]
            warnings += self._replaced(nodes, others, parameters)
        for warning in {str(warning): warning for warning in warnings}.values():
            warn_at_user_line(warning)
        self.scenario = scenario
        self._seed: Seed | None = None  # the first `reset` draws it, so that copies play different episodes
        self._nodes = {f"party_{node}": node for node in nodes}
        self.possible_agents = list(self._nodes)
        self.agents: list[str] = []

    @abstractmethod
    def _seated(
        self, seats: Sequence[int], parameters: dict[str, Any]
    ) -> tuple[ScenarioT, list[int], list[int]]:
        """Set `model` to an example of a run. Return the scenario, the learners' nodes and the other nodes."""

    @abstractmethod
    def _behaviour(self, node: int) -> dict[str, Any]:
        """Return the settings that can give a node of `model` its behaviour."""

    def _replaced(self, nodes: list[int], others: list[int], parameters: dict[str, Any]) -> list[Warning]:
        """Return a warning for each given setting that applies only to the seats of learners."""
        own = {name: value for node in nodes for name, value in self._behaviour(node).items()}
        kept = sorted({name for node in others for name in self._behaviour(node)})
        fix = f"omit it, and set {' or '.join(kept[:3])} for the other parties" if kept else "omit it"
        return [
            NoEffectWarning(f"{name}={value} has no effect, because seats={nodes} replaces it; {fix}")
            for name, value in own.items()
            if name not in kept and name.partition(".")[0] in parameters
        ]

    def _next_episode(self, seed: int | None) -> Seed:
        """Choose the scenario of the next episode, and return its seed."""
        first = Seed.of(self._seed if seed is None else seed)
        self._seed = Seed.of(first.number, first.replicate + 1)
        if len(self._scenarios) > 1:
            self.scenario = self._scenarios[first.stream(Purpose.POOL).integers(len(self._scenarios))]
        self.agents = list(self.possible_agents)
        return first

    def observation_space(self, agent: str) -> Any:
        """Return the space of the observations."""
        return self.observation_spaces[agent]

    def action_space(self, agent: str) -> Any:
        """Return the space of the actions."""
        return self.action_spaces[agent]

    def render(self) -> None:  # noqa: B027 (no environment draws)
        """Draw nothing. ``env.model.plot()`` draws the episode."""
