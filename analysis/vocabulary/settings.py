"""Settings within a sentence, such as "number of traitors = 2; no price ceiling"."""

import re
from collections.abc import Sequence

from ...experiments.result import Result
from ..labels import join_names, number
from .clauses import add_unit
from .factor_labels import find_level_label
from .factors import name_factor
from .levels import name_levels_in_words
from .title import Title, lower_first_word

__all__ = ["list_levels", "name_setting"]

_MAX_LISTED_NUMBERS = 8


def name_setting(result: Result, factors: Sequence[str], place: int) -> str:
    """Return the levels of some factors in the run at a place.

    >>> from accord import sweep
    >>> name_setting(sweep("market", {"tax": 1, "ceiling": None, "periods": 1}), ["tax", "ceiling"], 0)
    'tax per unit = 1 monetary unit; no price ceiling'
    """
    clauses = []
    for factor in factors:
        level = find_level_label(result.runs[factor].iloc[place], name_levels_in_words(result, factor))
        clauses.append(_write_clause(name_factor(result.runs, factor), level))
    return "; ".join(clauses)


def list_levels(result: Result, factor: str) -> str:
    """Return the levels that a factor has in the runs. Of many numbers, only the range is given.

    >>> from accord import sweep
    >>> list_levels(sweep("market", trader=["zip", "truthful"], periods=1), "trader")
    'ZIP and truthful'
    """
    levels = result.runs[factor].drop_duplicates()
    if levels.dtype.kind in "iuf" and len(levels) > _MAX_LISTED_NUMBERS:
        return f"from {number(levels.min(), short=True)} to {number(levels.max(), short=True)}"
    words = name_levels_in_words(result, factor)
    names = result._levels.get_names(factor).values()
    labels = [find_level_label(level, words) for level in levels]
    return join_names([f"“{label}”" if label in names else lower_first_word(label) for label in labels])


def _write_clause(title: Title, level: str) -> str:
    if level == "None":
        return f"no {title.phrase}"
    has_unit = bool(title.unit) and re.fullmatch(r"-?\d+(\.\d+)?", level) is not None
    return f"{title.phrase} = {add_unit(float(level), title.unit) if has_unit else level}"
