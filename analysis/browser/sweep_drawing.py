"""The drawing of a small sweep: its runs become the points of a curve, or the cells of a heat map."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from html import escape
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ..labels import plural, span
from ..questions.tally import has_gaps, marks_of, tally_of
from ..statistics.endings import read_outcome
from ..statistics.summary import summarise
from .cell_texts import (
    AT_LEAST,
    NO_VALUE,
    build_table_row,
    cell_label,
    choose_format,
    is_fraction,
    is_share,
    list_absence_lines,
    list_tally_lines,
)
from .scale import gradient
from .sweep_charts import draw_curve, draw_heat_map

__all__ = ["Cell", "draw_sweep"]

# A cell is one combination of the varied levels: the index of its column, and that of its row if two settings vary.
Cell = tuple[int, ...]


class _Summary(NamedTuple):
    """A result in one cell. `run_count` runs have it, and `tally` counts the runs with each kind of ending."""

    mean_range: tuple[float, float]
    run_count: int
    tally: Counter[str]
    interval: tuple[float, float] | None


def draw_sweep(
    runs: pd.DataFrame,
    rows_by_cell: Mapping[Cell, list[int]],
    judged: str,
    axes: Sequence[tuple[str, list[str]]],
    where: Callable[[Cell], str],
    replicates: int,
) -> dict[str, Any]:
    """Return the chart of a result. `axes` has the title and the levels of each setting; `where` names a cell.

    A finished cell has `replicates` runs.
    """
    are_shares = bool(len(runs)) and is_share(runs, judged)
    summaries = _summarise_cells(runs, rows_by_cell, judged, replicates) if len(runs) else {}
    valued = [summary for summary in summaries.values() if summary.run_count]
    estimates = [(summary.mean_range[0], summary.interval) for summary in valued]
    format_value = choose_format(estimates, are_shares=are_shares)
    items = [
        _draw_cell(cell, where(cell), summary, format_value, is_a_share=are_shares)
        for cell, summary in summaries.items()
    ]
    if len(axes) > 1:
        means = [mean for mean, _ in estimates]
        if are_shares or (len(runs) and is_fraction(runs, judged)):
            means += [0, 1]
        least, most = min(means, default=0.0), max(means, default=0.0)
        ends = ("0%", "100%") if are_shares else (format_value(least), format_value(most))
        return draw_heat_map(axes, items, gradient(least, most, dimension=2, ends=ends))

    ((title, levels),) = axes
    intervals_by_level = {
        level: summary.interval for (level,), summary in summaries.items() if summary.interval
    }
    return draw_curve(title, levels, items, intervals_by_level, are_shares=are_shares)


def _summarise_cells(
    runs: pd.DataFrame, rows_by_cell: Mapping[Cell, list[int]], shown: str, replicates: int
) -> dict[Cell, _Summary]:
    """Return the summary of a result in each cell."""
    outcome = read_outcome(runs, shown)
    # For each run, `endings` says whether it failed, was cut, or lacks the result.
    endings = marks_of(runs, outcome)
    # An inconclusive run has a smallest and a largest possible value. In other runs, the two are equal.
    lower, upper = outcome.compute_range()
    intervals = _compute_intervals(runs, rows_by_cell, shown)

    summaries = {}
    for cell, rows in sorted(rows_by_cell.items()):
        known = lower.loc[rows].dropna()
        mean_range = (float(known.mean()), float(upper.loc[rows].mean())) if len(known) else (0.0, 0.0)
        tally = tally_of(endings.loc[rows]) + Counter(absent=replicates - len(rows))
        summaries[cell] = _Summary(mean_range, len(known), tally, intervals.get(cell))
    return summaries


def _compute_intervals(
    runs: pd.DataFrame, rows_by_cell: Mapping[Cell, list[int]], shown: str
) -> dict[Cell, tuple[float, float]]:
    """Return the confidence interval of a result, as in summaries, for each cell that has one."""
    cells = sorted(rows_by_cell)
    cell_of_run = pd.Series({row: index for index, cell in enumerate(cells) for row in rows_by_cell[cell]})
    runs = runs.assign(_cell=cell_of_run)
    table = summarise(runs, ["_cell"], outcomes={"_result": read_outcome(runs, shown)})
    ends = table[["_cell", "_result_low", "_result_high"]].itertuples(index=False)
    return {
        cells[int(index)]: (float(low), float(high)) for index, low, high in ends if np.isfinite(high - low)
    }


def _draw_cell(
    cell: Cell, name: str, summary: _Summary, format_value: Callable[[float], str], *, is_a_share: bool
) -> dict[str, Any]:
    """Return a cell as a data item of ECharts."""
    mean_range, run_count, tally, interval = summary
    value_text = span(*(format_value(end).replace(" ", "") for end in mean_range))

    prefix = AT_LEAST if tally["unfinished"] else ""
    runs_text = plural(run_count, "run")
    finding = f"{value_text} of {runs_text}" if is_a_share else f"{value_text}, the mean of {runs_text}"
    first_line = f"{name}: {prefix}{finding}" if run_count else f"{name}: no result"
    tally_lines = [*list_tally_lines(tally), *list_absence_lines(tally)]

    column, row = cell if len(cell) > 1 else (cell[0], 0)
    lowest_mean, _ = mean_range
    is_incomplete = has_gaps(tally) or tally["absent"]
    table_text = f"{first_line}. {' '.join(tally_lines)}" if is_incomplete and tally_lines else first_line
    label = cell_label(value_text, run_count, tally)
    interval_text = " to ".join(map(format_value, interval or ()))
    item: dict[str, Any] = {
        "name": table_text,
        "value": [column, row, lowest_mean],
        "go": list(cell),  # what a click reports
        "label": {"formatter": label},
        "row": build_table_row(label, interval_text, [runs_text, *tally_lines]),
        "tooltip": {"formatter": "<br>".join(map(escape, [first_line, *tally_lines]))},
    }
    if interval:
        words = f"95 % interval {interval_text}"
        item["name"] += f" ({words})"
        item["tooltip"]["formatter"] += f"<br>{words}"
    if not run_count:
        item |= {"visualMap": False, "itemStyle": {"color": NO_VALUE}}
    return item
