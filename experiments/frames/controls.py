"""Paired comparisons: the difference between each run and its control run.

A control run has the same settings, random numbers and traitors as the run, but lacks the treatment. In most sweeps,
the treatment is a lie, and the traitors of the control run are honest. The differences are then the gains and costs
that the lie causes for the same parties. A control with another treatment, such as `escrow=False`, still has its lies,
and is no baseline for them.
"""

from collections.abc import Iterable
from math import nan
from typing import TYPE_CHECKING, Any

from ...core.errors import InputError
from .gain_changes import find_change, list_changes, mark_unchanged_runs
from .outcomes import is_cut

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["compute_lie_effect", "do_controls_remove_lies", "honest_gains", "subtract_control_runs"]

# For each group that can lie, the settings with its size and its conduct. Only a settlement has the second group.
_LIARS = {"traitors": "conduct", "faulty_servers": "server_conduct"}


def subtract_control_runs(runs: "pd.DataFrame", outcomes: Iterable[str]) -> "pd.DataFrame":
    """Return the given outcomes of each run minus those of its control run, with the index of `runs`.

    A difference is missing if the run or its control run did not finish, or if the frame lacks the control run. Raises
    InputError if the sweep had no control runs.

    >>> import pandas as pd
    >>> subtract_control_runs(pd.DataFrame({"run": [0, 1, 2], "control": [2, 2, 2], "gain": [5.0, 1.0, 4.0]}), ["gain"])
       gain
    0   1.0
    1  -3.0
    2   0.0
    """
    if "control" not in runs.columns:
        raise InputError(
            "these runs have no control runs; repeat the sweep with a control, such as "
            "control={'conduct': 'honest'}"
        )
    values = runs[list(outcomes)].astype(float)
    subtracted = values.copy()
    for name in values.columns.intersection(list_changes(runs)):
        subtracted[name] = values[name].mask(mark_unchanged_runs(runs), 0.0)
    changes: pd.DataFrame = values - _of_controls(runs, subtracted)
    return changes


def do_controls_remove_lies(runs: "pd.DataFrame") -> bool:
    """Return whether a group that lies in some runs is honest or absent in all control runs, or nobody lies at all.

    The runs must have control runs, and a column for each setting. Only the conduct `honest` counts as honest.
    """
    is_control = runs["run"].isin(runs["control"])
    lies_by_group = []
    for size, conduct in _LIARS.items():
        if size in runs.columns and conduct in runs.columns:
            # by default, a settlement has faulty servers only if it has traitors
            counts = runs[size].astype(float).fillna(runs["traitors"].astype(float))
            lies = (counts > 0) & (runs[conduct] != "honest")
            if lies.any():
                lies_by_group.append(lies)
    return not lies_by_group or any(not lies[is_control].any() for lies in lies_by_group)


def compute_lie_effect(runs: "pd.DataFrame", side: str) -> "pd.Series[float]":
    """Return the mean gain of the side "honest" or "traitor", minus that of the same parties without the lies.

    The runs must have control runs, and a column for each setting. A control run is the baseline only if it has the
    same traitors, and lacks their lies. Otherwise, the result is the recorded change against `traitors=0`. In a model
    that records none, it is missing, unless the control has no traitors and the run has random ones.
    """
    gain = f"{side}_gain"
    difference = subtract_control_runs(runs, [gain])[gain]
    if recorded := find_change(runs, gain):
        fallback = runs[recorded].astype(float)
    else:
        # Without traitors, `honest_gain` is the mean of all parties. It can stand only for a random sample of them.
        has_no_traitors = _of_controls(runs, runs["traitors"].astype(float)) == 0
        is_estimate = has_no_traitors & (runs.get("placement") == "random") & do_controls_remove_lies(runs)
        fallback = difference.where(is_estimate)
    return difference.where(_mark_honest_baselines(runs), fallback)


def honest_gains(runs: "pd.DataFrame") -> "pd.Series[float]":
    """Return the mean gain that the traitors of each run would have without their lies.

    It is their gain in the control run, or missing if the control run reached its step limit before it ended. If this
    run is no baseline for the lies, the gain follows from the recorded change, or is missing. If the sweep had no
    control runs, it is their theoretical gain.
    """
    if "control" not in runs.columns:
        return runs["traitor_due"]
    gains = runs["traitor_gain"].astype(float)
    in_controls: pd.Series[float] = _of_controls(runs, gains.mask(is_cut(runs)))
    recorded = find_change(runs, "traitor_gain")
    fallback = gains - runs[recorded].astype(float) if recorded else nan
    return in_controls.where(_mark_honest_baselines(runs), fallback)


def _mark_honest_baselines(runs: "pd.DataFrame") -> "pd.Series[bool]":
    """Mark the runs whose control run has the same traitors, but not their lies."""
    is_baseline = runs["control"].isin(runs["run"]) & do_controls_remove_lies(runs)
    for name in runs.columns.intersection(["traitors", "traitor_nodes"]):
        in_controls = _of_controls(runs, runs[name])
        is_known = runs[name].notna() & in_controls.notna()  # a failed run has not recorded its traitors
        is_baseline &= ~is_known | (runs[name] == in_controls)
    return is_baseline


def _of_controls(runs: "pd.DataFrame", values: Any) -> Any:
    """Return the values that belong to the control runs, in the order of the runs."""
    return values.set_axis(runs["run"]).reindex(runs["control"]).set_axis(runs.index)
