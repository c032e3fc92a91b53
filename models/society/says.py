"""Says: the statements that the agents of a `Society` can make about each attribute."""

from bisect import bisect_left
from collections.abc import Sequence
from enum import Enum
from math import floor, isnan
from numbers import Real
from typing import Any

import numpy as np

from ...agents.conducts import Conduct
from ...agents.conducts.stubborn import Stubborn
from ...core.errors import InputError, quote_value

__all__ = [
    "Choices",
    "Interval",
    "Says",
    "check_conduct_values_fit_says",
    "encode_named",
    "find_says_declaration",
    "name_choice",
]


class Says:
    """Declares the attributes about which the traitors of a `Society` can lie, and what they can say.

    Assign it to the attribute `says` of your society. In `Society.hear`, lies then stay within the declared values, and
    apply to each element of a list, tuple or array. None is silence. All other attributes are told truthfully, except
    by a `Traitor` whose `quote` takes `about`.

    A conduct names a choice itself, as in ``stubborn(value="no")``. A number becomes the nearest one that can be said.
    If the value suits only some attributes, the traitor tells the truth about the others. For conducts such as
    `extreme`, numbers are ordered by size, and other choices from the first (low) to the last (high).
    In place of a word or a truth value, `misreport` states the next choice, and the first one in place of the last.

    Parameters
    ----------
    **attributes
        For each attribute, a list or `range` of choices, or a tuple ``(low, high)`` for an interval.

    Raises
    ------
    InputError
        If an interval is empty, or if choices are missing, repeated or None.

    Examples
    --------
    >>> import accord
    >>> class Ballot(accord.Society):
    ...     says = Says(vote=["yes", "no", "blank"], quality=(0.0, 2.0))
    >>> ballot = Ballot(network="path(n=3)", traitors=1, placement="last", conduct="stubborn(value=no)", rng=1)
    >>> for agent in ballot.at:
    ...     agent.vote = "yes"
    >>> [ballot.hear(ballot.at[1], neighbour, "vote") for neighbour in ballot.at[1].neighbours]
    ['yes', 'no']
    """

    def __init__(self, /, **attributes: Sequence[Any]) -> None:
        self._given = attributes
        self.spaces = {name: _build_space(name, given) for name, given in attributes.items()}

    def __repr__(self) -> str:
        return f"Says({', '.join(f'{name}={given!r}' for name, given in self._given.items())})"


class Interval:
    """The numbers between two ends."""

    def __init__(self, low: float, high: float) -> None:
        self.ends = float(low), float(high)

    def encode(self, value: Any) -> float | None:
        """Return the number with which conducts compute; None if the value is of another kind."""
        return float(value) if _is_number(value) else None

    def decode(self, number: float) -> float:
        """Return the statement that is nearest to a number."""
        return min(max(number, self.ends[0]), self.ends[1])


class Choices:
    """Some values. Conducts compute with the values themselves if all are numbers, and otherwise with their places."""

    def __init__(self, values: Sequence[Any]) -> None:
        self._are_numbers = isinstance(values, range) or all(map(_is_number, values))
        if isinstance(values, range):
            values = values if values.step > 0 else values[::-1]
        else:
            values = sorted(values) if self._are_numbers else [*values]
        self.values = values
        self._numbers = values if self._are_numbers else range(len(values))
        self.ends = float(self._numbers[0]), float(self._numbers[-1])
        are_yes_and_no = len(values) == 2 and self.ends in ((0, 1), (-1, 1))
        self.are_amounts = self._are_numbers and not (are_yes_and_no or isinstance(values[0], Enum))

    def encode(self, value: Any) -> float | None:
        """Return the number with which conducts compute; None if the value is of another kind."""
        if self._are_numbers:
            return float(value) if _is_number(value) else None
        if isinstance(value, np.ndarray) or value not in self.values:
            return None
        return float(self.values.index(value))

    def decode(self, number: float) -> Any:
        """Return the choice that is nearest to a number. In a tie, it is the higher one."""
        above = min(bisect_left(self._numbers, number), len(self.values) - 1)
        below = max(above - 1, 0)
        middle = (float(self._numbers[below]) + float(self._numbers[above])) / 2
        return self.values[below if number < middle else above]

    def find_next_number(self, number: float) -> float:
        """Return the number of the choice after the nearest one. The first follows the last, and silence stays."""
        if isnan(number):
            return number
        place = self.values.index(self.decode(number))
        return float(self._numbers[(place + 1) % len(self.values)])

    def select_number(self, share: float) -> float:
        """Return the number of a choice. Each one has an equal part of the shares from 0 to 1."""
        place = floor(share * len(self.values))
        return float(self._numbers[min(max(place, 0), len(self.values) - 1)])


def find_says_declaration(society: object) -> Says | None:
    """Return the declaration of a society or its class. Any other attribute `says` belongs to the user."""
    says = getattr(society, "says", None)
    return says if isinstance(says, Says) else None


def encode_named(space: Interval | Choices, value: Any) -> float | None:
    """Return the number of the value that a conduct names; None if it does not suit the attribute."""
    number = space.encode(value)
    if number is None and isinstance(space, Choices):
        # a conduct holds only numbers and texts, so a member of an enumeration has its name, and "2" has become 2.0
        text = value if isinstance(value, str) else f"{value:g}"
        if not _is_number(space.values[0]):
            named = (choice for choice in space.values if name_choice(choice) == text)
            return space.encode(next(named, None))
    return number


def name_choice(choice: Any) -> float | str:
    """Return the value by which a conduct names a choice."""
    return float(choice) if _is_number(choice) else str(getattr(choice, "name", choice))


def check_conduct_values_fit_says(conduct: Conduct, says: Says) -> None:
    """Raise InputError if a conduct names a value that suits none of the declared attributes."""
    for part in conduct.singles:
        if not isinstance(part, Stubborn) or part.value is None:
            continue
        if all(encode_named(space, part.value) is None for space in says.spaces.values()):
            raise InputError(
                f"conduct={part} names nothing that can be said", f"give a value of {says!r:.200}"
            )


def _is_number(value: Any) -> bool:
    return isinstance(value, (float, int, np.bool_, Real))


def _build_space(name: str, given: Any) -> Interval | Choices:
    start = f"Says: {name}={quote_value(given)}"
    if isinstance(given, tuple):
        if not (len(given) == 2 and all(map(_is_number, given)) and -np.inf < given[0] < given[1] < np.inf):
            raise InputError(f"{start} is not an interval", "give finite (low, high), or a list of choices")
        return Choices(given) if isinstance(given[0], bool) else Interval(*given)

    if not (isinstance(given, list | range) and given):
        raise InputError(
            f"{start} has no choices", "give a list or range of them, or an interval (low, high)"
        )
    if isinstance(given, list):
        if any(choice is None or choice != choice for choice in given):
            raise InputError(f"{start} has None or NaN, which mean silence", "leave them out")
        if len({*map(name_choice, given)}) < len(given):
            raise InputError(f"{start} repeats a choice", "give each one once")
    return Choices(given)
