"""The titles of factors: the parameters of a model, such as `traitors`, and those of its parts, such as `channel.p`."""

import re
from typing import Literal, get_args, get_origin

import pandas as pd
from pydantic.fields import FieldInfo

from ...core.fields import list_entry_names
from ...core.parameters import Parameters, is_of_accord
from ...experiments.frames.outcomes import find_model_of_runs
from ...models.agreement import AgreementModel
from ...models.catalogue import models
from ...models.society.run import SocietyRun
from ..labels import heading
from ..runs.stored_fields import read_field_values
from .plain_values import read_calls
from .title import Title, read_title, write_own_name

__all__ = [
    "find_built_in_fields",
    "find_built_in_title",
    "find_declaring_model",
    "is_parameter_of_own_part",
    "list_catalogue_names",
    "name_factor",
    "read_parameter_title",
]

_MAX_SYMBOL_LENGTH = 3  # a parameter with so few letters, such as `p` or `eps`, needs the name of its part


def name_factor(runs: pd.DataFrame, factor: str) -> Title:
    """Return the title of a factor. If the parts of a sweep give a parameter different meanings, it keeps its name.

    >>> from accord import sweep
    >>> runs = sweep("servers", {"channel": "loss", "channel.p": [0, 0.1], "commands": 1}).runs
    >>> str(name_factor(runs, "channel.p"))
    'Probability that a message is lost'
    """
    owner, _, parameter = factor.partition(".")
    declarations = _find_declarations(runs, factor)
    titles = {_find_title(kind, name) for kind, name in declarations}
    if len(titles) == 1 and (declared := titles.pop()):
        title = read_title(declared)
        return _add_owner(title, name_factor(runs, owner)) if parameter else title

    is_clear_alone = len(parameter) > _MAX_SYMBOL_LENGTH and len(declarations) == 1
    if is_clear_alone:
        return write_own_name(parameter)
    if parameter and declarations:
        return Title(f"{name_factor(runs, owner).words} parameter {parameter.replace('_', ' ')}")
    if is_parameter_of_own_part(runs, factor):
        return Title(f"{heading(owner)} parameter “{parameter.replace('_', ' ')}”")
    return Title(heading(factor)) if find_built_in_fields(runs, factor) else write_own_name(factor)


def is_parameter_of_own_part(runs: pd.DataFrame, factor: str) -> bool:
    """Return whether a factor such as "conduct.cut" belongs to a class of the user that declares no parameters."""
    owner, _, parameter = factor.partition(".")
    if not parameter or owner not in runs or _find_declarations(runs, factor):
        return False
    built_in = {name for field in find_built_in_fields(runs, owner) for name in list_entry_names(field)}
    names = {name for cell in runs[owner].unique() for name, _ in read_calls(str(cell))}
    return bool(built_in) and not names <= built_in


def find_built_in_fields(runs: pd.DataFrame, factor: str) -> list[FieldInfo]:
    """Return accord's own declarations of a factor; none if the parameter is the user's."""
    fields = []
    for kind, name in _find_declarations(runs, factor):
        bases = [base for base in kind.__mro__ if issubclass(base, Parameters)]
        if any(name in base.model_fields for base in filter(is_of_accord, bases)):
            fields.append(kind.model_fields[name])
    return fields


def find_built_in_title(runs: pd.DataFrame, factor: str) -> Title | None:
    """Return the title of a factor if accord has declared one, so that its grammar is known."""
    titles = {_find_title(kind, name) for kind, name in _find_declarations(runs, factor)}
    is_declared = len(titles) == 1 and None not in titles and bool(find_built_in_fields(runs, factor))
    return name_factor(runs, factor) if is_declared else None


def list_catalogue_names(runs: pd.DataFrame, factor: str) -> list[str]:
    """Return accord's names for the values of a factor: the entries of its catalogue, or its fixed words."""
    fields = [kind.model_fields[name] for kind, name in _find_declarations(runs, factor)]
    names = [name for field in fields for name in list_entry_names(field)]
    for field in find_built_in_fields(runs, factor):
        names.append("file")  # a table of parties has no catalogue
        for member in (field.annotation, *get_args(field.annotation)):  # the members of a union
            if get_origin(member) is Literal:
                names += map(str, get_args(member))
    return names


def find_declaring_model(runs: pd.DataFrame) -> type[AgreementModel] | None:
    """Return the model of the runs. If a user's model is not loaded, return the built-in one whose results it has.

    The runs do not show whether such a model has given another meaning to a parameter or a column of the steps.
    """
    model = find_model_of_runs(runs)
    if model is not None or "inherited" not in runs.attrs:
        return model
    inherited = {*runs.attrs["inherited"]}
    built_in: list[type[AgreementModel]] = [*models.values(), SocietyRun]
    bases = [base for base in built_in if base.outcomes.keys() <= inherited]
    return max(bases, key=lambda base: len(base.outcomes), default=None)


def read_parameter_title(kind: type[Parameters] | None, name: str) -> Title | None:
    """Return the declared title of a parameter of a part; None if it has none, or if the class is unknown."""
    declared = _find_title(kind, name) if kind is not None and name in kind.model_fields else None
    return read_title(declared) if declared else None


def _add_owner(title: Title, part: Title) -> Title:
    """Say whose parameter it is, if the title of its part does so, as in "Opponents' tactic"."""
    possessive = re.match(r".*?('s|s')(?= )", part.words)
    return title._replace(words=f"{possessive[0]} {title.phrase}") if possessive else title


def _find_title(kind: type[Parameters], name: str) -> str | None:
    """Return the title of a parameter. A subclass that changes only its default keeps the title of its base."""
    field = kind.model_fields[name]
    for base in kind.__mro__:
        declared = getattr(base, "model_fields", {}).get(name)
        if declared is not None and declared.title and field.description in (None, declared.description):
            return str(declared.title)
    return None


def _find_declarations(runs: pd.DataFrame, factor: str) -> list[tuple[type[Parameters], str]]:
    """Return each class that has the factor as a parameter, with the parameter's name in it."""
    model = find_declaring_model(runs)
    if model is None:
        return []
    if factor in model.Scenario.model_fields:
        return [(model.Scenario, factor)]

    owner, _, name = factor.partition(".")
    settings = runs.drop_duplicates([owner]) if owner in runs else runs.head(1)
    parts = [part for part in read_field_values(settings, owner) if isinstance(part, Parameters)]
    kinds = dict.fromkeys(type(component) for part in parts for component in part.joined)
    return [(kind, name) for kind in kinds if name in kind.model_fields]
