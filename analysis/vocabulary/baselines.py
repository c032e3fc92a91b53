"""The two sides of a paired difference, in the captions of figures and the notes of tables."""

from collections.abc import Iterable, Mapping
from typing import Any

import pandas as pd

from ...core.standard_attacks import SHORTHANDS
from ...experiments.result import Result
from ...models.shares import SHARE
from .level_phrases import write_setting_phrase

__all__ = ["find_treated_levels", "select_described_runs", "write_side_phrase"]

_COUNTS = ("traitors", SHARE)


def write_side_phrase(result: Result, levels: Mapping[str, Any]) -> str:
    """Return words such as "on the ring (n = 8)". They have the parameters, which no label of a row or a mark shows."""
    if _find_zero_count(levels):  # it does not matter what absent traitors do
        levels = {factor: level for factor, level in levels.items() if factor not in SHORTHANDS}
    return write_setting_phrase(result, levels, has_parameters=True)


def find_treated_levels(treated_runs: pd.DataFrame, baseline: Mapping[str, Any]) -> dict[str, Any]:
    """Return the levels that all `treated_runs` have in place of those of a baseline.

    It is empty if the baseline only lacks the traitors, because the sentences on the traitors then say enough.
    """
    if _only_lacks_traitors(baseline):
        return {}
    single = [factor for factor in baseline if treated_runs[factor].nunique(dropna=False) == 1]
    return {factor: treated_runs[factor].iloc[0] for factor in single}


def select_described_runs(runs: pd.DataFrame, baselines: Iterable[Mapping[str, Any]]) -> pd.DataFrame:
    """Return the runs for which the sentences on the settings must hold: both sides of each difference.

    A baseline that only lacks the traitors is left out, so that the sentences can state their number.
    """
    for baseline in filter(_only_lacks_traitors, baselines):
        count = _find_zero_count(baseline)
        has_traitors = runs[count].ne(baseline[count]).fillna(True)
        if has_traitors.any():
            runs = runs[has_traitors]
    return runs


def _find_zero_count(levels: Mapping[str, Any]) -> str:
    """Return the factor by which some levels have no traitors; empty if they have some."""
    return next((factor for factor in _COUNTS if str(levels.get(factor)) in ("0", "0.0")), "")


def _only_lacks_traitors(baseline: Mapping[str, Any]) -> bool:
    return bool(_find_zero_count(baseline)) and baseline.keys() <= {*_COUNTS, *SHORTHANDS}
