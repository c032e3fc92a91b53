"""The summary of a sweep in few columns, for the terminal, notebooks and papers. Levels have their labels."""

from collections.abc import Mapping, Sequence
from html import escape
from itertools import chain, count
from textwrap import fill
from typing import Any

import pandas as pd

from ...core.errors import InputError, quote_value
from ...core.printing import escape_unprintable_text
from ...experiments.frames.interval_choice import use_interval
from ...experiments.frames.summary_names import ENDS, summary_names
from ...experiments.result import Result
from ...models.records import find_price_column
from ..labels import heading, headings, number
from ..plain_frames import build_summary_frame, describe_plain_factor
from ..runs.cautions import describe_cautions_of, format_caution
from ..runs.headlines import headlines
from ..runs.level_names import name_levels
from ..runs.outcomes import one_replicate
from ..runs.renamed_columns import find_meant_column
from ..statistics.by_factor import drawn_factors
from ..statistics.endings import describe_violation_steps, title_of
from ..statistics.excerpts import excerpt, left_out
from ..statistics.of_result import column_names, describe_versus, list_varied_factors, summary_of
from ..sweep_plots.factor_labels import factor_labels
from .circumstances import circumstances
from .first_screen import FirstScreen
from .tables import cells, latex

__all__ = ["for_readers", "latex_of", "latex_table", "name_factors", "printable_summary", "short_summary"]

_WIDTH = 110
_RESULTS = 4
_EXPLAINED_LABELS = 3
_WHOLE = ("display.max_columns", None, "display.max_rows", None, "display.max_colwidth", None)


@escape_unprintable_text
class _Summary(pd.DataFrame):
    """A data frame that prints its labels, cautions and notes, and does not shorten its columns or levels."""

    @property
    def _constructor(self) -> type["_Summary"]:
        return _Summary

    def to_pandas(self) -> pd.DataFrame:
        """Return a plain DataFrame whose factors have the labels of `Result.to_pandas`, for a merge with it."""
        if "plain_factors" not in self.attrs:
            raise InputError(
                "this table has lost the labels of its sweep; call to_pandas() on the summary before you "
                "combine it with other tables"
            )
        return build_summary_frame(self, self.attrs["plain_factors"])

    def __repr__(self) -> str:
        rows, lines = self._printed()
        with pd.option_context(*_WHOLE):
            return "\n".join([repr(rows), *map(self._wrap_line, lines)])

    def _wrap_line(self, line: str) -> str:
        if line not in (*self.attrs.get("cautions", ()), *self.attrs.get("circumstances", ())):
            return line
        return fill(line, _WIDTH, break_long_words=False, break_on_hyphens=False)

    def _repr_html_(self) -> Any:
        rows, lines = self._printed()
        with pd.option_context(*_WHOLE):
            html = rows._repr_html_()  # type: ignore[operator]
        return html and html + "".join(f"<p>{escape(line)}</p>" for line in lines)

    def _explain_labels(self) -> list[str]:
        """Return a line for each column that prints other labels than it contains."""
        lines = []
        for column, labels in self.attrs.get("labels", {}).items():
            present = set(map(str, self.loc[:, self.columns == column].to_numpy().ravel()))
            changed = [f"{level!r} for {labels[level]}" for level in labels if level in present]
            if changed:
                more = ", and so on" if len(changed) > _EXPLAINED_LABELS else ""
                lines.append(f"The column {column} contains {', '.join(changed[:_EXPLAINED_LABELS])}{more}.")
        return lines

    def _printed(self) -> tuple[pd.DataFrame, list[str]]:
        """Return the rows that are printed, and the lines below them."""
        table = _apply_labels(pd.DataFrame(self), self.attrs.get("labels", {}))
        most = pd.get_option("display.max_rows") or len(table)
        # users can move factors to the index, and give several columns the same name
        named = table.index.to_frame(index=False).filter([name for name in table.index.names if name])
        levels = pd.concat([named, table.reset_index(drop=True)], axis=1)
        levels = levels.loc[:, ~levels.columns.duplicated()]
        levels.attrs = self.attrs
        # the circumstances describe the whole sweep, and not a selection of its rows
        is_whole = len(table) == self.attrs.get("settings")
        described = self.attrs.get("circumstances", ()) if is_whole else ()
        cautions = self.attrs.get("cautions", ())
        lines = [
            left_out(levels, most),
            *cautions,
            *described,
            self.attrs.get("note"),
            *self._explain_labels(),
        ]
        return table.iloc[excerpt(levels, most).index], [*filter(None, lines)]


def printable_summary(
    result: Result,
    columns: Sequence[str | Sequence[str]],
    against: Mapping[str, Any] | None,
    versus: Mapping[str, Any] | None = None,
    interval: str = "auto",
) -> pd.DataFrame:
    """Return the table that `Result.summary` documents. It keeps the levels of the runs, but prints their labels."""
    columns = [find_meant_column(result, name) for name in column_names(columns)]
    with use_interval(interval):
        table = summary_of(result, columns, against, versus)
    names = column_names(columns) or headlines(result).names
    table = name_factors(result, table, names)
    labels = _labels(result, table, names)
    lines = [line.replace("`", "") for line in circumstances(result.without_absolute_paths())]
    summary = _Summary(table)
    summary.attrs = {**table.attrs, **({"labels": labels} if labels else {}), "circumstances": lines}
    summary.attrs["cautions"] = [format_caution(caution) for caution in result.cautions]
    summary.attrs["settings"] = len(table)

    factors = summary_names(list_varied_factors(result), names).factors
    summary.attrs.update(_factor_attrs(result, factors).items())
    summary.attrs["plain_factors"] = {
        column: describe_plain_factor(result, factor, column) for factor, column in factors.items()
    }
    return summary


def latex_of(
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

    columns = [find_meant_column(result, name) for name in column_names(columns)]
    result, names = result.without_absolute_paths(), column_names(columns)
    with use_interval(interval):
        table = summary_of(result, names, against, versus)
    return latex_table(result, table, names or headlines(result).names, title=caption or "", label=label)


def latex_table(
    result: Result, table: pd.DataFrame, names: Sequence[str], *, title: str = "", label: str | None = None
) -> str:
    """Return a summary of these results as LaTeX. The caption begins with `title`."""
    levels = ", ".join(
        f"`{factor}` = {number(level)}" for factor, level in table.attrs.get("against", {}).items()
    )
    means = (
        "Each setting has only one run." if one_replicate(result) else "Means over the runs of each setting."
    )
    caption = f"Paired differences to the runs with {levels}." if levels else means
    if "versus" in table.attrs:
        caption = describe_versus(table)
    if any(f"{name}_unfinished" in table.columns for name in names):
        caption += (
            " Differences of unfinished durations are uncertain in both directions."
            if levels
            else " Means with unfinished durations are lower bounds."
        )
    if "padding" in table.attrs:
        caption += f" {table.attrs['padding']}"
    violations = (describe_violation_steps(result.runs, name) for name in names)
    caption = " ".join(
        [caption, *filter(None, violations), *describe_cautions_of(result, names), *circumstances(result)]
    )
    if title := title.strip():
        stop = "" if title.endswith((".", "?", "!", ":")) else "."
        caption = f"{title}{stop} {caption}"

    name = "differences" if levels else "means"
    return latex(for_readers(result, table, names), caption, name, equal=True, label=label)


def name_factors(result: Result, table: pd.DataFrame, names: Sequence[str]) -> pd.DataFrame:
    """Return a summary of these results, with the names that the user gave to its levels."""
    table = table.copy()
    for factor, column in summary_names(list_varied_factors(result), names).factors.items():
        if column in table.columns:
            table[column] = name_levels(result, factor, table[column])
    return table


def _labels(result: Result, table: pd.DataFrame, names: Sequence[str]) -> dict[str, dict[str, str]]:
    """Return for the columns of a summary the levels that have other labels in figures, with these labels."""
    labels = {
        column: {level: label for level, label in factor_labels(result, factor).items() if label != level}
        for factor, column in summary_names(list_varied_factors(result), names).factors.items()
        if not pd.api.types.is_numeric_dtype(table[column]) and not result._levels.get_names(factor)
    }
    return {column: changed for column, changed in labels.items() if changed}


def _factor_attrs(result: Result, columns: Mapping[str, str]) -> dict[str, Any]:
    """Return what `excerpt` must know about the columns of the factors."""
    drawn = drawn_factors(result)
    return {
        "factors": [columns[factor] for factor in list_varied_factors(result) if factor not in drawn],
        "is_sample": bool(drawn),
    }


def _apply_labels(table: pd.DataFrame, labels: Mapping[str, Mapping[str, str]]) -> pd.DataFrame:
    table = table.copy()
    for column in labels.keys() & {*table.columns}:
        table[column] = table[column].astype(object).replace(labels[column])
    return table


def for_readers(result: Result, table: pd.DataFrame, names: Sequence[str]) -> pd.DataFrame:
    """Return a summary with titles and complete levels, and without counts that are all 0.

    All columns get different headings. Only the intervals and gaps of results keep endings such as `_low`.
    """
    columns = summary_names(list_varied_factors(result) or ["model"], names)
    table = name_factors(result, table, names)
    table = _apply_labels(table, _labels(result, table, names))
    needless = [
        *([] if list_varied_factors(result) else ["model"]),
        *([] if table["failed"].any() else ["failed"]),
    ]
    table = table.drop(columns=needless)
    counts = ("runs", "failed", columns.cut)
    present = [each for each in counts if each in table.columns]
    used = {*map(heading, present), *headings(present)}

    def distinct(title: str, role: str) -> str:
        """Return a title with a new heading. Two names can have the same heading, such as "Gini" and "gini"."""
        title = heading(title) if title.endswith(ENDS) else title
        options = chain([title, f"{title} ({role})"], (f"{title} ({role} {each})" for each in count(2)))
        title = next(each for each in options if heading(each) not in used)
        used.add(heading(title))
        return title

    titles = {each: distinct(each, "factor") for each in columns.factors.values() if each in table.columns}
    for name, column in columns.results.items():
        # a result with the name of a count keeps its ending, so that readers do not take it for the count
        title = distinct(title_of(column if name in counts else name, result.runs), "result")
        titles |= {
            f"{column}{end}": f"{title}{end}" for end in ("", *ENDS) if f"{column}{end}" in table.columns
        }
    table = table.rename(columns=titles)
    table.attrs |= _factor_attrs(
        result, {factor: titles.get(name, name) for factor, name in columns.factors.items()}
    )
    return table


def short_summary(result: Result) -> tuple[pd.DataFrame, str]:
    """Return the `excerpt` of the summary as texts, and the sentences that explain them."""
    shown = headlines(result)
    names = shown.names[:_RESULTS]
    if "realised_efficiency" in names and "total_gain" in shown.names:  # this pair counts as one result
        names = shown.names[: _RESULTS + 1]
        if any(name.startswith("issue_") for name in names) and not find_price_column(names):
            names = shown.names[: _RESULTS + 2]  # a negotiation's only issue displaces no other result
    if shown.names[-2:] == ("revenue", "buyer_surplus"):  # an auction shows the results of both sides
        names = shown.names
    table = for_readers(result, summary_of(result, names), names)
    columns = cells(table, equal=True)
    texts = pd.DataFrame(dict(zip(headings(columns), columns.values(), strict=True)))
    texts.attrs["is_excerpt"] = True
    notes = [
        one_replicate(result).replace("`", "") or "Means with 95 % intervals.",
        table.attrs.get("padding"),
        left_out(table, noun="settings"),
        *FirstScreen("", (), table=texts).explain_symbols(),
        shown.note,
    ]
    return texts, " ".join(filter(None, notes))
