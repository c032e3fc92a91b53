"""Settings within a sentence, such as "number of traitors = 2; no price ceiling"."""

import re
from collections.abc import Collection, Sequence

from ...experiments.result import Result
from ..labels import number
from .factor_labels import define_named_levels, find_level_label
from .factors import name_factor
from .levels import name_levels_in_words, write_value
from .setting_sentences import SettingSentences, write_sentence
from .title import Title

__all__ = ["describe_fixed_settings", "describe_named_levels", "name_setting"]

_NUMBER = re.compile(r"-?[\d.]+")


def name_setting(result: Result, factors: Sequence[str], place: int) -> str:
    """Return the levels of some factors in the run at a place.

    >>> from accord import sweep
    >>> name_setting(sweep("market", {"tax": 1, "ceiling": None, "periods": 1}), ["tax", "ceiling"], 0)
    'tax per unit (monetary units) = 1; no price ceiling'
    """
    clauses = []
    for factor in factors:
        level = find_level_label(result.runs[factor].iloc[place], name_levels_in_words(result, factor))
        clauses.append(_write_clause(name_factor(result.runs, factor), level))
    return "; ".join(clauses)


def describe_fixed_settings(result: Result, settings: SettingSentences) -> str:
    """Return the sentences of `state_settings` for a caption. They also name the user's files and lists."""
    runs = result.runs
    fixed = [factor for factor in result.factors if runs[factor].nunique(dropna=False) == 1]
    files = [factor for factor in fixed if str(runs[factor].iloc[0]).startswith("file(")]
    others = write_sentence([*settings.chosen, *settings.defaults])
    sources = f"Files: {name_setting(result, files, 0)}." if files else ""
    lists = f"Further settings: {name_setting(result, settings.lists, 0)}." if settings.lists else ""
    return " ".join(filter(None, [settings.size, others, settings.traitors, sources, lists]))


def describe_named_levels(result: Result, factors: Collection[str]) -> str:
    """Return a sentence on the built-in parts and the numbers to which the user has given names."""
    clauses = []
    for factor in filter(result._levels.get_names, factors):
        shown = {*result.runs[factor].astype(str)}
        definitions = define_named_levels(result, factor, is_brief=True)
        for level, name in result._levels.get_names(factor).items():
            text = definitions[name]
            words = write_value(result.runs, factor, text)
            is_readable = _NUMBER.fullmatch(level) or (words != number(text) and "{" not in words)
            if level in shown and is_readable and words.lower() != name.lower():
                clauses.append(f"“{name}” stands for {words}")
    return f"{'; '.join(clauses)}." if clauses else ""


def _write_clause(title: Title, level: str) -> str:
    return f"no {title.phrase}" if level == "None" else f"{title._replace(words=title.phrase)} = {level}"
