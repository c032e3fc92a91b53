"""The works to cite for a sweep, found from the rules, networks and other objects that its runs used.

Runs with ``rule="w-msr"`` should cite the paper on this rule. `collect_references` takes three steps:

1. `collect_settings` turns the texts in the table of runs back into the values of the model's parameters.
2. `find_used_entries` finds the classes of these values. It skips those that had no effect on the runs.
3. `describe_class` reads the references in the docstring of each class.
"""

from collections.abc import Iterator, Mapping
from typing import Any

import pandas as pd

from ...core.fields import list_entry_names
from ...core.parameters import Parameters, get_public_name, spelled
from ...models.agreement import AgreementModel
from ...models.bargaining.tactics import OwnTactics
from ...models.parties.tables import Table
from ..labels import number
from ..runs.scenarios import described
from ..runs.setting_columns import find_model_class, list_settings
from ..runs.stored_fields import read_field_values
from .citation import format_bibtex, format_citation
from .class_descriptions import describe_class
from .references import References

__all__ = [
    "Settings",
    "collect_references",
    "collect_settings",
    "describe_class",
    "find_used_entries",
    "has_effect",
    "walk_used_parts",
]

Settings = Mapping[str, Mapping[str, Any]]
"""The values that the runs used, as ``{parameter: {text: value}}``, such as ``{"traitors": {"0": 0, "2": 2}}``.

The value is `UNKNOWN` if it needs a user's class that is not loaded.
"""

_OBJECT_TYPES = (OwnTactics, Table | None)
"""The types of the parameters that hold objects, besides those that users choose by name."""

_ENABLED_BY = {
    "conduct": "traitors",
    "placement": "traitors",
    "client_conduct": "liars",
    "opponent": "trade_off",
}
"""For example, the parameter `conduct` has no effect if the parameter `traitors` is 0."""


def collect_references(runs: pd.DataFrame) -> References:
    """Return the references for accord, and for the model, rules, protocols and other entries that runs used.

    The first reference is accord itself. If the model is a user's own and is not loaded, there is no other.
    """
    references = References()
    references.cite(format_citation(), format_bibtex())
    model_class = find_model_class(runs)
    if model_class is not None:
        for entry in (model_class, *find_used_entries(collect_settings(model_class, runs))):
            describe_class(entry, references)  # adds the works that it cites
    return references


def collect_settings(kind: type[AgreementModel], runs: pd.DataFrame) -> Settings:
    """Return the values that the runs used for each parameter of the model class `kind`, including the defaults."""
    factors = list_settings(kind, runs.columns)
    distinct_runs = runs.drop_duplicates(factors) if factors else runs.head(1)
    table = described(distinct_runs)  # adds a column for each parameter that kept its default

    parameters = {}
    for name, field in kind.Scenario.model_fields.items():
        is_chosen_by_name = bool(list_entry_names(field))
        holds_objects = is_chosen_by_name or field.annotation in _OBJECT_TYPES
        values = read_field_values(table, name) if holds_objects else table[name]
        pairs = zip(table[name], values, strict=True)
        parameters[name] = {_format_exact_value(cell, value): value for cell, value in pairs}
    return parameters


def _format_exact_value(cell: Any, value: Any) -> str:
    """Return the text of a value, with all digits of a number and all parameters of an object.

    `cell` is the form in which the table of runs stores the value.

    >>> [_format_exact_value(cell, cell) for cell in (0.123456, 2.0, None)]
    ['0.123456', '2', 'none']
    """
    if isinstance(value, OwnTactics):
        return str(value)
    if isinstance(value, Parameters):  # the base class of rules, networks and other objects
        parts = value.joined  # "a + b" has two parts
        all_fields = {get_public_name(type(part)): type(part).model_fields for part in parts}
        return spelled(value, also=all_fields)  # "complete(n=10)", although 10 is the default
    is_missing = number(cell) == ""
    return "none" if is_missing else number(str(cell))  # as a string, a float is not rounded


def has_effect(name: str, parameters: Settings) -> bool:
    """Return whether a parameter can change a run. The conduct of traitors has no effect if there are none."""
    if name not in _ENABLED_BY:
        return True
    enabling_levels = parameters.get(_ENABLED_BY[name], {})
    is_always_zero = list(enabling_levels) == ["0"]
    return not is_always_zero


def find_used_entries(parameters: Settings) -> dict[type[Parameters], dict[str, None]]:
    """Return the classes of all rules, networks and other objects, each with the parameters that name it."""
    used: dict[type[Parameters], dict[str, None]] = {}  # the inner dictionaries are ordered sets
    for name, levels in parameters.items():
        if has_effect(name, parameters):
            for value in levels.values():
                for part in walk_used_parts(value):
                    used.setdefault(type(part), {})[name] = None
    return used


def walk_used_parts(value: Any) -> Iterator[Parameters]:
    """Yield all objects in a value that have an effect.

    Users can join objects with "+" and nest them. The value "a + b(inner=c)" yields a, b and c.
    """
    if not isinstance(value, Parameters):
        return
    for part in value.joined:
        yield part
        for name in type(part).model_fields:
            is_unused = name in _ENABLED_BY and getattr(part, _ENABLED_BY[name], None) == 0
            if not is_unused:
                yield from walk_used_parts(getattr(part, name))
