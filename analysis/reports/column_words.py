"""The words of the vocabulary for the columns of a table.

A table keeps the names and levels that the console prints and that CSV files have. Its `attrs` carry the words, which
replace them only in Markdown and LaTeX:

- "headings": ``{column: heading}``
- "levels": ``{column: {text of a level: words}}``
"""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.frame_types import AnySeries
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from ..labels import headings
from ..runs.spelling import spell_out_texts
from ..statistics.by_factor import are_many_numbers
from ..statistics.cells import Cell, build_cells
from ..statistics.excerpts import select_excerpt
from ..vocabulary.factor_labels import factor_labels
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import name_levels_in_words
from ..vocabulary.results import name_result

__all__ = ["attach_words", "build_cells_in_words", "find_level_words", "write_headings", "write_levels"]


def attach_words(
    result: Result, table: pd.DataFrame, factors: Mapping[str, str], results: Mapping[str, str]
) -> pd.DataFrame:
    """Return a table that has the words for some `factors` and `results`. Both give the column of each name."""
    factors = {factor: column for factor, column in factors.items() if column in table.columns}
    titles = {column: name_factor(result.runs, factor) for factor, column in factors.items()}
    titles |= {column: name_result(result.runs, name) for name, column in results.items()}
    table = table.copy()
    table.attrs["headings"] = {column: str(title) for column, title in titles.items()}
    table.attrs["levels"] = {column: find_level_words(result, factor) for factor, column in factors.items()}
    return table


def find_level_words(result: Result, factor: str) -> dict[str, str]:
    """Return the words for each text by which a table can refer to a level. Many numbers need none."""
    if are_many_numbers(result.factors[factor]):
        return {}
    words = name_levels_in_words(result, factor)
    texts = [level for level in words if isinstance(level, str)]
    full_texts = spell_out_texts(find_known_model(result.model), factor, texts)
    forms = [*zip(words, words, strict=True), *full_texts.items(), *factor_labels(result, factor).items()]
    return {str(form): words[level] for level, form in forms}


def write_headings(table: pd.DataFrame, columns: Collection[Any]) -> dict[Any, str]:
    """Return the heading of each column. Columns whose words would be the same keep their names."""
    plain = dict(zip(columns, headings(columns), strict=True))
    wanted = {column: table.attrs.get("headings", {}).get(column, plain[column]) for column in columns}
    counts = Counter(wanted.values())
    return {column: words if counts[words] == 1 else plain[column] for column, words in wanted.items()}


def write_levels(levels: AnySeries, texts: Sequence[str], words: Mapping[str, str]) -> list[str]:
    """Return the words for the levels in a column. A level without words keeps its text."""
    keys: list[str] = ["None" if pd.isna(level) else str(level) for level in levels]
    return [words.get(key, text) for key, text in zip(keys, texts, strict=True)]


def build_cells_in_words(table: pd.DataFrame, *, equal_decimals: bool = False) -> dict[Any, list[Cell]]:
    """Return the cells of `build_cells`, with words for the levels."""
    cells = build_cells(table, equal_decimals=equal_decimals)
    for column, words in table.attrs.get("levels", {}).items():
        if column in cells:
            texts = write_levels(select_excerpt(table)[column], list(map(str, cells[column])), words)
            cells[column] = list(map(Cell, texts))
    return cells
