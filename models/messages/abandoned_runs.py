"""The runs of a frame in which nobody followed a faulty sender, so that the broadcast was *abandoned*.

Such a run has tested safety, but not delivery. This follows from what happened in the run, whatever the bounds of its
protocol are, and whatever an older folder has stored in the column `vacuous`.
"""

lazy import pandas as pd

from ...core.frame_types import BoolSeries

__all__ = ["is_tested_by_refusal", "mark_abandoned_runs"]

# by the column that has the time of delivery in a model with broadcasts
_PROPERTIES_TESTED_BY_REFUSAL = {
    "last_decision": ("agreement", "integrity"),
    "last_ratification": ("agreement", "validity", "consent"),
}


def mark_abandoned_runs(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs that terminated without an honest decision, which only a faulty sender permits.

    >>> import pandas as pd
    >>> runs = pd.DataFrame({"termination": ["held", "held", "violated"], "last_decision": [3, None, None]})
    >>> mark_abandoned_runs(runs.assign(covered=True)).tolist()
    [False, True, False]
    """
    delivery = _find_delivery_column(runs)
    if delivery is None:
        return pd.Series(False, index=runs.index)
    return runs["termination"].isin(["held"]) & runs[delivery].isna()


def is_tested_by_refusal(runs: pd.DataFrame, name: str) -> bool:
    """Return whether the abandoned ones of some runs count as evidence for a property."""
    delivery = _find_delivery_column(runs)
    return delivery is not None and name in _PROPERTIES_TESTED_BY_REFUSAL[delivery]


def _find_delivery_column(runs: pd.DataFrame) -> str | None:
    if "termination" not in runs.columns or "covered" not in runs.columns:
        return None
    return next((name for name in _PROPERTIES_TESTED_BY_REFUSAL if name in runs.columns), None)
