"""The answer of a sweep in words: how one outcome differs between the baseline and the other settings.

A setting is a combination of factor levels. The answer names a few settings, and counts many by the direction of
their change, because opposite changes would cancel in an average. For example::

    Price with 1 traitor, compared with the runs without traitors: higher in 3 settings (+3 to +5; significant), lower
    in 1 (-2; not significant).
"""

from collections.abc import Sequence

import pandas as pd

from ..labels import plural
from .comparison import Comparison
from .comparison_table import format_cell

__all__ = ["ENOUGH_REPLICATES", "describe_comparison"]

_MAX_NAMED_LEVELS = 3  # largest number of compared levels that get their own sentence
ENOUGH_REPLICATES = 6  # with fewer, a change that is the same in every replicate cannot be significant
_DIRECTION_WORDS = {"higher": "higher", "lower": "lower", "same": "the same", "open": "undecided"}


def describe_comparison(comparison: Comparison) -> str:
    """Return a line with the changes of an outcome. If there are none, it gives the range of the means."""
    title = comparison.title
    with_mean = comparison.settings.dropna(subset="mean")
    if with_mean.empty:
        return f"{title}: no run has a value."
    if comparison.has_converged:
        return f"{title}: 0 in every setting, apart from errors of convergence."
    if len(comparison.settings) == 1:
        return f"{title}: {format_cell(comparison, with_mean.iloc[0], shows_interval=True)}."

    # if runs were inconclusive, a mean is only known to lie between `mean` and `mean_upper`
    lowest = comparison.format_mean(with_mean.sort_values(["mean", "mean_upper"]).iloc[0])
    highest = comparison.format_mean(with_mean.sort_values(["mean_upper", "mean"]).iloc[-1])
    means = lowest if lowest == highest else f"from {lowest} to {highest}"
    range_of_means = f"{title}: {means} in {plural(len(with_mean), 'setting')}."
    has_baseline = comparison.pairs is not None
    is_constant = lowest == highest and not comparison.differs
    if is_constant or not has_baseline:
        return range_of_means

    # a setting has a direction only if one of its runs and the matching baseline run both have values
    paired = comparison.settings.dropna(subset="direction")
    if paired.empty:
        return f"{range_of_means} No pair with {comparison.name_baseline()} has values."
    if comparison.differs:
        line = _describe_changes(comparison, paired)
    else:
        line = f"{range_of_means} Each paired mean is the same as in {comparison.name_baseline()}."

    outside_baseline = with_mean[~comparison.is_baseline[with_mean.index]]
    unpaired = outside_baseline[outside_baseline["direction"].isna()]
    if len(unpaired):
        line += f" No pair has values in {plural(len(unpaired), 'other setting')}."
    return line


def _describe_changes(comparison: Comparison, settings: pd.DataFrame) -> str:
    """Return a sentence for each compared level, such as 1 traitor, or else for each level of the other factors."""
    title = comparison.title
    baseline = comparison.name_baseline()
    factors = comparison.compared_factors
    groups = _group_settings(comparison, settings, factors)
    if len(groups) == 1:
        level = comparison.describe_level(settings.index[0])
        return f"{title} {level}, compared with {baseline}: {_describe_level(comparison, settings)}."

    describe = _describe_level
    if len(groups) > _MAX_NAMED_LEVELS:
        factors = comparison.shared_factors
        groups = _group_settings(comparison, settings, factors) if factors else []
        describe = _count_directions
    if not 1 < len(groups) <= _MAX_NAMED_LEVELS:
        return f"{title}, compared with {baseline}: {_count_directions(comparison, settings)}."
    sentences = [
        f"{comparison.describe_level(group.index[0], factors)}: {describe(comparison, group)}."
        for group in groups
    ]
    sentences = [sentence[0].upper() + sentence[1:] for sentence in sentences]
    return f"{title}, compared with {baseline}. {' '.join(sentences)}"


def _group_settings(
    comparison: Comparison, settings: pd.DataFrame, factors: Sequence[str]
) -> list[pd.DataFrame]:
    return [group for _, group in settings.groupby(comparison.name_settings(factors), sort=False)]


def _describe_level(comparison: Comparison, settings: pd.DataFrame) -> str:
    """Return the changes at one compared level. A few settings are named, and many are counted."""
    shared = comparison.shared_factors
    if not shared:
        return _describe_direction(comparison, settings)
    if len(settings) > _MAX_NAMED_LEVELS:
        return _count_directions(comparison, settings)
    return ", ".join(
        _describe_direction(comparison, settings.loc[[setting]], comparison.describe_level(setting, shared))
        for setting in settings.index
    )


def _count_directions(comparison: Comparison, settings: pd.DataFrame) -> str:
    """Return words such as "higher in 2 settings (+3 to +5; significant), the same in 1"."""
    parts: list[str] = []
    for direction in _DIRECTION_WORDS:
        matching = settings[settings["direction"] == direction]
        if len(matching):
            is_first = not parts
            count = plural(len(matching), "setting") if is_first else f"{len(matching):,}"
            parts.append(_describe_direction(comparison, matching, f"in {count}"))
    return ", ".join(parts)


def _describe_direction(comparison: Comparison, settings: pd.DataFrame, place: str = "") -> str:
    """Return words such as "higher (+3; significant)", for settings that all have the same direction."""
    direction = settings["direction"].iloc[0]
    words = f"{_DIRECTION_WORDS[direction]} {place}".rstrip()
    if direction not in ("higher", "lower"):
        return words

    change = comparison.format_change(settings["min_change"].min(), settings["max_change"].max())
    if not comparison.has_independent_replicates:
        return f"{words} ({change})"
    return f"{words} ({change}; {_describe_significance(settings, comparison.replicates)})"


def _describe_significance(settings: pd.DataFrame, replicates: int) -> str:
    significant = int(settings["is_significant"].sum())
    if significant == len(settings):
        return "significant"
    if significant:
        return f"{significant:,} significant"
    if replicates < ENOUGH_REPLICATES:
        return f"not significant with only {replicates} replicates"
    return "not significant"
