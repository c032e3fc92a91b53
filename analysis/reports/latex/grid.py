"""The grid: a summary with a column for each level of one factor, and a panel for each result.

Each row of the summary becomes a cell. The summary's counts of runs, such as `failed`, therefore move into the cells.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from ...labels import number, plural
from ...runs.frames import number_groups
from ...statistics.cells import format_cells
from ..column_words import write_headings, write_levels
from .content import Column, Table
from .proper_names import spell_classes

__all__ = ["build_grid"]

_NO_VALUE = "–"
_UNPROVEN = "†"
_WORDS_FOR_COUNTS = {
    "failed": "failed",
    "cut": "stopped",
    "cut_runs": "stopped",
    "no_agreement": "not agreed",
}


def build_grid(
    summary: pd.DataFrame,
    caption: str,
    *,
    factors: Sequence[str],
    across: str,
    results: Sequence[str],
    stated: Collection[str] = (),
) -> Table:
    """Return all rows of a table from `word_summary` as a grid. `factors` and `results` name columns of the summary.

    The note gives the level of each factor that has only one, unless another sentence has `stated` it.
    """
    summary = summary.reset_index(drop=True)
    summary.attrs["is_excerpt"] = True  # so that no row is dropped
    headings = write_headings(summary, [*factors, *results])
    levels = {factor: _format_levels(summary[factor], summary.attrs["levels"][factor]) for factor in factors}
    others = [factor for factor in factors if factor != across]
    row_factors = [factor for factor in others if levels[factor].nunique() > 1]

    row_numbers = number_groups(summary, row_factors)
    first_settings = row_numbers.drop_duplicates().index
    keys = [
        Column(headings[factor], levels[factor][first_settings].tolist() * len(results))
        for factor in row_factors
    ]

    counts = summary.drop(columns=[*factors, *results])
    cells = _format_results(summary, results, counts)
    values = []
    for level in _order_levels(summary[across], levels[across]):
        is_at_level = levels[across] == level
        by_row = cells[is_at_level].set_axis(row_numbers[is_at_level])
        by_row = by_row.reindex(range(len(first_settings)), fill_value="")
        texts = [text for result in results for text in by_row[result]]
        values.append(Column(level, texts, is_numeric=True, spanner=headings[across]))

    fixed = [factor for factor in others if factor not in row_factors and factor not in stated]
    notes = [f"{headings[factor]}: {levels[factor][0]}." for factor in fixed]
    notes += _explain_cells(values, counts)
    if len(results) == 1:
        return Table(keys, values, caption, notes)
    panels = [headings[result] for result in results for _ in first_settings]
    return Table(keys, values, caption, notes, panels=panels)


def _format_levels(levels: "pd.Series[Any]", words: Mapping[str, str]) -> "pd.Series[str]":
    """Return the texts of a factor's levels. They are rounded only if different levels remain different."""
    texts = write_levels(levels, [number(level) or "none" for level in levels], words)
    if len(set(texts)) < levels.nunique(dropna=False):
        return pd.Series([repr(level) for level in levels])
    return pd.Series(spell_classes(texts))


def _order_levels(levels: "pd.Series[Any]", texts: "pd.Series[str]") -> list[str]:
    """Return the distinct texts. Numbers are sorted, because the first rows of a summary can lack some of them."""
    if pd.api.types.is_numeric_dtype(levels):
        texts = texts[levels.sort_values().index]
    return texts.drop_duplicates().tolist()


def _format_results(summary: pd.DataFrame, results: Sequence[str], counts: pd.DataFrame) -> pd.DataFrame:
    """Return the cell of each setting and result, with the counts of the setting's runs."""
    cells = pd.DataFrame(format_cells(summary, equal_decimals=True))
    cells = cells.reindex(columns=list(results), fill_value="")
    shows_runs = _count_all_runs(counts).nunique() > 1
    settings = counts.to_dict("records")
    for result in results:
        cells[result] = [
            _add_counts(cell, setting, shows_runs)
            for cell, setting in zip(cells[result], settings, strict=True)
        ]
    return cells


def _add_counts(cell: str, counts: dict[Any, Any], shows_runs: bool) -> str:
    """Return a cell with the counts of its setting.

    >>> _add_counts("0.5 (0.2 to 0.8)", {"runs": 7, "failed": 3, "cut": 0, "covered": 0.4}, shows_runs=True)
    '0.5† (0.2 to 0.8; 7 runs; 3 failed)'
    """
    value, _, own_details = cell.removesuffix(")").partition("(")
    value = value.strip() or _NO_VALUE
    if counts.get("covered", 1) < 1:
        value += _UNPROVEN

    details = [own_details] if own_details else []
    if shows_runs:
        details.append(plural(counts["runs"], "run"))
    details += [f"{counts[name]} {word}" for name, word in _WORDS_FOR_COUNTS.items() if counts.get(name)]
    return f"{value} ({'; '.join(details)})" if details else value


def _count_all_runs(counts: pd.DataFrame) -> "pd.Series[int]":
    return counts.filter(["runs", "failed"]).sum(axis=1)


def _explain_cells(values: Sequence[Column], counts: pd.DataFrame) -> Iterator[str]:
    """Yield the number of runs, and the meaning of each mark that occurs."""
    totals = _count_all_runs(counts)
    if totals.nunique() == 1 and totals[0] > 1:
        yield f"Each setting has {totals[0]:,} runs."

    cells = [cell for column in values for cell in column.cells]
    if any("failed" in cell for cell in cells):
        yield "Failed runs are left out."
    if any("stopped" in cell for cell in cells):
        yield "Stopped runs hit the step or event limit."
    if any(cell.startswith(_NO_VALUE) for cell in cells):
        yield "A dash means that no run has a value."
    if "" in cells:
        yield "Empty cells have no runs."
    if any(_UNPROVEN in cell for cell in cells):
        yield f"{_UNPROVEN} marks settings with runs outside the proven bounds."
