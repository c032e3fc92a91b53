"""The names that a user gave to the levels of a sweep with `accord.named`."""

from typing import Any

import pandas as pd

from ...experiments.designs.levels import label
from ...experiments.result import Result
from ...experiments.user_code.loading import known_model
from .scenarios import spelled_out

__all__ = ["list_text_names", "name_levels", "name_text_columns"]


def name_levels(result: Result, factor: str, column: "pd.Series[Any]") -> "pd.Series[Any]":
    """Return a column of a factor with the names of its levels; the same column if they have none."""
    names = result._find_words(factor)
    if not names:
        return column

    by_cell: dict[Any, str] = {}
    for level in map(label, result.factors[factor]):
        by_cell[level] = by_cell[str(level)] = names.get(str(level), str(level))
    texts = [by_cell.get(None if pd.isna(cell) else cell, str(cell)) for cell in column]
    return pd.Series(texts, index=column.index)


def list_text_names(result: Result, *factors: str) -> dict[str, str]:
    """Return the names of those levels of some factors that are texts, in their short and in their long form.

    A text is left out if it is a level of two factors that disagree about its name.
    """
    if not any(map(result._find_words, factors)):
        return {}
    found: dict[str, set[str]] = {}
    for factor in factors:
        names = result._find_words(factor)
        texts = [level for level in result.factors[factor] if isinstance(level, str)]
        for short, long in spelled_out(known_model(result.model), factor, texts).items():
            for text in (short, long):
                found.setdefault(text, set()).add(names.get(short, ""))
    return {text: min(names) for text, names in found.items() if len(names) == 1 and "" not in names}


def name_text_columns(result: Result, table: pd.DataFrame) -> pd.DataFrame:
    """Return the table of a measure with names in the place of those levels that are texts."""
    for factor in result.factors:
        if factor in table.columns and (names := list_text_names(result, factor)):
            table = table.assign(**{factor: table[factor].astype(object).replace(names)})
    return table
