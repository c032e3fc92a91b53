"""Typed values: JSON forms for the values whose types JSON would lose, such as tuples and the members of enums.

==================================  ====================================================================================
a list, or ``{"tuple": [...]}``     the forms of the items
``{"dict": [...]}``                 the forms of the keys and values, in pairs
``{"numpy": DTYPE, "plain": 3}``    one of numpy's integers
``{"series": [...], ...}``          the values of a pandas Series, with its index and its recorded label and content
``{"class": NAME, "plain": FORM}``  a value of the user's class, which is restored as the plain value without this class
==================================  ====================================================================================

The last form also has the `recipe` for an enum or a named tuple. The member of an enum can lack a plain value.
"""

from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from enum import Enum
from typing import Any

import numpy as np
lazy import pandas as pd

from ...core.errors import InputError
from ...models.mesa_model.constructor import ClassAddress
from .level_forms import RECORDED_LEVEL, level_to_json, level_to_label, level_to_manifest

__all__ = [
    "describe_series",
    "describe_value",
    "has_lost_types",
    "has_recipe",
    "name_value_class",
    "read_typed_form",
]

_BUILT_IN = (bool, int, float, str, list, tuple)


def describe_value(value: Any) -> Any:
    """Return the typed form of a value.

    >>> describe_value([(9, 0), "door"])
    [{'tuple': [9, 0]}, 'door']
    """
    if isinstance(value, np.integer):
        return {"numpy": value.dtype.name, "plain": int(value)}
    if type(value) is list:
        return [*map(describe_value, value)]
    if type(value) is tuple:
        return {"tuple": [*map(describe_value, value)]}
    if type(value) is dict:
        return {"dict": [[*map(describe_value, pair)] for pair in value.items()]}
    if not (has_recipe(value) or _is_derived_from_built_in(value)):
        return level_to_label(value)

    form: dict[str, Any] = {"class": name_value_class(type(value))}
    if isinstance(value, tuple):
        form["plain"] = describe_value(tuple(value))
    elif isinstance(value, _BUILT_IN):
        form["plain"] = level_to_manifest(value)

    if isinstance(value, Enum) and value.name in type(value).__members__:
        form |= {"recipe": "member", "member": value.name}
    elif isinstance(value, Enum):  # a combination of flags
        form |= {"recipe": "value", "value": level_to_label(value.value)}
    elif has_recipe(value):
        form["recipe"] = "fields"
    return form


def describe_series(value: Any) -> dict[str, Any] | None:
    """Return the typed form of a pandas Series whose labels and values are numbers or strings; otherwise None."""
    if not hasattr(value, "iloc") or value.ndim != 1:
        return None
    values = value.tolist()
    index = value.index.tolist()
    if not all(isinstance(entry, int | float | str) for entry in (*values, *index)):
        return None
    # The label and the content have the checksum of a pickle, which can differ between two equal Series.
    return {"series": values, "index": index, "recorded": [level_to_label(value), level_to_json(value)]}


def read_typed_form(form: Any, find_class: Callable[[str], Any], report_loss: Callable[[str], None]) -> Any:
    """Return the level for a typed form.

    `find_class` returns the user's class with a name, or raises InputError. The plain value is then used if there is
    one, and `report_loss` gets the reason.
    """

    def read_items(forms: Sequence[Any]) -> list[Any]:
        return [read_typed_form(item, find_class, report_loss) for item in forms]

    if isinstance(form, list):
        return read_items(form)
    if not isinstance(form, Mapping):
        return form
    if "tuple" in form:
        return tuple(read_items(form["tuple"]))
    if "numpy" in form:
        return np.dtype(form["numpy"]).type(form["plain"])
    if "dict" in form:
        return dict(read_items(form["dict"]))
    if "series" in form:
        return _restore_series(form)

    plain = read_typed_form(form.get("plain"), find_class, report_loss)
    try:
        return _follow_recipe(form, plain, find_class)
    except InputError as error:
        if "plain" not in form:
            raise
        report_loss(f"the runs get {plain!r} in place of your {form['class'].rpartition('.')[2]}: {error}")
        return plain


def has_lost_types(value: Any) -> bool:
    """Return whether JSON would give back a value, or one of its items, with another type."""
    if type(value) is list:
        return any(map(has_lost_types, value))
    if type(value) is dict:
        return any(map(has_lost_types, (*value, *value.values())))
    return isinstance(value, tuple | Enum | np.integer) or _is_derived_from_built_in(value)


def has_recipe(value: Any) -> bool:
    """Return whether a value is the member of an enum or a named tuple, which its class can create again."""
    return isinstance(value, Enum) or (isinstance(value, tuple) and hasattr(value, "_make"))


def name_value_class(kind: type) -> str:
    """Return the name of a class in typed forms."""
    return f"{kind.__module__}.{kind.__qualname__}"


def _restore_series(form: Mapping[str, Any]) -> Any:
    series = pd.Series(form["series"], form["index"])
    series.attrs[RECORDED_LEVEL] = form["recorded"]
    return series


def _follow_recipe(form: Mapping[str, Any], plain: Any, find_class: Callable[[str], Any]) -> Any:
    if "recipe" not in form:
        raise InputError("a folder cannot store it", "repeat your call of sweep, which continues the folder")

    kind = find_class(form["class"])
    # a folder of unknown origin can name any function, which must not be called
    with suppress(AttributeError, KeyError, TypeError, ValueError):
        if issubclass(kind, Enum):
            return kind[form["member"]] if form["recipe"] == "member" else kind(form["value"])
        if issubclass(kind, tuple):
            return kind._make(plain)
    raise InputError(f"{form['class']} no longer has this value", "undo this change")


def _is_derived_from_built_in(value: Any) -> bool:
    if isinstance(value, ClassAddress):  # a plan builds it again from its text
        return False
    is_of_numpy = type(value).__module__ == "numpy"  # its floats and strings work like Python's
    return isinstance(value, _BUILT_IN) and type(value) not in _BUILT_IN and not is_of_numpy
