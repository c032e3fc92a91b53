"""The table of `Result.tolerance` in LaTeX."""

from collections.abc import Mapping, Sequence
from logging import getLogger
from typing import NamedTuple

import pandas as pd

from ...agents.conducts import conducts
from ..labels import heading, join_names
from ..reports.latex.content import Column, Table, build_text_column
from ..reports.latex.entries import NO_VALUE, lacks_value
from ..reports.latex.floats import make_label, typeset_floats
from ..reports.latex.layout import fits_one_float
from ..reports.latex.notes import check_caption_and_label
from ..reports.latex.proper_names import spell_classes
from ..reports.latex.short_note import Rank, fit_note
from ..vocabulary.text_forms import write_text_form
from .failures import CRITERION, ERROR, LIMIT, UNFINISHED
from .paper import PaperNote
from .rows import Bracket
from .words import FACTOR_OF_COLUMN, Words

__all__ = ["typeset_tolerance"]

_DETAILS = ("fails_at", "weak_spot", "placement", "attack")  # the first follows from the tolerated number
_HEADINGS = {
    "safe": "Safe in the runs",
    "proven": "Safe in theory",
    "fails_at": "First failure at",
    "attack": "Example attack",
}
_FAILURES = {
    CRITERION: "Criterion not met",
    ERROR: "Error in a run",
    LIMIT: "Limit reached",
    UNFINISHED: "Did not finish",
}
_LARGEST_TRIED = "The sign ≥ marks the largest number tried."
_RANGE = "In a range, only the first number was tried."
_BELOW = "“Below” precedes the smallest number tried."
_NONE = "“None” means a failure even without traitors."


class _Entry(NamedTuple):
    """A number of traitors as a paper shows it, and the sentence of the note that explains its form."""

    text: str
    meaning: str = ""


def typeset_tolerance(
    cells: pd.DataFrame, note: PaperNote, caption: str | None, label: str | None, *, wide: bool = False
) -> str:
    """Return the printed cells in LaTeX. The numbers of runs mean nothing without the folder, and are left out."""
    check_caption_and_label(caption, label)
    words = note.words or {}
    texts = {name: cells[name].tolist() for name in cells.columns if name != "run"}
    meanings = set()
    for name, brackets in (note.brackets or {}).items():
        if name in texts:
            entries = [_write_bracket(brackets[row], name) for row in cells.index]
            texts[name] = [entry.text for entry in entries]
            meanings |= {entry.meaning for entry in entries}
    columns = {name: _build_column(name, column, words) for name, column in texts.items()}
    if "placement" in columns and "placement" not in note.factors:
        columns["placement"] = columns["placement"]._replace(heading="Its placement")
    # a pickled note can have only the long sentences
    ranked = list(note.ranked) or [(Rank.NEEDED, sentence) for sentence in note.sentences]
    ranked[1:1] = [
        (Rank.NEEDED, sentence)
        for sentence in (_LARGEST_TRIED, _RANGE, _BELOW, _NONE)
        if sentence in meanings
    ]
    if "failure" in columns and any(map(lacks_value, columns["failure"].cells)):
        ranked.insert(1, (Rank.SETTING, "A dash means no failure."))
    if len(cells) < note.row_count:
        ranked.append((Rank.NEEDED, f"The table shows {len(cells):,} of {note.row_count:,} settings."))
    notes, surplus = fit_note(ranked)

    factors = [name for name in columns if name in note.factors]
    keys = [columns[name] for name in factors]
    values = [column for name, column in columns.items() if name not in factors]
    phrases = [words[name][0].phrase for name in factors if name in words]
    subject = (
        f"Numbers of tolerated traitors by {join_names(phrases)}."
        if phrases
        else "Number of tolerated traitors."
    )
    if note.heading:
        subject += f" {note.heading}."
    if note.findings is None:  # an older pickle has finished lines, which are shown as they were stored
        notes += [*note.warnings, *note.cautions]
    cautions = note.findings or ()
    table = Table(keys, values, caption or subject, notes, cautions, comments=[*note.sentences, *surplus])
    table = _drop_surplus_columns(table, columns, factors, wide)
    own_label = make_label(["tolerance"], factors, (note.identity, list(cells.columns), list(cells.index)))
    return typeset_floats(table, label or own_label, wide=wide, kind="" if label else "tolerance")


def _drop_surplus_columns(
    table: Table, columns: Mapping[str, Column], factors: Sequence[str], wide: bool
) -> Table:
    """Leave out details of the failures if this lets a table fit one float, and name them in the console."""
    findings = columns.keys() - set(factors)
    details = [name for name in _DETAILS if name in findings]
    for count in range(len(details) + 1):
        kept = [column for name, column in columns.items() if name not in (*factors, *details[:count])]
        if kept and fits_one_float(table._replace(values=kept), wide=wide):
            if count:
                getLogger(__name__).warning(f"The table has no room for {join_names(details[:count])}.")
            return table._replace(values=kept)
    return table


def _build_column(name: str, cells: Sequence[str], words: Words) -> Column:
    title = str(words[name][0]) if name in words else _HEADINGS.get(name, heading(name))
    factor = FACTOR_OF_COLUMN.get(name, name)
    if factor in words:
        levels = words[factor][1]
        words_by_cell: dict[str, str] = {
            "none" if pd.isna(level) else str(level): str(text) for level, text in levels.items()
        }
        texts = spell_classes([words_by_cell.get(cell, cell) for cell in cells])
    elif name == "failure":
        texts = [cell and _FAILURES.get(cell, f"{heading(cell)} violated") for cell in cells]
    elif name == "attack":
        texts = [write_text_form(cell, list(conducts)) for cell in cells]
    else:
        texts = list(cells)
    return build_text_column(title, [text or NO_VALUE for text in texts])


def _write_bracket(bracket: Bracket, column: str) -> _Entry:
    """Return the entry of a bracket.

    >>> [_write_bracket(Bracket(*ends), "safe").text for ends in [(2, 3), (0, 3), (4, None), (None, 3), (None, 0)]]
    ['2', '0 to 2', '≥ 4', 'Below 3', 'None']
    """
    passed, failed = bracket
    if passed is None and failed is None:
        return _Entry("Not tried" if column == "tolerated" else "")
    if failed is None:
        return _Entry(f"≥ {passed}", _LARGEST_TRIED)
    if passed is not None:
        return _Entry(str(bracket), _RANGE if failed > passed + 1 else "")
    if failed:
        return _Entry(f"Below {failed}", _BELOW)
    return _Entry("No proof") if column == "proven" else _Entry("None", _NONE)
