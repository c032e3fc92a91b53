"""Paired comparisons: the difference between each run and its control run.

A control run has the same settings, random numbers and traitors as the run, but lacks the treatment. In most sweeps,
the treatment is a lie, and the traitors of the control run are honest. The differences are then the gains and costs
that the lie causes for the same parties.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from ...core.errors import InputError
from .gain_changes import list_changes, mark_unchanged_runs
from .outcomes import is_cut

if TYPE_CHECKING:
    import pandas as pd

__all__ = ["honest_gains", "subtract_control_runs"]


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


def honest_gains(runs: "pd.DataFrame") -> "pd.Series[float]":
    """Return the mean gain that the traitors of each run would have without their lies.

    It is their gain in the control run, or missing if the control run reached its step limit before it ended. If the
    sweep had no control runs, it is their theoretical gain.
    """
    if "control" not in runs.columns:
        return runs["traitor_due"]
    gains = runs["traitor_gain"].astype(float)
    found: pd.Series[float] = _of_controls(runs, gains.mask(is_cut(runs)))
    return found


def _of_controls(runs: "pd.DataFrame", values: Any) -> Any:
    """Return the values that belong to the control runs, in the order of the runs."""
    return values.set_axis(runs["run"]).reindex(runs["control"]).set_axis(runs.index)
