"""Reported values in the form in which the results store them. This form does not change with the model.

A collection becomes a list if Parquet can hold it: all its values are equally deep, and they are all numbers, all
booleans or all texts. The lists inside it can differ in length. Every other object becomes a text without omissions.
"""

import re
import sys
from array import array
from collections import deque
from collections.abc import ItemsView, KeysView, Mapping, Sequence, Set, ValuesView
from itertools import chain
from math import isfinite
from numbers import Real
from types import NoneType
from typing import Any

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ..records import choose_unused_column_names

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

_DEEPEST = 32  # readers of Parquet refuse lists that are nested much deeper
_ADDRESS = re.compile(r" at 0x[0-9a-fA-F]+")
_WHOLE_FRAMES = (
    *("display.max_rows", None, "display.max_columns", None, "display.max_colwidth", None),
    *("display.max_seq_items", None, "display.precision", 17),
)


class Listed(list[Any]):
    """A list that Parquet can hold."""


class _Written(str):
    """The text of an object inside a collection. It has no quotes there."""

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
    if isinstance(value, bool | int | float | str | NoneType | Listed):
        return value
    try:
        plain = _plain(value)
    except RecursionError:  # a collection that contains itself
        return complete_text(value)
    if isinstance(plain, _Written):
        return complete_text(value)
    if type(plain) in SCALARS:
        return plain
    return Listed(_lists(plain)) if _fits(plain) else repr(plain)


def values_to_column(values: Sequence[Any]) -> NDArray[Any]:
    """Return reported values as an array of numbers, of texts or of lists. Missing numbers are NaN."""
    if {*map(type, values)} <= {bool, int, float}:
        return np.array(values)
    plain = [make_storable(value) for value in values]
    if any(isinstance(value, str | list) for value in plain):
        return np.fromiter(plain, dtype=object, count=len(plain))
    return np.array([np.nan if value is None else value for value in plain])


def add_reporter_columns(
    columns: dict[str, NDArray[Any]], reports: Sequence[Mapping[str, Sequence[Any]]]
) -> dict[str, NDArray[Any]]:
    """Return the columns of the frame `parties`, and one more for each reporter of acting agents.

    `reports` has one entry for each step in the frame, with the values of all parties by reporter.
    """
    names = choose_unused_column_names(reports[0], {"run", *columns}, "_reported")
    reported = {}
    for name, column in names.items():
        reported[column] = values_to_column([value for report in reports for value in report[name]])
    return columns | reported


def complete_text(value: Any, written: Any = str) -> str:
    """Return the text of an object with all numbers and digits of its arrays, and without addresses in memory."""
    with np.printoptions(threshold=sys.maxsize, floatmode="unique"):
        text = written(value)
        if "\n" in text:  # the object may contain a Series or a DataFrame
            with pd.option_context(*_WHOLE_FRAMES):
                text = written(value)
    return _ADDRESS.sub("", text)


def is_same(one: Any, other: Any) -> bool:
    """Return whether two stored values are equal. NaN equals NaN, and a list equals its text.

    >>> is_same([1, float("nan")], [1.0, float("nan")]), is_same([1], "[1]"), is_same([1], [1, 2])
    (True, True, False)
    """
    if isinstance(one, list) and isinstance(other, list):
        return one == other or (len(one) == len(other) and all(map(is_same, one, other)))
    if isinstance(one, list) or isinstance(other, list):
        return str(one) == str(other)
    missing = pd.isna(one), pd.isna(other)
    return all(missing) if any(missing) else bool(one == other)


def _plain(value: Any) -> Any:
    """Return a copy that consists of Python's own numbers, texts, lists, tuples and dicts."""
    if type(value) in SCALARS:
        return value.encode("utf-8", "backslashreplace").decode() if type(value) is str else value
    if isinstance(value, np.ndarray | np.generic):
        return _of_array(np.asanyarray(value))
    if isinstance(value, list | tuple | deque | array | KeysView | ValuesView | ItemsView):
        items = [*value] if {*map(type, value)} <= {bool, int, float} else [*map(_plain, value)]
        return tuple(items) if isinstance(value, tuple) else items
    if isinstance(value, Mapping):
        return _label_items([*value], [*map(_plain, value.values())])
    if isinstance(value, Set):
        items = [*map(_plain, value)]
        return items if isinstance(value, Sequence) else _sort_set_items(items)  # an AgentSet has an order
    for kind in (int, float, str):
        if isinstance(value, kind):
            return _plain(kind(value))
    return _of_object(value)


def _of_array(values: NDArray[Any]) -> Any:
    kind = values.dtype.kind
    if kind in "biuf" and values.dtype.itemsize <= 8:
        return values.tolist()
    if kind in "mM":  # as Python's objects, some times would be numbers without a unit
        return [*map(_of_array, map(np.asarray, values))] if values.ndim else str(values[()])
    if values.ndim == 0 and kind in "fc":  # Python has no such numbers, or Parquet has none
        return _Written(values[()])
    return _plain(values.tolist())


def _of_object(value: Any) -> Any:
    """Return a copy of an object of another package. Labels other than 0, 1, 2, ... become the keys of a dict."""
    if value is pd.NA or value is pd.NaT:
        return None
    if isinstance(value, pd.DataFrame):
        return _label_items([*value.columns], [_of_object(column) for _, column in value.items()])
    if isinstance(value, pd.Series):
        items = _plain(value.tolist())
        is_counted = isinstance(value.index, pd.RangeIndex) and value.index.equals(pd.RangeIndex(len(value)))
        return items if is_counted else _label_items(value.index.tolist(), items)
    if isinstance(value, pd.Index | pd.api.extensions.ExtensionArray):
        return _plain(value.tolist())
    if type(value).__module__.startswith("scipy.sparse"):
        return _plain(dict(value.todok().items()))
    return _Written(complete_text(value, repr))


def _label_items(labels: Sequence[Any], items: Sequence[Any]) -> Any:
    """Return a dict, or pairs if some labels have equal texts or cannot be keys."""
    pairs = [*zip(map(_plain, labels), items, strict=True)]
    try:
        named = dict(pairs)
    except TypeError:
        return pairs
    return named if len(named) == len(pairs) else pairs


def _sort_set_items(items: list[Any]) -> list[Any]:
    """Return the items of a set in an order that is the same in each process."""
    by_text = sorted(items, key=repr)
    try:
        return sorted(by_text)
    except TypeError:
        return by_text


def _fits(plain: Any) -> bool:
    """Return whether Parquet can hold a copy as a list, without a change of its values."""
    items = [plain]
    for _ in range(_DEEPEST):
        kinds = {*map(type, items)} - {NoneType}
        if kinds and kinds <= {list, tuple}:
            items = [*chain.from_iterable(filter(None, items))]
        elif int in kinds:
            limit = 2**53 if float in kinds else 2**63 - 1  # floats cannot express all greater integers
            integers = (item for item in items if type(item) is int)
            return kinds <= {int, float} and all(abs(integer) <= limit for integer in integers)
        else:
            return len(kinds) <= 1 and kinds <= SCALARS
    return False


def _lists(plain: Sequence[Any]) -> list[Any]:
    """Return a copy with lists in place of tuples."""
    if {*map(type, plain)} <= SCALARS:
        return [*plain]
    return [None if item is None else _lists(item) for item in plain]


def is_finite(value: Any) -> bool:
    """Return whether a value of the user's model is a finite number."""
    return isinstance(value, (float, int, Real, np.bool_)) and isfinite(value)  # the test for `Real` is slow
