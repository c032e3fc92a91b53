"""Directions: whether a result is higher or lower at each setting than at its baseline, and whether this is clear.

Each setting has its own mean. A change compares runs with the same random numbers. If runs are inconclusive or
unfinished, the change is a range, and it has a direction only if the whole range has.

For example, a change between 0.1 and 0.3 is "higher", and one between -0.1 and 0.3 is "open". It is *clear* if it is
statistically significant. An `Outcome` has the value of the result in each run. `Pairs` matches each *treated* run with
its *partner* in the baseline. *Padding* adds two extreme values to a test, to allow for rare extreme runs.
"""

from collections.abc import Mapping
from typing import Any

import numpy as np
import pandas as pd
from scipy.special import stdtr

from ...experiments.frames.interval_choice import allows_padding
from ...experiments.frames.padding import Padding, describe_samples
from ...experiments.result import Result
from ..runs.frames import group_numbers
from ..runs.outcomes import has_shared_seeds
from .comparisons import compute_sign_test
from .endings import Outcome
from .of_result import Pairs, list_varied_factors, pair_runs, pair_with_baseline
from .summary import summarise

__all__ = ["choose_baseline", "compute_directions"]

_ROUNDING = 1e-9  # smaller relative changes are rounding errors


def choose_baseline(result: Result, against: Mapping[str, Any] | None = None) -> Pairs | None:
    """Return the pairs for `against`, or else for the control, or else for the first level of the first factor.

    The result is None if no two settings share their random numbers.
    """
    if against is not None:
        return pair_with_baseline(result, against).complete()
    runs = result.runs
    control = list(result.design.control)

    # each choice has the factors that define a baseline, and a mask of its runs
    choices = [([factor], group_numbers(runs, [factor]) == 0) for factor in list_varied_factors(result)]
    if control:
        choices.insert(0, (control, runs["run"] == runs["control"]))

    found = (pair_runs(result, factors, marks.to_numpy(dtype=bool)).complete() for factors, marks in choices)
    return next((pairs for pairs in found if len(pairs.treated)), None)


def compute_directions(result: Result, outcome: Outcome, pairs: Pairs | None) -> pd.DataFrame:
    """Return the mean of a result at each setting, and its change from the baseline.

    Returns
    -------
    DataFrame
        The index has the place of each setting's first run. `mean`, `mean_upper`, `mean_low`, `mean_high` and
        `mean_unfinished` are as in a summary, and the `change` has the same columns. `counted` is the number of runs in
        the mean, or 0 if it has all. `least` and `most` bound the change; they are infinite if durations are
        unfinished. `way` is "higher", "lower", "same" or "open", or missing if no pair has values. `is_clear` marks
        the changes that are significant at 5 %. If replicates share a seed, none is.
    """
    runs = result.runs
    settings = group_numbers(runs, list_varied_factors(result) or ["model"])
    table = _summarise_outcome(runs, settings, "mean", outcome)
    lower_values, _ = outcome.ends()
    counts = lower_values.groupby(settings).agg(["count", "size"])  # only "size" includes NaN
    table["counted"] = counts["count"].where(counts["count"] < counts["size"], 0)

    if pairs is not None:
        change = pairs.difference(outcome)
        setting_of_pair = settings.iloc[pairs.treated]
        table = table.join(_summarise_outcome(runs.iloc[pairs.treated], setting_of_pair, "change", change))
        table = table.join(
            _test_changes(outcome, change, pairs, setting_of_pair, table["change_low"].notna())
        )
        table["is_clear"] = table["is_clear"].eq(True)
        if has_shared_seeds(result):
            table["is_clear"] = False
    return table.set_axis(np.flatnonzero(~settings.duplicated()))


def _summarise_outcome(
    runs: pd.DataFrame, settings: "pd.Series[int]", name: str, outcome: Outcome
) -> pd.DataFrame:
    """Return the summary of one result. It has the same columns, however the runs ended."""
    # the column of the settings has an empty name, which cannot clash with a column of the runs
    table = summarise(runs.assign(**{"": settings}), [""], outcomes={name: outcome}).set_index("")
    table = table.reindex(columns=[name + end for end in ("", "_upper", "_low", "_high", "_unfinished")])
    return table.fillna({f"{name}_upper": table[name]})


def _test_changes(
    outcome: Outcome,
    change: Outcome,
    pairs: Pairs,
    settings: "pd.Series[int]",
    has_interval: "pd.Series[bool]",
) -> pd.DataFrame:
    """Return the bounds and the direction of the change at each setting, and whether it is clear."""
    rounding = _estimate_rounding_errors(outcome, pairs, settings)
    least, most = _bound_changes(outcome, change, pairs, rounding)

    # average these bounds over the pairs of each setting
    ends = pd.DataFrame({"least": least, "most": most})
    table = ends.groupby(settings).mean()
    table = table.mask(table.abs().le(rounding.groupby(settings).mean(), axis=0), 0)
    has_values = table.notna().any(axis=1)

    # the first condition that holds gives the direction
    ways = {
        "higher": table["least"] > 0,
        "lower": table["most"] < 0,
        "same": (table == 0).all(axis=1),
        "open": has_values,
    }
    table["way"] = pd.Series(np.select([*ways.values()], [*ways], ""), table.index).replace("", None)

    # test the end of each range that is nearer to 0; a fall changes its sign, so that it is tested as a rise
    rises = least.where(settings.map(ways["higher"]), -most).replace([np.inf, -np.inf], np.nan)
    p_values = _compute_p_values(rises, settings, change.padding, has_interval, is_yes_or_no=outcome.is_share)
    p_values = p_values.where(ways["higher"] | ways["lower"], 1)

    is_tested = has_values & ~ways["same"]
    table["is_clear"] = _apply_holm_correction(p_values[is_tested]) < 0.05
    return table


def _estimate_rounding_errors(
    outcome: Outcome, pairs: Pairs, settings: "pd.Series[int]"
) -> "pd.Series[float]":
    """Return for each pair the greatest change that counts as a rounding error."""
    sizes = outcome.values.abs().replace(np.inf, np.nan).fillna(0).to_numpy()
    smallest_size = 1e-3 * min(sizes.max(), 1)
    return pd.Series(_ROUNDING * np.maximum(sizes[pairs.treated], smallest_size), settings.index)


def _bound_changes(
    outcome: Outcome, change: Outcome, pairs: Pairs, rounding: "pd.Series[float]"
) -> "tuple[pd.Series[float], pd.Series[float]]":
    """Return the smallest and the greatest possible change of each pair. Rounding errors count as no change."""
    least, most = (end.mask(end.abs() <= rounding, 0) for end in change.ends())
    # an unfinished duration could be arbitrarily long
    if "unfinished" in outcome.gaps:
        is_unfinished = outcome.gaps["unfinished"].to_numpy()
        least = least.mask(is_unfinished[pairs.partners], -np.inf)
        most = most.mask(is_unfinished[pairs.treated], np.inf)
    return least, most


def _apply_holm_correction(p_values: "pd.Series[float]") -> "pd.Series[float]":
    """Multiply the smallest of n p-values by n, the next by n - 1, and so on, without changing their order."""
    corrected: pd.Series[float] = p_values.sort_values() * np.arange(len(p_values), 0, -1)
    return corrected.cummax()


def _compute_p_values(
    rises: "pd.Series[float]",
    settings: "pd.Series[int]",
    padding: Padding | None,
    has_interval: "pd.Series[bool]",
    *,
    is_yes_or_no: bool,
) -> "pd.Series[float]":
    """Return the two-sided p-value of each setting's rise.

    The t test uses the same sample as the interval. Yes/no results and equal rises must also pass the exact sign test.
    """
    groups = rises.groupby(settings)
    is_equal = groups.std() <= _ROUNDING * groups.mean().abs()
    falls, moves = (marks.groupby(settings).sum() for marks in (rises < 0, rises.abs() > 0))
    sign_test_p = np.where(is_equal | is_yes_or_no, compute_sign_test(moves, falls), 0)

    samples = describe_samples(rises, settings, None)
    if padding and allows_padding():  # a deterministic change has neither an interval nor padding
        samples = describe_samples(rises, settings, padding).where(has_interval, samples, axis=0)
    t_test_p = 2 * stdtr(samples["count"] - 1, -samples["mean"] / samples["sem"])
    return pd.Series(np.maximum(sign_test_p, t_test_p), moves.index).fillna(1)
