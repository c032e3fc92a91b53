"""The summary of a sweep for Python and notebooks: a DataFrame that prints explanatory notes below its rows.

The table has the means at each setting. With ``against={"traitors": 0}``, it has the differences to the runs without
traitors. `versus` compares these differences between the levels of a second factor.
"""

from collections.abc import Mapping, Sequence
from html import escape
from textwrap import fill
from typing import TYPE_CHECKING, Any

import pandas as pd

from ...core.display import FRAME_WORDS
from ...core.errors import InputError
from ...core.notebook_errors import mark_as_refusal
from ...core.printing import escape_unprintable_text
from ...experiments.frames.interval_choice import use_interval
from ...experiments.result import Result
from ..plain_frames import build_summary_frame, describe_plain_factor
from ..runs.cautions import format_caution
from ..runs.headlines import find_headlines
from ..runs.renamed_columns import find_meant_column
from ..statistics.excerpts import describe_excerpt, select_excerpt
from ..statistics.of_result import list_column_names, summarise_result
from .circumstances import describe_circumstances
from .summary_labels import (
    apply_labels,
    apply_level_names,
    build_excerpt_attrs,
    find_changed_labels,
    find_factor_columns,
)

__all__ = ["build_printed_summary"]

_WIDTH = 110  # characters in a line below the table
_MAX_EXPLAINED_LABELS = 3
_NO_DISPLAY_LIMITS = ("display.max_columns", None, "display.max_rows", None, "display.max_colwidth", None)


@escape_unprintable_text
class _Summary(pd.DataFrame):
    """A DataFrame that prints notes below its rows, and does not shorten its columns or levels.

    It reads these keys of `attrs`, which pandas keeps when users select rows:

    - "labels": ``{column: {level: label}}``, for the levels that are printed in another form than they are stored
    - "cautions": sentences on what can make a conclusion false
    - "circumstances": sentences on facts that no column shows, such as the sizes of the networks
    - "note": a remark on the means and their intervals
    - "settings": the number of rows before any selection
    - "factors" and "is_sample": what `select_excerpt` needs to choose the printed rows of a long table
    - "plain_factors": how `to_pandas` converts the column of each factor
    """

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

    if not TYPE_CHECKING:  # type checkers keep the signature from pandas

        def __getattr__(self, name: str) -> Any:
            """Name `to_pandas` if a user guesses another way to a DataFrame."""
            if FRAME_WORDS.fullmatch(name) and name not in self.columns:
                message = (
                    f"a summary has no attribute {name!r}; for a plain DataFrame, use summary.to_pandas()"
                )
                raise mark_as_refusal(AttributeError(message))  # notebooks then show it briefly
            return super().__getattr__(name)

    def __repr__(self) -> str:
        rows, lines = self._choose_rows_and_notes()
        with pd.option_context(*_NO_DISPLAY_LIMITS):
            return "\n".join([repr(rows), *map(self._wrap_line, lines)])

    def _wrap_line(self, line: str) -> str:
        """Wrap a caution or a circumstance. Other notes stay in one line."""
        if line in self.attrs.get("cautions", ()) or line in self.attrs.get("circumstances", ()):
            return fill(line, _WIDTH, break_long_words=False, break_on_hyphens=False)
        return line

    def _repr_html_(self) -> Any:
        rows, lines = self._choose_rows_and_notes()
        with pd.option_context(*_NO_DISPLAY_LIMITS):
            html = rows._repr_html_()  # type: ignore[operator]
        if not html:  # pandas has an option that turns HTML off
            return html
        return html + "".join(f"<p>{escape(line)}</p>" for line in lines)

    def _explain_labels(self) -> list[str]:
        """Return a line for each column whose stored levels differ from their printed labels."""
        lines = []
        for column, labels in self.attrs.get("labels", {}).items():
            cells = self.loc[:, self.columns == column]  # users may have dropped or repeated the column
            present = {str(level) for level in cells.to_numpy().ravel()}
            changed = [f"{level!r} for {labels[level]}" for level in labels if level in present]
            if changed:
                more = ", and so on" if len(changed) > _MAX_EXPLAINED_LABELS else ""
                examples = ", ".join(changed[:_MAX_EXPLAINED_LABELS])
                lines.append(f"The column {column} contains {examples}{more}.")
        return lines

    def _choose_rows_and_notes(self) -> tuple[pd.DataFrame, list[str]]:
        """Return the rows that are printed, and the lines below them."""
        table = apply_labels(pd.DataFrame(self), self.attrs.get("labels", {}))
        max_rows = pd.get_option("display.max_rows") or len(table)

        # a long table prints an excerpt with a row for each level; to choose it, all factors must be columns
        flat_table = _flatten_table(table)
        flat_table.attrs = self.attrs
        positions = select_excerpt(flat_table, max_rows).index

        # the circumstances describe the whole sweep, and not a selection of its rows
        is_whole = len(table) == self.attrs.get("settings")
        circumstances = self.attrs.get("circumstances", ()) if is_whole else ()
        cautions = self.attrs.get("cautions", ())
        lines = [
            describe_excerpt(flat_table, max_rows),
            *cautions,
            *circumstances,
            self.attrs.get("note"),
            *self._explain_labels(),
        ]
        return table.iloc[positions], [line for line in lines if line]


def _flatten_table(table: pd.DataFrame) -> pd.DataFrame:
    """Return a table with rows numbered from 0, and with one column of each name.

    Factors that a user has moved to the index become columns again.
    """
    index_names = [name for name in table.index.names if name]
    index_columns = table.index.to_frame(index=False).filter(index_names)
    flat_table = pd.concat([index_columns, table.reset_index(drop=True)], axis=1)
    return flat_table.loc[:, ~flat_table.columns.duplicated()]


def build_printed_summary(
    result: Result,
    columns: Sequence[str | Sequence[str]],
    against: Mapping[str, Any] | None,
    versus: Mapping[str, Any] | None = None,
    interval: str = "auto",
) -> pd.DataFrame:
    """Summarise the `columns` of a sweep, by default the model's main results. This implements `Result.summary`."""
    # a user's column is stored under another name if its own collides with one of accord's
    stored_names = [find_meant_column(result, name) for name in list_column_names(columns)]
    with use_interval(interval):
        table = summarise_result(result, stored_names, against, versus)
    summarised_columns = list_column_names(stored_names) or find_headlines(result).names
    table = apply_level_names(result, table, summarised_columns)  # the names given with `accord.named`

    summary = _Summary(table)
    summary.attrs = dict(table.attrs)
    summary.attrs.update(_build_attrs(result, table, summarised_columns).items())
    return summary


def _build_attrs(result: Result, table: pd.DataFrame, summarised_columns: Sequence[str]) -> dict[str, Any]:
    """Return what a `_Summary` must know about its sweep."""
    attrs: dict[str, Any] = {}
    if labels := find_changed_labels(result, table, summarised_columns):
        attrs["labels"] = labels
    circumstances = describe_circumstances(result.without_absolute_paths())
    attrs["circumstances"] = [line.replace("`", "") for line in circumstances]
    attrs["cautions"] = [format_caution(caution) for caution in result.cautions]
    attrs["settings"] = len(table)

    column_by_factor = find_factor_columns(result, summarised_columns)
    attrs |= build_excerpt_attrs(result, column_by_factor)  # "factors" and "is_sample"
    attrs["plain_factors"] = {
        column: describe_plain_factor(result, factor, column) for factor, column in column_by_factor.items()
    }
    return attrs
