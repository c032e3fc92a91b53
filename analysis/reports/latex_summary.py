"""The summary of a sweep for papers: a LaTeX table whose note says how it was made.

The table has the means at each setting. With ``against={"traitors": 0}``, it has the differences to the runs without
traitors. `versus` compares these differences between the levels of a second factor.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import pandas as pd

from ...core.errors import InputError, quote_value
from ...experiments.frames.interval_choice import use_interval
from ...experiments.frames.proven_zeros import mark_proven_zeros
from ...experiments.result import Result
from ..labels import join_names, number
from ..runs.headlines import find_headlines
from ..runs.missing_runs import describe_missing_runs
from ..runs.renamed_columns import find_meant_column
from ..runs.replicates import describe_single_replicate
from ..runs.setting_columns import find_model_class
from ..statistics.cells import drop_empty_columns
from ..statistics.ending_notes import RANGE_NOTE
from ..statistics.excerpts import select_excerpt
from ..statistics.misleading_means import describe_misleading_means
from ..statistics.missing_values import describe_missing_values
from ..statistics.of_result import (
    describe_versus,
    has_built_in_covered_column,
    list_column_names,
    summarise_result,
)
from ..statistics.pairs import list_varied_factors
from ..statistics.population_notes import describe_populations
from ..statistics.result_cautions import list_result_captions
from ..vocabulary.cautions import list_paper_cautions
from ..vocabulary.definitions import define_result
from ..vocabulary.factors import name_factor
from ..vocabulary.results import name_result
from ..vocabulary.title import Title
from .column_words import write_headings
from .latex.content import Table
from .latex.floats import typeset_floats
from .latex.grid import build_grid
from .latex.listing import build_listing
from .latex.notes import check_caption_and_label, explain_intervals, explain_missing_intervals, remove_advice
from .latex.settings import state_circumstances
from .summary_labels import word_summary

__all__ = ["format_latex_summary", "format_latex_table"]

_MAX_NAMES_IN_CAPTION = 4


def format_latex_summary(
    result: Result,
    columns: Sequence[str | Sequence[str]],
    against: Mapping[str, Any] | None,
    versus: Mapping[str, Any] | None = None,
    *,
    across: str | None = None,
    caption: str | None = None,
    label: str | None = None,
    interval: str = "auto",
    wide: bool = False,
) -> str:
    """Summarise the `columns` of a sweep, and return the table as LaTeX. This implements `Result.latex`."""
    check_caption_and_label(caption, label)
    if across is not None:
        _check_across(result, across)

    # a user's column is stored under another name if its own collides with one of accord's
    stored_names = [find_meant_column(result, name) for name in list_column_names(columns)]
    names = list(dict.fromkeys(stored_names))
    result = result.without_absolute_paths()
    with use_interval(interval):
        table = summarise_result(result, names, against, versus)

    shown_names = names or find_headlines(result, against).names  # by default, the model's main results
    return format_latex_table(
        result,
        table,
        shown_names,
        title=caption or "",
        label=label,
        across=across,
        wide=wide,
        against=against,
        versus=versus,
    )


def _check_across(result: Result, across: object) -> None:
    varied = list_varied_factors(result)
    if not isinstance(across, str) or across not in varied:
        fix = f"use one of {', '.join(varied)}" if varied else "this sweep has none, so leave it out"
        raise InputError(f"across={quote_value(across)} must be one factor that varies; {fix}")


def format_latex_table(
    result: Result,
    table: pd.DataFrame,
    names: Sequence[str],
    *,
    title: str = "",
    label: str | None = None,
    across: str | None = None,
    wide: bool = False,
    against: Mapping[str, Any] | None = None,
    versus: Mapping[str, Any] | None = None,
) -> str:
    """Return a `table` that summarises the columns `names` as LaTeX. A `title` replaces the default caption.

    The table comes from `summarise_result`, with the same `against` and `versus`.
    With `across`, it becomes a grid that has a column for each level of this factor.
    """
    labelled = word_summary(result, table, names)
    factor_titles = labelled.attrs["factor_titles"]
    factors = [factor_titles[factor] for factor in list_varied_factors(result)]
    results = labelled.attrs["result_titles"]
    titles = dict(zip(dict.fromkeys(names), results, strict=True))
    headings = write_headings(labelled, [*factors, *results])
    caption = title.strip() or _write_caption(result, labelled, titles, across)

    notes = [_describe_numbers(result, table)]
    for name, column in titles.items():
        if across is not None or labelled[column].notna().any():  # a listing drops empty columns
            notes.append(define_result(result, name, headings[column]))
    if across is None:
        content = build_listing(
            _drop_counts_of_empty_differences(labelled, results), caption, equal_decimals=True
        )
        if "covered" in labelled.columns and has_built_in_covered_column(result.runs):
            notes.append('"Covered": share of runs within the proven bounds.')
    else:
        # without the model's class, the sentence on the traitors is that of the whole sweep
        states_conduct = "conduct" in factor_titles and find_model_class(result.runs) is not None
        stated = [factor_titles["conduct"]] if states_conduct else []
        content = build_grid(
            labelled, caption, factors=factors, across=factor_titles[across], results=results, stated=stated
        )
        if title.strip() and not content.panels:  # no other text would name the result
            notes.append(f"Result: {headings[results[0]]}.")

    is_change = "against" in table.attrs
    notes += explain_intervals(
        content, is_padded="padding" in table.attrs, is_change=is_change, has_versus="versus" in table.attrs
    )
    if is_change or not describe_single_replicate(result):  # otherwise, the first sentence gives the reason
        notes += _explain_bare_means(result, labelled if across else select_excerpt(labelled), titles)
    notes += [
        *_explain_bounds(content, is_change=is_change),
        *content.notes,
        *describe_misleading_means(result.runs, names),
        *describe_missing_values(result.runs, names, for_paper=True),
        *describe_populations(result, names),
        describe_missing_runs(result),
        *state_circumstances(result),
    ]
    cautions = [*list_paper_cautions(result, names), *list_result_captions(result, names, against, versus)]
    content = content._replace(notes=notes, cautions=remove_advice(cautions))
    default_label = "tab:differences" if table.attrs.get("against") else "tab:means"
    return typeset_floats(content, label or default_label, wide=wide)


def _explain_bare_means(result: Result, summary: pd.DataFrame, titles: Mapping[str, str]) -> list[str]:
    """Return why some means have no interval. Equal values are not the reason for a share that is padded elsewhere."""
    for name, title in titles.items():
        is_proven = mark_proven_zeros(result.runs, name)
        if is_proven is None or not is_proven.any():
            continue
        if "padding" in summary.attrs and summary[f"{title}_low"].hasnans:
            others = explain_missing_intervals(summary.drop(columns=title))
            share = name_result(result.runs, name).phrase
            return [*others, f"The {share} has no interval where the settings rule out a false price."]
    return explain_missing_intervals(summary)


def _drop_counts_of_empty_differences(summary: pd.DataFrame, results: Sequence[str]) -> pd.DataFrame:
    """Drop the count of missing pairs for each result that a listing leaves out, unless it leaves out all results.

    For example, the traitors' gain has no difference to the runs without traitors.
    """
    kept = drop_empty_columns(summary).columns
    empty_results = [result for result in results if result not in kept]
    if "against" not in summary.attrs or len(empty_results) == len(results):
        return summary
    return summary.drop(columns=[f"{result}_missing" for result in empty_results], errors="ignore")


def _write_caption(
    result: Result, summary: pd.DataFrame, columns: Mapping[str, str], across: str | None
) -> str:
    """Return a sentence such as "Share of true entries by network.". `columns` has the column of each result."""
    shown = [name for name, column in columns.items() if summary[column].notna().any()]
    caption = _join_titles([name_result(result.runs, name) for name in shown or columns], "results")
    level_counts = {
        factor: summary[summary.attrs["factor_titles"][factor]].nunique(dropna=False)
        for factor in list_varied_factors(result)
    }
    factors = [name for name, count in level_counts.items() if count > 1 or name == across]
    varied = [name_factor(result.runs, name) for name in factors]
    if varied:
        caption += f" by {_join_titles(varied, 'setting')}"
    if "versus" in summary.attrs:
        caption += ", as differences in differences"
    elif summary.attrs.get("against"):
        caption += ", as paired differences"
    return re.sub("^[a-z](?=[a-z])", lambda letter: letter[0].upper(), f"{caption}.")


def _join_titles(titles: Sequence[Title], general_word: str) -> str:
    """Return titles as a part of a sentence, or the `general_word` if there are many.

    >>> _join_titles([Title("Median latency", "rounds"), Title("GDP"), Title("Honest gain")], "results")
    'median latency, GDP and honest gain'
    """
    return (
        general_word
        if len(titles) > _MAX_NAMES_IN_CAPTION
        else join_names([title.phrase for title in titles])
    )


def _describe_numbers(result: Result, table: pd.DataFrame) -> str:
    """Return a sentence that says whether the numbers are means or differences."""
    if "versus" in table.attrs:
        return describe_versus(table)
    if against := table.attrs.get("against"):
        baseline = ", ".join(f"`{factor}` = {number(level) or 'none'}" for factor, level in against.items())
        return f"Paired differences to the runs with {baseline}."
    if describe_single_replicate(result):  # empty if there are several replicates
        return "Each setting has only one run."
    return "Means over the runs of each setting."


def _explain_bounds(content: Table, *, is_change: bool) -> Iterator[str]:
    """Yield sentences about the cells whose runs ended too early for an exact value."""
    cells = " ".join(cell for column in content.values for cell in column.cells)
    if "unfinished" in cells and is_change:
        yield "Differences of unfinished durations are uncertain in both directions."
    elif "unfinished" in cells:
        yield "Means with unfinished durations are lower bounds, and have no interval."
    if re.search(r"\d–", cells):
        yield "A range allows for either outcome of the inconclusive runs." if is_change else RANGE_NOTE
