"""The labels of a factor's levels. They show what differs between the levels, in the same form for all of them."""

from collections.abc import Hashable, Iterable, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.errors import InputError, UnknownNameError
from ...core.fields import list_entry_names
from ...core.parameters import Parameters, get_public_name, spelled
from ...experiments.designs.factors import build_part
from ...experiments.frames.columns import factor_dtype
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ..labels import number
from ..runs.spelling import find_changed_parameters

__all__ = ["define_named_levels", "factor_labels", "find_level_label", "run_labels", "setting_name"]


def factor_labels(result: Result, factor: str) -> dict[Any, str]:
    """Return a label for each level of a factor. The keys are the levels as the frame of runs has them.

    The text of a level omits parameters that have their default. Its label has each parameter that the text of any
    level of the same class has, and the size `n` if any level has it. Different levels have different labels, and a
    named level has its name. An unknown factor raises InputError.

    >>> from accord import sweep
    >>> result = sweep("averaging", {"network": ["complete(n=10)", "ring(n=10)", "petersen"]})
    >>> factor_labels(result, "network")
    {'complete': 'complete(n=10)', 'ring(n=10)': 'ring(n=10)', 'petersen': 'petersen'}
    """
    if factor not in result.factors:
        raise UnknownNameError("factor", factor, list(result.factors))
    levels = [level if isinstance(level, Hashable) else str(level) for level in result.factors[factor]]
    objects = _build_parts(result, factor)
    also = _list_shown_parameters(result, factor, objects.values())
    texts = {level: spelled(objects[level], also) if level in objects else level for level in levels}

    short = {level: "none" if text is None else number(text) for level, text in texts.items()}
    short |= {level: _visible(short[level]) for level in levels if isinstance(level, str)}
    is_distinct = len({*short.values()}) == len(short)
    labels = short if is_distinct else {level: _visible(str(level)) for level in levels}

    names = result._levels.get_differences(factor) | result._levels.get_names(factor)
    labels = {level: names.get(str(level), label) for level, label in labels.items()}
    # the frame has only texts if the levels have different types
    return {str(level): label for level, label in labels.items()} if factor_dtype(levels) == "str" else labels


def define_named_levels(result: Result, factor: str) -> dict[str, str]:
    """Return what each named level of a factor stands for, by its name. Parameters with defaults are written too."""
    objects = _build_parts(result, factor)
    definitions = {}
    for level, name in result._levels.get_names(factor).items():
        if level not in objects:
            definitions[name] = level
            continue
        parameters = {}
        for part in objects[level].joined:
            fixed = [field for field in type(part).model_fields if f"{factor}.{field}" not in result.factors]
            parameters[get_public_name(type(part))] = fixed
        definitions[name] = spelled(objects[level], parameters)
    return definitions


def run_labels(result: Result, factors: Sequence[str], places: Sequence[int]) -> pd.DataFrame:
    """Return the labels of some factors for the runs at some places. These places are the index."""
    labels = pd.DataFrame(index=list(places))
    for factor in factors:
        known = factor_labels(result, factor)
        levels = result.runs[factor].iloc[list(places)]
        labels[factor] = [find_level_label(level, known) for level in levels]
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


def _list_shown_parameters(result: Result, factor: str, levels: Iterable[Parameters]) -> dict[str, set[str]]:
    """Return the parameters that the labels of each class show, by its name. Those that are factors are left out."""
    shown = find_changed_parameters(levels)
    # only the size means the same in different classes: the `share` of a bluff is not that of a breach
    if any("n" in names for names in shown.values()):
        shown = {entry: names | {"n"} for entry, names in shown.items()}
    swept = {name.removeprefix(f"{factor}.") for name in result.factors if name.startswith(f"{factor}.")}
    return {entry: names - swept for entry, names in shown.items()}


def _visible(text: str) -> str:
    """Return a text in quotes if it is empty, or if readers would miss its blanks or line breaks."""
    return text if text and text == " ".join(text.split()) else repr(text)


def _build_parts(result: Result, factor: str) -> dict[Any, Parameters]:
    """Return the objects that the levels describe. Levels with files or code of the user remain texts."""
    kind = find_known_model(result.model)
    info = None if kind is None else kind.Scenario.model_fields.get(factor)
    if info is None or not list_entry_names(info):
        return {}
    objects = {}
    for level in result.factors[factor]:
        if not isinstance(level, str) or ":" in level or "path=" in level:
            continue
        try:
            part = build_part(info, level)
        except InputError:  # a later version can have other parameters
            continue
        if isinstance(part, Parameters):
            objects[level] = part
    return objects
