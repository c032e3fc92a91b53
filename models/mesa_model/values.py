"""Reported values in the form in which the results store them. This form does not change with the model.

A collection becomes a list if Parquet can hold it: all its values are equally deep, and they are all numbers, all
booleans or all texts. The lists inside it can differ in length. Every other object becomes a text without omissions.
"""

import re
import sys
from array import array
from collections import deque
from collections.abc import ItemsView, KeysView, Mapping, Sequence, Set, ValuesView
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from itertools import chain
from math import isfinite
from numbers import Real
from types import NoneType
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.columns import choose_unused_column_names

__all__ = [
    "SCALARS",
    "Listed",
    "add_reporter_columns",
    "complete_text",
    "is_finite",
    "is_same",
    "make_storable",
    "values_to_column",
]

SCALARS = frozenset((bool, int, float, str, NoneType))
"""The types whose values cannot change, and need no conversion."""

_MAX_DEPTH = 32  # readers of Parquet refuse lists that are nested much deeper
_ADDRESS = re.compile(r" at 0x[0-9a-fA-F]+")
# `pd.option_context` takes the names and the values of options in turn.
_UNABRIDGED_PANDAS_OPTIONS = (
    "display.max_rows", None,
    "display.max_columns", None,
    "display.max_colwidth", None,
    "display.max_seq_items", None,
    "display.precision", 17,
)  # fmt: skip


class Listed(list[Any]):
    """A list that Parquet can hold."""


class _ObjectText(str):
    """The text that replaces an object which cannot be stored. The `repr` of a collection shows it without quotes."""

    __slots__ = ()

    def __repr__(self) -> str:
        return str(self)


def make_storable(value: Any) -> Any:
    """Return a reported value as a number, a boolean, a text, a list or None.

    >>> make_storable(np.eye(2)), make_storable({3, 1}), make_storable([(1, 2), ()])
    ([[1.0, 0.0], [0.0, 1.0]], [1, 3], [[1, 2], []])
    >>> make_storable({"a": np.arange(2)}), make_storable((1, "a"))
    ("{'a': [0, 1]}", "(1, 'a')")
    """
    value = value.item() if isinstance(value, np.generic) else value
    if isinstance(value, Enum):
        return _spell_member(value)
    if isinstance(value, bool | int | float | str | NoneType | Listed):
        return value
    try:
        plain = _copy_as_builtins(value)
    except RecursionError:  # a collection that contains itself
        return complete_text(value)
    if isinstance(plain, _ObjectText):  # the whole value has no plain form, so store its `str`
        return complete_text(value)
    if type(plain) in SCALARS:
        return plain
    return Listed(_replace_tuples_by_lists(plain)) if _fits_parquet_list(plain) else repr(plain)


def values_to_column(values: Sequence[Any]) -> NDArray[Any]:
    """Return reported values as an array of numbers, of texts or of lists. Missing numbers are NaN."""
    if {*map(type, values)} <= {bool, int, float}:
        return np.array(values)
    storable = [make_storable(value) for value in values]
    if any(isinstance(value, str | list) for value in storable):
        return np.fromiter(storable, dtype=object, count=len(storable))
    return np.array([np.nan if value is None else value for value in storable])


def add_reporter_columns(
    columns: dict[str, NDArray[Any]], reports: Sequence[Mapping[str, Sequence[Any]]]
) -> dict[str, NDArray[Any]]:
    """Return the columns of the frame `parties`, and one more for each reporter of acting agents.

    `reports` has one entry for each step in the frame, with the values of all parties by reporter.
    """
    column_of_reporter = choose_unused_column_names(reports[0], {"run", *columns}, "_reported")
    reported = {}
    for reporter, column in column_of_reporter.items():
        reported[column] = values_to_column([value for report in reports for value in report[reporter]])
    return columns | reported


def complete_text(value: Any, written: Any = str) -> str:
    """Return the text of an object with all numbers and digits of its arrays, and without addresses in memory."""
    # `written` is the function that makes the text, `str` or `repr`.
    with np.printoptions(threshold=sys.maxsize, floatmode="unique"):
        text = written(value)
        if "\n" in text:  # the object may contain a Series or a DataFrame
            with pd.option_context(*_UNABRIDGED_PANDAS_OPTIONS):
                text = written(value)
    return _ADDRESS.sub("", text)


def is_same(one: Any, other: Any) -> bool:
    """Return whether two stored values are equal. NaN equals NaN, and a list equals its text.

    >>> is_same([1, float("nan")], [1.0, float("nan")]), is_same([1], "[1]"), is_same([1], [1, 2])
    (True, True, False)
    """
    if isinstance(one, list) and isinstance(other, list):
        return one == other or (len(one) == len(other) and all(map(is_same, one, other, strict=True)))
    if isinstance(one, list) or isinstance(other, list):
        return str(one) == str(other)
    are_missing = pd.isna(one), pd.isna(other)
    if any(are_missing):
        return all(are_missing)
    return bool(one == other)


def _copy_as_builtins(value: Any) -> Any:
    """Return a copy that consists of Python's own numbers, texts, lists, tuples and dicts."""
    if type(value) in SCALARS:
        # A lone surrogate is not valid UTF-8, so it becomes an escape sequence.
        return value.encode("utf-8", "backslashreplace").decode() if type(value) is str else value
    if isinstance(value, Enum):
        return _spell_member(value)
    if isinstance(value, Decimal | Fraction):
        return float(value)
    if isinstance(value, np.ndarray | np.generic):
        return _copy_array(np.asanyarray(value))
    if isinstance(value, list | tuple | deque | array | KeysView | ValuesView | ItemsView):
        has_only_numbers = {*map(type, value)} <= {bool, int, float}
        items = [*value] if has_only_numbers else [*map(_copy_as_builtins, value)]
        return tuple(items) if isinstance(value, tuple) else items
    if isinstance(value, Mapping):
        return _label_items([*value], [*map(_copy_as_builtins, value.values())])
    if isinstance(value, Set):
        items = [*map(_copy_as_builtins, value)]
        has_order = isinstance(value, Sequence)  # such as an AgentSet
        return items if has_order else _sort_set_items(items)
    for kind in (int, float, str):  # subclasses of these types
        if isinstance(value, kind):
            return _copy_as_builtins(kind(value))
    return _copy_foreign_object(value)


def _spell_member(member: Enum) -> int | float | str:
    """Return a member of an enum as the level of a factor shows it: as a number if it is one, and else as its `str`."""
    if isinstance(member, int):
        return int(member)
    return float(member) if isinstance(member, float) else str(member)


def _copy_array(values: NDArray[Any]) -> Any:
    kind = values.dtype.kind
    if kind in "biuf" and values.dtype.itemsize <= 8:  # booleans, integers and floats of up to 64 bits
        return values.tolist()
    # Durations and dates become texts, because `tolist` would turn some of them into numbers without a unit.
    if kind in "mM":
        if values.ndim == 0:
            return str(values[()])  # the only entry of an array without axes
        return [_copy_array(np.asarray(entry)) for entry in values]
    # Python has no floats with more than 64 bits, and Parquet has no complex numbers, so both become texts.
    if values.ndim == 0 and kind in "fc":
        return _ObjectText(values[()])
    return _copy_as_builtins(values.tolist())


def _copy_foreign_object(value: Any) -> Any:
    """Return a copy of an object of another package. Labels other than 0, 1, 2, ... become the keys of a dict."""
    if value is pd.NA or value is pd.NaT:
        return None
    if isinstance(value, pd.DataFrame):
        return _label_items([*value.columns], [_copy_foreign_object(column) for _, column in value.items()])
    if isinstance(value, pd.Series):
        items = _copy_as_builtins(value.tolist())
        has_default_index = isinstance(value.index, pd.RangeIndex) and value.index.equals(
            pd.RangeIndex(len(value))
        )
        return items if has_default_index else _label_items(value.index.tolist(), items)
    if isinstance(value, pd.Index | pd.api.extensions.ExtensionArray):
        return _copy_as_builtins(value.tolist())
    if type(value).__module__.startswith("scipy.sparse"):
        return _copy_as_builtins(dict(value.todok().items()))
    return _ObjectText(complete_text(value, repr))


def _label_items(labels: Sequence[Any], items: Sequence[Any]) -> Any:
    """Return the items by their labels: as a dict, or as a list of pairs if some labels are equal or unhashable."""
    pairs = [*zip(map(_copy_as_builtins, labels), items, strict=True)]
    try:
        by_label = dict(pairs)
    except TypeError:
        return pairs
    return by_label if len(by_label) == len(pairs) else pairs


def _sort_set_items(items: list[Any]) -> list[Any]:
    """Return the items of a set in an order that is the same in each process."""
    # Sort by the texts first, so that items which are only partly ordered, such as NaN, start from a fixed order.
    by_text = sorted(items, key=repr)
    try:
        return sorted(by_text)
    except TypeError:
        return by_text


def _fits_parquet_list(plain: Any) -> bool:
    """Return whether Parquet can hold a copy as a list, without a change of its values."""
    # Go down level by level. `items` has all values at the current depth.
    items = [plain]
    for _ in range(_MAX_DEPTH):
        kinds = {*map(type, items)} - {NoneType}
        if kinds and kinds <= {list, tuple}:
            items = [*chain.from_iterable(filter(None, items))]  # `filter` skips None and empty lists
        elif int in kinds:
            # Integers must fit into 64 bits. Among floats they become floats, which are exact only up to 2**53.
            limit = 2**53 if float in kinds else 2**63 - 1
            integers = (item for item in items if type(item) is int)
            return kinds <= {int, float} and all(abs(integer) <= limit for integer in integers)
        else:  # all values must be of one scalar type
            return len(kinds) <= 1 and kinds <= SCALARS
    return False


def _replace_tuples_by_lists(plain: Sequence[Any]) -> list[Any]:
    """Return a copy with lists in place of tuples."""
    if {*map(type, plain)} <= SCALARS:
        return [*plain]
    return [None if item is None else _replace_tuples_by_lists(item) for item in plain]


def is_finite(value: Any) -> bool:
    """Return whether a value of the user's model is a finite number."""
    # `Real` includes `float` and `int`. They come first, because the test for `Real` is slow.
    return isinstance(value, (float, int, Real, np.bool_)) and isfinite(value)
