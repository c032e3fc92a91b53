"""The words for the levels of a factor, such as "Trimmed averaging (f = 2)". Users' own names stay as typed."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from contextlib import AbstractContextManager
from numbers import Real
from typing import Any, Literal, get_args, get_origin

from pydantic.fields import FieldInfo

from ...core.fields import list_entry_names
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ..runs.level_names import find_level_names
from ..runs.spelling import spell_out_texts
from .factor_labels import factor_labels, find_level_label
from .factors import find_built_in_fields, name_factor
from .text_forms import show_names, write_text_form
from .title import Title

__all__ = [
    "describe_fixed_settings",
    "name_levels_in_words",
    "name_setting",
    "show_level_words",
    "write_setting",
]

_MAX_EXACT_LENGTH = 8  # a longer number is rounded
# the built-in parameters for which None does not mean that something is absent
_WORDS_FOR_NONE = {
    **dict.fromkeys(("f", "max_events", "max_steps", "relay", "witnesses"), "Default"),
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
    choices = {choice for field in fields for choice in _list_choices(field)}
    # if the levels have different types, the frame has them all as texts
    typed_levels = {str(level): level for level in result.factors[factor]}
    words = {}
    for level, label in labels.items():
        typed = typed_levels.get(str(level), level)
        if str(level) in named:
            words[level] = label
        elif typed is None:
            words[level] = _WORDS_FOR_NONE.get(factor.rpartition(".")[2], "None") if fields else "None"
        else:
            words[level] = _write_level(typed, label, choices)
    return words if len(set(words.values())) == len(words) else labels


def write_setting(factor: Title, level: str) -> str:
    """Return the words for a level together with its factor, as in the title of a panel.

    >>> write_setting(Title("Number of traitors"), "3"), write_setting(Title("Deadline", "rounds"), "10")
    ('Traitors: 3', 'Deadline (rounds): 10')
    >>> write_setting(Title("k"), "4")
    'k = 4'
    """
    words = str(factor)
    if words.startswith("Number of "):
        counted = words.removeprefix("Number of ")
        words = counted[0].upper() + counted[1:]
    return f"{words} = {level}" if len(words) == 1 else f"{words}: {level}"


def name_setting(result: Result, factors: Sequence[str], place: int) -> str:
    """Return the levels of some factors in the run at a place, as a part of a sentence.

    >>> from accord import sweep
    >>> name_setting(sweep("negotiation", {"deadline": 10, "traitors": 0}), ["deadline", "traitors"], 0)
    'deadline (rounds) = 10; number of traitors = 0'
    """
    settings = []
    for factor in factors:
        title = name_factor(result.runs, factor)
        level = find_level_label(result.runs[factor].iloc[place], name_levels_in_words(result, factor))
        settings.append(f"{title._replace(words=title.phrase)} = {level}")
    return "; ".join(settings)


def describe_fixed_settings(result: Result, shown: Collection[str] = ()) -> str:
    """Return a sentence with the factors that have the same level in all runs, unless they are already `shown`."""
    unshown = [factor for factor in result.factors if factor not in shown]
    fixed = [factor for factor in unshown if result.runs[factor].nunique(dropna=False) == 1]
    return f"Fixed settings: {name_setting(result, fixed, 0)}." if fixed else ""


def show_level_words(result: Result) -> AbstractContextManager[None]:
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


def _list_choices(field: FieldInfo) -> list[str]:
    """Return accord's names for the values of a field: the entries of its catalogue, or its fixed words."""
    members = [field.annotation, *get_args(field.annotation)]  # the members of a union
    words = [word for member in members if get_origin(member) is Literal for word in get_args(member)]
    return [*list_entry_names(field), *map(str, words)]
