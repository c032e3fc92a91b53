"""The summary of a sweep for papers: one table whose note says what a reader needs to understand the numbers.

The table has the means at each setting. With ``against={"traitors": 0}``, it has the differences to the runs without
traitors. `versus` compares these differences between the levels of a second factor.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from logging import getLogger
from typing import Any, NamedTuple

import pandas as pd

from ...core.errors import InputError, quote_value
from ...experiments.frames.column_owners import is_issue_column
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.interval_choice import use_interval
from ...experiments.frames.summary_names import GAPS
from ...experiments.result import Result
from ..labels import join_names
from ..runs.headlines import find_headlines
from ..runs.renamed_columns import find_meant_column
from ..statistics.by_factor import list_drawn_factors
from ..statistics.excerpts import select_excerpt
from ..statistics.of_result import list_column_names, summarise_result
from ..statistics.pairs import list_varied_factors
from ..statistics.result_cautions import list_result_cautions
from ..vocabulary.cautions import list_paper_findings
from ..vocabulary.factors import name_factor
from ..vocabulary.results import SHARE_OF_RUNS, name_mean, name_result
from .latex.arrangement import (
    Arrangement,
    Means,
    arrange_means,
    choose_arrangement,
    label_means,
    select_main_results,
)
from .latex.content import Table
from .latex.floats import make_label, typeset_floats
from .latex.notes import check_caption_and_label
from .latex.short_note import Rank
from .latex.summary_note import add_note, can_explain, rank_sentences
from .summary_labels import find_factor_columns, word_summary

__all__ = ["PaperTable", "build_paper_table", "format_latex_summary"]

_MAX_RESULTS_IN_CAPTION = 3
_MAX_FACTORS_IN_CAPTION = 4
_FEW_ROWS = 3
_FEW_DEALS = 5  # the interval of a mean of fewer deals is often wider than the whole range of an issue
_MAX_SETTINGS = 2_000  # of more, a table has only an excerpt


class PaperTable(NamedTuple):
    """A table of means with its default labels, and the results for which it has no room."""

    content: Table
    label: str
    kind: str
    omitted: Sequence[str]
    surplus: Sequence[str]  # the important sentences for which the note has no room

    def typeset(self, label: str | None = None, *, wide: bool = False) -> str:
        """Return the table in LaTeX. A given label is its only one."""
        return typeset_floats(self.content, label or self.label, wide=wide, kind="" if label else self.kind)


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
        summary = summarise_result(result, names, against, versus)

    wanted = Arrangement(names or find_headlines(result, against).names, across)
    table = build_paper_table(result, summary, wanted, are_named=bool(names), title=caption or "", wide=wide)
    if table.omitted:
        arguments = ", ".join(f'"{name}"' for name in table.omitted)
        getLogger(__name__).warning(
            f"The table and its note have no room for {join_names(table.omitted)}; "
            f"for a second table, use latex({arguments})."
        )
    return table.typeset(label, wide=wide)


def _check_across(result: Result, across: object) -> None:
    varied = list_varied_factors(result)
    if not isinstance(across, str) or across not in varied:
        fix = f"use one of {', '.join(varied)}" if varied else "this sweep has none, so leave it out"
        raise InputError(f"across={quote_value(across)} must be one factor that varies", fix)


def build_paper_table(
    result: Result,
    summary: pd.DataFrame,
    wanted: Arrangement,
    *,
    are_named: bool,
    title: str = "",
    wide: bool = False,
) -> PaperTable:
    """Return the table for a `summary` from `summarise_result`. A `title` replaces the default caption.

    Unless the results `are_named` by the user, the table leaves out those without values, and those without room.
    """
    against, versus = summary.attrs.get("against"), summary.attrs.get("versus")
    rows = word_summary(result, summary, wanted.names)
    notes = []
    if list_drawn_factors(result) or len(rows) > _MAX_SETTINGS:
        rows = rows if wanted.across else select_excerpt(rows, most=20)
    if len(rows) < len(summary):
        notes.append(f"The table shows {len(rows):,} of {len(summary):,} settings.")
    means = label_means(result, rows, wanted.names, wanted.across)
    if not are_named:
        wanted, rare_issues = _set_aside_rare_issues(means, wanted)
        wanted, constants = _set_aside_constants(means, wanted)
        notes += [*rare_issues, *constants]
    rules = find_result_rules(result.runs)
    notes += filter(None, (rules.describe_misleading_mean(result.runs, name) for name in means.columns))

    cautions = _list_cautions(result, wanted.names, against, versus)
    chosen = choose_arrangement(means, wanted, cautions, are_named=are_named, wide=wide)
    runs = _select_shown_runs(result, summary, means)
    for shown in [chosen] if are_named else _generate_reductions(means, chosen):
        content = arrange_means(means, shown, Table([], [], "", notes))
        sentences = rank_sentences(content, means, shown, runs)
        if can_explain(sentences):
            break
    if shown.names != wanted.names:
        cautions = _list_cautions(result, shown.names, against, versus)
    content = content._replace(caption=title.strip() or _write_caption(means, shown), cautions=cautions)
    if len(shown.names) == 1 and not title.strip():
        content = content._replace(panels=())  # the caption says the same

    content = add_note(content, means, shown.names, sentences)
    important = dict.fromkeys(text for rank, text in sentences if rank <= Rank.SETTING and text.endswith("."))
    settings = (result.model, str(result.factors), against, versus, wanted.across)
    return PaperTable(
        content,
        label=make_label(wanted.names, list(means.levels.columns), settings),
        kind="differences" if against else "means",
        omitted=[name for name in wanted.names if name not in shown.names],
        surplus=[text for text in important if text not in content.notes],
    )


def _set_aside_rare_issues(means: Means, wanted: Arrangement) -> tuple[Arrangement, list[str]]:
    """Leave out the agreed values, such as a price, if some setting seldom has a deal. The first result stays."""
    runs, rows = means.result.runs, means.rows
    rare = []
    for name in wanted.names[1:]:
        missing = rows.get(f"{means.columns[name]}_missing", 0)
        deals = rows["runs"] - missing
        if is_issue_column(runs, name) and ((deals > 0) & (deals < _FEW_DEALS) & (deals < missing)).any():
            rare.append(name)
    if not rare:
        return wanted, []
    phrases = [f"the {name_result(runs, name).phrase}" for name in rare]
    kept = [name for name in wanted.names if name not in rare]
    return wanted._replace(names=kept), [f"Too few runs had a deal to estimate {join_names(phrases)}."]


def _set_aside_constants(means: Means, wanted: Arrangement) -> tuple[Arrangement, list[str]]:
    """Leave out the empty results, and move those that are always 0 or always 1 to the note. The first stays."""
    rows = means.rows
    filled = [name for name in wanted.names if rows[means.columns[name]].notna().any()]
    lead, *others = filled or wanted.names
    kept = [lead]
    titles_by_value: dict[float, list[str]] = {}
    for name in others:
        column = means.columns[name]
        numbers = rows.filter([column, f"{column}_upper"]).to_numpy(dtype=float)
        has_gaps = rows.filter([f"{column}_{gap}" for gap in GAPS]).to_numpy().any()
        is_zero_or_one = (numbers == 0).all() or (numbers == 1).all()
        if len(rows) > _FEW_ROWS and is_zero_or_one and "against" not in rows.attrs and not has_gaps:
            title = name_result(means.result.runs, name)
            titles_by_value.setdefault(numbers.max(), []).append(f"“{title.words}”")
        else:
            kept.append(name)
    sentences = [
        f"{join_names(titles)} {'are' if len(titles) > 1 else 'is'} {value:zg} throughout."
        for value, titles in titles_by_value.items()
    ]
    return wanted._replace(names=kept), sentences


def _generate_reductions(means: Means, chosen: Arrangement) -> Iterator[Arrangement]:
    """Yield versions with ever fewer results, whose notes are shorter. If none is short enough, all results return."""
    if len(chosen.names) > 2:  # two results stay in any case
        for count in range(len(chosen.names), 1, -1):
            yield chosen._replace(names=select_main_results(means, chosen.names, count))
    yield chosen


def _list_cautions(
    result: Result, names: Sequence[str], against: Mapping[str, Any] | None, versus: Mapping[str, Any] | None
) -> list[str]:
    of_results = [caution.plain for caution in list_result_cautions(result, names, against, versus)]
    return [*list_paper_findings(result, names), *of_results]


def _select_shown_runs(result: Result, summary: pd.DataFrame, means: Means) -> pd.DataFrame:
    """Return the runs at the one level that remains of a factor, as it can if the other level is the baseline."""
    runs = result.runs
    for factor, column in find_factor_columns(result, list(means.columns)).items():
        if factor not in means.levels:
            runs = runs[runs[factor].isin(summary[column])]
    return result.runs if runs.empty else runs


def _write_caption(means: Means, arrangement: Arrangement) -> str:
    """Return a sentence such as "Share of true prices by network."."""
    runs, attrs = means.result.runs, means.rows.attrs
    titles = [name_result(runs, name) for name in arrangement.names]
    lead, *others = map(name_mean, titles)
    has_long_title = any(title.unit == SHARE_OF_RUNS or "and" in title.words.split() for title in titles)
    is_clear_list = not others or (len(others) < _MAX_RESULTS_IN_CAPTION and not has_long_title)
    caption = join_names([lead, *others]) if is_clear_list else f"{lead} and related results"
    unit = titles[0].unit
    if arrangement.across and not others and unit not in ("", SHARE_OF_RUNS):  # no heading has it
        caption += f" ({unit})"
    separator = "," if others or unit == SHARE_OF_RUNS else ""
    if "versus" in attrs:
        caption = f"differences in differences of {caption}"
    elif "against" in attrs:
        caption = f"differences in {caption}"
    factors = [
        name_factor(runs, name).phrase for name in means.levels.columns if name not in arrangement.attacks
    ]
    if factors:
        listed = join_names(factors) if len(factors) <= _MAX_FACTORS_IN_CAPTION else "setting"
        caption += f"{separator} by {listed}"
    if arrangement.attacks:
        caption += ", under the worst attack"
    return re.sub("^[a-z](?=[a-z])", lambda letter: letter[0].upper(), f"{caption}.")
