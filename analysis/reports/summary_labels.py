"""The labels of the levels and the titles of the columns, which all forms of a summary share.

Two things change before readers see a summary. A stored level, such as "ring(n=6)", is replaced by the name that the
user gave it, or else by the label that figures show. A column, such as `tolerated`, gets a title, such as "Agreed and
stayed valid". The function `heading` later capitalises each title and replaces its underscores.

A *summary* has a row for each setting of a sweep. Its columns are the factors, counts of runs, and the results. A
result such as `price` has companions with the endings in `ENDS`, such as `price_low` for its interval. They are renamed
together.
"""

from collections.abc import Mapping, Sequence
from itertools import chain, count
from typing import Any

import pandas as pd

from ...experiments.frames.summary_names import ENDS, summary_names
from ...experiments.result import Result
from ..labels import heading, headings
from ..runs.level_names import name_levels
from ..statistics.by_factor import list_drawn_factors
from ..statistics.endings import find_result_title
from ..statistics.of_result import list_varied_factors
from ..sweep_plots.factor_labels import factor_labels

__all__ = ["apply_labels", "build_factor_attrs", "find_changed_labels", "label_summary", "name_factors"]


def name_factors(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Return a summary of these results, with the names that the user gave to its levels."""
    table = table.copy()
    for factor, column in summary_names(list_varied_factors(result), result_names).factors.items():
        if column in table.columns:
            table[column] = name_levels(result, factor, table[column])
    return table


def find_changed_labels(
    result: Result, table: pd.DataFrame, result_names: Sequence[str]
) -> dict[str, dict[str, str]]:
    """Return ``{column: {level: label}}`` for the levels whose label differs from the level itself."""
    labels = {
        column: {level: label for level, label in factor_labels(result, factor).items() if label != level}
        for factor, column in summary_names(list_varied_factors(result), result_names).factors.items()
        if not pd.api.types.is_numeric_dtype(table[column]) and not result._levels.get_names(factor)
    }
    return {column: changed for column, changed in labels.items() if changed}


def build_factor_attrs(result: Result, columns: Mapping[str, str]) -> dict[str, Any]:
    """Return what `select_excerpt` must know about the columns of the factors."""
    drawn = list_drawn_factors(result)
    return {
        "factors": [columns[factor] for factor in list_varied_factors(result) if factor not in drawn],
        "is_sample": bool(drawn),
    }


def apply_labels(table: pd.DataFrame, labels: Mapping[str, Mapping[str, str]]) -> pd.DataFrame:
    """Return a copy of a table with labels in place of its levels."""
    table = table.copy()
    for column in labels.keys() & {*table.columns}:
        table[column] = table[column].astype(object).replace(labels[column])
    return table


def label_summary(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Return a summary with titles, names and labels. The column `failed` is dropped if no run failed.

    All columns get different headings. Only the companions of results keep endings such as `_low`.
    """
    table = name_factors(result, table, result_names)
    table = apply_labels(table, find_changed_labels(result, table, result_names))
    if not list_varied_factors(result):
        table = table.drop(columns="model")
    if not table["failed"].any():
        table = table.drop(columns="failed")

    return _give_titles(result, table, result_names)


def _give_titles(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Rename the columns. If headings collide, counts have the first claim, then factors, then results."""
    columns = summary_names(list_varied_factors(result) or ["model"], result_names)
    count_columns = ("runs", "failed", columns.cut)
    present_counts = [column for column in count_columns if column in table.columns]
    # a count can have another heading alone than beside other columns, so reserve both
    used_headings = {*map(heading, present_counts), *headings(present_counts)}

    def claim_title(title: str, role: str) -> str:
        """Return a title with a new heading. Two names can have the same heading, such as "Gini" and "gini"."""
        title = heading(title) if title.endswith(ENDS) else title
        options = chain([title, f"{title} ({role})"], (f"{title} ({role} {suffix})" for suffix in count(2)))
        title = next(option for option in options if heading(option) not in used_headings)
        used_headings.add(heading(title))
        return title

    titles = {
        column: claim_title(column, "factor")
        for column in columns.factors.values()
        if column in table.columns
    }
    for name, column in columns.results.items():
        # a result named "runs" is titled after its column "runs_mean", so that nobody takes it for the count
        title = claim_title(
            find_result_title(column if name in count_columns else name, result.runs), "result"
        )
        titles |= {
            f"{column}{end}": f"{title}{end}" for end in ("", *ENDS) if f"{column}{end}" in table.columns
        }
    table = table.rename(columns=titles)
    table.attrs |= build_factor_attrs(
        result, {factor: titles.get(name, name) for factor, name in columns.factors.items()}
    )
    return table
