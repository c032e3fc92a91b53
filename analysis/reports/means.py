"""The section "Means" of a report: the mean of each outcome at each setting, and the definitions of the outcomes.

It also counts the runs in which a property of the model, such as agreement, did not hold. The verdict of a run on such
a property is "inconclusive" if the run ended too early to tell.
"""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from ...core.files_in_use import write_text_file
from ...experiments.result import Result
from ...models.shares import SHARE
from ..runs.frames import number_groups, select_finished_runs
from ..runs.outcomes import list_properties
from ..runs.replicates import describe_single_replicate
from ..statistics.excerpts import EXCERPT_ROWS, describe_excerpt
from ..statistics.of_result import summarise_result
from ..statistics.result_cautions import list_result_captions
from .column_words import write_headings
from .escaping import escape_markdown, format_code
from .latex.arrangement import Arrangement
from .latex_summary import build_paper_table
from .line_kinds import Heading
from .summary_labels import apply_level_names, find_factor_columns, word_summary
from .tables import format_markdown_table, write_csv

__all__ = ["MeansSection", "build_means_section", "write_means_csv"]

_MAX_GRID_COLUMNS = 8
_MIN_FILLED_SHARE = 0.7


class MeansSection(NamedTuple):
    """The table of means, and the facts that are listed below it."""

    table: pd.DataFrame
    interval_note: str
    definitions: Mapping[str, str]  # the meaning of each outcome, by its column in the table
    verdict_counts: "Mapping[str, pd.Series[int]]"  # for each property, the number of runs with each verdict
    run_count: int
    cautions: Sequence[str] = ()  # about the means of single outcomes

    def to_markdown(self) -> list[str]:
        """Return the lines of the section."""
        caption = f"The values are those at the end of each run. {self.interval_note}".strip()
        lines: list[str] = [
            Heading("Means"),
            "",
            caption,
            "",
            *format_markdown_table(self.table, equal_decimals=True),
            "",
        ]
        for caution in self.cautions:
            lines += [escape_markdown(caution), ""]
        bullets = [*self._format_definitions(), *self._format_verdicts()]
        if bullets:
            lines += [*bullets, ""]

        omitted_rows = escape_markdown(describe_excerpt(self.table))
        links = (
            "For papers, this table is also in [tables/means.tex](tables/means.tex). "
            "[tables/means.csv](tables/means.csv) has all rows, and also the verdicts."
        )
        return [*lines, f"{omitted_rows} {links}".lstrip(), ""]

    def _format_definitions(self) -> Iterator[str]:
        headings = write_headings(self.table, self.table.columns)
        for column, meaning in self.definitions.items():
            yield f"- **{escape_markdown(headings[column])}**: {escape_markdown(meaning)}."

    def _format_verdicts(self) -> Iterator[str]:
        for name, counts in self.verdict_counts.items():
            if violated := counts.get("violated"):
                yield f"- {violated:,} of {self.run_count:,} runs violated {format_code(name)}."
            if inconclusive := counts.get("inconclusive"):
                yield f"- {inconclusive:,} of {self.run_count:,} runs were inconclusive about {format_code(name)}."


def write_means_csv(
    result: Result, outcomes: Sequence[str], folder: Path, appended: Sequence[str] = ()
) -> None:
    """Write ``tables/means.csv``, with the outcomes, the properties, the number of steps and any further results."""
    columns = list(dict.fromkeys([*outcomes, *list_properties(result), "steps", *appended]))
    means = apply_level_names(result, summarise_result(result, columns), columns)
    write_csv(means, folder / "tables" / "means.csv")


def build_means_section(result: Result, outcomes: Sequence[str], folder: Path) -> MeansSection:
    """Compute the means of the outcomes, and save them as ``tables/means.tex``."""
    means = summarise_result(result, outcomes)
    across = _choose_grid_factor(result, means, outcomes)
    latex = build_paper_table(result, means, Arrangement(outcomes, across), are_named=False).typeset() + "\n"
    (folder / "tables").mkdir(parents=True, exist_ok=True)
    write_text_file(folder / "tables" / "means.tex", latex)

    table = word_summary(result, means, outcomes)
    # an undocumented column has its name as its meaning
    meanings = {
        name: column.meaning for name, column in result.columns["runs"].items() if column.meaning != name
    }
    columns = zip(dict.fromkeys(outcomes), table.attrs["result_titles"], strict=True)
    definitions = {column: meanings[outcome] for outcome, column in columns if outcome in meanings}
    runs = select_finished_runs(result.runs)
    return MeansSection(
        interval_note=_explain_intervals(result, means),
        table=table,
        definitions=definitions,
        verdict_counts={name: runs[name].value_counts() for name in list_properties(result)},
        run_count=len(runs),
        cautions=list_result_captions(result, outcomes),
    )


def _choose_grid_factor(result: Result, means: pd.DataFrame, outcomes: Sequence[str]) -> str | None:
    """Return the factor of the traitors if it gives a grid of moderate size, with several rows and few empty cells."""
    columns = find_factor_columns(result, outcomes)
    factor = SHARE if SHARE in columns else "traitors"
    if factor not in columns:
        return None

    column_count = means[columns.pop(factor)].nunique()
    row_count = number_groups(means, columns.values()).nunique()
    has_moderate_size = 1 < column_count <= _MAX_GRID_COLUMNS and 1 < row_count <= EXCERPT_ROWS
    is_filled = len(means) >= _MIN_FILLED_SHARE * row_count * column_count
    return factor if has_moderate_size and is_filled else None


def _explain_intervals(result: Result, means: pd.DataFrame) -> str:
    has_one_run_per_setting = bool(describe_single_replicate(result))
    if has_one_run_per_setting:
        return ""
    note = "Brackets contain 95 % confidence intervals, and the numbers of runs that a mean leaves out."
    if "padding" in means.attrs:  # a sentence about intervals that were widened to allow for rare outcomes
        note += f" {means.attrs['padding']}"
    return note
