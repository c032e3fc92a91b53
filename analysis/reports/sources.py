"""The works to cite for a sweep, found from the rules, networks and other objects that its runs used.

Runs with ``rule="w-msr"`` should cite the paper on this rule. `collect_references` takes three steps:

1. `collect_settings` turns the texts in the table of runs back into the values of the model's parameters.
2. `find_used_entries` finds the classes of these values. It skips those that had no effect on the runs.
3. `describe_class` reads the references in the docstring of each class.

All models run on Mesa, so every sweep also cites [1]_.

References
----------
.. [1] E. ter Hoeven, J. Kwakkel, V. Hess, T. Pike, B. Wang, rht, J. Kazil, "Mesa 3: Agent-based modeling with Python in
       2025", Journal of Open Source Software 10 (2025) 7668, doi:10.21105/joss.07668.
"""

from collections.abc import Iterator, Mapping
from typing import Any

import pandas as pd

from ...core.fields import list_entry_names
from ...core.parameters import Parameters
from ...models.agreement import AgreementModel
from ...models.bargaining.tactics import OwnTactics
from ...models.parties.tables import Table
from ..labels import number as format_value
from ..runs.scenarios import described
from ..runs.setting_columns import find_model_class, list_settings
from ..runs.spelling import spell_out_defaults
from ..runs.stored_fields import read_field_values
from .citation import format_bibtex, format_citation
from .class_descriptions import describe_class
from .references import References, list_cited_works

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
"""Users choose most objects by name, as in ``rule="w-msr"``. Parameters of these types hold objects too: the tactics
of individual parties, and a table of parties."""

_ENABLED_BY = {
    "conduct": "traitors",
    "placement": "traitors",
    "client_conduct": "liars",
    "opponent": "trade_off",
}
"""Each parameter on the left has no effect if the one on the right is 0. They belong to a model or to an object."""


def collect_references(runs: pd.DataFrame) -> References:
    """Return the references for accord, and for the model, rules, protocols and other objects that runs used.

    The first two references are accord and Mesa. If the model is a user's own and is not loaded, there are no others.
    """
    references = References()
    references.cite(format_citation(), format_bibtex())
    for work in list_cited_works(__doc__):  # Mesa
        references.cite(work)
    model_class = find_model_class(runs)
    if model_class is not None:
        object_classes = find_used_entries(collect_settings(model_class, runs))
        for cls in (model_class, *object_classes):
            describe_class(cls, references)  # called only to add the cited works to `references`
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
        cells = table[name]
        # a cell has only the text of an object, from which the object is built again
        values = read_field_values(table, name) if holds_objects else cells
        parameters[name] = {
            _format_exact_value(cell, value): value for cell, value in zip(cells, values, strict=True)
        }
    return parameters


def _format_exact_value(cell: Any, value: Any) -> str:
    """Return the text of a value, with all digits of a number and all parameters of an object.

    `cell` is the form in which the table of runs stores the value.

    >>> [_format_exact_value(cell, cell) for cell in (0.123456, 2.0, None)]
    ['0.123456', '2', 'none']
    """
    if isinstance(value, OwnTactics):
        return str(value)  # it has a form of its own, such as "{ann: micro}"
    if isinstance(value, Parameters):  # the base class of rules, networks and other objects
        return spell_out_defaults(value)
    if format_value(cell) == "":  # None, NaN and other missing values
        return "none"
    return format_value(str(cell))  # it would round a float, but in a string it only drops ".0"


def has_effect(name: str, parameters: Settings) -> bool:
    """Return whether a parameter can change a run. The conduct of traitors has no effect if there are none."""
    if name not in _ENABLED_BY:
        return True
    enabling_parameter = _ENABLED_BY[name]
    level_texts = list(parameters.get(enabling_parameter, {}))
    is_always_zero = level_texts == ["0"]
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
