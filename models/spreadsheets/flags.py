"""Flags: the entries of a column that has only true and false."""

from collections.abc import Sequence
from numbers import Real
from typing import TypeVar

import numpy as np

__all__ = ["Flag", "mark_flags"]

_Entry = TypeVar("_Entry")


class Flag(str):
    """The string "true" or "false", in any capitals, which acts as its truth value in conditions and comparisons.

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

    __hash__ = str.__hash__


def mark_flags(column: Sequence[_Entry]) -> tuple[_Entry | Flag, ...]:
    """Return the entries of a column, as flags if all are true or false. A missing entry is None, and stays so."""
    present = (entry for entry in column if entry is not None)
    if not all(isinstance(entry, str) and entry.lower() in ("true", "false") for entry in present):
        return tuple(column)
    return tuple(entry if entry is None else Flag(entry) for entry in column)
