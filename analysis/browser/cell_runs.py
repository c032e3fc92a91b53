"""The list of the runs in a cell of the heat map.

Each row links to the page that shows the run step by step, if the run can be opened.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from html import escape

import pandas as pd

from ...core.errors import InputError
from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ..labels import heading, number
from ..runs.headlines import find_headlines
from ..runs.level_names import name_levels
from ..runs.outcomes import list_properties
from ..statistics.result_titles import find_result_title
from .address import Address
from .cell_texts import run_texts
from .reopening import reopened

__all__ = ["MOST", "Listed", "listed", "table"]

MOST = 20
"""Largest number of runs on one page of the list."""

# the list shows these words in red
_WORDS = ("violated", "failed", "invalid", "refused", "filtered", "crashed", "timeout")


@dataclass(frozen=True)
class Listed:
    """A run in the list.

    `cells` has the texts of the row, by heading. If the run cannot be opened, `address` is None and `wrong` has the
    reason. `error` is the error message of a failed run, in one line.
    """

    cells: Mapping[str, str]
    address: Address | None
    wrong: str
    error: str


def listed(
    result: Result, runs: pd.DataFrame, page: int, models: Mapping[str, type[AgreementModel]]
) -> list[Listed]:
    """Return one page of the list of the given runs. Pages are counted from 0."""
    shown = runs.iloc[page * MOST : (page + 1) * MOST]
    settings = [name for name in ("run", *result.factors, "replicate", "status") if _varies(result, name)]
    names = [*find_headlines(result).names, *list_properties(result), "steps"]
    if "value" in runs.columns:
        names.append("value")
    texts = {
        find_result_title(name, runs): _texts(result, shown, name) for name in names if name not in settings
    }
    levels = {name: name_levels(result, name, shown[name]) for name in settings}

    rows = []
    for place, row in enumerate(shown.assign(**levels).to_dict("records")):
        cells = {heading(name): number(row[name]) for name in settings}
        cells |= {title: column[place] for title, column in texts.items()}
        error = row["error"] if isinstance(row["error"], str) else ""
        try:
            rows.append(Listed(cells, reopened(result, row["run"], models), "", error))
        except InputError as reason:
            rows.append(Listed(cells, None, str(reason), error))
    return rows


def table(rows: Sequence[Listed]) -> str:
    """Return the list as HTML. If a run failed or cannot be opened, the rows below it show the reason."""
    if not rows:
        return "<p>No runs match this selection.</p>"

    head = "".join(f"<th>{escape(title)}</th>" for title in rows[0].cells)
    body = []
    for row in rows:
        number, *cells = map(escape, row.cells.values())
        opening = f'<a href="{escape(row.address.link)}">{number}</a>' if row.address else number
        entries = "".join(map(_format_cell, cells))
        body.append(f"<tr><td>{opening}</td>{entries}</tr>")
        body += [
            f'<tr><td></td><td class="note" colspan="{len(cells)}">{escape(note)}</td></tr>'
            for note in (row.error, row.wrong)
            if note
        ]
    return f'<table class="accord-table"><thead><tr>{head}</tr></thead><tbody>{"".join(body)}</tbody></table>'


def _format_cell(text: str) -> str:
    return f'<td class="{text}">{text}</td>' if text in _WORDS else f"<td>{text}</td>"


def _texts(result: Result, runs: pd.DataFrame, name: str) -> list[str]:
    """Return a result of some runs as texts."""
    try:
        return run_texts(result.runs, name, runs.index)
    except InputError:  # a column of the user's model can have texts
        return [number(value) for value in runs[name]]


def _varies(result: Result, column: str) -> bool:
    return column not in result.factors or len(result.factors[column]) > 1
