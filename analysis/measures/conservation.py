"""Conservation of the mean opinion by linear averaging."""

import numpy as np
from pandas import DataFrame

from ...core.errors import InputError
from ...core.frame_types import FloatSeries
from ..runs.scenarios import described
from ..runs.selections import select_honest_runs
from ..runs.verdicts import ATTACK_FACTORS
from ..statistics.endings import judge_properties
from ..statistics.summary import factors, summarise
from . import measure

__all__ = ["conservation"]

_MAX_ROUNDING_ERROR = 1e-12


@measure(
    features=("opinions",),
    needs=("average", "mean_error", "initial_low", "initial_high"),
    check=lambda table: table["greatest_departure"] > _MAX_ROUNDING_ERROR,
)
def conservation(runs: DataFrame) -> DataFrame:
    """Largest change of the mean opinion without traitors, relative to the scale of the initial opinions.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `network` and the other settings that vary. `conserved` is the
        share of runs in which the relative change of the mean is at most 1e-12, with its interval. `greatest_departure`
        is the largest relative change in any run.

    Notes
    -----
    The measure uses runs in which the rule and the weights conserve the mean opinion in theory. The change is the
    largest difference between the mean opinion and its initial value in any step. The scale of the initial opinions is
    their largest absolute value or their range, whichever is greater. Relative changes up to 1e-12 count as rounding
    errors.
    """
    runs = select_honest_runs(described(runs))
    # if a rule does not conserve the mean, the property `average` is "inconclusive" in every run
    by = factors(runs, "network", pooled=ATTACK_FACTORS)
    is_judged = runs["average"].isin(["held", "violated"])
    is_conserving = is_judged.groupby([runs[name] for name in by], dropna=False).transform("any")
    runs = runs[is_conserving.astype(bool)]
    if runs.empty:
        raise InputError(
            "measure conservation needs runs without traitors under a rule that conserves the mean, but "
            "there are none",
            "sweep traitors=0 with rule=linear",
        )

    low, high = runs["initial_low"], runs["initial_high"]
    scale = np.maximum(np.maximum(low.abs(), high.abs()), high - low)
    relative_change: FloatSeries = runs["mean_error"] / scale
    relative_change = relative_change.fillna(0.0)  # 0 / 0 occurs if all initial opinions are 0
    departure = relative_change.where(runs["mean_error"].notna())

    by = factors(runs, "network", pooled=ATTACK_FACTORS)  # fewer settings may vary among the remaining runs
    conserved = judge_properties(runs, "average", fails=departure > _MAX_ROUNDING_ERROR)
    table = summarise(runs, by, shares={"conserved": conserved})
    greatest = departure.groupby([runs[name] for name in by], sort=False, dropna=False).max()
    return table.assign(greatest_departure=greatest.to_numpy())
