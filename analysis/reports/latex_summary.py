"""The summary of a sweep for papers: a LaTeX table whose caption says how it was made.

The table has the means at each setting. With ``against={"traitors": 0}``, it has the differences to the runs without
traitors. `versus` compares these differences between the levels of a second factor.
"""

from collections.abc import Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.errors import InputError, quote_value
from ...experiments.frames.interval_choice import use_interval
from ...experiments.result import Result
from ..labels import number
from ..runs.cautions import describe_cautions_of
from ..runs.headlines import find_headlines
from ..runs.outcomes import describe_single_replicate
from ..runs.renamed_columns import find_meant_column
from ..statistics.endings import describe_violation_steps
from ..statistics.of_result import describe_versus, list_column_names, summarise_result
from .circumstances import describe_circumstances
from .summary_labels import label_summary
from .tables import latex

__all__ = ["format_latex_summary", "format_latex_table"]


def format_latex_summary(
    result: Result,
    columns: Sequence[str | Sequence[str]],
    against: Mapping[str, Any] | None,
    versus: Mapping[str, Any] | None = None,
    *,
    caption: str | None = None,
    label: str | None = None,
    interval: str = "auto",
) -> str:
    """Return the table that `Result.latex` documents."""
    if not isinstance(caption, str | None):
        raise InputError(f"caption={quote_value(caption)} must be a text, such as caption='Prices'")
    if not isinstance(label, str | None) or set(label or "") & set("\\{}%#~\n"):
        raise InputError(
            f"label={quote_value(label)} must be a text without markup, such as label='tab:prices'"
        )

    columns = [find_meant_column(result, name) for name in list_column_names(columns)]
    result = result.without_absolute_paths()
    names = list_column_names(columns)
    with use_interval(interval):
        table = summarise_result(result, names, against, versus)
    return format_latex_table(
        result, table, names or find_headlines(result).names, title=caption or "", label=label
    )


def format_latex_table(
    result: Result, table: pd.DataFrame, names: Sequence[str], *, title: str = "", label: str | None = None
) -> str:
    """Return a `table` that summarises the columns `names` as LaTeX. The caption begins with `title`."""
    violations = [describe_violation_steps(result.runs, name) for name in names]
    sentences = [
        _describe_numbers(result, table, names),
        *filter(None, violations),
        *describe_cautions_of(result, names),
        *describe_circumstances(result),
    ]
    caption = " ".join(sentences)
    if title := title.strip():
        stop = "" if title.endswith((".", "?", "!", ":")) else "."
        caption = f"{title}{stop} {caption}"

    table_name = "differences" if table.attrs.get("against") else "means"
    return latex(label_summary(result, table, names), caption, table_name, equal=True, label=label)


def _describe_numbers(result: Result, table: pd.DataFrame, names: Sequence[str]) -> str:
    """Return sentences that say whether the numbers are means or differences, and how certain they are."""
    baseline = ", ".join(
        f"`{factor}` = {number(level)}" for factor, level in table.attrs.get("against", {}).items()
    )
    means = (
        "Each setting has only one run."
        if describe_single_replicate(result)
        else "Means over the runs of each setting."
    )
    caption = f"Paired differences to the runs with {baseline}." if baseline else means
    if "versus" in table.attrs:
        caption = describe_versus(table)

    if any(f"{name}_unfinished" in table.columns for name in names):
        caption += (
            " Differences of unfinished durations are uncertain in both directions."
            if baseline
            else " Means with unfinished durations are lower bounds."
        )
    if "padding" in table.attrs:  # a sentence about intervals that were widened
        caption += f" {table.attrs['padding']}"
    return caption
