"""The names that a user gave to the levels of a sweep with `accord.named`.

A *level* is one value of a factor, such as "ring(n=8)" for `network`. If the user has named it "small", these functions
put that name in its place for tables and figures.

Frames store the *label* of a level. A number, a boolean or None is its own label, and any other level becomes a string.
A result keeps the user's names under ``str(label)``, as in ``{"ring(n=8)": "small"}`` or ``{"0.1": "low"}``.
"""

from collections.abc import Mapping
from typing import Any

import pandas as pd

from ...core.frame_types import AnySeries
from ...experiments.designs.level_forms import level_to_label
from ...experiments.result import Result
from ...experiments.user_code.loading import find_known_model
from .spelling import spell_out_texts

__all__ = ["find_level_names", "name_levels", "name_levels_in_table", "name_text_columns"]


def name_levels(result: Result, factor: str, column: AnySeries) -> AnySeries:
    """Return a column of a factor with the names of its levels; the same column if they have none."""
    names = result._levels.get_names(factor)
    if not names:
        return column

    # a cell can hold the label (0.1) or its string ("0.1"), and the level None appears as a missing value
    name_by_cell: dict[Any, str] = {}
    for label in map(level_to_label, result.factors[factor]):
        name = names.get(str(label), str(label))
        name_by_cell[label] = name
        name_by_cell[str(label)] = name

    texts = [name_by_cell.get(None if pd.isna(cell) else cell, str(cell)) for cell in column]
    return pd.Series(texts, index=column.index)


def find_level_names(result: Result) -> dict[str, dict[Any, str]]:
    """Return the name of each level, by factor, as in ``{"network": {"ring(n=8)": "small", "ring(n=9)": ""}}``.

    A level without a name gets an empty text. Tables can spell out defaults, such as "harary(k=3)" for "harary", so
    both forms are keys. The result is empty if no level has a name.
    """
    if not any(map(result._levels.get_names, result.factors)):
        return {}

    by_factor = {}
    for factor, levels in result.factors.items():
        given_names = result._levels.get_names(factor)
        names = {label: given_names.get(str(label), "") for label in map(level_to_label, levels)}
        short_forms = [level for level in levels if isinstance(level, str)]
        long_forms = spell_out_texts(find_known_model(result.model), factor, short_forms)
        for short, long in long_forms.items():
            names[long] = given_names.get(short, "")
        by_factor[factor] = names
    return by_factor


def name_levels_in_table(table: pd.DataFrame, by_factor: Mapping[str, Mapping[Any, str]]) -> pd.DataFrame:
    """Return a table with names in the place of the levels that have one.

    >>> table = pd.DataFrame({"network": ["ring(n=8)", "star"]})
    >>> name_levels_in_table(table, {"network": {"ring(n=8)": "small"}})["network"].tolist()
    ['small', 'star']
    """
    for factor, names in by_factor.items():
        if factor in table.columns and any(names.values()):
            table = table.assign(**{factor: [names.get(cell) or cell for cell in table[factor]]})
    return table


def name_text_columns(result: Result, table: pd.DataFrame) -> pd.DataFrame:
    """Return a table with the names of levels in its text columns. Numbers stay, as summaries compute with them."""
    text_columns = table.select_dtypes(exclude=["number", "bool"]).columns
    by_factor = {
        factor: names for factor, names in find_level_names(result).items() if factor in text_columns
    }
    return name_levels_in_table(table, by_factor)
