"""Estimates: the means that ended the replicates of a sweep, with their intervals."""

from typing import Any

import numpy as np
lazy import pandas as pd

from ...core.errors import InputError
from ..frames.bounds import clip_limits
from ..frames.outcomes import gaps_of, is_cut, is_ok, outcome_ends
from ..frames.summary_names import summary_names
from ..frames.trade_names import add_needed_trade_names
from ..plans.precision import Precision
lazy from ..result import Result

__all__ = ["estimates"]


def estimates(result: Result) -> pd.DataFrame:
    """Return the means that ended the replicates of a sweep, with their 95 % intervals.

    Parameters
    ----------
    result
        The result of a sweep with the argument `until`.

    Returns
    -------
    DataFrame
        One row for each point, with its factors, the number of `replicates`, and for each outcome its mean and the
        limits of the interval, as in `steps`, `steps_low` and `steps_high`. Equal numbers have no interval, except
        for shares of 0 or 1. The mean of a property is the share of runs in which it held.
        If runs are inconclusive, it is a range up to a column such as `agreement_upper`, and the
        interval covers both ends. Further counts of runs have a column only if they are not all 0:
        `failed`, `cut`, and for each outcome, as in `agreement_untested`, `agreement_inconclusive` and
        `steps_unfinished`. A mean with unfinished durations is a lower bound. `summary_names` renames factors and
        outcomes that have one of these names.

    Raises
    ------
    InputError
        If the number of replicates did not depend on a precision.
    """
    if "until" not in result.manifest:
        raise InputError(
            f"{result.folder} has a fixed number of replicates", "repeat the sweep with until=..."
        )
    precision = Precision(**result.manifest["until"])
    runs = add_needed_trade_names(result.runs, precision.widths)
    design, levels = result.design, result.factors
    points = (runs["run"] // result.replicates).to_numpy()
    names = summary_names([*levels], [*precision.widths], ("replicates", "failed"))
    columns: dict[str, Any] = {
        names.factors[factor]: [levels[factor][place] for place in places]
        for factor, places in design.find_level_indices(np.arange(len(design))).items()
    }
    columns["replicates"] = np.bincount(points, minlength=len(design))
    counted = {"failed": ~is_ok(runs), names.cut: is_cut(runs)}
    for outcome, column in names.results.items():
        lower, upper = outcome_ends(runs, outcome)
        for name, values in [(column, lower), (f"{column}_upper", upper)][: 1 if lower.equals(upper) else 2]:
            columns[name] = (
                values.astype("float64").groupby(points).mean().reindex(range(len(design))).to_numpy()
            )
        (low, _), (_, high) = precision.compute_intervals(runs, outcome, points, len(design))
        # the interval of a verdict is already that of a share
        if outcome in runs and not pd.api.types.is_string_dtype(runs[outcome]):
            low, high = clip_limits(np.array([low, high]), runs, outcome, points)
        columns[f"{column}_low"] = low
        columns[f"{column}_high"] = high
        counted |= {f"{column}_{gap}": marks for gap, marks in gaps_of(runs, outcome).items()}
    for name, marks in counted.items():
        if marks.any():
            columns[name] = np.bincount(points[marks.to_numpy()], minlength=len(design))
    return pd.DataFrame(columns)
