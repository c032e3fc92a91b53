"""The words of the vocabulary for the rows of `Result.tolerance`, whose levels are what the user has typed."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...core.standard_attacks import BYZANTINE, WEAK_SPOTS
from ...experiments.result import Result
from ..labels import join_names
from ..plain_frames import label_factor
from ..vocabulary.factor_labels import find_level_label
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import name_levels_in_words
from ..vocabulary.title import Title
from .rows import Row

__all__ = ["FACTOR_OF_COLUMN", "Words", "name_factors_and_levels"]

Words = Mapping[str, tuple[Title, Mapping[Any, str]]]
"""The title of each factor of the table, and the words for its levels."""

FACTOR_OF_COLUMN = {"attack": "conduct", "weak_spot": "placement"}
"""The columns that name the level of a factor with which a run failed."""

_POOLS = {"conduct": {BYZANTINE: "Standard attacks"}, "placement": {WEAK_SPOTS: "Weak spots"}}


def name_factors_and_levels(result: Result, rows: Sequence[Row]) -> Words:
    """Return the words for the levels in some rows. A level can pool several conducts or placements."""
    adversarial = [factor for factor in FACTOR_OF_COLUMN.values() if factor in result.factors]
    words = {}
    for factor in dict.fromkeys([*adversarial, *rows[0].levels]):
        cells = result.runs[factor].drop_duplicates()
        words_by_cell = name_levels_in_words(result, factor)
        labels = [find_level_label(cell, words_by_cell) for cell in cells]
        known = _POOLS.get(factor, {}) | dict(zip(label_factor(result, factor, cells), labels, strict=True))
        for row in rows:
            if factor in row.pools:
                members = [known.get(label, label) for label in row.pools[factor]]
                known.setdefault(row.levels[factor], join_names(members) if members else "")
        words[factor] = name_factor(result.runs, factor), known
    return words
