"""Words for some of the settings that a sentence compares, such as "with Merkle proofs on every network".

A frame of `lines` has the levels of all compared settings. Its index numbers them.
"""

from collections.abc import Collection, Hashable, Mapping, Sequence

import pandas as pd

from ...experiments.result import Result
from ..labels import join_names, plural
from ..runs.frames import number_groups
from ..vocabulary.factors import name_factor
from ..vocabulary.level_phrases import write_level_phrase, write_setting_phrase

__all__ = ["MAX_NAMED_LEVELS", "can_name_all", "join_parts", "name_kind", "name_lines", "name_some_lines"]

MAX_NAMED_LEVELS = 8
"""The most levels that one sentence names."""

_ROOM_BY_FACTORS = {1: MAX_NAMED_LEVELS, 2: 6, 3: 4}  # settings that one sentence names
_MAX_TIES = 2  # settings with the same mean that are named in a sentence about too many
# by factor: the preposition and the noun
_KINDS = {
    "conduct": ("under", "attack"),
    "institution": ("in", "institution"),
    "network": ("on", "network"),
    **{
        name: ("with", name) for name in ("mechanism", "placement", "procedure", "protocol", "rule", "tactic")
    },
}


def name_kind(lines: pd.DataFrame) -> str:
    """Return a noun for all lines, such as "networks"."""
    factor, *others = lines.columns
    return f"{_KINDS[factor][1]}s" if factor in _KINDS and not others else "settings"


def name_lines(result: Result, lines: pd.DataFrame, chosen: Collection[int]) -> list[str]:
    """Return phrases that together mean the chosen lines. One phrase stands for all lines with some level."""
    if len(chosen) == len(lines):
        return [_name_all_levels(result, lines)]
    whole_levels, rest = _split_lines(lines, chosen)
    phrases = []
    for factor, level in whole_levels:
        others = _name_all_levels(result, lines.drop(columns=factor))
        phrases.append(f"{write_level_phrase(result, factor, level)} {others}")
    return phrases + _name_each_line(result, rest)


def _split_lines(
    lines: pd.DataFrame, chosen: Collection[int]
) -> tuple[list[tuple[str, object]], pd.DataFrame]:
    """Return the factors and levels of which all lines are chosen, and the other chosen lines."""
    is_chosen = pd.Series(lines.index.isin(chosen), lines.index)
    is_left = is_chosen.copy()
    whole_levels: list[tuple[str, object]] = []
    for factor in lines.columns:
        levels = number_groups(lines, [factor])
        is_whole = is_chosen.groupby(levels).transform("all") & (is_left.groupby(levels).transform("sum") > 1)
        whole_levels += [(factor, level) for level in lines.loc[is_whole, factor].drop_duplicates().tolist()]
        is_left &= ~is_whole
    return whole_levels, lines[is_left]


def _count_names(lines: pd.DataFrame, chosen: Collection[int]) -> int:
    whole_levels, rest = _split_lines(lines, chosen)
    return 1 if len(chosen) == len(lines) else len(whole_levels) + len(rest)


def _name_each_line(result: Result, lines: pd.DataFrame) -> list[str]:
    """Return a phrase for each line. Lines that begin alike share one, as in "with a quorum on a or on b"."""
    endings_by_start: dict[str, list[str]] = {}
    for levels in lines.to_dict("records"):
        phrase = write_setting_phrase(result, levels)
        start = _find_start_of_phrase(result, levels, phrase)
        endings_by_start.setdefault(start, []).append(phrase.removeprefix(start).strip())
    phrases = []
    for start, (first, *others) in endings_by_start.items():
        endings = [first, *(ending.removeprefix("and ") for ending in others)]
        phrases.append(f"{start} {' or '.join(endings)}".strip())
    return phrases


def _find_start_of_phrase(result: Result, levels: Mapping[Hashable, object], phrase: str) -> str:
    """Return the words of the level with which a phrase of two levels begins; otherwise the whole phrase."""
    if len(levels) == 2:
        for factor, level in levels.items():
            start = write_level_phrase(result, str(factor), level)
            if phrase.startswith(f"{start} "):
                return start
    return phrase


def name_some_lines(result: Result, lines: pd.DataFrame, chosen: Sequence[int]) -> str:
    """Return words for the chosen lines. Of many, they name the first and count the others."""
    if _count_names(lines, chosen) <= _MAX_TIES:
        return join_names(name_lines(result, lines, chosen))
    [first] = name_lines(result, lines, chosen[:1])
    return f"{first} and in {plural(len(chosen) - 1, 'other setting')}"


def can_name_all(lines: pd.DataFrame, groups: Collection[Collection[int]]) -> bool:
    """Return whether one sentence has room for some groups of lines."""
    room = _ROOM_BY_FACTORS.get(len(lines.columns), _MAX_TIES)
    return len(groups) <= room and sum(_count_names(lines, group) for group in groups) <= room


def _name_all_levels(result: Result, lines: pd.DataFrame) -> str:
    factors = list(lines.columns)
    if len(factors) == 1 and factors[0] in _KINDS and lines[factors[0]].nunique() == 2:
        return f"{_KINDS[factors[0]][0]} both {name_kind(lines)}"
    if len(factors) == 1 and pd.api.types.is_bool_dtype(lines[factors[0]]):
        absent = write_level_phrase(result, factors[0], level=False)
        if absent.startswith("without "):
            return f"with and {absent}"
    nouns_by_preposition: dict[str, list[str]] = {}
    for preposition, noun in (_KINDS[factor] for factor in factors if factor in _KINDS):
        nouns_by_preposition.setdefault(preposition, []).append(noun)
    words = " ".join(
        f"{preposition} every {join_names(nouns)}" for preposition, nouns in nouns_by_preposition.items()
    )
    others = [f"the {name_factor(result.runs, factor).phrase}" for factor in factors if factor not in _KINDS]
    return f"{words} regardless of {join_names(others)}".strip() if others else words


def join_parts(parts: Sequence[str]) -> str:
    """Return a list within a sentence. Stronger marks separate parts that are lists themselves.

    >>> join_parts(["1 on a", "2 on b"]), join_parts(["1 on a and on b", "2 on c"])
    ('1 on a and 2 on b', '1 on a and on b, and 2 on c')
    """
    *others, last = parts
    if not others or not any(" and " in part for part in parts):
        return join_names(parts)
    mark = "; " if any(", " in part for part in parts) else ", "
    return f"{mark.join(others)}{mark}and {last}"
