"""An attribute of a `Society` without `says`. Its range is guessed from the values at the first call of `hear`."""

from collections.abc import Iterable
from math import isnan
from numbers import Integral
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...core.cautions import Caution
from ...core.errors import InputError, quote_value
from ..mesa_model.cautions import get_caution_counts
from ..mesa_model.values import is_finite
from .honest_values import HonestValues
from .state import Member, SocietyState
from .topic import Topic

__all__ = ["GuessedTopic"]

_TRUTH_VALUES = (bool, np.bool_)
_ROUNDING = 1e-9  # share of the ends of the range


class _Range:
    """The ends of a range. It notes whether a conduct has read one by its index."""

    def __init__(self, low: float, high: float) -> None:
        self.ends = low, high
        self.is_used = False

    def __getitem__(self, index: int) -> float:
        self.is_used = True
        return self.ends[index]


def _select_holders(name: str, society: SocietyState) -> list[Member]:
    """Return the agents of the classes that have an attribute; all agents if no class has it."""
    kinds = society._kinds_of_accord
    having = {kinds[agent.node] for agent in society.at if hasattr(agent, name)}
    return [agent for agent in society.at if kinds[agent.node] in having] or society.at


class GuessedTopic(Topic):
    """A numeric attribute. Its present values become the initial values, by which conducts measure their lies.

    Raises
    ------
    InputError
        If the attribute is not a finite number for all agents of the classes that have it.
    """

    def __init__(self, name: str, society: SocietyState) -> None:
        super().__init__(name, society)
        agents = _select_holders(name, society)
        values: list[Any] = [getattr(agent, name, None) for agent in agents]
        for agent, value in zip(agents, values, strict=True):
            if not (is_finite(value) or isinstance(value, _TRUTH_VALUES)):
                found = f"{name}={quote_value(value)}" if hasattr(agent, name) else f"no {name}"
                raise InputError(
                    f"agent {agent.label} has {found}, but hear needs numbers",
                    f"give each agent one, or declare "
                    f"says = accord.Says({name}=[...]) with a list of choices or an interval (low, high)",
                )

        self._opening = {agent.node: value for agent, value in zip(agents, values, strict=True)}
        honest = [self._opening[agent.node] for agent in agents if not agent.is_traitor] or values
        self._honest = HonestValues(name, agents, society._assignments_of_accord)
        self._range = _Range(float(min(honest)), float(max(honest)))
        self._is_whole = all(isinstance(value, (int, Integral)) for value in values)
        self._is_binary = all(value in (0, 1) for value in values)
        self._has_truth_values = any(isinstance(value, _TRUTH_VALUES) for value in values)
        self._has_warned = False

    def make_statement(self, listener: Member, speaker: Member) -> Any:
        said = super().make_statement(listener, speaker)
        self.check_range((speaker,))
        return said

    def check_range(self, agents: Iterable[Member]) -> None:
        if self._has_warned or not self._range.is_used:
            return
        low, high = self._range.ends
        margin = _ROUNDING * max(abs(low), abs(high))
        moves = self._society._moves_of_accord
        former = () if moves is None else moves.ever  # the range did not cover their values
        honest = (
            agent
            for agent in agents
            if not (agent._conduct_of_accord or agent.is_traitor or agent.node in former)
        )
        values: Iterable[Any] = (getattr(agent, self._name, None) for agent in honest)
        if any(is_finite(value) and not low - margin <= value <= high + margin for value in values):
            self._has_warned = True
            self.checks_honest = False
            get_caution_counts(self._society).tell(
                f"range of {self._name}",
                Caution(
                    f"lies about {self._name} use the range that was guessed at the first call of hear, but honest "
                    "values have left it",
                    fix=f"declare the range with says = accord.Says({self._name}=(low, high))",
                    plain="lies stay within the initial range of values, although honest values have left it",
                ),
            )

    def has_multiples(self, truth: Any) -> bool:
        return not self._is_truth_value(truth)

    def _is_truth_value(self, truth: Any) -> bool:
        stands_for_truth = self._has_truth_values and isinstance(truth, Integral) and truth in (0, 1)
        return self._is_binary and (isinstance(truth, _TRUTH_VALUES) or stands_for_truth)

    def _ask_traitor(self, listener: Member, speaker: Member, truth: Any) -> Any:
        said = super()._ask_traitor(listener, speaker, truth)
        return self._round_to_truth(said) if self._is_truth_value(truth) and is_finite(said) else said

    def _round_to_truth(self, number: float) -> bool:
        return bool(number >= 0.5)

    def _lie(self, conduct: Conduct, listener: Member, speaker: Member, truth: Any) -> Any:
        is_truth_value = self._is_truth_value(truth)
        believed = _Range(0.0, 1.0) if is_truth_value else self._range
        was_used = self._range.is_used
        opening = self._opening.setdefault(speaker.node, truth)  # its class may have got the attribute later
        known = truth, opening, getattr(listener, self._name, truth)
        number = self._quote_number(conduct, listener, speaker, known, self._honest, believed)
        if self._range.is_used and not was_used:
            self.checks_honest = True
            self.check_range(self._society.at)

        said: float | None = number
        if isnan(number):
            said = None
        elif is_truth_value:
            said = self._round_to_truth(number)
        elif self._is_whole and number.is_integer():
            said = int(number)
        if self._is_constant(conduct):
            self.constant[speaker.node] = speaker.conduct, said
        return said
