"""Sources: the rules, networks and other entries that runs used, their descriptions, and the works that they cite.

Runs with ``rule="w-msr"`` should cite the paper on this rule. `collect_settings` rebuilds the values of the parameters
from the runs, `find_used_entries` finds their classes, and `describe_class` reads the docstrings of these. An object
can consist of several *parts* that are joined with "+". An *entry* is a class that users choose by name from a
*catalogue*, such as that of the rules.
"""

import re
import sys
from collections.abc import Iterator, Mapping
from inspect import cleandoc
from typing import Any, NamedTuple

import pandas as pd

from ...core.fields import list_entry_names
from ...core.parameters import Parameters, get_public_name, spelled
from ...models.agreement import AgreementModel
from ...models.bargaining.tactics import OwnTactics
from ...models.parties.tables import Table
from ..labels import number
from ..runs.scenarios import described
from ..runs.setting_columns import list_settings, recorded_model
from ..runs.stored_scenarios import read_field_values
from .citation import format_bibtex, format_citation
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
"""The values of each parameter, by their texts. The value of an unknown object is `UNKNOWN`."""

_OBJECT_TYPES = (OwnTactics, Table | None)
"""The types of the parameters that hold objects, although these are not entries of a catalogue."""

_IDLE_WITHOUT = {
    "conduct": "traitors",
    "placement": "traitors",
    "client_conduct": "liars",
    "opponent": "trade_off",
}
"""Each key is a parameter that has no effect if the parameter after it is 0."""


class Description(NamedTuple):
    """The description of a class in Markdown, and its citations, such as "[2], [5]"."""

    text: str
    citations: str


def collect_references(runs: pd.DataFrame) -> References:
    """Return the references for accord, and for the model, rules, protocols and other entries that runs used.

    The first reference is accord itself. If the model is a user's own and is not loaded, there is no other.
    """
    references = References()
    references.number(format_citation(), format_bibtex())
    model_class = recorded_model(runs)
    if model_class is not None:
        for entry in (model_class, *find_used_entries(collect_settings(model_class, runs))):
            describe_class(entry, references)  # adds the works that it cites
    return references


def collect_settings(kind: type[AgreementModel], runs: pd.DataFrame) -> Settings:
    """Return the values of each parameter in the runs. The texts of objects show all their parameters."""
    factors = list_settings(kind, runs.columns)
    runs = described(runs.drop_duplicates(factors) if factors else runs.head(1))

    parameters = {}
    for name, field in kind.Scenario.model_fields.items():
        holds_objects = list_entry_names(field) or field.annotation in _OBJECT_TYPES
        levels = read_field_values(runs, name) if holds_objects else runs[name]
        pairs = zip(runs[name], levels, strict=True)
        parameters[name] = {_format_exact_value(text, value): value for text, value in pairs}
    return parameters


def _format_exact_value(text: Any, value: Any) -> str:
    """Return the text of a value, with all digits of a number and all parameters of an object."""
    if isinstance(value, OwnTactics):
        return str(value)
    if isinstance(value, Parameters):
        all_fields = {get_public_name(type(part)): type(part).model_fields for part in value.joined}
        return spelled(value, all_fields)
    is_missing = not number(text)
    return "none" if is_missing else number(str(text))  # `number` would round a float


def has_effect(name: str, parameters: Settings) -> bool:
    """Return whether a parameter can change a run. The conduct of traitors has no effect if there are none."""
    if name not in _IDLE_WITHOUT:
        return True
    deciding_levels = parameters.get(_IDLE_WITHOUT[name], {})
    return list(deciding_levels) != ["0"]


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
    """Yield the joined parts of an object, and the objects among their parameters that have an effect."""
    if not isinstance(value, Parameters):
        return
    for part in value.joined:
        yield part
        for name in type(part).model_fields:
            is_unused = name in _IDLE_WITHOUT and getattr(part, _IDLE_WITHOUT[name], None) == 0
            if not is_unused:
                yield from walk_used_parts(getattr(part, name))


def describe_class(kind: type, references: References) -> Description:
    """Return the description in the docstring of a class, and the numbers of all references that it cites.

    For an entry of a catalogue, the description is in the docstring of its file. Its class can cite more references.
    """
    docstrings = _list_docstrings(kind)
    text = _remove_sections(docstrings[0]) if docstrings else ""

    numbers = [references.number(work) for docstring in docstrings for work in list_cited_works(docstring)]
    for in_docstring, in_report in enumerate(numbers, start=1):
        text = text.replace(f"[{in_docstring}]_", f"[{in_report}]")
    citations = ", ".join(f"[{in_report}]" for in_report in dict.fromkeys(numbers))

    # in Markdown, each heading needs its own paragraph
    text = re.sub(r"(?<!\n)\n(?=\*\*[A-Z])", "\n\n", text)
    return Description(text.strip(), citations)


def _list_docstrings(cls: type) -> list[str]:
    """Return the docstring of a class, after that of its file if the file exports nothing else."""
    module = sys.modules.get(cls.__module__)
    docstrings = [cls.__doc__]
    if getattr(module, "__all__", None) == [cls.__name__]:
        docstrings.insert(0, module.__doc__)
    return [cleandoc(docstring) for docstring in docstrings if docstring]


def _remove_sections(docstring: str) -> str:
    """Return a docstring without its list of parameters, and up to the next underlined heading."""
    text = re.sub(r"\n\nParameters\n-+\n.*?(?=\n\n|\Z)", "", docstring, flags=re.DOTALL)
    return re.split(r"\n\n[A-Z][\w ]*\n---", text)[0]
