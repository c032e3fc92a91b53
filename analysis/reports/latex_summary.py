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
from ..runs.cautions import list_caption_cautions
from ..runs.headlines import find_headlines
from ..runs.renamed_columns import find_meant_column
from ..runs.replicates import describe_single_replicate
from ..statistics.ending_notes import describe_misleading_times
from ..statistics.of_result import describe_versus, list_column_names, summarise_result
from .circumstances import describe_circumstances
from .summary_labels import label_summary
from .tables import typeset_table

__all__ = ["format_latex_summary", "format_latex_table"]

_MARKUP_CHARACTERS = set("\\{}%#~\n")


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
    """Summarise the `columns` of a sweep, and return the table as LaTeX. This implements `Result.latex`."""
    _check_caption_and_label(caption, label)

    # a user's column is stored under another name if its own collides with one of accord's
    stored_names = [find_meant_column(result, name) for name in list_column_names(columns)]
    names = list(dict.fromkeys(stored_names))
    result = result.without_absolute_paths()
    with use_interval(interval):
        table = summarise_result(result, names, against, versus)

    shown_names = names or find_headlines(result).names  # by default, the model's main results
    return format_latex_table(result, table, shown_names, title=caption or "", label=label)


def _check_caption_and_label(caption: object, label: object) -> None:
    if not isinstance(caption, str | None):
        raise InputError(f"caption={quote_value(caption)} must be a text, such as caption='Prices'")
    if not isinstance(label, str | None) or set(label or "") & _MARKUP_CHARACTERS:
        raise InputError(
            f"label={quote_value(label)} must be a text without markup, such as label='tab:prices'"
        )


def format_latex_table(
    result: Result, table: pd.DataFrame, names: Sequence[str], *, title: str = "", label: str | None = None
) -> str:
    """Return a `table` that summarises the columns `names` as LaTeX. The caption begins with `title`.

    The table comes from `summarise_result`, which notes its arguments `against` and `versus` in ``table.attrs``.
    """
    warnings = [describe_misleading_times(result.runs, name) for name in names]
    sentences = [
        _describe_numbers(result, table, names),
        *filter(None, warnings),
        *describe_circumstances(result),
    ]
    caption = " ".join(sentences)
    if title := title.strip():
        stop = "" if title.endswith((".", "?", "!", ":")) else "."
        caption = f"{title}{stop} {caption}"

    table_name = "differences" if table.attrs.get("against") else "means"
    labelled = label_summary(result, table, names)
    cautions = list_caption_cautions(result, names)
    return typeset_table(labelled, caption, table_name, equal_decimals=True, label=label, cautions=cautions)


def _describe_numbers(result: Result, table: pd.DataFrame, names: Sequence[str]) -> str:
    """Return sentences that say whether the numbers are means or differences, and how certain they are."""
    against = table.attrs.get("against")
    if "versus" in table.attrs:
        caption = describe_versus(table)
    elif against:
        baseline = ", ".join(f"`{factor}` = {number(level)}" for factor, level in against.items())
        caption = f"Paired differences to the runs with {baseline}."
    elif describe_single_replicate(result):  # empty if there are several replicates
        caption = "Each setting has only one run."
    else:
        caption = "Means over the runs of each setting."

    has_unfinished_durations = any(f"{name}_unfinished" in table.columns for name in names)
    if has_unfinished_durations and against:
        caption += " Differences of unfinished durations are uncertain in both directions."
    elif has_unfinished_durations:
        caption += " Means with unfinished durations are lower bounds."
    if "padding" in table.attrs:  # a sentence about intervals that were widened
        caption += f" {table.attrs['padding']}"
    return caption
