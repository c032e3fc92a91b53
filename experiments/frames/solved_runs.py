"""The runs that were solved for their state of rest. Their counts of steps and messages are only lower bounds."""

lazy import pandas as pd

from ...core.frame_types import BoolSeries

__all__ = ["mark_lower_bounds", "mark_solved_runs"]

_SOLVED = "solved_for_rest"
_COUNTS_UNTIL_REST = ("steps", "rounds", "messages", "bytes", "agreement_step", "termination_step")


def mark_solved_runs(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs whose results come from the state of rest, and not from their last step."""
    if _SOLVED not in runs.columns:
        return pd.Series(False, index=runs.index)
    return runs[_SOLVED].isin([True]).astype(bool)


def mark_lower_bounds(runs: pd.DataFrame, name: str) -> BoolSeries:
    """Mark the solved runs in which a result would have grown on the way to the state of rest."""
    if name not in _COUNTS_UNTIL_REST:
        return pd.Series(False, index=runs.index)
    return mark_solved_runs(runs) & runs[name].notna()
