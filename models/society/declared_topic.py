"""An attribute for which a `Society` has declared what can be said.

Conducts compute with numbers. A value therefore becomes an array with a number for each element, in which NaN is
silence, and the result of the conduct becomes the nearest possible statement.
"""

from collections.abc import Iterable
from functools import partial
from math import isnan, nan
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.equivocating import Equivocating
from ...agents.conducts.random import Random
from ...agents.conducts.stubborn import Stubborn
from ...agents.party.own_traitors import ask_traitor_for_quote
from ...core.errors import InputError, quote_value
from ..mesa_model.talk import names_word
from .honest_values import HonestValues
from .observers import ObserversWith
from .says import Choices, Says, check_conduct_values_fit_says, encode_named
from .state import Member, SocietyState
from .topic import Topic

__all__ = ["DeclaredTopic"]


class DeclaredTopic(Topic):
    """An attribute that `says` names. Its present values become the initial values."""

    def __init__(self, name: str, society: SocietyState, says: Says) -> None:
        super().__init__(name, society)
        self._says = says
        self._space = says.spaces[name]
        self._opening = {agent.node: self._encode_value(getattr(agent, name, None)) for agent in society.at}
        self._honest: dict[int, HonestValues] = {}  # by the place in a vector

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update(state)
        if isinstance(state["_opening"], list):  # in old pickles
            self._opening = dict(enumerate(state["_opening"]))

    def forget_speaker(self, speaker: Member) -> None:
        super().forget_speaker(speaker)
        self._opening.pop(speaker.unique_id, None)

    def note_turnover(self) -> None:
        super().note_turnover()
        self._honest.clear()

    def _has_multiples(self, truth: Any) -> bool:
        return not isinstance(self._space, Choices) or self._space.are_amounts

    def _find_other_value(self, truth: Any) -> Any:
        space = self._space
        if not isinstance(space, Choices) or len(space.values) == 1:
            return None
        return self._decode_value([*map(space.find_next_number, self._encode_value(truth))], truth)

    def _can_quote_lie(self, single: Conduct) -> bool:
        return super()._can_quote_lie(single) and self._is_suited(single)

    def _ask_traitor(self, listener: Member, speaker: Member, truth: Any) -> Any:
        numbers = []
        for element in self._list_elements(truth):
            said = ask_traitor_for_quote(speaker, listener, element, self._name)
            if self._is_vector(truth) and self._is_vector(said) and np.size(said) == np.size(truth):
                return self._decode_value(self._encode_value(said), truth)
            numbers.append(self._encode_element(said))
        return self._decode_value(numbers, truth)

    def _lie(self, conduct: Conduct, listener: Member, speaker: Member, truth: Any) -> Any:
        for part in filter(names_word, conduct.singles):  # a number can still be a lie in `spread`
            check_conduct_values_fit_says(part, self._says)
        numbers = self._encode_value(truth)
        opening = self._opening.setdefault(speaker.unique_id, numbers)
        if len(opening) != len(numbers) or all(map(isnan, opening)):
            opening = self._opening[speaker.unique_id] = numbers
        heard = self._encode_value(getattr(listener, self._name, None))
        if len(heard) != len(numbers):
            heard = numbers

        parts = [part for part in conduct.singles if part.quotes and self._is_suited(part)]
        if not parts:
            return truth
        for part in parts:
            elements = enumerate(zip(numbers, opening, heard, strict=True))
            numbers = [self._change_element(part, listener, speaker, *element) for element in elements]

        said = self._decode_value(numbers, truth)
        is_single = truth is not None and not self._is_vector(truth)  # None may later become a vector
        if is_single and self._is_constant(conduct):
            self.constant[speaker.unique_id] = speaker.conduct, said
        return said

    def _is_suited(self, part: Conduct) -> bool:
        named = part.value if isinstance(part, Stubborn) else None
        return named is None or encode_named(self._space, named) is not None

    def _change_element(
        self, part: Conduct, listener: Member, speaker: Member, place: int, known: tuple[float, float, float]
    ) -> float:
        space = self._space
        if isinstance(part, Stubborn) and part.value is not None:
            part = part.but(value=encode_named(space, part.value))
        if place not in self._honest:
            encode = partial(self._encode_place, place)
            assignments = self._society._assignments_of_accord
            self._honest[place] = HonestValues(self._name, self._select_holders(), assignments, encode)

        quote = partial(self._quote_number, part, listener, speaker, known, self._honest[place])
        if isinstance(space, Choices) and type(part) in (Random, Equivocating):
            return space.select_number(quote((0.0, 1.0)))  # rounding would favour the inner choices
        return quote(space.ends)

    def _select_holders(self) -> Iterable[Member]:
        """Return the agents on the nodes, or the observers if only they have the attribute."""
        members = self._society._roster_of_accord.present
        if any(hasattr(agent, self._name) for agent in members):
            return members
        return ObserversWith(self._society, self._name)

    def _is_vector(self, value: Any) -> bool:
        return isinstance(value, list | tuple | np.ndarray) and self._space.encode(value) is None

    def _list_elements(self, value: Any) -> list[Any]:
        if isinstance(value, np.ndarray):
            return [*value.ravel().tolist()]
        return [*value] if self._is_vector(value) else [value]

    def _encode_value(self, value: Any) -> list[float]:
        return [self._encode_element(element) for element in self._list_elements(value)]

    def _encode_place(self, place: int, value: Any) -> float:
        elements = self._list_elements(value)
        return self._encode_element(elements[place]) if place < len(elements) else nan

    def _encode_element(self, element: Any) -> float:
        number = nan if element is None else self._space.encode(element)
        if number is None:
            raise InputError(
                f"{self._name}={quote_value(element)} cannot be said",
                f"use a value of {self._says!r:.200}, or None",
            )
        return number

    def _decode_value(self, numbers: list[float], truth: Any) -> Any:
        """Return the statement in the same kind of container as the truth; None if all its elements are silent."""
        if numbers and all(map(isnan, numbers)):
            return None
        said = [None if isnan(number) else self._space.decode(number) for number in numbers]
        if not self._is_vector(truth):
            return said[0]
        if isinstance(truth, np.ndarray):
            return np.array(said).reshape(truth.shape)
        return getattr(truth, "_make", type(truth))(said)  # a named tuple has `_make`
