"""The summary of each cell of a heat map of stored results.

A cell usually summarises all its runs. If the selection asks for the worst case of other factors, such as the conduct,
the runs of a cell are grouped by the levels of these factors. These groups are the *harmful settings*, and the cell
shows only the one with the smallest mean.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ...experiments.frames.declarations import find_duration, find_model_or_base
from ...experiments.frames.outcomes import with_failed_negotiations
from ...experiments.result import Result
from ...models.declarations import Feature
from ..questions.tally import marks_of
from ..runs.outcomes import list_properties
from ..statistics.endings import Outcome, read_outcome
from ..statistics.summary import summarise
from ..statistics.tallies import negate_share
from .cell_coverage import find_absent_runs
from .selection import Selection, describe_level, places, worst

__all__ = ["Cell", "strip_verdict", "summarise_cells"]

_CELL = ["row", "column"]
_SETTING = [*_CELL, "harm"]


class Cell(NamedTuple):
    """The summary of the runs in a cell.

    Parameters
    ----------
    row, column
        The indices of the levels on the two axes. The index is 0 if the map has no factor on this axis.
    value
        A share or a mean; None if no run has a value. It counts inconclusive runs as failures.
    low, high
        The ends of the 95 % interval of a share, or NaN if it has none. For a mean, the smallest and the largest value.
    valued, successes
        The number of runs on which the value is based, and the number of runs whose value is true (0 for a mean).
    runs
        The number of runs.
    unfinished
        The number of runs that failed, crashed or timed out.
    harm
        The most harmful settings, if the cell has only the runs with these settings; otherwise empty.
    unanswered
        The mean share of commands without an answer, if the value is a latency; otherwise 0.
    counts
        The numbers of runs that did not end normally, by the names of `accord.analysis.questions.tally`.
        The count "absent" has the runs that an unfinished sweep still lacks.
    open
        The number of runs with other harmful settings, if none of the runs with these settings has a result.
    upper
        The value if inconclusive runs count as successes; None if this changes nothing.
    interval
        The ends of the 95 % interval of the share or the mean; None if it has none.
    """

    row: int
    column: int
    value: float | None
    low: float
    high: float
    valued: int
    successes: int
    runs: int
    unfinished: int
    harm: str = ""
    unanswered: float = 0.0
    counts: Mapping[str, int] = {}
    open: int = 0
    upper: float | None = None
    interval: tuple[float, float] | None = None


def summarise_cells(result: Result, selection: Selection, shares: bool) -> Iterator[Cell]:
    """Yield each cell that has runs. `shares` says whether the shown result is a share of runs or a mean."""
    runs = selection.runs(result)
    # whether a run was cut can depend on the other runs, so the filters apply afterwards
    outcome = _read_outcome(result, selection.shown)
    marks = marks_of(result.runs, outcome).loc[runs.index]
    table = marks.assign(**_place_runs(result, selection, runs, outcome))

    # these two need all harmful settings, and the rest needs only the most harmful one
    has_result = table.groupby(_SETTING)["value"].transform("count") > 0
    open_runs = table[~has_result].groupby(_CELL).size().to_dict()
    # another setting can be the most harmful one if the inconclusive runs succeed
    upper_values = table.groupby(_SETTING)["upper"].mean().groupby(_CELL).min()

    table = table[_mark_most_harmful(table)]
    if shares:
        outcome = Outcome(table["value"], True, {"inconclusive": table["inconclusive"]}, (0, 1))
    intervals = _estimate_intervals(runs.loc[table.index], table, outcome)
    ending_counts = table.groupby(_CELL)[list(marks.columns)].sum().to_dict("index")
    absent_counts = _count_absent_runs(result, selection)

    place: Any
    for place, part in table.groupby(_CELL):
        row, column = place
        known = part["value"].dropna()
        value = float(known.mean()) if len(known) else None
        if shares:
            low, high = intervals.get(place, (np.nan, np.nan))
        else:
            low, high = known.min(), part["upper"].max()
        counts = {str(name): int(count) for name, count in ending_counts[place].items()}
        harm = part["harm"].iloc[0]
        counts["absent"] = absent_counts[row, column, harm]
        open_count = open_runs.get(place, 0) if value else 0  # no other settings can be worse than 0
        yield Cell(
            row=int(row),
            column=int(column),
            value=value,
            low=float(low),
            high=float(high),
            valued=len(known),
            successes=int(known.sum()) if shares else 0,
            runs=len(part),
            unfinished=counts["failed"],
            harm=harm,
            unanswered=float(part["unanswered"].mean()),
            counts=counts,
            open=open_count,
            upper=float(upper_values[place]) if counts["inconclusive"] and value is not None else None,
            interval=intervals.get(place),
        )


def _count_absent_runs(result: Result, selection: Selection) -> Counter[tuple[Any, ...]]:
    """Return how many runs each harmful setting of each cell still lacks."""
    absent = find_absent_runs(result, selection)
    if absent.empty:
        return Counter()
    settings = pd.DataFrame(_find_settings(result, selection, absent))
    return Counter(settings.itertuples(index=False, name=None))


def _find_settings(result: Result, selection: Selection, runs: pd.DataFrame) -> dict[str, Any]:
    """Return the columns with the cell and the harmful setting of each run."""
    indices = places(result, runs)
    without_factor = np.zeros(len(runs), dtype=np.intp)
    return {
        "row": indices.get(selection.rows, without_factor),
        "column": indices.get(selection.columns, without_factor),
        "harm": _name_settings(result, indices, worst(result, selection)),
    }


def _place_runs(result: Result, selection: Selection, runs: pd.DataFrame, outcome: Outcome) -> dict[str, Any]:
    """Return the columns with the cell, the harmful setting and the value of each run. `Cell` explains their names."""
    waits = _find_unanswered_column(runs, selection.shown)
    lower, upper = outcome.compute_range()
    return {
        **_find_settings(result, selection, runs),
        "value": lower,
        "upper": upper,
        "unanswered": runs[waits].to_numpy(float, na_value=0.0) if waits in runs else 0.0,
    }


def _find_unanswered_column(runs: pd.DataFrame, name: str) -> str:
    """Return the column with the share of the commands that a store's latency omits; empty for other results."""
    model, duration = find_model_or_base(runs), find_duration(runs, name)
    is_store = model is not None and Feature.STORE in (model.has or ())
    return duration.waits if is_store and duration is not None else ""


def _name_settings(result: Result, indices: Mapping[str, Any], factors: Sequence[str]) -> Any:
    """Return the levels of the given factors in each run, as text."""
    columns = []
    for factor in factors:
        names = [describe_level(result, factor, str(level)) for level in result.factors[factor]]
        columns.append([names[place] for place in indices[factor]])
    return [", ".join(row) for row in zip(*columns, strict=True)] if columns else ""


def _mark_most_harmful(table: pd.DataFrame) -> Any:
    """Return whether each run has the settings with the smallest mean value in its cell."""
    means = table.groupby(_SETTING, sort=False)["value"].mean().sort_values(kind="stable").reset_index()
    least = means.drop_duplicates(_CELL)
    return pd.MultiIndex.from_frame(table[_SETTING]).isin(pd.MultiIndex.from_frame(least[_SETTING]))


def _estimate_intervals(
    runs: pd.DataFrame, table: pd.DataFrame, outcome: Outcome
) -> dict[tuple[int, int], tuple[float, float]]:
    """Return the interval of the share or the mean in each cell that has one."""
    if table["value"].isna().all():
        return {}
    # no factor has such a name
    position = {"row of the map": table["row"], "column of the map": table["column"]}
    axes = list(position)
    placed = runs.assign(**position)
    found = summarise(placed, axes, outcomes={"result": outcome})
    ends = found[[*axes, "result_low", "result_high"]].to_numpy()
    return {(row, column): (low, high) for row, column, low, high in ends if np.isfinite(high - low)}


def strip_verdict(result: Result, shown: str) -> str:
    """Return the name of the result in an outcome such as "agreement held"."""
    name = shown.rpartition(" ")[0]
    return name if name in list_properties(result) else shown


def _read_outcome(result: Result, shown: str) -> Outcome:
    """Return the outcome of all runs."""
    name = strip_verdict(result, shown)
    if shown == f"{name} violated":  # a negotiation without a deal violates nothing
        return negate_share(read_outcome(with_failed_negotiations(result.runs, "held"), name))
    return read_outcome(result.runs, name)
