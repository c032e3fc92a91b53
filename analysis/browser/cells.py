"""Cells: the heat map of a stored sweep by two of its factors. The chart is a dict of options for ECharts."""

from collections import Counter
from html import escape
from typing import Any

from ...experiments.result import Result
from ..labels import number, plural, share, span
from ..questions.tally import has_gaps
from ..reports.network_sizes import describe_networks
from ..runs.missing_runs import describe_missing_runs
from ..statistics.population_notes import describe_populations
from ..statistics.result_cautions import list_result_cautions
from ..styles.style import VERMILION
from ..vocabulary.factors import name_factor
from .cell_coverage import find_absent_levels
from .cell_summaries import Cell, strip_verdict, summarise_cells
from .cell_texts import (
    AT_LEAST,
    NO_VALUE,
    build_table_row,
    cell_label,
    choose_format,
    describe_tally_of_cells,
    is_fraction,
    is_share,
    list_absence_lines,
    list_tally_lines,
)
from .mean_notes import list_mean_notes
from .scale import gradient
from .selection import Selection, level_texts, outcomes
from .sweep_charts import draw_heat_map, measure_heat_map
from .views import Chart

__all__ = ["Cells"]


class Cells:
    """A heat map of the runs of a sweep by two factors.

    Use a selection that `Selection.fitted` returned. `cells` has only the cells that have runs. They show shares of
    runs if `shares` is true, and otherwise means. `cautions` has the cautions about the shown result in these runs.
    """

    def __init__(self, result: Result, selection: Selection) -> None:
        self._selection = selection
        self.title = outcomes(result)[selection.shown]
        self.shares = is_share(result.runs, strip_verdict(result, selection.shown))
        self._is_fraction = self.shares or is_fraction(result.runs, selection.shown)
        self._titles = {factor: str(name_factor(result.runs, factor)) for factor in selection.axes}
        self._rows = _label_levels(result, selection.rows)
        self._columns = _label_levels(result, selection.columns)
        # the index of the chosen cell on each axis; empty if no cell is chosen
        self._chosen = tuple(
            [str(known) for known in result.factors[axis]].index(level)
            for axis, level in zip(selection.axes, selection.cell, strict=False)
        )
        self.cells = list(summarise_cells(result, selection, self.shares))
        names = [selection.shown]
        filtered = result.only(selection.runs(result)["run"])
        self._scope_notes = [
            *describe_populations(result, names),
            *list_mean_notes(filtered.runs, strip_verdict(result, selection.shown), result.features),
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
        least, most = self._choose_scale_ends()
        ends = self._format_number(least), self._format_number(most)
        axes = [
            (self._titles.get(self._selection.columns, ""), self._columns),
            (self._titles.get(self._selection.rows, ""), self._rows),
        ]
        # the chosen cell is drawn last, so that its border is above the others
        items = [self._draw_cell(cell, least) for cell in sorted(self.cells, key=self._is_chosen)]
        return draw_heat_map(axes, items, gradient(least, most, dimension=2, ends=ends))

    def _choose_scale_ends(self) -> tuple[float, float]:
        """Return the range of the means. Shares of runs, and fractions that all look equal, get the range 0 to 1."""
        values = [cell.value for cell in self.cells if cell.value is not None]
        least, most = min(values, default=0.0), max(values, default=0.0)
        look_equal = self._format_number(least) == self._format_number(most)
        if self.shares or (self._is_fraction and look_equal):
            return 0.0, 1.0
        return least, most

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
        lines += list_absence_lines(cell.counts)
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


def _label_levels(result: Result, factor: str) -> list[str]:
    """Return the axis label of each level of a factor."""
    if not factor:
        return [""]
    texts = level_texts(result, factor)
    return [texts[str(level)] for level in result.factors[factor]]
