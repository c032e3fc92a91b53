"""The summary of a sweep for Python and notebooks: a data frame that prints its labels, cautions and notes.

The table has the means at each setting. With ``against={"traitors": 0}``, it has the differences to the runs without
traitors. `versus` compares these differences between the levels of a second factor.

A *label* is the text that figures show for a level. *Cautions* say what can make a conclusion false, and
*circumstances* state facts that no column shows, such as the sizes of the networks. All are kept in the frame's
`attrs`.
"""

from collections.abc import Mapping, Sequence
from html import escape
from textwrap import fill
from typing import Any

import pandas as pd

from ...core.errors import InputError
from ...core.printing import escape_unprintable_text
from ...experiments.frames.interval_choice import use_interval
from ...experiments.frames.summary_names import summary_names
from ...experiments.result import Result
from ..plain_frames import build_summary_frame, describe_plain_factor
from ..runs.cautions import format_caution
from ..runs.headlines import find_headlines
from ..runs.renamed_columns import find_meant_column
from ..statistics.excerpts import describe_excerpt, select_excerpt
from ..statistics.of_result import list_column_names, list_varied_factors, summarise_result
from .circumstances import describe_circumstances
from .summary_labels import apply_labels, build_factor_attrs, find_changed_labels, name_factors

__all__ = ["build_printed_summary"]

_WIDTH = 110  # characters in a line below the table
_MAX_EXPLAINED_LABELS = 3
_NO_DISPLAY_LIMITS = ("display.max_columns", None, "display.max_rows", None, "display.max_colwidth", None)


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
        rows, lines = self._choose_rows_and_notes()
        with pd.option_context(*_NO_DISPLAY_LIMITS):
            return "\n".join([repr(rows), *map(self._wrap_line, lines)])

    def _wrap_line(self, line: str) -> str:
        if line not in (*self.attrs.get("cautions", ()), *self.attrs.get("circumstances", ())):
            return line
        return fill(line, _WIDTH, break_long_words=False, break_on_hyphens=False)

    def _repr_html_(self) -> Any:
        rows, lines = self._choose_rows_and_notes()
        with pd.option_context(*_NO_DISPLAY_LIMITS):
            html = rows._repr_html_()  # type: ignore[operator]
        return html and html + "".join(f"<p>{escape(line)}</p>" for line in lines)

    def _explain_labels(self) -> list[str]:
        """Return a line for each column whose stored levels differ from their printed labels."""
        lines = []
        for column, labels in self.attrs.get("labels", {}).items():
            present = set(map(str, self.loc[:, self.columns == column].to_numpy().ravel()))
            changed = [f"{level!r} for {labels[level]}" for level in labels if level in present]
            if changed:
                more = ", and so on" if len(changed) > _MAX_EXPLAINED_LABELS else ""
                lines.append(
                    f"The column {column} contains {', '.join(changed[:_MAX_EXPLAINED_LABELS])}{more}."
                )
        return lines

    def _choose_rows_and_notes(self) -> tuple[pd.DataFrame, list[str]]:
        """Return the rows that are printed, and the lines below them."""
        table = apply_labels(pd.DataFrame(self), self.attrs.get("labels", {}))
        max_rows = pd.get_option("display.max_rows") or len(table)

        # users can move factors to the index, and give several columns the same name
        index_columns = table.index.to_frame(index=False).filter([name for name in table.index.names if name])
        flat_table = pd.concat([index_columns, table.reset_index(drop=True)], axis=1)
        flat_table = flat_table.loc[:, ~flat_table.columns.duplicated()]
        flat_table.attrs = self.attrs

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
        return table.iloc[select_excerpt(flat_table, max_rows).index], [*filter(None, lines)]


def build_printed_summary(
    result: Result,
    columns: Sequence[str | Sequence[str]],
    against: Mapping[str, Any] | None,
    versus: Mapping[str, Any] | None = None,
    interval: str = "auto",
) -> pd.DataFrame:
    """Return the table that `Result.summary` documents. It keeps the levels of the runs, but prints their labels."""
    columns = [find_meant_column(result, name) for name in list_column_names(columns)]
    with use_interval(interval):
        table = summarise_result(result, columns, against, versus)
    result_names = list_column_names(columns) or find_headlines(result).names
    table = name_factors(result, table, result_names)
    labels = find_changed_labels(result, table, result_names)
    circumstances = [
        line.replace("`", "") for line in describe_circumstances(result.without_absolute_paths())
    ]

    # all that is printed below the table goes into `attrs`, which pandas keeps when users select rows
    summary = _Summary(table)
    summary.attrs = {**table.attrs, **({"labels": labels} if labels else {}), "circumstances": circumstances}
    summary.attrs["cautions"] = [format_caution(caution) for caution in result.cautions]
    summary.attrs["settings"] = len(table)

    column_by_factor = summary_names(list_varied_factors(result), result_names).factors
    summary.attrs.update(build_factor_attrs(result, column_by_factor).items())
    summary.attrs["plain_factors"] = {
        column: describe_plain_factor(result, factor, column) for factor, column in column_by_factor.items()
    }
    return summary
