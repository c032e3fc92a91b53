"""The words for the levels of a factor, such as "Trimmed averaging (f = 2)". Users' own names stay as typed."""

from collections import defaultdict
from collections.abc import Collection
from contextlib import AbstractContextManager
from numbers import Real
from typing import Any

import pandas as pd

from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ..labels import number
from ..runs.level_names import find_level_names
from ..runs.spelling import spell_out_texts
from .factor_labels import factor_labels
from .factors import find_built_in_fields, list_catalogue_names
from .own_parameters import name_own_levels
from .text_forms import name_objects, show_names, write_text_form
from .title import Title

__all__ = [
    "name_levels_in_words",
    "name_none",
    "shorten_factor_title",
    "show_level_words",
    "write_setting",
    "write_value",
]

_MAX_EXACT_LENGTH = 8  # a longer number is rounded
# For all other built-in parameters, None is the default, and lets accord choose a value.
_WORDS_FOR_NONE = {
    **dict.fromkeys(("capacity", "ceiling", "deadline", "floor", "opponent", "parties", "quota"), "None"),
    **dict.fromkeys(("above", "events", "leader", "rate", "reserve", "timeout", "weight", "where"), "None"),
    **dict.fromkeys(("bits", "every", "forget", "max_tokens", "recover", "rename"), "Unlimited"),
    "network": "Unrestricted",
    "sellers": "Same as buyers",
}


def name_levels_in_words(result: Result, factor: str) -> dict[Any, str]:
    """Return the words for each level of a factor. The keys are the levels as the frame of runs has them.

    A label has every parameter that the user has typed, and different levels have different labels.

    >>> from accord import sweep
    >>> name_levels_in_words(sweep("price-ledger", mechanism=["quorum(size=2)", "signed-quorum"]), "mechanism")
    {'quorum': 'Quorum (size = 2)', 'signed-quorum': 'Signed quorum'}
    """
    labels = factor_labels(result, factor, keeps_typed=True)
    named = result._levels.get_names(factor) | result._levels.get_differences(factor)
    fields = find_built_in_fields(result.runs, factor)
    choices = list_catalogue_names(result.runs, factor)
    # if the levels have different types, the frame has them all as texts
    typed_levels = {str(level): level for level in result.factors[factor]}
    own_words = name_own_levels(result, factor, labels) if fields else {}
    words = {}
    for level, label in labels.items():
        typed = typed_levels.get(str(level), level)
        if str(level) in named:
            words[level] = label
        elif level in own_words:
            words[level] = own_words[level]
        elif typed is None:
            words[level] = name_none(factor.rpartition(".")[2]) if fields else "None"
        else:
            words[level] = _write_level(typed, label, choices)
    unnamed = [level for level in words if str(level) not in named]
    nameless_graphs = [level for level in unnamed if str(level).startswith("given(given#")]
    for place, level in enumerate(nameless_graphs, start=1):
        words[level] = f"Graph {place}" if len(nameless_graphs) > 1 else "Given graph"

    # only a checksum or a module may tell some objects apart, so they get numbers instead
    objects = {level: name_objects(words[level]) for level in unnamed if {"#", "<"} & set(str(level))}
    for level, name in objects.items():
        namesakes = [other for other in objects if objects[other] == name]
        words[level] = f"{name} {namesakes.index(level) + 1}" if len(namesakes) > 1 else name
    return words if len(set(words.values())) == len(words) else labels


def name_none(parameter: str) -> str:
    """Return what None means for a built-in parameter: "None", "Default", "Unlimited" or other words."""
    return _WORDS_FOR_NONE.get(parameter, "Default")


def write_setting(factor: Title, level: str) -> str:
    """Return the words for a level together with its factor, as in the title of a panel.

    >>> write_setting(Title("Number of traitors"), "3"), write_setting(Title("Deadline", "rounds"), "10")
    ('Traitors: 3', 'Deadline (rounds): 10')
    >>> write_setting(Title("k"), "4")
    'k = 4'
    """
    words = shorten_factor_title(factor)
    return f"{words} = {level}" if len(words) == 1 else f"{words}: {level}"


def shorten_factor_title(factor: Title) -> str:
    """Return the title of a factor as it stands before a level, such as "Traitors"."""
    words = str(factor)
    if words.startswith("Number of "):
        counted = words.removeprefix("Number of ")
        return counted[0].upper() + counted[1:]
    return words


def write_value(runs: pd.DataFrame, parameter: str, value: object) -> str:
    """Return the words for the value of a parameter that is no factor."""
    return name_objects(_write_level(value, number(value), list_catalogue_names(runs, parameter)))


def show_level_words(result: Result) -> AbstractContextManager[object]:
    """Return a context in which the labels of a result's levels are the user's names, or the vocabulary's words."""
    names = find_level_names(result)
    # A figure can write a name such as "near-by" into a column of titles, where it must keep its spelling.
    candidates = defaultdict(set, {name: {name} for by_level in names.values() for name in by_level.values()})
    for factor in result.factors:
        words = name_levels_in_words(result, factor)
        texts = [level for level in result.factors[factor] if isinstance(level, str)]
        for short, long in spell_out_texts(find_known_model(result.model), factor, texts).items():
            candidates[short].add(words[short])
            candidates[long].add(words[short])
    # two factors can have different words for the same text
    unambiguous = {text: labels.pop() for text, labels in candidates.items() if len(labels) == 1}
    return show_names({**names, "": unambiguous})


def _write_level(level: Any, label: str, choices: Collection[str]) -> str:
    if isinstance(level, bool):
        return "Yes" if level else "No"
    if isinstance(level, Real):  # a level such as 0.99999 must not read as 1
        exact = f"{float(level):.10g}"
        return exact if len(exact) <= _MAX_EXACT_LENGTH and "e" not in exact else label
    return write_text_form(label, choices)
