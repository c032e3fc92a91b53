"""The words that readers see in a summary, in place of the stored levels and column names.

A summary has a row for each setting of a sweep. Its columns are the factors, the counts of runs, and the outcomes.
If no factor varies, the column `model` takes the place of the factors. `label_summary` takes three steps:

1. Levels that the user has named with `accord.named` get these names.
2. Other levels show the parameters in which they differ. Beside "accusers(q=1)", for example, the level "accusers"
   becomes "accusers(q=3)".
3. Columns get titles. For example, `tolerated` becomes "Agreed and stayed valid".

The console prints this form. For papers and reports, `word_summary` adds the words of the vocabulary.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from ...experiments.frames.summary_names import ENDS, SummaryNames, summary_names
from ...experiments.result import Result
from ..labels import heading, headings
from ..runs.level_names import name_levels
from ..statistics.by_factor import list_drawn_factors
from ..statistics.pairs import list_varied_factors
from ..statistics.result_titles import find_result_title
from ..vocabulary.factor_labels import factor_labels
from .column_words import attach_words

__all__ = [
    "apply_labels",
    "apply_level_names",
    "build_excerpt_attrs",
    "find_changed_labels",
    "find_factor_columns",
    "label_summary",
    "word_summary",
]


def label_summary(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Return a summary with titles, names and labels. The column `failed` is dropped if no run failed.

    `result` is the sweep, and `result_names` are the outcomes that `table` summarises, such as "price". The new
    names of the columns are in ``attrs["factor_titles"]``, by factor, and in the list ``attrs["result_titles"]``.
    """
    table = apply_level_names(result, table, result_names)
    table = apply_labels(table, find_changed_labels(result, table, result_names))
    if not list_varied_factors(result):
        table = table.drop(columns="model")
    if not table["failed"].any():
        table = table.drop(columns="failed")

    return _give_titles(result, table, result_names)


def word_summary(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Return the table of `label_summary`, with the words that Markdown and LaTeX show."""
    table = label_summary(result, table, result_names)
    results = dict(zip(dict.fromkeys(result_names), table.attrs["result_titles"], strict=True))
    return attach_words(result, table, table.attrs["factor_titles"], results)


def apply_level_names(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Return a copy of a summary, with the names that the user gave to its levels."""
    table = table.copy()
    for factor, column in find_factor_columns(result, result_names).items():
        if column in table.columns:
            table[column] = name_levels(result, factor, table[column])
    return table


def find_factor_columns(result: Result, result_names: Sequence[str]) -> dict[str, str]:
    """Return the column of each varied factor in a summary.

    The column has the factor's name, unless the summary needs this name itself, as with "runs" or "price_low".
    """
    return summary_names(list_varied_factors(result), result_names).factors


def find_changed_labels(
    result: Result, table: pd.DataFrame, result_names: Sequence[str]
) -> dict[str, dict[str, str]]:
    """Return ``{column: {level: label}}`` for the levels whose label differs from the level itself."""
    labels = {}
    for factor, column in find_factor_columns(result, result_names).items():
        if pd.api.types.is_numeric_dtype(table[column]) or result._levels.get_names(factor):
            continue  # numbers and the user's names are shown as they are
        changed = {level: label for level, label in factor_labels(result, factor).items() if label != level}
        if changed:
            labels[column] = changed
    return labels


def apply_labels(table: pd.DataFrame, labels: Mapping[str, Mapping[str, str]]) -> pd.DataFrame:
    """Return a copy of a table with labels in place of its levels."""
    table = table.copy()
    for column in labels.keys() & {*table.columns}:
        table[column] = table[column].astype(object).replace(labels[column])
    return table


def _give_titles(result: Result, table: pd.DataFrame, result_names: Sequence[str]) -> pd.DataFrame:
    """Return a summary whose factors and outcomes are renamed to their titles."""
    stored_names = summary_names(list_varied_factors(result) or ["model"], result_names)
    titles = _choose_titles(table, stored_names, result.runs)
    table = table.rename(columns=titles)

    title_by_factor = {factor: titles.get(column, column) for factor, column in stored_names.factors.items()}
    table.attrs |= build_excerpt_attrs(result, title_by_factor)
    table.attrs["factor_titles"] = title_by_factor
    table.attrs["result_titles"] = [titles.get(column, column) for column in stored_names.results.values()]
    return table


def _choose_titles(table: pd.DataFrame, stored_names: SummaryNames, runs: pd.DataFrame) -> dict[str, str]:
    """Return ``{column: title}``. If titles collide, the counts have the first claim, then factors, then outcomes.

    Suppose that a user's model has the factor `gini` and the outcome `Gini`. Both would be printed as "Gini", so the
    outcome becomes "Gini (result)". `stored_names` gives the column of each factor and outcome in the table.
    """
    count_columns = ("runs", "failed", stored_names.cut)  # the last counts the runs that hit the step limit
    present_counts = [column for column in count_columns if column in table.columns]
    # a count claims both its capitalised name ("Cut") and the heading that tables print for it ("Stopped at limit")
    capitalised_names = [heading(column) for column in present_counts]
    taken = {*capitalised_names, *headings(present_counts)}

    titles = {}
    for column in stored_names.factors.values():
        if column in table.columns:
            titles[column] = _claim_title(column, "factor", taken)

    for name, column in stored_names.results.items():
        # an outcome named "runs" is titled after its column "runs_mean", so that nobody takes it for the count
        wanted = find_result_title(column if name in count_columns else name, runs)
        title = _claim_title(wanted, "result", taken)
        for suffix in ("", *ENDS):  # with "price", also rename "price_low", "price_high" and so on
            if column + suffix in table.columns:
                titles[column + suffix] = title + suffix
    return titles


def _claim_title(wanted: str, role: str, taken: set[str]) -> str:
    """Return a title whose printed form is not in `taken`, and add this form to the set.

    The printed form is `heading(title)`, which begins with a capital letter and has spaces for underscores.

    >>> taken = set()
    >>> [_claim_title(wanted, "result", taken) for wanted in ("Gini", "gini", "gini")]
    ['Gini', 'gini (result)', 'gini (result 2)']
    >>> _claim_title("price_low", "result", taken)
    'Price low'
    """
    if wanted.endswith(ENDS):
        wanted = heading(wanted)  # otherwise, "x_low" would be taken for the lower end of the interval of "x"

    title = wanted
    attempt = 0
    while heading(title) in taken:
        attempt += 1
        title = f"{wanted} ({role})" if attempt == 1 else f"{wanted} ({role} {attempt})"
    taken.add(heading(title))
    return title


def build_excerpt_attrs(result: Result, column_by_factor: Mapping[str, str]) -> dict[str, Any]:
    """Return the `attrs` by which the rows of a long summary are chosen for display.

    "factors" lists the columns whose levels the chosen rows should cover. It omits factors whose levels were drawn at
    random, since these differ in every row. "is_sample" says whether the sweep has such a factor.
    """
    drawn = list_drawn_factors(result)
    return {
        "factors": [
            column_by_factor[factor] for factor in list_varied_factors(result) if factor not in drawn
        ],
        "is_sample": bool(drawn),
    }
