"""The parameters of the user's own parts, such as the size of a traitor's lie. No reader can look up their defaults.

The label of a level omits defaults. A manifest has them all, so they are known even if the class is not loaded.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from numbers import Real
from typing import Any

import pandas as pd

from ...experiments.result import Result
from ..labels import join_names
from .factor_labels import factor_labels
from .factors import find_built_in_fields, list_catalogue_names
from .plain_values import read_calls, write_plain_value
from .text_forms import name_own_part, name_parameter

__all__ = [
    "OwnParameters",
    "list_compared_parameters",
    "name_own_levels",
    "read_own_parameters",
    "select_own_parameters",
]

type OwnParameters = Mapping[str, Mapping[str, Any]]
"""The values of the parameters, by the name of the part."""

type _Call = tuple[str, Mapping[str, Any]]


def read_own_parameters(result: Result, factor: str, level: object) -> OwnParameters:
    """Return the parameters of the user's parts in one level of a factor, as the runs have this level."""
    labels = result.manifest["plan"]["factors"].get(factor, ())
    stored = result.manifest.get("identity", {}).get("factors", {}).get(factor, ())
    if not isinstance(level, str) or len(labels) != len(stored):
        return {}
    for label, form in zip(labels, stored, strict=True):
        if isinstance(form, Mapping) and level in (label, result._layout.shown(str(label))):
            return select_own_parameters(result, factor, [*_list_stored_calls(form)])
    return {}


def select_own_parameters(result: Result, field: str, calls: Sequence[_Call]) -> OwnParameters:
    """Return the plain parameters of the user's parts among some calls, unless they are factors or differ."""
    built_in = list_catalogue_names(result.runs, field)
    if not built_in or not find_built_in_fields(result.runs, field):
        return {}

    by_part = {}
    for name, values in calls:
        if name in built_in:
            continue
        namesakes = [other_values for other, other_values in calls if other == name]
        shared = {}
        for parameter, value in values.items():
            is_shared = all(other.get(parameter) == value for other in namesakes)
            if _is_plain(value) and is_shared and not _is_factor(result, field, parameter):
                shared[parameter] = value
        by_part[name] = shared
    return by_part


def name_own_levels(result: Result, factor: str, labels: Mapping[Any, str]) -> dict[str, str]:
    """Return words such as "Inflater (markup = 0.5)" for each level that is one part of the user.

    They have the parameters that any of the `labels` of this part has.
    """
    calls_by_level = {level: read_calls(label) for level, label in labels.items() if isinstance(level, str)}
    all_calls = [call for calls in calls_by_level.values() for call in calls]
    words = {}
    for level, calls in calls_by_level.items():
        own = read_own_parameters(result, factor, level)
        if len(calls) != 1 or calls[0][0] not in own:
            continue
        name, typed = calls[0]
        values = {**own[name], **typed}
        shown = {key: values[key] for key in _list_parameters(all_calls, name) if key in values}
        equations = ", ".join(_write_equations(shown))
        words[level] = f"{name_own_part(name)} ({equations})" if equations else name_own_part(name)
    return words


def list_compared_parameters(result: Result, runs: pd.DataFrame, shown: Collection[str]) -> Iterator[str]:
    """Yield a clause for each compared part of the user whose labels lack some parameters."""
    for factor in result.factors:
        if factor in shown or runs[factor].nunique(dropna=False) > 1:
            yield from _write_clauses_of_factor(result, runs, factor)


def _write_clauses_of_factor(result: Result, runs: pd.DataFrame, factor: str) -> Iterator[str]:
    named = result._levels.get_names(factor)  # their definitions have the parameters
    texts = [level for level in runs[factor].unique() if isinstance(level, str)]
    levels = [text for text in texts if text not in named]
    calls = [call for level in levels for call in read_own_parameters(result, factor, level).items()]
    if not calls:
        return
    labels = factor_labels(result, factor, keeps_typed=True)
    typed = [call for level in levels for call in read_calls(labels.get(level, level))]
    for name, shared in select_own_parameters(result, factor, calls).items():
        in_labels = _list_parameters(typed, name)
        lacking = {parameter: value for parameter, value in shared.items() if parameter not in in_labels}
        if lacking:
            yield f"the {name_parameter(factor)} “{name_own_part(name)}” has {join_names(_write_equations(lacking))}"


def _list_parameters(calls: Iterable[_Call], part: str) -> list[str]:
    of_part = [values for name, values in calls if name == part]
    return list(dict.fromkeys(parameter for values in of_part for parameter in values))


def _write_equations(values: Mapping[str, Any]) -> list[str]:
    return [f"{name_parameter(name)} = {write_plain_value(value, name)}" for name, value in values.items()]


def _list_stored_calls(form: object) -> Iterator[_Call]:
    """Yield each part in the stored form of a level. Parts can be joined, or assigned to parties.

    A parameter of a part, such as the acceptance condition of a tactic, is no part of the same field.
    """
    if isinstance(form, Mapping):
        if isinstance(form.get("name"), str) and form["name"] != "+":
            yield form["name"], {key: value for key, value in form.items() if key != "name"}
            return
        form = list(form.values())
    if isinstance(form, list):
        for entry in form:
            yield from _list_stored_calls(entry)


def _is_plain(value: object) -> bool:
    """Return whether a value is a number, a text, or a list of these that is not empty."""
    entries = value if isinstance(value, list | tuple) else [value]
    return bool(entries) and all(isinstance(entry, Real | str) for entry in entries)


def _is_factor(result: Result, field: str, parameter: str) -> bool:
    """Return whether there is a factor such as "conduct.markup" or "traders.3.markup"."""
    return any(name.startswith(f"{field}.") and name.endswith(f".{parameter}") for name in result.factors)
