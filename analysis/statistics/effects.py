"""Effects: which factor of a sweep changes which outcome, and by how much.

An effect is the share of the differences between runs that a factor explains: the measure epsilon squared of an
analysis of variance with one factor [1]_. It is corrected for chance, so that a factor without effect has about 0.

References
----------
.. [1] T. L. Kelley, "An unbiased correlation ratio measure", Proceedings of the National Academy of Sciences 21 (1935)
       554-559, doi:10.1073/pnas.21.9.554.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np
import pandas as pd

from ...core.frame_types import AnySeries, FloatSeries, IntSeries
from .by_factor import MAX_LISTED_LEVELS, assign_ranges

__all__ = ["compute_effects", "group_levels"]


def compute_effects(runs: pd.DataFrame, factors: Sequence[str], outcomes: Mapping[str, Any]) -> pd.DataFrame:
    """Return the effect of each factor on each outcome, the strongest first.

    `runs` are the finished runs, and `factors` are those with several levels. The `outcomes` have the index of `runs`.
    The result has the columns `outcome` and `factor`, the share that the factor `explains`, and the smallest and the
    largest mean over its levels (`least`, `most`) with these levels (`least_at`, `most_at`).

    Examples
    --------
    >>> runs = pd.DataFrame({"rule": ["a", "b"] * 10, "size": [1, 1, 2, 2] * 5, "noise": [0, 1, 1, 0, 1] * 4})
    >>> table = compute_effects(runs, ["rule", "size"], {"time": 10 * (runs["rule"] == "b") + runs["noise"]})
    >>> table.round(2).to_dict("records")[0]
    {'outcome': 'time', 'factor': 'rule', 'explains': 0.99, 'least': 0.6, 'least_at': 'a', 'most': 10.6, 'most_at': 'b'}
    """
    rows = []
    for outcome, given in outcomes.items():
        values = pd.Series(given, index=runs.index).astype(float)
        values = values[np.isfinite(values)]
        total_squares = float(((values - values.mean()) ** 2).sum())
        if _has_nothing_to_explain(values, total_squares):
            continue

        for factor in factors:
            levels = group_levels(runs.loc[values.index, factor])
            groups = values.groupby(levels, sort=False, observed=True)
            means = groups.mean()
            explains = _compute_epsilon_squared(values, means, groups.size(), total_squares)
            least = float(means.min()), means.idxmin()
            most = float(means.max()), means.idxmax()
            rows.append((outcome, factor, explains, *least, *most))

    columns = ["outcome", "factor", "explains", "least", "least_at", "most", "most_at"]
    table = pd.DataFrame(rows, columns=columns)
    return table.sort_values("explains", ascending=False, kind="stable", ignore_index=True)


def _has_nothing_to_explain(values: FloatSeries, total_squares: float) -> bool:
    """Return whether an outcome has too few values, or varies too little, for an effect.

    - Two runs at different levels leave no variation within a level, so the factor would always explain everything.
    - Values such as 0.3 and 0.1 + 0.2 differ only by rounding: by at most 1e-9 of their size, or 1e-18 in squares.
    """
    rounding_error = 1e-18 * max(float((values**2).sum()), 1e-300)
    return len(values) < 3 or total_squares <= rounding_error


def _compute_epsilon_squared(
    values: FloatSeries,
    level_means: FloatSeries,
    run_counts: IntSeries,
    total_squares: float,
) -> float:
    """Return the share of the total sum of squares that lies between the levels, minus what chance would give."""
    squares_between = float((run_counts * (level_means - values.mean()) ** 2).sum())
    squares_within = total_squares - squares_between
    degrees_of_freedom = len(values) - len(level_means)
    variance_within = squares_within / degrees_of_freedom if degrees_of_freedom > 0 else 0.0
    squares_by_chance = (len(level_means) - 1) * variance_within
    return float(np.clip((squares_between - squares_by_chance) / total_squares, 0, 1))


def group_levels(levels: AnySeries) -> AnySeries:
    """Return the levels of a factor. Four ranges replace many numbers.

    >>> group_levels(pd.Series(range(17))).unique().tolist()
    ['0 to 4', '5 to 8', '9 to 12', '13 to 16']
    """
    if not pd.api.types.is_numeric_dtype(levels) or levels.nunique() <= MAX_LISTED_LEVELS:
        return levels
    ranges = assign_ranges(levels)
    ends = levels.groupby(ranges).agg(["min", "max"]).to_numpy()
    names = [f"{low:.4g} to {high:.4g}" for low, high in ends]
    if len(set(names)) < len(names):  # four digits cannot tell 1.00001 from 1.00002
        names = [f"{low} to {high}" for low, high in ends]
    return ranges.map(dict(enumerate(names)))
