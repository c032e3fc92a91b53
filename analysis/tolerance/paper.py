"""The table of `Result.tolerance` for a paper, in LaTeX."""

from collections.abc import Sequence
from typing import NamedTuple

import pandas as pd

from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ..labels import heading
from ..reports.latex.content import Column, Table
from ..reports.latex.floats import typeset_floats
from ..reports.latex.notes import check_caption_and_label, remove_advice, select_explanations
from ..runs.cautions import list_paper_cautions
from .notes import write_notes
from .rows import Row

__all__ = ["PaperNote", "typeset_tolerance", "write_paper_note"]

_CAPTION = "Numbers of traitors that each setting tolerated."
_DEFINITIONS = (
    "`tolerated` is the largest number of traitors up to which all runs finished correctly.",
    "`safe` is the largest number up to which no run gave a wrong result, although some may have stalled.",
    "`proven` is the largest number within the proven bounds.",
    "`fails_at` is the smallest number with which a run did not finish correctly.",
)


class PaperNote(NamedTuple):
    """What a paper must say about the whole table. It is kept when a user selects rows or columns."""

    factors: list[str]
    row_count: int
    sentences: list[str]
    cautions: list[str]


def write_paper_note(
    model: type[AgreementModel], result: Result, rows: Sequence[Row], assumptions: Sequence[str]
) -> PaperNote:
    """Return the findings of the printed notes and cautions, without their advice."""
    return PaperNote(
        factors=list(rows[0].levels),
        row_count=len(rows),
        sentences=[*write_notes(model, result, rows, for_paper=True), *remove_advice(assumptions)],
        cautions=remove_advice(list_paper_cautions(result, list(result.runs.columns))),
    )


def typeset_tolerance(cells: pd.DataFrame, note: PaperNote, caption: str | None, label: str | None) -> str:
    """Return the printed cells in LaTeX. The numbers of runs mean nothing without the folder, and are left out."""
    check_caption_and_label(caption, label)
    columns = {name: Column(heading(name), cells[name].tolist()) for name in cells.columns if name != "run"}
    notes = [*select_explanations(_DEFINITIONS, list(columns)), *note.sentences]
    if len(cells) < note.row_count:
        notes.append(f"The table shows {len(cells):,} of {note.row_count:,} settings.")

    keys = [column for name, column in columns.items() if name in note.factors]
    values = [column for name, column in columns.items() if name not in note.factors]
    table = Table(keys, values, caption or _CAPTION, notes, note.cautions)
    return typeset_floats(table, label or "tab:tolerance")
