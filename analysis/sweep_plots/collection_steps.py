"""The steps at which the reporters of a user's model have collected data. A curve over time joins only these."""

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...experiments.result import Result
from ..runs.reporter_names import list_model_reporters
from ..statistics.step_values import read_values_at_steps

__all__ = ["list_collections", "mark_skipped_steps"]


def list_collections(result: Result, steps: pd.DataFrame, name: str) -> pd.DataFrame:
    """Return the run and the step of each collection of a reporter, whose values are in `steps`.

    The means of agents have rows only for their collections, whereas a model reporter has a row for each step. If it
    has no value there but another reporter has one, it has returned None, and the step counts as a collection.
    """
    reporters = list_model_reporters(result)
    if name not in reporters or not steps[name].hasnans:
        return steps[["run", "step"]]
    reports = result.steps_with(reporters)
    return reports.loc[reports[reporters].notna().any(axis=1), ["run", "step"]]


def mark_skipped_steps(
    collections: pd.DataFrame, runs: pd.DataFrame, curve_steps: NDArray[np.int64]
) -> NDArray[np.bool_]:
    """Mark the steps in which a run has not collected data, although it did later. The shape is (runs, curve_steps).

    >>> collections = pd.DataFrame({"run": [7, 7], "step": [0, 2]})
    >>> mark_skipped_steps(collections, pd.DataFrame({"run": [7]}), np.arange(4)).tolist()
    [[False, True, False, False]]
    """
    latest = read_values_at_steps(collections, runs, "step", curve_steps).to_numpy()
    last = runs["run"].map(collections.groupby("run")["step"].max()).to_numpy(dtype=float)
    is_skipped: NDArray[np.bool_] = (latest != curve_steps) & (curve_steps < last[:, np.newaxis])
    return is_skipped
