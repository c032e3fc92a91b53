"""Flags: the entries of a column that has only true and false."""

from collections.abc import Sequence
from numbers import Real
from typing import Any, TypeVar

import numpy as np

__all__ = ["Flag", "list_other_answers", "mark_flags"]

_Entry = TypeVar("_Entry")


class Flag(str):
    """The string "true" or "false", in any capitals, which acts as its truth value in conditions, comparisons and sums.

    It can have only one hash, so sets and dicts treat it as a string.

    >>> flag = Flag("FALSE")
    >>> bool(flag), flag == False, flag == "FALSE"
    (False, True, True)
    """

    __slots__ = ()

    def __bool__(self) -> bool:
        return self.lower() == "true"

    def __eq__(self, other: object) -> bool:
        if isinstance(other, Flag):
            return bool(self) == bool(other)
        if isinstance(other, Real | np.bool_):
            return bool(other == bool(self))
        return super().__eq__(other)

    def __ne__(self, other: object) -> bool:
        return object.__ne__(self, other)  # unlike the method of `str`, it negates `__eq__`

    def __radd__(self, other: Any) -> Any:
        """Count as 1 or 0 after a number, as in `sum`. After a string, a flag is text."""
        return other + bool(self) if isinstance(other, Real) else NotImplemented

    __hash__ = str.__hash__


def mark_flags(column: Sequence[_Entry]) -> tuple[_Entry | Flag, ...]:
    """Return the entries of a column, as flags if all are true or false. A missing entry is None, and stays so."""
    if not all(_is_truth_word(entry) for entry in column if entry is not None):
        return tuple(column)
    return tuple(entry if entry is None else Flag(entry) for entry in column)


def list_other_answers(column: Sequence[_Entry | None]) -> list[_Entry]:
    """Return the distinct entries that keep a column of true and false from becoming flags.

    A single "false" among many other words does not make such a column.

    >>> list_other_answers(["TRUE", "unknown", None, "FALSE"]), list_other_answers(["false", "red", "blue"])
    (['unknown'], [])
    """
    words = [str(entry).lower() for entry in column if _is_truth_word(entry)]
    others = [entry for entry in column if entry is not None and not _is_truth_word(entry)]
    is_about_truth = "true" in words or len(words) >= len(others)
    if "false" not in words or not is_about_truth:
        return []
    return list(dict.fromkeys(others))


def _is_truth_word(entry: object) -> bool:
    return isinstance(entry, str) and entry.lower() in ("true", "false")
