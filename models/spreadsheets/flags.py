"""Flags: the entries of a column that has only true and false."""

from collections.abc import Sequence

import numpy as np

__all__ = ["convert_flags", "list_other_answers"]


def convert_flags[Entry](column: Sequence[Entry]) -> tuple[Entry | bool, ...]:
    """Return the entries of a column, as Booleans if all are true or false. A missing entry is None, and stays so.

    >>> convert_flags(["TRUE", None, "false"]), convert_flags(["true", "maybe"])
    ((True, None, False), ('true', 'maybe'))
    """
    answers = (entry for entry in column if entry is not None)
    if not all(isinstance(answer, bool | np.bool_) or _is_truth_word(answer) for answer in answers):
        return tuple(column)
    return tuple(entry if entry is None else str(entry).lower() == "true" for entry in column)


def list_other_answers[Entry](column: Sequence[Entry | None]) -> list[Entry]:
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


class Flag(str):
    """The class of flags in the pickles of version 0.14.0. They load as Booleans."""

    __slots__ = ()

    def __new__(cls, text: str) -> bool:  # type: ignore[misc]
        return text.lower() == "true"

    def __bool__(self) -> bool:  # the protocols 0 and 1 of pickle bypass `__new__`
        return self.lower() == "true"
