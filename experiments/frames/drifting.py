"""The runs that never come to rest, because their parties keep averaging with a traitor whose quote drifts."""

lazy import pandas as pd

from ...agents.conducts import conducts
from ...agents.conducts.drift import Drift
from ...core.errors import InputError
from ...core.frame_types import BoolSeries
from ..user_code.loading import find_known_model

__all__ = ["mark_drifting_runs"]

_STEPS_TO_LEAVE_RANGE = 100  # for the default rate, and opinions from 0 to 1


def mark_drifting_runs(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs that a drift keeps going, if they have not ended."""
    if runs.empty or not {"model", "conduct", "traitor_nodes", "validity", "steps"} <= set(runs.columns):
        return pd.Series(False, index=runs.index)

    drifts = [level for level in runs["conduct"].unique() if _is_moving_drift(str(level))]
    has_drift = runs["conduct"].isin(drifts) & ~runs["traitor_nodes"].isin([""])
    if "conduct.rate" in runs.columns:
        has_drift &= ~runs["conduct.rate"].isin([0])

    model = find_known_model(str(runs["model"].iloc[0]))
    texts = runs.reindex(columns=["rule", "mechanism"], fill_value="").astype(str)
    if model is None or "rule" not in model.Scenario.model_fields:
        return has_drift & texts["mechanism"].str.contains("averaging", na=False)

    # A resilient rule discards a quote outside the honest range, and other nonlinear rules can lose it on the way.
    is_resilient = texts["rule"].str.match("w-msr|trimmed-mean", na=False)
    may_escape = ~texts["rule"].isin(["", "linear"]) & runs["steps"].lt(_STEPS_TO_LEAVE_RANGE)
    may_be_slow = runs["validity"].isin(["held"]) & (is_resilient | may_escape.isin([True]))
    return has_drift & ~may_be_slow


def _is_moving_drift(level: str) -> bool:
    if not level.startswith("drift"):
        return False
    try:
        conduct = conducts.choose(level)
    except InputError:  # the label of a user's class
        return False
    return isinstance(conduct, Drift) and bool(conduct.rate or conduct.swing)
