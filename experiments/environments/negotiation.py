"""The environment of negotiations: one session of alternating offers, in which learners take some seats."""

from collections.abc import Sequence
from typing import Any, ClassVar

import numpy as np
from gymnasium.spaces import Box, Discrete
from numpy.typing import NDArray
from pettingzoo import AECEnv

from ...agents.bargaining.policy import ACTIONS, act_of, observation_of
from ...core.by_party import PerParty
from ...core.errors import InputError
from ...models.bargaining.scenario import NegotiationScenario
from ...models.bargaining.session import OpenMove
from ...models.catalogue.negotiation import Negotiation
from ...models.deals.deal import UNANSWERED
from ...models.seeds import Seed
from ._episodes import Episodes, checked_seats

__all__ = ["NegotiationEnvironment"]


class NegotiationEnvironment(Episodes[NegotiationScenario], AECEnv):  # type: ignore[misc]  # the types of PettingZoo are not read
    """One session of alternating offers. `accord.agents.bargaining.policy` defines the observations and actions."""

    model: Negotiation
    metadata: ClassVar[dict[str, Any]] = {"name": "accord_negotiation_v0", "render_modes": []}

    def __init__(self, seats: Sequence[int], **parameters: Any) -> None:
        super().__init__(seats, **parameters)
        self._names = {node: name for name, node in self._nodes.items()}
        low = np.array([0, -1, -1], dtype=np.float32)
        self.observation_spaces = {name: Box(low, np.ones_like(low)) for name in self.possible_agents}
        self.action_spaces = {name: Discrete(ACTIONS) for name in self.possible_agents}

    def _seated(
        self, seats: Sequence[int], parameters: dict[str, Any]
    ) -> tuple[NegotiationScenario, list[int], list[int]]:
        scenario = Negotiation.Scenario(**parameters)
        scenario.check_outside_moves_allowed()
        self.model = Negotiation(scenario, rng=Seed.of(0))
        if len(self.model.tables) > 1 or scenario.network.is_random:
            raise InputError(
                f"an environment has one session, but network={scenario.network} can have several",
                "omit network, or make the moves with Negotiation.wait_for",
            )
        nodes = checked_seats(seats, self.model.network.n)
        if idle := [node for node in nodes if node not in self.model.tables[0].nodes]:
            raise InputError(
                f"the party {idle[0]} has no session", f"use seats={list(self.model.tables[0].nodes[:1])}"
            )
        return scenario, nodes, [node for node in self.model.tables[0].nodes if node not in nodes]

    def _behaviour(self, node: int) -> dict[str, Any]:
        scenario, seating = self.model.scenario, self.model.seating
        seat = self.model.tables[0].nodes.index(node)
        role = seat if seating.roles is None else seating.roles[node]
        for name in (self.model.network.node_labels[node], *seating.role_names[role : role + 1]):
            if name in scenario.tactics.by_name:
                return {f"tactics.{name}": scenario.tactics.by_name[name]}
        is_for_all = isinstance(scenario.tactic, PerParty) or (
            scenario.capacity is not None and seating.roles is None
        )
        return {"rivals": scenario.rivals} if seat and not is_for_all else {"tactic": scenario.tactic}

    def reset(self, seed: int | None = None, options: Any = None) -> None:
        """Start an episode, and run it until a learner must move."""
        first = self._next_episode(seed)
        self.model = Negotiation(self.scenario, rng=first)
        agents = self.agents
        self.rewards, self._cumulative_rewards = dict.fromkeys(agents, 0.0), dict.fromkeys(agents, 0.0)
        self.terminations, self.truncations = dict.fromkeys(agents, False), dict.fromkeys(agents, False)
        self.infos: dict[str, dict[str, Any]] = {name: {} for name in agents}
        self._seen = {name: np.array([0, 0, 1], dtype=np.float32) for name in agents}
        self.agent_selection = agents[0]
        self._show(self.model.wait_for(self._names))

    def observe(self, agent: str) -> NDArray[np.float32]:
        """Return what the party saw at its latest turn."""
        return self._seen[agent].copy()

    def step(self, action: Any) -> None:
        """Make the move of the selected agent, and run until a learner must move or the episode ends.

        PettingZoo allows no episode without a step. If a rival has left at once, the first action has no effect.
        """
        if not self.agents:
            raise InputError("no episode is running", "call env.reset() first")
        if self.terminations[self.agent_selection] or self.truncations[self.agent_selection]:
            self._was_dead_step(action)
            return
        if (turn := self._turn) is not None:
            self._show(self.model.move(act_of(turn.view, turn.offer, action)))
        if self._turn is None:
            gains, ending = self.model.gains(), self.model.tables[0].ending
            is_cut = ending is None or ending in UNANSWERED
            for node, name in self._names.items():
                self.rewards[name] = self._cumulative_rewards[name] = float(gains[node])
                self.terminations[name], self.truncations[name] = not is_cut, is_cut
                self.infos[name] = {"ending": str(ending or "open")}

    def _show(self, turn: OpenMove | None) -> None:
        """Select the agent that moves next."""
        self._turn = turn
        if turn is not None:
            self.agent_selection = self._names[turn.party]
            self._seen[self.agent_selection] = observation_of(turn.view, turn.offer)

    def close(self) -> None:
        """Do nothing, because an episode holds no resources."""
