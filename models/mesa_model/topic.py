"""Topic: an attribute about which the agents of a `Society` speak, and about which their conducts can lie."""

from collections.abc import Sequence
from math import isnan
from numbers import Integral
from typing import Any

import numpy as np

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.colluding import Colluding
from ...agents.conducts.plausible import Plausible
from ...agents.party.own_traitors import own_quote, without_class
from ...core.errors import InputError, quoted
from ...core.parameters import is_of_accord
from ..deals import quotes
from ..mesa_bridge.versions import steps_of
from .honest_values import Assignments, HonestValues
from .values import is_finite

__all__ = ["Topic"]


class Topic:
    """An attribute of all agents. Its present values become the initial values, by which conducts measure their lies.

    Parameters
    ----------
    name
        The name of the attribute.
    agents
        The agent of each node.
    classes
        The classes of traitors among the conducts.
    luck
        The generator of the conducts.
    assignments
        Reports the changes of the agents during a step.

    Attributes
    ----------
    constant : dict
        Maps the node of each speaker that always says the same to its conduct and its statement.

    Raises
    ------
    InputError
        If the attribute is not a finite number for all agents.
    """

    def __init__(
        self,
        name: str,
        agents: list[Any],
        classes: Sequence[Any],
        luck: np.random.Generator,
        assignments: Assignments,
    ) -> None:
        values: list[Any] = [getattr(agent, name, None) for agent in agents]
        for agent, value in zip(agents, values, strict=True):
            if not is_finite(value):
                found = f"{name}={quoted(value)}" if hasattr(agent, name) else f"no {name}"
                raise InputError(
                    f"agent {agent.label} has {found}, but hear needs numbers; give each agent one"
                )
        honest = [values[agent.node] for agent in agents if not agent.is_traitor] or values
        self.constant: dict[int, tuple[Any, float | None]] = {}
        self._name = name
        self._agents = agents
        self._classes = classes
        self._luck = luck
        self._honest = HonestValues(name, agents, assignments)
        self._opening = values
        self._hull = min(honest), max(honest)
        self._is_whole = all(isinstance(value, (int, Integral)) for value in values)

    def statement(self, listener: Any, speaker: Any) -> Any:
        """Return what the speaker tells the listener; None for silence."""
        truth = getattr(speaker, self._name)
        if not speaker.conduct:
            return truth
        conduct = conducts.choose(speaker.conduct)
        if self._classes:
            if any(isinstance(speaker, own) and own.defines("quote") for own in self._classes):
                return own_quote(speaker, listener, truth)
            conduct = without_class(conduct, speaker)
        if not (conduct.lies and conduct.quotes):
            return truth
        said = self._lie(conduct, listener, speaker, truth)
        # a constant conduct of the user may still tell each listener something else
        if conduct.is_constant and is_of_accord(type(conduct)):
            self.constant[speaker.node] = speaker.conduct, said
        return said

    def _lie(self, conduct: Conduct, listener: Any, speaker: Any, truth: float) -> float | None:
        needs_only_range = type(conduct) in (Plausible, Colluding)
        turn = 0.0 if needs_only_range else self._find_turn(listener, speaker)
        lies = quotes.quoted(
            conduct,
            self._luck,
            steps_of(speaker.model),
            speakers=np.array([speaker.node]),
            own=np.array([truth], dtype=float),
            opening=np.array([self._opening[speaker.node]], dtype=float),
            listener=np.array([getattr(listener, self._name, truth)], dtype=float),
            believed=self._hull,
            honest=self._honest.read_range if needs_only_range else self._honest.read_values,
            turn=np.array([turn]),
        )
        said = float(lies[0])
        if isnan(said):
            return None
        return int(said) if self._is_whole and said.is_integer() else said

    def _find_turn(self, listener: Any, speaker: Any) -> float:
        """Return the listener's place from 0 to 1 among the speaker's neighbours, or else among all agents."""
        neighbours: list[Any] = speaker.neighbours
        if listener in neighbours:
            return neighbours.index(listener) / max(len(neighbours) - 1, 1)
        node = getattr(listener, "node", None)
        if isinstance(node, int) and listener in self._agents[node : node + 1]:
            return node / max(len(self._agents) - 1, 1)
        return 0.0
