"""Cells: the runs of a sweep, grouped by two of its factors, and the heat map that shows them.

A cell usually summarises all its runs. If the selection asks for the worst case of other factors, such as the conduct,
the runs of a cell are grouped by the levels of these factors. These groups are the *harmful settings*, and the cell
shows only the one with the smallest mean. The chart is a dict of options for ECharts.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from typing import Any, NamedTuple

import numpy as np
import pandas as pd

from ...experiments.frames.declarations import find_duration, find_model_or_base
from ...experiments.frames.outcomes import with_failed_negotiations
from ...experiments.result import Result
from ...models.declarations import Feature
from ..labels import number, plural, share, span
from ..questions.tally import has_gaps, marks_of
from ..reports.network_sizes import describe_networks
from ..runs.missing_runs import describe_missing_runs
from ..runs.outcomes import list_properties
from ..statistics.endings import Outcome, read_outcome
from ..statistics.population_notes import describe_populations
from ..statistics.result_cautions import list_result_cautions
from ..statistics.summary import summarise
from ..statistics.tallies import negate_share
from ..styles.style import VERMILION
from ..vocabulary.factors import name_factor
from .cell_coverage import find_absent_levels, find_absent_runs
from .cell_texts import (
    AT_LEAST,
    NO_VALUE,
    build_table_row,
    cell_label,
    choose_format,
    describe_tally_of_cells,
    is_share,
    list_tally_lines,
)
from .mean_notes import list_mean_notes
from .scale import gradient
from .selection import Selection, describe_level, level_texts, outcomes, places, worst
from .sweep_charts import draw_heat_map, measure_heat_map
from .views import Chart

__all__ = ["Cell", "Cells"]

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


class Cells:
    """A heat map of the runs of a sweep by two factors.

    Use a selection that `Selection.fitted` returned. `cells` has only the cells that have runs. They show shares of
    runs if `shares` is true, and otherwise means. `cautions` has the cautions about the shown result in these runs.
    """

    def __init__(self, result: Result, selection: Selection) -> None:
        self._selection = selection
        self.title = outcomes(result)[selection.shown]
        self.shares = is_share(result.runs, _strip_verdict(result, selection.shown))
        self._titles = {factor: str(name_factor(result.runs, factor)) for factor in selection.axes}
        self._rows = _label_levels(result, selection.rows)
        self._columns = _label_levels(result, selection.columns)
        # the index of the chosen cell on each axis; empty if no cell is chosen
        self._chosen = tuple(
            [str(known) for known in result.factors[axis]].index(level)
            for axis, level in zip(selection.axes, selection.cell, strict=False)
        )
        self.cells = list(_summarise_cells(result, selection, self.shares))
        names = [selection.shown]
        filtered = result.only(selection.runs(result)["run"])
        self._scope_notes = [
            *describe_populations(result, names),
            *list_mean_notes(filtered.runs, _strip_verdict(result, selection.shown), result.features),
            *(line.replace("`", "") for line in describe_networks(filtered, brief=True)),
        ]
        self._absent_levels = find_absent_levels(result, selection)
        self._unfinished_note = describe_missing_runs(result)
        estimates = [(cell.value, cell.interval) for cell in self.cells if cell.value is not None]
        self._format_number = choose_format(estimates, are_shares=self.shares)
        self.cautions = list_result_cautions(filtered, names)

    @property
    def height(self) -> int:
        """Height of the map in pixels. It does not depend on filters or on the outcome."""
        return measure_heat_map(len(self._rows))

    @property
    def note(self) -> str:
        """Whom the means cover, and what the marks ``*``, ``†`` and ``‡`` mean, if a cell has them."""
        notes = list(self._scope_notes)
        if any(cell.unanswered for cell in self.cells):
            notes.append("* Some commands got no answer. They are not part of the latency.")
        if any(cell.open for cell in self.cells):
            notes.append("† With some other harmful settings, no run has a result.")
        if self._absent_levels:
            notes.append(
                "A cell with ‡ lacks some of the combined levels, so it is not comparable with the others."
            )
        return " ".join(notes)

    @property
    def endings(self) -> str:
        """How many runs of the cells did not end normally; empty if all did."""
        total: Counter[str] = Counter()
        for cell in self.cells:
            total.update(cell.counts)
        sentences = [self._unfinished_note, describe_tally_of_cells(total)]
        if any(0 < cell.valued < cell.runs + cell.counts["absent"] for cell in self.cells):
            sentences.append("In a cell, n is the number of runs that count.")
        return " ".join(filter(None, sentences))

    @property
    def option(self) -> Chart:
        """The chart. A click on a cell reports its row and column."""
        values = [cell.value for cell in self.cells if cell.value is not None]
        least, most = (0.0, 1.0) if self.shares else (min(values, default=0.0), max(values, default=0.0))
        ends = self._format_number(least), self._format_number(most)
        axes = [
            (self._titles.get(self._selection.columns, ""), self._columns),
            (self._titles.get(self._selection.rows, ""), self._rows),
        ]
        # the chosen cell is drawn last, so that its border is above the others
        items = [self._draw_cell(cell, least) for cell in sorted(self.cells, key=self._is_chosen)]
        return draw_heat_map(axes, items, gradient(least, most, dimension=2, ends=ends))

    def _draw_cell(self, cell: Cell, least: float) -> dict[str, Any]:
        label = self._label_cell(cell)
        interval = " to ".join(map(self._format_number, cell.interval or ()))
        notes = self._list_notes(cell)
        lines = self._describe_value(cell)
        if interval:
            lines.append(f"95 % interval {interval}")
        lines += notes
        item: dict[str, Any] = {
            "name": escape("; ".join(lines), quote=False),
            "label": {"formatter": label},
            "row": build_table_row(label, interval, [plural(cell.runs, "run"), *notes]),
            "go": [cell.row, cell.column],
            "tooltip": {"formatter": "<br>".join(map(escape, lines))},
            "itemStyle": {},
        }
        if self._is_chosen(cell):
            item["itemStyle"] = {"borderColor": VERMILION, "borderWidth": 3}

        if cell.value is None:  # the cell has runs, but none of them has a value
            item["value"] = [cell.column, cell.row, least]
            item["visualMap"] = False
            item["itemStyle"] |= {"color": NO_VALUE}
        else:
            item["value"] = [cell.column, cell.row, cell.value]
        return item

    def _label_cell(self, cell: Cell) -> str:
        """Return the text in a cell, with its marks."""
        if cell.value is None:
            return cell_label("", 0, cell.counts)
        text = self._format_value(cell)
        if cell.unanswered:
            text += "*"
        if cell.open:
            text += "†"
        if (cell.row, cell.column) in self._absent_levels:
            text += "‡"
        return cell_label(text, cell.valued, cell.counts)

    def _is_chosen(self, cell: Cell) -> bool:
        places = {self._selection.rows: cell.row, self._selection.columns: cell.column}
        return bool(self._chosen) and tuple(places[axis] for axis in self._selection.axes) == self._chosen

    def _describe_value(self, cell: Cell) -> list[str]:
        """Return the lines with the levels and the value of a cell."""
        axes = (
            (self._selection.rows, self._rows, cell.row),
            (self._selection.columns, self._columns, cell.column),
        )
        lines = [f"{self._titles[factor]}: {names[place]}" for factor, names, place in axes if factor]

        runs = plural(cell.valued, "run")
        if cell.value is None:
            lines.append(f"{self.title}: no run has a value")
        elif self.shares:
            lines.append(f"{self.title}: {cell.successes:,} of {runs}, {self._format_value(cell)}")
        else:
            bound = AT_LEAST if cell.counts["unfinished"] else ""
            lines.append(f"{self.title}, mean of {runs}: {bound}{self._format_value(cell)}")
            lines.append(f"smallest {number(cell.low)}, largest {number(cell.high)}")
        return lines

    def _list_notes(self, cell: Cell) -> list[str]:
        """Return the lines that explain the marks of a cell."""
        lines = []
        if levels := self._absent_levels.get((cell.row, cell.column)):
            lines.append(f"no runs with {levels}")
        if cell.counts["absent"]:
            lines.append(f"{plural(cell.counts['absent'], 'run')} not yet computed")
        if cell.unanswered:
            lines.append(f"{share(cell.unanswered)} of the commands got no answer")
        if cell.harm and cell.value != 1:
            lines.append(f"most harmful: {cell.harm}")
        if cell.open:
            lines.append(f"no result in {plural(cell.open, 'run')} with other harmful settings")
        if cell.counts["cut"] or has_gaps(cell.counts):
            lines += list_tally_lines(cell.counts)
        elif cell.unfinished:
            lines.append(f"{plural(cell.unfinished, 'run')} did not finish")
        return lines

    def _format_value(self, cell: Cell) -> str:
        """Return the share or the mean of a cell, or its two ends if some runs are inconclusive."""
        ends = [self._format_number(value) for value in (cell.value, cell.upper) if value is not None]
        return span(ends[0], ends[-1])


def _summarise_cells(result: Result, selection: Selection, shares: bool) -> Iterator[Cell]:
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
            open=open_runs.get(place, 0) if value else 0,  # no other settings can be worse than 0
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


def _strip_verdict(result: Result, shown: str) -> str:
    """Return the name of the result in an outcome such as "agreement held"."""
    name = shown.rpartition(" ")[0]
    return name if name in list_properties(result) else shown


def _read_outcome(result: Result, shown: str) -> Outcome:
    """Return the outcome of all runs."""
    name = _strip_verdict(result, shown)
    if shown == f"{name} violated":  # a negotiation without a deal violates nothing
        return negate_share(read_outcome(with_failed_negotiations(result.runs, "held"), name))
    return read_outcome(result.runs, name)


def _label_levels(result: Result, factor: str) -> list[str]:
    """Return the axis label of each level of a factor."""
    if not factor:
        return [""]
    texts = level_texts(result, factor)
    return [texts[str(level)] for level in result.factors[factor]]
