"""Cells: the runs of a sweep, grouped by two of its factors, and the heat map that shows them."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from typing import Any, NamedTuple

import numpy as np
import pandas as pd
from matplotlib import colormaps
from matplotlib.colors import to_hex

from ...experiments.frames.outcomes import with_failed_negotiations
from ...experiments.result import Result
from ..labels import heading, level_labels, number, plural, share, span
from ..questions.tally import has_gaps, marks_of
from ..runs.outcomes import properties
from ..statistics.endings import Outcome, outcome_of
from ..statistics.summary import summarise
from ..statistics.tallies import opposite
from ..styles.style import VALUES, VERMILION, ink
from .cell_texts import AT_LEAST, NO_VALUE, cell_label, describe_tally_of_cells, is_share
from .selection import Selection, level_texts, outcomes, places, worst
from .views import Chart

__all__ = ["Cell", "Cells"]

_LEGIBLE = 300  # largest number of cells in a map that shows the values as text
_LEVEL_NAMES = 12  # if an axis has more levels, its labels are slanted
_ROW, _MARGINS, _TALLEST, _WIDTH = 34, 145, 900, 480  # pixels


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
    open
        The number of runs with other harmful settings, if none of the runs with these settings has a result.
    upper
        The value if inconclusive runs count as successes; None if this changes nothing.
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


class Cells:
    """A heat map of the runs of a sweep by two factors.

    Use a selection that `Selection.fitted` returned. `cells` has only the cells that have runs. They show shares of
    runs if `shares` is true, and otherwise means.
    """

    def __init__(self, result: Result, selection: Selection) -> None:
        self._selection = selection
        self.title = outcomes(result)[selection.shown]
        self.shares = is_share(result.runs, _result_of(result, selection.shown))
        self._rows, self._columns = (_names(result, each) for each in (selection.rows, selection.columns))
        self._chosen = tuple(
            [str(each) for each in result.factors[axis]].index(level)
            for axis, level in zip(selection.axes, selection.cell, strict=False)
        )
        self.cells = list(_cells(result, selection, self.shares))

    @property
    def height(self) -> int:
        """Height of the map in pixels. It does not depend on filters or on the outcome."""
        return min(_MARGINS + _ROW * max(4, len(self._rows)), _TALLEST)

    @property
    def note(self) -> str:
        """What the marks ``*`` and ``†`` mean, if a cell has them."""
        notes = {
            "* Some commands got no answer. They are not part of the latency.": "unanswered",
            "† With some other harmful settings, no run has a result.": "open",
        }
        return " ".join(
            text for text, mark in notes.items() if any(getattr(each, mark) for each in self.cells)
        )

    @property
    def endings(self) -> str:
        """How many runs of the cells did not end normally; empty if all did."""
        total: Counter[str] = Counter()
        for each in self.cells:
            total.update(each.counts)
        caution = describe_tally_of_cells(total)
        if any(0 < cell.valued < cell.runs for cell in self.cells):
            caution += " In a cell, n is the number of runs that count."
        return caution

    @property
    def option(self) -> Chart:
        """The chart. A click on a cell reports its row and column."""
        values = [each.value for each in self.cells if each.value is not None]
        least, most = (0.0, 1.0) if self.shares else (min(values, default=0.0), max(values, default=0.0))
        many = len(self._columns) > _LEVEL_NAMES
        return {
            "animation": False,
            "tooltip": {},
            "grid": {"left": 16, "right": 100, "top": 28, "bottom": 30, "containLabel": True},
            "xAxis": _axis(self._selection.columns, self._columns, _WIDTH // len(self._columns))
            | {"nameGap": 70 if many else 46},
            "yAxis": _axis(self._selection.rows, self._rows, 180)
            | {"inverse": True, "nameLocation": "start"},
            "visualMap": {
                "min": least,
                "max": most if most > least else least + 1,
                "dimension": 2,
                "calculable": False,
                "right": 0,
                "top": "center",
                "text": [self._written(most), self._written(least)],
                "inRange": {"color": [to_hex(colormaps[VALUES](each)) for each in np.linspace(0, 1, 9)]},
            },
            "series": [
                {
                    "type": "heatmap",
                    "label": {
                        "show": len(self._rows) * len(self._columns) <= _LEGIBLE,
                        "fontSize": 11,
                        "lineHeight": 13,
                    },
                    "itemStyle": {"borderWidth": 1, "borderColor": "rgba(128, 128, 128, 0.35)"},
                    "emphasis": {"itemStyle": {"borderColor": VERMILION, "borderWidth": 2}},
                    "data": [
                        self._item(each, least, most)
                        # the chosen cell is drawn last, so that its border is above the others
                        for each in sorted(self.cells, key=self._is_chosen)
                    ],
                }
            ],
        }

    def _item(self, cell: Cell, least: float, most: float) -> dict[str, Any]:
        lines = self._explained(cell)
        item: dict[str, Any] = {
            "name": escape("; ".join(lines), quote=False),  # for the table of the map
            "go": [cell.row, cell.column],
            "tooltip": {"formatter": "<br>".join(map(escape, lines)), "confine": True},
            "itemStyle": {},
        }
        if self._is_chosen(cell):
            item["itemStyle"] = {"borderColor": VERMILION, "borderWidth": 3}
        if cell.value is None:  # the cell has runs, but none of them has a value
            item["value"], item["visualMap"] = [cell.column, cell.row, least], False
            item["itemStyle"] |= {"color": NO_VALUE}
            item["label"] = {"formatter": cell_label("", 0, cell.counts), "color": "#222"}
            return item
        colour = colormaps[VALUES]((cell.value - least) / ((most - least) or 1))
        item["value"] = [cell.column, cell.row, cell.value]
        text = self._span(cell.value, cell.upper)
        if cell.unanswered:
            text += "*"
        if cell.open:
            text += "†"
        item["label"] = {
            "formatter": cell_label(text, cell.valued, cell.counts),
            "color": ink(colour),
        }
        return item

    def _is_chosen(self, cell: Cell) -> bool:
        places = {self._selection.rows: cell.row, self._selection.columns: cell.column}
        return bool(self._chosen) and tuple(places[axis] for axis in self._selection.axes) == self._chosen

    def _explained(self, cell: Cell) -> list[str]:
        """Return the lines that explain a cell."""
        axes = (
            (self._selection.rows, self._rows, cell.row),
            (self._selection.columns, self._columns, cell.column),
        )
        lines = [f"{heading(factor)}: {names[place]}" for factor, names, place in axes if factor]
        runs = plural(cell.valued, "run")
        if cell.value is None:
            lines.append(f"{self.title}: no run has a value")
        elif self.shares:
            lines.append(
                f"{self.title} in {cell.successes:,} of {runs}, {self._span(cell.value, cell.upper)}"
            )
            if not np.isnan(cell.low):
                lines.append(f"95 % interval {self._written(cell.low)} to {self._written(cell.high)}")
        else:
            bound = AT_LEAST * bool(cell.counts["unfinished"])
            lines.append(f"{self.title} of {runs}: {bound}{self._span(cell.value, cell.upper)}")
            lines.append(f"smallest {self._written(cell.low)}, largest {self._written(cell.high)}")
        if cell.unanswered:
            lines.append(f"{share(cell.unanswered)} of the commands got no answer")
        if cell.harm and cell.value != 1:
            lines.append(f"most harmful: {cell.harm}")
        if cell.open:
            lines.append(f"no result in {plural(cell.open, 'run')} with other harmful settings")
        if cell.counts["cut"] or has_gaps(cell.counts):
            lines += describe_tally_of_cells(cell.counts, advice=False).replace(". ", ".\n").splitlines()
        elif cell.unfinished:
            lines.append(f"{plural(cell.unfinished, 'run')} did not finish")
        return lines

    def _span(self, lower: float, upper: float | None) -> str:
        return span(self._written(lower), self._written(lower if upper is None else upper))

    def _written(self, value: float) -> str:
        return share(value) if self.shares else number(value)


def _cells(result: Result, selection: Selection, shares: bool) -> Iterator[Cell]:
    runs = selection.runs(result)
    # whether a run was cut can depend on the other runs, so the filters apply afterwards
    outcome = _outcome(result, selection.shown)
    marks = marks_of(result.runs, outcome).loc[runs.index]
    latency = selection.shown.startswith("latency") and "unanswered" in runs
    found, nowhere = places(result, runs), np.zeros(len(runs), dtype=np.intp)
    lower, upper = outcome.ends()
    table = marks.assign(
        row=found.get(selection.rows, nowhere),
        column=found.get(selection.columns, nowhere),
        value=lower,
        upper=upper,
        harm=_settings(result, found, worst(result, selection)),
        unanswered=runs["unanswered"].to_numpy(float, na_value=0.0) if latency else 0.0,
    )
    has_result = table.groupby(["row", "column", "harm"])["value"].transform("count") > 0
    without = table[~has_result].groupby(["row", "column"]).size().to_dict()
    # another setting can be the most harmful one if the inconclusive runs succeed
    uppers = table.groupby(["row", "column", "harm"])["upper"].mean().groupby(["row", "column"]).min()
    table = table[_most_harmful(table)]
    intervals = _intervals(runs.loc[table.index], table) if shares else {}
    sums = table.groupby(["row", "column"])[list(marks.columns)].sum().to_dict("index")
    place: Any
    for place, part in table.groupby(["row", "column"]):
        known = part["value"].dropna()
        value = float(known.mean()) if len(known) else None
        low, high = intervals.get(place, (np.nan, np.nan)) if shares else (known.min(), part["upper"].max())
        counts = {str(name): int(count) for name, count in sums[place].items()}
        yield Cell(
            row=int(place[0]),
            column=int(place[1]),
            value=value,
            low=float(low),
            high=float(high),
            valued=len(known),
            successes=int(known.sum()) if shares else 0,
            runs=len(part),
            unfinished=counts["failed"],
            harm=part["harm"].iloc[0],
            unanswered=float(part["unanswered"].mean()),
            counts=counts,
            open=without.get(place, 0) if value else 0,  # no other settings can be worse than 0
            upper=float(uppers[place]) if counts["inconclusive"] and value is not None else None,
        )


def _settings(result: Result, found: Mapping[str, Any], factors: Sequence[str]) -> Any:
    """Return the levels of the given factors in each run, as text."""
    columns = []
    for factor in factors:
        texts = level_texts(result, factor)
        names = [f"{factor} {texts[str(level)]}" for level in result.factors[factor]]
        columns.append([names[place] for place in found[factor]])
    return [", ".join(row) for row in zip(*columns, strict=True)] if columns else ""


def _most_harmful(table: pd.DataFrame) -> Any:
    """Return whether each run has the settings with the smallest mean value in its cell."""
    cases = ["row", "column", "harm"]
    means = table.groupby(cases, sort=False)["value"].mean().sort_values(kind="stable").reset_index()
    least = means.drop_duplicates(["row", "column"])
    return pd.MultiIndex.from_frame(table[cases]).isin(pd.MultiIndex.from_frame(least[cases]))


def _intervals(runs: pd.DataFrame, table: pd.DataFrame) -> dict[tuple[int, int], tuple[float, float]]:
    """Return the interval of the share in each cell that has runs with a value."""
    if table["value"].isna().all():
        return {}
    axes = ["row of the map", "column of the map"]  # no factor has such a name
    placed = runs.assign(**dict(zip(axes, (table["row"], table["column"]), strict=True)))
    outcome = Outcome(table["value"], True, {"inconclusive": table["inconclusive"]}, (0, 1))
    found = summarise(placed, axes, outcomes={"share": outcome})
    return {
        (row, column): (low, high)
        for row, column, low, high in found[[*axes, "share_low", "share_high"]].to_numpy()
    }


def _result_of(result: Result, shown: str) -> str:
    """Return the name of the result in an outcome such as "agreement held"."""
    name = shown.rpartition(" ")[0]
    return name if name in properties(result) else shown


def _outcome(result: Result, shown: str) -> Outcome:
    """Return the outcome of all runs."""
    name = _result_of(result, shown)
    if shown == f"{name} violated":  # a negotiation without a deal violates nothing
        return opposite(outcome_of(with_failed_negotiations(result.runs, "held"), name))
    return outcome_of(result.runs, name)


def _names(result: Result, factor: str) -> list[str]:
    """Return the axis label of each level of a factor. Labels are short if they remain distinct."""
    if not factor:
        return [""]
    texts = level_texts(result, factor)
    names = level_labels(texts.values()) | {name: name for name in result._levels.get_names(factor).values()}
    return [names[texts[str(each)]] for each in result.factors[factor]]


def _axis(factor: str, names: list[str], width: int) -> dict[str, Any]:
    return {
        "type": "category",
        "data": names,
        "name": heading(factor) if factor else "",
        "nameLocation": "middle",
        "splitLine": {"show": False},
        "axisTick": {"show": False},
        "axisLabel": {
            "interval": 0 if len(names) <= 40 else "auto",
            "rotate": 30 if len(names) > _LEVEL_NAMES else 0,
            "lineHeight": 14,
            "width": width if len(names) <= _LEVEL_NAMES else 110,
            "overflow": "break" if len(names) <= _LEVEL_NAMES else "truncate",
        },
    }
