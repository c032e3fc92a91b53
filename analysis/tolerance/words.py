"""The words of the vocabulary for the rows of `Result.tolerance`, whose levels are what the user has typed."""

from collections.abc import Iterable, Mapping
from typing import Any

from ...core.standard_attacks import BYZANTINE, WEAK_SPOTS
from ...experiments.result import Result
from ..labels import join_names
from ..plain_frames import label_factor
from ..vocabulary.factor_labels import find_level_label
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import name_levels_in_words
from ..vocabulary.title import Title

__all__ = ["Words", "name_factors_and_levels"]

Words = Mapping[str, tuple[Title, Mapping[Any, str]]]
"""The title of each factor of the table, and the words for its levels."""

_POOLS = {"conduct": {BYZANTINE: "Standard attacks"}, "placement": {WEAK_SPOTS: "Weak spots"}}


def name_factors_and_levels(result: Result, levels_by_factor: Mapping[str, Iterable[Any]]) -> Words:
    """Return the words for some levels of the table. A level can pool several conducts or placements."""
    words = {}
    for factor, levels in levels_by_factor.items():
        cells = result.runs[factor].drop_duplicates()
        words_by_cell = name_levels_in_words(result, factor)
        labels = [find_level_label(cell, words_by_cell) for cell in cells]
        known = _POOLS.get(factor, {}) | dict(zip(label_factor(result, factor, cells), labels, strict=True))
        for pool in {*levels} - known.keys():
            members = str(pool).replace(" or ", ", ").split(", ")
            known[pool] = (
                join_names([known[name] for name in members]) if known.keys() >= {*members} else pool
            )
        words[factor] = name_factor(result.runs, factor), known
    return words
