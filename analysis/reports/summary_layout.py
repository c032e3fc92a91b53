"""The layout of a printed summary: one line for each setting, and one column for each result.

The cells are those of the command line, but the titles are the names that a user can type. If the table is too wide,
only the first result and the changes of the gains keep their intervals, and then the last of the others are only named.
Results that the user asked for keep their intervals, and continue in further blocks. So do differences, whose sign
means little without an interval, and the changes of the roles beside a gain of a side. Levels are never shortened.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

import pandas as pd

from ...core.errors import escape_control_characters
from ...experiments.frames.interval_choice import PADDED
from ...experiments.frames.summary_names import ENDS
from ..labels import number, plural
from ..statistics.cells import align_columns, build_cells, format_cells
from ..statistics.worst_attacks import WorstEnd
from .first_screen import describe_symbols
from .worst_grid import build_worst_grid

__all__ = ["Printout", "SummaryLayout"]

_NO_VALUE = "no value"

Block = dict[str, list[str]]
"""The texts of some columns, by title."""


class Printout(NamedTuple):
    """The blocks of a printed table, the sentences that explain them, and the results that they show."""

    blocks: Sequence[Block]
    legend: Sequence[str]
    shown: Sequence[str]
    with_intervals: Sequence[str]


@dataclass(frozen=True)
class SummaryLayout:
    """The columns of a summary's factors and results, in the printed order, and whether the user named the results.

    Like the first result, the `essential` ones never give way. Nor do the `details`, but they take no room from the
    others, and can continue in a further block. The `unprinted` results are only in the DataFrame. `definition` is
    a sentence that explains some of the results. `remarks` has the sentences that each result needs if it is printed.
    `warnings` has those that are part of the summary's note. Of the factors `attacks`, a long table can show only the
    worst level, if its results have `worst_ends`.
    """

    factors: Sequence[str]
    results: Sequence[str]
    is_requested: bool
    has_differences: bool = False
    essential: Sequence[str] = ()
    details: Sequence[str] = ()
    unprinted: Sequence[str] = ()
    definition: str = ""
    remarks: Mapping[str, Sequence[str]] | None = None
    warnings: Mapping[str, Sequence[str]] | None = None
    padded: Sequence[str] | None = None  # the results with padded intervals
    attacks: Sequence[str] = ()
    has_all_attacks: bool = False  # whether the user has asked for the standard attacks
    worst_ends: Mapping[str, WorstEnd] | None = None

    def build_grid(self, rows: pd.DataFrame, width: float) -> Printout | None:
        """Return the worst attacks for the requested results or the first one; None if there is no such grid."""
        names = self.results if self.is_requested else self.results[:1]
        known_ends = self.worst_ends or {}
        ends = {name: known_ends[name] for name in names if name in known_ends}
        if not self.attacks or len(ends) < len(names):
            return None
        texts = pd.DataFrame(
            {factor: map(_format_level, rows[factor]) for factor in self.factors}, rows.index
        )
        grid = build_worst_grid(rows, texts, self.attacks, ends, width)
        if grid is None:
            return None

        with_intervals = names if grid.has_intervals else ()
        legend = [
            *grid.legend,
            _describe_means(rows, with_intervals),
            self.definition if not set(names).isdisjoint(self.essential) else "",
            *self.list_remarks(names),
            _name_hidden_results(rows, [name for name in self.results if name not in names]),
            f"For all {len(rows):,} rows, print to_string() of this summary, or select one conduct.",
        ]
        return Printout([grid.block], legend, shown=names, with_intervals=with_intervals)

    def shorten_note(self, parts: Sequence[str], printout: Printout) -> str:
        """Return the summary's note without its `parts` on results and intervals that are not printed."""
        warnings = self.warnings or {}
        idle = {sentence for sentences in warnings.values() for sentence in sentences}
        idle -= {sentence for name in printout.shown for sentence in warnings.get(name, ())}
        if self.padded is not None and set(self.padded).isdisjoint(printout.with_intervals):
            idle.add(PADDED)
        return " ".join(part for part in parts if part not in idle)

    def build_rows(self, rows: pd.DataFrame, width: float) -> Printout:
        """Return the blocks that show some rows within `width` characters, and the sentences that explain them."""
        settings = {factor: [_format_level(level) for level in rows[factor]] for factor in self.factors}
        counts = self._format_counts(rows)
        cells = _format_results(rows, self.results)
        may_shorten = not (self.is_requested or self.has_differences)
        lead, *others = self.results
        minor: list[str] = []  # the results that lose their intervals
        if may_shorten and _measure_width(settings | counts | self._drop_details(cells)) > width:
            minor = [name for name in others if name not in (*self.essential, *self.details)]
            cells |= _format_results(rows, minor, intervals=False)
        if not self.is_requested:
            others = [name for name in others if set(cells[name]) != {_NO_VALUE}]

        blocks = [settings | counts | {lead: cells[lead]}]
        if may_shorten:
            others = self._select_fitting_results(blocks[0], {name: cells[name] for name in others}, width)
        for name in others:
            if _measure_width(blocks[-1] | {name: cells[name]}) > width:
                blocks.append(dict(settings))
            blocks[-1][name] = cells[name]

        titles = {title for block in blocks for title in block}
        shown = [name for name in self.results if name in titles]
        symbols = describe_symbols(_select_results(rows, shown), equal_decimals=True)
        cut_columns = [name for name in ("cut", "cut_runs") if name in counts]
        limits = [f"The column {name} counts runs that hit a limit." for name in cut_columns]
        means = _describe_means(rows, shown)
        remarks = self.list_remarks(shown)
        hidden = _name_hidden_results(rows, [name for name in self.results if name not in shown])
        legend = [means, self.definition, *remarks, *limits, *symbols, hidden]
        with_intervals = _list_results_with_intervals(rows, [name for name in shown if name not in minor])
        return Printout(blocks, legend, shown, with_intervals)

    def list_remarks(self, columns: Iterable[str]) -> list[str]:
        """Return the remarks on some columns, each once."""
        remarks = self.remarks or {}
        return list(dict.fromkeys(remark for name in columns for remark in remarks.get(name, ())))

    def _drop_details(self, cells: Block) -> Block:
        return {name: texts for name, texts in cells.items() if name not in self.details}

    def _select_fitting_results(self, start: Block, cells: Block, width: float) -> list[str]:
        """Return the essential results, the details, and the first others that fit beside `start` and the essential."""
        block = start | {name: texts for name, texts in cells.items() if name in self.essential}
        for name, texts in self._drop_details(cells).items():
            if _measure_width(block | {name: texts}) > width:
                break
            block[name] = texts
        return [name for name in cells if name in block or name in self.details]

    def _format_counts(self, rows: pd.DataFrame) -> Block:
        """Return the columns from `runs` to the first result, such as `cut`. Leave out those that say nothing."""
        results = _select_results(rows, [*self.results, *self.unprinted])
        counts = rows.loc[:, "runs":].drop(columns=results.columns, errors="ignore")
        if not counts["failed"].any():
            del counts["failed"]
            if counts["runs"].nunique() == 1:  # the sentence on the means has this number
                del counts["runs"]
        return {name: [number(count) for count in counts[name]] for name in counts.columns}


def _format_level(level: object) -> str:
    """Return a level as a user would type it, without the rounding error of a number such as 0.1 + 0.2."""
    if level is None or level is pd.NA or level != level:
        return ""
    return f"{level:.12g}" if isinstance(level, float) else escape_control_characters(str(level))


def _select_results(rows: pd.DataFrame, names: Sequence[str]) -> pd.DataFrame:
    """Return the columns of some results, with their intervals and gaps."""
    return rows.filter([name + end for name in names for end in ("", *ENDS)])


def _format_results(rows: pd.DataFrame, names: Sequence[str], *, intervals: bool = True) -> Block:
    cells = format_cells(_select_results(rows, names), equal_decimals=True, intervals=intervals)
    return {name: cells.get(name, [_NO_VALUE] * len(rows)) for name in names}


def _list_results_with_intervals(rows: pd.DataFrame, names: Sequence[str]) -> list[str]:
    cells = build_cells(_select_results(rows, names))
    return [name for name in names if any(cell.interval for cell in cells.get(name, ()))]


def _measure_width(block: Block) -> int:
    return max(map(len, align_columns(block.items())))


def _describe_means(rows: pd.DataFrame, names: Sequence[str]) -> str:
    runs = rows["runs"]
    if runs.max() <= 1:  # another note explains a single replicate
        return ""
    means = f"Means of {plural(int(runs.max()), 'run')}" if runs.nunique() == 1 else "Means"
    has_intervals = any(rows[f"{name}_low"].notna().any() for name in names)
    return f"{means}, with 95 % intervals." if has_intervals else f"{means}."


def _name_hidden_results(rows: pd.DataFrame, names: Sequence[str]) -> str:
    """Name the results that have no room, with the numbers of runs that did not test them."""
    texts = []
    for name in names:
        column = f"{name}_untested"
        untested = int(rows[column].sum()) if column in rows.columns else 0
        texts.append(f"{name} ({untested} untested)" if untested else name)
    return f"Not shown: {', '.join(texts)}." if texts else ""
