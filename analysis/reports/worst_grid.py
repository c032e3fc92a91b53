"""The printed form of a summary that is too long because of its attacks: a grid with the worst one at each setting."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

import pandas as pd

from ..labels import join_names
from ..runs.frames import number_groups
from ..statistics.cells import Cell, align_columns
from ..statistics.worst_attacks import WorstEnd, describe_valueless_attacks, find_worst_rows
from .first_screen import describe_symbols
from .grids import rank_grid_factors, spread_cells
from .latex.entries import UNPROVEN, build_entries, count_endings

__all__ = ["WorstGrid", "build_worst_grid"]

_FEW_ROWS = 18  # with the notes, they fill a screen


class WorstGrid(NamedTuple):
    """The texts of the columns, by title, the sentences that explain them, and whether some cell has an interval."""

    block: dict[str, list[str]]
    legend: list[str]
    has_intervals: bool


class _Candidate(NamedTuple):
    """One way to print some entries."""

    block: dict[str, list[str]]
    entries: list[Cell]

    def measure_width(self) -> int:
        return max(map(len, align_columns(self.block.items())))

    def count_rows(self) -> int:
        return len(next(iter(self.block.values())))


def build_worst_grid(
    rows: pd.DataFrame,
    texts: pd.DataFrame,
    attacks: Sequence[str],
    ends: Mapping[str, WorstEnd],
    width: float,
) -> WorstGrid | None:
    """Return a grid of the results in `ends`; None if none fits the `width`. `texts` has the printed levels.

    It prefers few rows, and then intervals.
    """
    factors = [factor for factor in texts.columns if factor not in attacks]
    groups = number_groups(rows, factors)
    first_rows = groups.drop_duplicates().index
    levels, shown_texts = rows.loc[first_rows, factors], texts.loc[first_rows, factors]
    worst = {name: rows.loc[find_worst_rows(rows, name, groups, end)] for name, end in ends.items()}

    candidates = []
    for intervals in (True, False):
        cells = {name: _build_cells(chosen, name, intervals) for name, chosen in worst.items()}
        blocks = [
            _build_block(levels, shown_texts, cells, across) for across in rank_grid_factors(levels, factors)
        ]
        keys = {factor: shown_texts[factor].tolist() for factor in factors}
        blocks.append(keys | {name: list(map(str, column)) for name, column in cells.items()})
        entries = [cell for column in cells.values() for cell in column]
        candidates += [_Candidate(block, entries) for block in blocks]
    fitting = [candidate for candidate in candidates if candidate.measure_width() <= width]
    if not fitting:
        return None
    block, entries = min(fitting, key=lambda candidate: max(candidate.count_rows(), _FEW_ROWS))

    extremes = join_names([f"the {end} mean of {name}" for name, end in ends.items()])
    choices = join_names([f"{factor} ({', '.join(texts[factor].unique())})" for factor in attacks])
    legend = [f"Worst attacks: each cell has {extremes} over {choices}."]
    legend.append(describe_valueless_attacks(rows, list(ends), groups))
    if any(entry.is_unproven for entry in entries):
        legend.append(f"{UNPROVEN} marks runs outside the proven bounds.")
    for name, chosen in worst.items():
        legend += describe_symbols(chosen.filter(like=name), equal_decimals=True)
    return WorstGrid(
        block, list(dict.fromkeys(legend)), has_intervals=any(entry.interval for entry in entries)
    )


def _build_cells(rows: pd.DataFrame, name: str, intervals: bool) -> list[Cell]:
    endings = count_endings(rows, [name], counts_runs=False)
    return build_entries(rows, name, missing_event="a value", endings=endings, intervals=intervals)


def _build_block(
    levels: pd.DataFrame, texts: pd.DataFrame, cells: Mapping[str, list[Cell]], across: str
) -> dict[str, list[str]]:
    """Return a grid in which the results, if there are several, stand below each other."""
    block: dict[str, list[str]] = {}
    for name, column in cells.items():
        keys, values = spread_cells(levels, texts, column, across)
        row_count = len(next(iter(values.values())))
        part = {"(result)": [name] * row_count} if len(cells) > 1 else {}
        part |= keys | {f"{across}={level}": list(map(str, entries)) for level, entries in values.items()}
        for title, entries in part.items():
            block.setdefault(title, []).extend(entries)
    return block
