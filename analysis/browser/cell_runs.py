"""The list of the runs in a cell of the heat map.

Each row links to the page that shows the run step by step, if the run can be opened.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from html import escape

import pandas as pd

from ...core.errors import InputError
from ...experiments.frames.declarations import find_model_or_base
from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ..labels import number
from ..runs.headlines import find_headlines
from ..runs.outcomes import list_properties
from ..vocabulary.factors import name_factor
from .address import Address
from .cell_texts import name_result_of_run, run_texts
from .reopening import reopened
from .selection import level_texts, places

__all__ = ["MOST", "Listed", "listed", "table"]

MOST = 20
"""Largest number of runs on one page of the list."""

# A cell with one of these words gets the word as its CSS class, by which looks.css can show it in red.
_WARNING_WORDS = ("violated", "failed", "invalid", "refused", "filtered", "crashed", "timeout")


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
    page_runs = runs.iloc[page * MOST : (page + 1) * MOST]
    # A factor with a single level is the same in all runs, so the list leaves it out.
    constant = [factor for factor, levels in result.factors.items() if len(levels) <= 1]
    candidates = ("run", *result.factors, "replicate", "status")
    setting_columns = [name for name in candidates if name not in constant]
    result_columns = [*find_headlines(result).names, *list_properties(result), "steps"]
    declared = (find_model_or_base(runs) or AgreementModel).outcomes
    result_columns += [name for name, column in declared.items() if column.is_agreed_value and name in runs]
    columns = [_format_settings(result, page_runs, name) for name in setting_columns]
    columns += [
        (name_result_of_run(result.runs, name), _format_results(result, page_runs, name))
        for name in result_columns
        if name not in setting_columns
    ]

    rows = []
    for index, run in enumerate(page_runs.to_dict("records")):
        cells = {title: texts[index] for title, texts in columns}
        error = run["error"] if isinstance(run["error"], str) else ""  # a missing value unless the run failed
        try:
            address = reopened(result, run["run"], models)
            rows.append(Listed(cells, address, wrong="", error=error))
        except InputError as reason:
            rows.append(Listed(cells, address=None, wrong=str(reason), error=error))
    return rows


def table(rows: Sequence[Listed]) -> str:
    """Return the list as HTML. If a run failed or cannot be opened, the rows below it show the reason."""
    if not rows:
        return "<p>No runs match this selection.</p>"

    head = "".join(f"<th>{escape(title)}</th>" for title in rows[0].cells)
    body = []
    for row in rows:
        run_number, *other_texts = map(escape, row.cells.values())
        first_cell = f'<a href="{escape(row.address.link)}">{run_number}</a>' if row.address else run_number
        other_cells = "".join(map(_format_cell, other_texts))
        body.append(f"<tr><td>{first_cell}</td>{other_cells}</tr>")
        body += [
            f'<tr><td></td><td class="note" colspan="{len(other_texts)}">{escape(note)}</td></tr>'
            for note in (row.error, row.wrong)
            if note
        ]
    return f'<table class="accord-table"><thead><tr>{head}</tr></thead><tbody>{"".join(body)}</tbody></table>'


def _format_cell(text: str) -> str:
    return f'<td class="{text}">{text}</td>' if text in _WARNING_WORDS else f"<td>{text}</td>"


def _format_settings(result: Result, runs: pd.DataFrame, name: str) -> tuple[str, list[str]]:
    """Return the heading and the texts of a factor, or of a column such as `replicate`."""
    if name not in result.factors:
        return name.capitalize(), [number(value) for value in runs[name]]
    words = level_texts(result, name)
    levels = [result.factors[name][index] for index in places(result, runs)[name]]
    return str(name_factor(result.runs, name)), [words[str(level)] for level in levels]


def _format_results(result: Result, runs: pd.DataFrame, name: str) -> list[str]:
    """Return a result of some runs as texts."""
    try:
        return run_texts(result.runs, name, runs.index)
    except InputError:  # a column of the user's model can have texts
        return [number(value) for value in runs[name]]
