"""The section "Means" of a report: the mean of each outcome at each setting, and the definitions of the outcomes.

It also counts the runs in which a property of the model, such as agreement, did not hold. The verdict of a run on such
a property is "inconclusive" if the run ended too early to tell.
"""

from collections.abc import Iterator, Sequence
from pathlib import Path

import pandas as pd

from ...core.frame_types import BoolSeries
from ...experiments.frames.gain_changes import list_traitor_factors
from ...experiments.frames.outcomes import is_cut
from ...experiments.result import Result
from ...models.shares import SHARE
from ..labels import join_names
from ..runs.frames import number_groups, select_finished_runs
from ..runs.outcomes import list_properties
from ..statistics.of_result import summarise_result
from ..statistics.pairs import list_varied_factors
from ..vocabulary.definitions import define_in_words
from ..vocabulary.level_phrases import write_level_phrase
from .escaping import escape_markdown, format_code
from .grids import rank_grid_factors
from .latex.arrangement import Arrangement
from .latex_summary import PaperTable, build_paper_table
from .line_kinds import Heading
from .setting_lists import MAX_NAMED_LEVELS
from .summary_labels import apply_level_names, find_factor_columns
from .tables import format_paper_table, write_csv, write_latex

__all__ = ["build_means_section", "write_means_csv"]

_MAX_ROWS = 60
_MAX_GRID_COLUMNS = 8
_VERBS = {"violated": "violated", "inconclusive": "were inconclusive about"}
_LINKS = (
    "For papers, this table is also in [tables/means.tex](tables/means.tex). "
    "[tables/means.csv](tables/means.csv) has all settings and results, and also the verdicts."
)


def write_means_csv(
    result: Result, outcomes: Sequence[str], folder: Path, appended: Sequence[str] = ()
) -> None:
    """Write ``tables/means.csv``, with the outcomes, the properties, the number of steps and any further results."""
    columns = list(dict.fromkeys([*outcomes, *list_properties(result), "steps", *appended]))
    means = apply_level_names(result, summarise_result(result, columns), columns)
    write_csv(means, folder / "tables" / "means.csv")


def build_means_section(result: Result, outcomes: Sequence[str], folder: Path) -> list[str]:
    """Save the means of the outcomes as ``tables/means.tex``, and return the lines of their section."""
    means = summarise_result(result, outcomes)
    across = _choose_grid_factor(result, means, outcomes)
    tables = _build_tables(result, means, Arrangement(outcomes, across))
    # a grid with many columns has room for only one result
    if across and len(tables) == len(outcomes) > 2:
        tables = min(tables, _build_tables(result, means, Arrangement(outcomes)), key=len)
    write_latex("\n\n".join(table.typeset() for table in tables), folder / "tables" / "means.tex")

    lines = [Heading("Means"), "", *_format_tables(tables)]
    definitions = [define_in_words(result, name) for name in outcomes]
    bullets = [f"- {escape_markdown(text)}" for text in definitions if text]
    bullets += _count_verdicts(result)
    if bullets:
        lines += [*bullets, ""]
    return [*lines, _LINKS, ""]


def _build_tables(result: Result, means: pd.DataFrame, wanted: Arrangement) -> list[PaperTable]:
    """Return as many tables as the results need."""
    tables = [build_paper_table(result, means, wanted, are_named=False)]
    while omitted := tables[-1].omitted:
        rest = summarise_result(result, omitted)
        tables.append(build_paper_table(result, rest, wanted._replace(names=omitted), are_named=False))
    return tables


def _format_tables(tables: Sequence[PaperTable]) -> Iterator[str]:
    """Yield the lines of some tables. Each sentence of their notes appears only once."""
    explained: list[str] = []
    for paper_table in tables:
        table = paper_table.content
        yield from (escape_markdown(table.caption), "", *format_paper_table(table, _MAX_ROWS), "")
        notes = [note for note in (*table.notes, *paper_table.surplus) if note not in explained]
        explained += notes
        row_count = len(table.values[0].cells)
        if row_count > _MAX_ROWS:
            notes.insert(0, f"These are the first {_MAX_ROWS} of {row_count:,} rows.")
        if notes:
            yield from (escape_markdown(" ".join(notes)), "")


def _count_verdicts(result: Result) -> Iterator[str]:
    runs = select_finished_runs(result.runs)
    for name in list_properties(result):
        for verdict, verb in _VERBS.items():
            is_counted = runs[name].isin([verdict])
            # a run that ends normally can leave a property open, which says nothing about the settings
            is_notable = is_counted if verdict == "violated" else is_counted & is_cut(runs)
            if is_notable.any():
                details = escape_markdown(_count_by_level(result, runs, is_counted))
                yield f"- {is_counted.sum():,} of {len(runs):,} runs {verb} {format_code(name)}{details}."


def _count_by_level(result: Result, runs: pd.DataFrame, is_counted: BoolSeries) -> str:
    """Return words such as ": 0 of 9 with Merkle proofs and 4 of 9 with a quorum", for the first compared factor."""
    level_counts = {factor: runs[factor].nunique(dropna=False) for factor in list_varied_factors(result)}
    factors = [factor for factor, count in level_counts.items() if 1 < count <= MAX_NAMED_LEVELS]
    if not factors:
        return ""
    factor = min(factors, key=lambda factor: factor in list_traitor_factors(factors))
    parts = []
    for _, marks in is_counted.groupby(number_groups(runs, [factor])):
        level = write_level_phrase(result, factor, runs.loc[marks.index[:1], factor].tolist()[0])
        parts.append(f"{marks.sum():,} of {len(marks):,} {level}")
    return f": {join_names(parts)}"


def _choose_grid_factor(result: Result, means: pd.DataFrame, outcomes: Sequence[str]) -> str | None:
    """Return the factor of the traitors if it gives a grid with several rows, few columns and few empty cells."""
    columns = list(find_factor_columns(result, outcomes).values())
    factor = next(iter(rank_grid_factors(means, columns)), None)
    if factor not in ("traitors", SHARE):
        return None
    level_count = means[factor].nunique(dropna=False)
    return factor if level_count <= _MAX_GRID_COLUMNS and level_count < len(means) else None
