"""Notes on means that are correct, but invite a false conclusion."""

import pandas as pd

from ...models.mesa_model.class_gains import list_class_gains, list_leading_class_gains
from ...models.shares import SHARE
from .ending_notes import describe_misleading_times

__all__ = ["describe_misleading_mean"]

_SELECTIVE_PLACEMENTS = "highest-degree|worst|attribute"
"""The placements whose traitors would typically gain more or less than others, even without lying."""


def describe_misleading_mean(runs: pd.DataFrame, name: str) -> str:
    """Return what a reader must know about the means of a result; usually empty."""
    if name == "honest_gain" or name in list_class_gains(runs):
        return _describe_composition_effect(runs, name)
    return describe_misleading_times(runs, name)


def _describe_composition_effect(runs: pd.DataFrame, name: str) -> str:
    """Return a sentence if further traitors change an honest gain merely by leaving the mean."""
    varies_traitors = (runs.filter(["traitors", SHARE]).nunique() > 1).any()
    if not varies_traitors or _has_level(runs, "conduct", "^honest$"):
        return ""

    if name == "honest_gain" and list_leading_class_gains(runs):
        return ""  # the gains of the classes are shown in its place
    if name == "honest_gain" and list_class_gains(runs):
        return "`honest_gain` pools the classes, so it rises when agents without gains turn traitor."
    if _has_level(runs, "placement", _SELECTIVE_PLACEMENTS):
        return f"The placement decides who counts in `{name}`, which can therefore change even with `conduct=honest`."
    return ""


def _has_level(runs: pd.DataFrame, factor: str, pattern: str) -> bool:
    return factor in runs and bool(runs[factor].drop_duplicates().astype(str).str.contains(pattern).any())
