"""The labels of a factor's levels. They show what differs between the levels, in the same form for all of them."""

from collections.abc import Collection, Hashable, Mapping, Sequence
from itertools import chain
from typing import Any

import pandas as pd

from ...core.errors import InputError, UnknownNameError
from ...core.fields import list_entry_names
from ...core.parameters import Parameters, get_public_name, spelled
from ...experiments.designs.factors import build_part
from ...experiments.frames.columns import factor_dtype
from ...experiments.result import Result
from ...experiments.stored_code.stored_files import StoredFiles
from ...experiments.user_code.loading import find_known_model
from ..labels import number
from ..runs.spelling import find_changed_parameters

__all__ = ["define_named_levels", "factor_labels", "find_level_label", "run_labels", "setting_name"]


def factor_labels(result: Result, factor: str, *, keeps_typed: bool = False) -> dict[Any, str]:
    """Return a label for each level of a factor. The keys are the levels as the frame of runs has them.

    The text of a level omits parameters that have their default. Its label has each parameter that the text of any
    level of the same class has, and the size `n` if any level has it. Different levels have different labels, and a
    named level has its name. With `keeps_typed`, the labels also have the defaults that the user has typed. No label
    has an absolute path. An unknown factor raises InputError.

    >>> from accord import sweep
    >>> result = sweep("averaging", {"network": ["complete(n=10)", "ring(n=10)", "petersen"]})
    >>> factor_labels(result, "network")
    {'complete': 'complete(n=10)', 'ring(n=10)': 'ring(n=10)', 'petersen': 'petersen'}
    """
    if factor not in result.factors:
        raise UnknownNameError("factor", factor, list(result.factors))
    levels = [level if isinstance(level, Hashable) else str(level) for level in result.factors[factor]]
    objects = _build_level_objects(result, factor)
    shown_parameters = _list_shown_parameters(result, factor, objects.values(), keeps_typed=keeps_typed)
    # `spelled` writes an object as a text such as "ring(n=10)". It writes the shown parameters even at their defaults.
    texts = {
        level: spelled(objects[level], shown_parameters) if level in objects else level for level in levels
    }

    labels = {}
    for level, text in texts.items():
        label = "none" if text is None else number(text)  # `number` shortens numbers
        labels[level] = _quote_if_needed(label) if isinstance(level, str) else label
    are_labels_distinct = len(set(labels.values())) == len(labels)
    if not are_labels_distinct:
        labels = {level: _quote_if_needed(str(level)) for level in levels}

    # A level that is an object with settings is labelled by the entries in which it differs from the others, such as
    # "tax=2". A name that the user has given to a level takes precedence.
    preferred_labels = result._levels.get_differences(factor) | result._levels.get_names(factor)
    labels = {level: preferred_labels.get(str(level), label) for level, label in labels.items()}
    files = StoredFiles.named_in(labels.values())
    labels = {level: files.shown(label) for level, label in labels.items()} if files.names else labels
    if factor_dtype(levels) == "str":  # the frame has only texts if the levels have different types
        return {str(level): label for level, label in labels.items()}
    return labels


def define_named_levels(result: Result, factor: str) -> dict[str, str]:
    """Return what each named level of a factor stands for, by its name. Parameters with defaults are written too."""
    objects = _build_level_objects(result, factor)
    definitions = {}
    for level, name in result._levels.get_names(factor).items():
        if level not in objects:
            definitions[name] = level
            continue
        # An object can join several components, as in "bluff + breach". Each shows the parameters that are no factors.
        shown_parameters = {}
        for component in objects[level].joined:
            fields = type(component).model_fields
            fixed_fields = [field for field in fields if f"{factor}.{field}" not in result.factors]
            shown_parameters[get_public_name(type(component))] = fixed_fields
        definitions[name] = spelled(objects[level], shown_parameters)
    return definitions


def run_labels(result: Result, factors: Sequence[str], places: Sequence[int]) -> pd.DataFrame:
    """Return the labels of some factors for the runs at some places. These places are the index."""
    labels = pd.DataFrame(index=list(places))
    for factor in factors:
        label_by_level = factor_labels(result, factor)
        levels = result.runs[factor].iloc[list(places)]
        labels[factor] = [find_level_label(level, label_by_level) for level in levels]
    return labels


def find_level_label(level: Any, labels: Mapping[Any, str]) -> str:
    """Return the label of a level from a frame, given the `factor_labels` of its factor."""
    if pd.isna(level):
        return labels.get(None, "none")
    return labels.get(level) or number(level)


def setting_name(levels: Mapping[Any, str]) -> str:
    """Return a text with some factors and the labels of their levels.

    >>> setting_name({"rule": "linear", "traitors": "2"})
    'rule = linear, traitors = 2'
    """
    return ", ".join(f"{factor} = {label}" for factor, label in levels.items())


def _list_shown_parameters(
    result: Result, factor: str, levels: Collection[Parameters], *, keeps_typed: bool
) -> dict[str, set[str]]:
    """Return the parameters that the labels of each class show, by its name. Those that are factors are left out."""
    shown = find_changed_parameters(levels)
    if keeps_typed:
        for component in chain.from_iterable(level.joined for level in levels):
            shown[get_public_name(type(component))] |= component.model_fields_set
    # If one class shows the size `n`, all do. Other parameters are not shared like this, because their meaning depends
    # on the class: the `share` of a bluff is not that of a breach.
    if any("n" in names for names in shown.values()):
        shown = {class_name: names | {"n"} for class_name, names in shown.items()}
    swept = {name.removeprefix(f"{factor}.") for name in result.factors if name.startswith(f"{factor}.")}
    return {class_name: names - swept for class_name, names in shown.items()}


def _quote_if_needed(text: str) -> str:
    """Return a text in quotes if it is empty, or if readers would miss its blanks or line breaks."""
    has_plain_spacing = text == " ".join(text.split())  # only single blanks, and only between words
    return text if text and has_plain_spacing else repr(text)


def _build_level_objects(result: Result, factor: str) -> dict[Any, Parameters]:
    """Return the objects that the levels describe. Levels with files or code of the user remain texts."""
    model_class = find_known_model(result.model)
    if model_class is None:
        return {}
    field = model_class.Scenario.model_fields.get(factor)
    # Only a field that accepts named entries, such as "ring" for a network, has objects as levels.
    if field is None or not list_entry_names(field):
        return {}

    # The stored text omits defaults. The typed one tells the object which parameters the user has given.
    typed_texts = {row.cell: row.label for row in result._levels.get_rows(factor) if row.name is None}
    # a level from a mapping, or one to which a dotted factor has added a parameter, has only a typed form
    plan = result.manifest["plan"]
    forms = zip(plan["factors"].get(factor, ()), plan.get("typed", {}).get(factor, ()), strict=False)
    named = result._levels.get_names(factor)
    for label, form in forms:
        if isinstance(label, str) and isinstance(form, str) and label not in named:
            typed_texts.setdefault(label, form)
    objects = {}
    for level in result.factors[factor]:
        if not isinstance(level, str):
            continue
        needs_user_file = ":" in level or "path=" in level  # a colon refers to code, as in "rules.py:Mine"
        if needs_user_file:
            continue
        try:
            level_object = build_part(field, typed_texts.get(level, level))
        except InputError:  # a later version can have other parameters
            continue
        if isinstance(level_object, Parameters):
            objects[level] = level_object
    return objects
