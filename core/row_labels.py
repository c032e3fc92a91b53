"""The labels of a pandas object that a parameter reads by position.

Such a parameter keeps only the numbers. Its part remembers the labels, so that a scenario can compare them with the
nodes. They are not parameters, so they change neither the text form of the part nor its stored settings.
"""

from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

from .errors import InputError

__all__ = ["USE_DICT", "RowLabels", "copy_row_labels", "get_row_labels", "remember_row_labels"]

USE_DICT = "give the Series as a dict, with .to_dict()"
"""The advice for a parameter that also accepts values by name."""

_KEY = "_row_labels"  # in the `__dict__` of a part


class RowLabels(NamedTuple):
    """The index of a Series or DataFrame. Integers in an index without a name could be mere row numbers."""

    labels: tuple[str, ...]
    could_be_row_numbers: bool


def remember_row_labels(part: object, field: str, given: Any) -> None:
    """Remember the index of the value that a part was given for a field, if this value is a pandas object.

    Raises InputError if a DataFrame was read as a list, which then has the names of the columns instead of the data.
    """
    if not hasattr(given, "iloc"):
        return
    if given.ndim == 2 and isinstance(vars(part)[field], tuple):
        raise InputError(f"{field} cannot be a DataFrame", "give one of its rows or columns")

    index = given.index
    could_be_row_numbers = index.name is None and index.dtype.kind in "iu"
    row_labels = RowLabels(tuple(map(str, index)), could_be_row_numbers)
    vars(part).setdefault(_KEY, {})[field] = row_labels


def get_row_labels(part: object) -> Mapping[str, RowLabels]:
    """Return the labels that a part remembers, by field."""
    by_field: Mapping[str, RowLabels] = vars(part).get(_KEY, {})
    return by_field


def copy_row_labels(original: object, copy: object, changed_fields: Collection[str]) -> None:
    """Let the copy of a part remember the labels of the fields that have not changed."""
    for field, row_labels in get_row_labels(original).items():
        if field not in changed_fields:
            vars(copy).setdefault(_KEY, {})[field] = row_labels
