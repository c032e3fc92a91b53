"""An attribute of a `Society` without `says`. Its range is guessed from the values at the first call of `hear`."""

from collections.abc import Iterable
from math import isnan, nan
from numbers import Integral
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...core.cautions import Caution
from ..mesa_model.cautions import get_caution_counts
from ..mesa_model.values import is_finite
from .honest_values import HonestValues
from .observers import ObserversWith
from .state import Member, SocietyState
from .topic import Topic

__all__ = ["GuessedTopic", "have_numbers", "select_holders"]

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


def select_holders(name: str, society: SocietyState) -> list[Member]:
    """Return the agents on the nodes whose classes have an attribute."""
    kinds = society._roster_of_accord.kinds
    having = {kinds[agent.node] for agent in society.at if hasattr(agent, name)}
    return [agent for agent in society.at if kinds[agent.node] in having]


def have_numbers(agents: Iterable[Member], name: str) -> bool:
    """Return whether there are agents, and an attribute is a finite number for all of them."""
    values = [getattr(agent, name, None) for agent in agents]
    return bool(values) and all(map(is_finite, values))


def _read_number(value: Any) -> float:
    """Return NaN for an agent that has no number yet, such as a newcomer that asks its neighbours for one."""
    return float(value) if hasattr(value, "__float__") else nan


class GuessedTopic(Topic):
    """An attribute that is a finite number for all its holders, which are `agents`.

    Their present values become the initial values, by which conducts measure their lies.
    """

    _observers: ObserversWith | None = None  # the holders, if they have no nodes

    def __init__(self, name: str, society: SocietyState, agents: Iterable[Member]) -> None:
        super().__init__(name, society)
        if isinstance(agents, ObserversWith):
            self._observers = agents
        self._opening = {agent.unique_id: getattr(agent, name) for agent in agents}
        values = [*self._opening.values()]
        honest = [self._opening[agent.unique_id] for agent in agents if not agent.is_traitor] or values
        # None after a turnover, until the next lie
        self._honest: HonestValues | None = HonestValues(name, agents, society._assignments_of_accord)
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
        society = self._society
        if self._observers is None:
            agents = filter(society._is_agent_on_a_node, agents)
            moves = society._moves_of_accord
        else:
            agents = self._observers
            moves = society._observer_moves_of_accord
        former = () if moves is None else moves.ever  # the range did not cover their values
        honest = (
            agent
            for agent in agents
            if not (agent._conduct_of_accord or agent.is_traitor or agent.unique_id in former)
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

    def forget_speaker(self, speaker: Member) -> None:
        super().forget_speaker(speaker)
        self._opening.pop(speaker.unique_id, None)

    def note_turnover(self) -> None:
        super().note_turnover()
        if self._observers is None:
            self._honest = None

    def _has_multiples(self, truth: Any) -> bool:
        return not self._is_truth_value(truth)

    def _find_other_value(self, truth: Any) -> bool:
        return not truth

    def _is_truth_value(self, truth: Any) -> bool:
        stands_for_truth = self._has_truth_values and isinstance(truth, Integral) and truth in (0, 1)
        return self._is_binary and (isinstance(truth, _TRUTH_VALUES) or stands_for_truth)

    def _ask_traitor(self, listener: Member, speaker: Member, truth: Any) -> Any:
        said = super()._ask_traitor(listener, speaker, truth)
        return self._round_to_truth(said) if self._is_truth_value(truth) and is_finite(said) else said

    def _find_honest_values(self) -> HonestValues:
        if self._honest is None:
            society = self._society
            holders = select_holders(self._name, society)
            self._honest = HonestValues(self._name, holders, society._assignments_of_accord, _read_number)
        return self._honest

    def _round_to_truth(self, number: float) -> bool:
        return bool(number >= 0.5)

    def _lie(self, conduct: Conduct, listener: Member, speaker: Member, truth: Any) -> Any:
        if not (truth is None or hasattr(truth, "__float__")):  # such as a word among the numbers
            return truth
        is_truth_value = self._is_truth_value(truth)
        believed = _Range(0.0, 1.0) if is_truth_value else self._range
        was_used = self._range.is_used
        # the speaker may have joined later, or its class may have got the attribute later
        if self._opening.get(speaker.unique_id) is None:
            self._opening[speaker.unique_id] = truth
        opening = self._opening[speaker.unique_id]
        listener_value = getattr(listener, self._name, None)
        known = truth, opening, truth if listener_value is None else listener_value
        number = self._quote_number(conduct, listener, speaker, known, self._find_honest_values(), believed)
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
        if truth is not None and self._is_constant(conduct):
            self.constant[speaker.unique_id] = speaker.conduct, said
        return said
