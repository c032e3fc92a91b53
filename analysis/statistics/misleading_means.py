"""Notes on means that are correct, but invite a false conclusion."""

from collections.abc import Iterable

import pandas as pd

from ...experiments.frames.gain_changes import find_change
from ...experiments.frames.outcomes import marks
from ...models.mesa_model.class_gains import list_class_gains
from ...models.shares import SHARE
from .ending_notes import describe_misleading_times

__all__ = ["describe_misleading_mean", "describe_misleading_means"]


def describe_misleading_means(runs: pd.DataFrame, names: Iterable[str]) -> list[str]:
    """Return what a reader must know about the means of some results. No sentence is repeated."""
    sentences = [describe_misleading_mean(runs, name) for name in names]
    return [sentence for sentence in dict.fromkeys(sentences) if sentence]


def describe_misleading_mean(runs: pd.DataFrame, name: str) -> str:
    """Return what a reader must know about the means of a result; usually empty."""
    if name == "honest_gain" or name in list_class_gains(runs):
        return _describe_composition_effect(runs)
    return describe_misleading_times(runs, name)


def _describe_composition_effect(runs: pd.DataFrame) -> str:
    """Return a sentence if further traitors change an honest gain merely by leaving the mean."""
    counts = runs.filter(["traitors", SHARE])
    if not (counts.nunique() > 1).any() or "placement" not in runs:
        return ""
    is_baseline = marks(counts.iloc[:, 0] == 0)
    placements = runs.loc[~is_baseline, "placement"].dropna().astype(str)
    if placements.eq("random").all():
        return ""

    finding = "The placement decides who counts in the honest gain"
    change = find_change(runs, "honest_gain")
    if change is None:  # the model has no changes
        return f"{finding}, which can therefore change even with `conduct=honest`."
    if runs.loc[~is_baseline, change].notna().any():
        return f"{finding}; `honest_change` compares the same parties with and without traitors."
    if not is_baseline.any():
        return f"{finding}; add `traitors=0` to get `honest_change`, which compares the same parties."
    return f"{finding}; `honest_change` would compare the same parties, but needs comparable runs with `traitors=0`."
