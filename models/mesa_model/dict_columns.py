"""A column for each key of a reported dict of numbers.

The reporter `stock` with the value ``{"red wine": 3}`` has the column `stock_red_wine`. Such a name is an identifier if
that of the reporter is one, and it does not depend on the other keys, which can differ between runs.
"""

import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from decimal import Decimal
from enum import Enum
from itertools import chain
from numbers import Real
from types import NoneType
from typing import Any, NamedTuple

import numpy as np

from ...core.columns import choose_unused_column_names

__all__ = ["KeyColumns", "is_dict_of_numbers", "spell_key", "split_dicts"]

MAX_KEYS = 100
"""A reporter with more keys remains one column of texts. A dict by agent would otherwise fill the memory."""

_NUMBER_TYPES = (int, float, Real, Decimal, np.bool_, NoneType)
_SEPARATOR = re.compile(r"(?<=\w)[ ./-](?=\w)")
_SIGN = re.compile(r"\W")
_SIGN_NAMES = {" ": "", "+": "plus", "-": "minus", "<": "below", ">": "above", "%": "percent"}


class KeyColumns(NamedTuple):
    """The values of each key of a reporter, by column. `is_counter` says whether a key that is lacking counts 0."""

    values: dict[str, list[Any]]
    is_counter: bool


def split_dicts(name: str, values: Sequence[Any], taken: Collection[str]) -> KeyColumns | None:
    """Return a column for each key of a reporter; None unless it has dicts of numbers, and otherwise only None.

    >>> split_dicts("stock", [{"red wine": 3}, None, {"beer": 1}], taken=()).values
    {'stock_red_wine': [3, None, None], 'stock_beer': [None, None, 1]}
    >>> split_dicts("stock", [Counter(wine=3), None, Counter()], taken=()).values
    {'stock_wine': [3, None, 0]}
    """
    first = next((value for value in values if value is not None), None)
    if not isinstance(first, Mapping):
        return None
    dicts = [value for value in values if value is not None]
    if not all(map(is_dict_of_numbers, dicts)):
        return None

    keys = dict.fromkeys(chain.from_iterable(dicts))
    if len(keys) > MAX_KEYS:
        return None
    spellings = [*map(spell_key, keys)]
    if None in spellings or len({*spellings}) < len(spellings):
        return None

    columns = choose_unused_column_names([f"{name}_{spelling}" for spelling in spellings], taken, "_reported")
    is_counter = all(map(_is_counter, dicts))
    default = 0 if is_counter else None
    values_by_column = {}
    for key, column in zip(keys, columns.values(), strict=True):
        values_by_column[column] = [None if value is None else value.get(key, default) for value in values]
    return KeyColumns(values_by_column, is_counter)


def is_dict_of_numbers(value: Any) -> bool:
    """Return whether a value is a mapping whose values are numbers, truth values or None."""
    return isinstance(value, Mapping) and _are_numbers(value.values())


def spell_key(key: Any) -> str | None:
    """Return a key as a part of an identifier; None for an object without a lasting name, such as an agent.

    >>> [spell_key(key) for key in ("low-income", "A+", "A-", -1, 0.5, (2, "b"), int, object())]
    ['low_income', 'A_plus', 'A_minus', 'minus_1', '0_5', '2_b', 'int', None]
    """
    if isinstance(key, tuple):
        parts = [*map(spell_key, key)]
        return None if None in parts else "_".join(map(str, parts))
    if isinstance(key, Enum):
        text = str(key.name)
    elif isinstance(key, type):
        text = key.__name__
    elif isinstance(key, float | np.floating) and key.is_integer():  # a dict takes 2.0 for 2
        text = str(int(key))
    elif isinstance(key, (str, *_NUMBER_TYPES)):
        text = str(key)
    else:
        return None
    spelling = _SIGN.sub(_spell_sign, _SEPARATOR.sub("_", text))
    return spelling if spelling == text else re.sub("_+", "_", spelling).strip("_")


def _spell_sign(match: re.Match[str]) -> str:
    name = _SIGN_NAMES.get(match[0], unicodedata.name(match[0], "").lower())
    return f"_{_SIGN.sub('_', name)}_"


def _are_numbers(values: Iterable[Any]) -> bool:
    return all(issubclass(kind, _NUMBER_TYPES) for kind in {*map(type, values)})


def _is_counter(numbers: Mapping[Any, Any]) -> bool:
    """Return whether a dict itself answers 0 for a key that it lacks."""
    if isinstance(numbers, defaultdict):
        return numbers.default_factory in (int, float)
    return isinstance(numbers, Counter)
