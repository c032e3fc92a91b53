"""Paired comparisons: the difference between each run and its control run.

A control run has the same settings, random numbers and traitors as the run, but lacks the treatment. In most sweeps,
the treatment is a lie, and the traitors of the control run are honest. The differences are then the gains and costs
that the lie causes for the same parties. A control with another treatment, such as `escrow=False`, still has its lies,
and is no baseline for them.
"""

from collections.abc import Iterable
from math import nan
from typing import Any

lazy import pandas as pd

from ...core.errors import InputError
from ...core.frame_types import BoolSeries, FloatSeries
from ...models.placements._corruptible import CORRUPTIBLE, EVERYBODY
from ...models.shares import SHARE
from .gain_changes import find_change, list_changes, mark_unchanged_runs
from .outcomes import find_model_of_runs, is_cut

__all__ = [
    "compute_lie_effect",
    "do_controls_remove_lies",
    "honest_gains",
    "mark_unrestricted_runs",
    "subtract_control_runs",
]

# For each group that can lie, the settings with its size and its conduct. Only a settlement has the second group.
_LIARS = {"traitors": "conduct", "faulty_servers": "server_conduct"}
_SETTINGS_OF_LIARS = {*_LIARS, *_LIARS.values(), SHARE, "placement", "corruptible", "server_placement"}
_DEFENCES = {"reputation", "escrow"}  # a control without lies can do without them


def subtract_control_runs(runs: pd.DataFrame, outcomes: Iterable[str]) -> pd.DataFrame:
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
            "these runs have no control runs",
            "repeat the sweep with a control, such as control={'conduct': 'honest'}",
        )
    values = runs[list(outcomes)].astype(float)
    subtracted = values.copy()
    for name in values.columns.intersection(list_changes(runs)):
        subtracted[name] = values[name].mask(mark_unchanged_runs(runs), 0.0)
    changes: pd.DataFrame = values - _of_controls(runs, subtracted)
    return changes


def do_controls_remove_lies(runs: pd.DataFrame) -> bool:
    """Return whether the control runs lack the lies of some group, if any group lies, and have all other settings.

    The runs must have control runs, and a column for each setting. Only the conduct `honest` counts as honest.
    """
    if _do_controls_change_other_settings(runs):
        return False

    is_control = runs["run"].isin(runs["control"])
    has_lies = False
    for size, conduct in _LIARS.items():
        if size in runs.columns and conduct in runs.columns:
            # by default, a settlement has faulty servers only if it has traitors
            counts = runs[size].astype(float).fillna(runs["traitors"].astype(float))
            lies = (counts > 0) & (runs[conduct] != "honest")
            if lies.any() and not lies[is_control].any():
                return True
            has_lies = has_lies or bool(lies.any())
    return not has_lies


def _do_controls_change_other_settings(runs: pd.DataFrame) -> bool:
    """Return whether a control run differs from its run in a setting that concerns neither liars nor defences."""
    model = find_model_of_runs(runs)
    if model is None:
        return False
    # a result can have the name of a setting
    fields = model.Scenario.model_fields.keys() - _SETTINGS_OF_LIARS - _DEFENCES - model.outcomes.keys()
    settings = runs[[name for name in runs.columns if str(name).partition(".")[0] in fields]].astype(str)
    has_control = runs["control"].isin(runs["run"])
    return not settings[has_control].equals(_of_controls(runs, settings)[has_control])


def compute_lie_effect(runs: pd.DataFrame, side: str) -> FloatSeries:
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
        is_sample = (runs.get("placement") == "random") & mark_unrestricted_runs(runs)
        is_estimate = has_no_traitors & is_sample & do_controls_remove_lies(runs)
        fallback = difference.where(is_estimate)
    return difference.where(_mark_honest_baselines(runs), fallback)


def mark_unrestricted_runs(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs in which `corruptible` lets every party be a traitor."""
    groups = runs.reindex(columns=[CORRUPTIBLE])[CORRUPTIBLE]
    return groups.isna() | groups.astype(str).eq(EVERYBODY)


def honest_gains(runs: pd.DataFrame) -> FloatSeries:
    """Return the mean gain that the traitors of each run would have without their lies.

    It is their gain in the control run, or missing if the control run reached its step limit before it ended. If this
    run is no baseline for the lies, the gain follows from the recorded change, or is missing. If the sweep had no
    control runs, it is their theoretical gain.
    """
    if "control" not in runs.columns:
        return runs["traitor_due"]
    gains = runs["traitor_gain"].astype(float)
    in_controls: FloatSeries = _of_controls(runs, gains.mask(is_cut(runs)))
    recorded = find_change(runs, "traitor_gain")
    fallback = gains - runs[recorded].astype(float) if recorded else nan
    return in_controls.where(_mark_honest_baselines(runs), fallback)


def _mark_honest_baselines(runs: pd.DataFrame) -> BoolSeries:
    """Mark the runs whose control run has the same traitors, but not their lies."""
    is_baseline = runs["control"].isin(runs["run"]) & do_controls_remove_lies(runs)
    is_baseline &= ~_mark_differences_from_controls(runs, "traitors")

    # `worst` can choose other nodes for honest traitors; the runs in which it does not are no random sample
    has_moved = is_baseline & _mark_differences_from_controls(runs, "traitor_nodes")
    if has_moved.any() and "placement" in runs.columns:
        has_traitors = runs["traitors"] > 0
        has_moved = has_traitors & runs["placement"].isin(runs.loc[has_moved, "placement"])
    return is_baseline & ~has_moved


def _mark_differences_from_controls(runs: pd.DataFrame, column: str) -> BoolSeries:
    """Mark the runs that differ from their control run in a column. A failed run has not recorded its traitors."""
    values = runs.reindex(columns=[column])[column]
    in_controls = _of_controls(runs, values)
    differs: BoolSeries = values.notna() & in_controls.notna() & (values != in_controls)
    return differs.astype(bool)


def _of_controls(runs: pd.DataFrame, values: Any) -> Any:
    """Return the values that belong to the control runs, in the order of the runs."""
    return values.set_axis(runs["run"]).reindex(runs["control"]).set_axis(runs.index)
