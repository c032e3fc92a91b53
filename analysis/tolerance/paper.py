"""The table of `Result.tolerance` for a paper, in LaTeX."""

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import pandas as pd

from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ...models.society.run import SocietyRun
from ..labels import heading
from ..reports.latex.characters import BREAK
from ..reports.latex.content import Column, Table
from ..reports.latex.floats import typeset_floats
from ..reports.latex.notes import check_caption_and_label, remove_advice, select_explanations
from ..reports.latex.proper_names import spell_classes, spell_levels
from ..reports.latex.widths import MAX_LEVEL_LENGTH, allow_breaks
from ..reports.network_sizes import describe_networks, describe_size, describe_time_of_count
from ..runs.cautions import select_placed_runs
from ..runs.fault_thresholds import write_threshold_note
from ..runs.frames import select_finished_runs
from ..runs.withstanding import list_success_columns
from ..statistics.by_factor import MAX_LISTED_LEVELS
from ..vocabulary.cautions import list_paper_cautions
from ..vocabulary.settings import describe_fixed_settings
from .criteria import list_criterion_cautions
from .failures import LIMIT
from .glossary import define_attacks_and_placements
from .notes import Trials, describe_scope, write_notes
from .rows import Row
from .words import Words, name_factors_and_levels

__all__ = ["PaperNote", "typeset_tolerance", "write_paper_note"]

_CAPTION = "Numbers of traitors that each setting tolerated."
_DEFINITIONS = (
    "`tolerated`: largest number of traitors up to which all runs succeeded.",
    "`safe`: largest number up to which no run gave a wrong result, although some may have stalled.",
    "`proven`: largest number within the proven bounds.",
    "`fails_at`: smallest number with which a run did not succeed.",
    "`failure`: what such a run violated, or why it did not finish.",
)
_BRACKETS = ("tolerated", "safe", "proven")
_FACTOR_OF_COLUMN = {"attack": "conduct", "weak_spot": "placement"}
_MEANINGS_OF_MARKS = {
    "≥": "≥ marks the largest number that was tried.",
    " to ": "In a range, only the first number was tried.",
    "below": '"Below" precedes the smallest number that was tried.',
    "none": '"None" means a failure even without traitors.',
}


class PaperNote(NamedTuple):
    """What a paper must say about the whole table. It is kept when a user selects rows or columns."""

    factors: list[str]
    row_count: int
    sentences: list[str]
    cautions: list[str]
    words: Words | None = None  # the pickles of earlier versions lack them
    method: str = ""  # the end of the figure's caption


def write_paper_note(
    model: type[AgreementModel],
    result: Result,
    rows: Sequence[Row],
    assumptions: Sequence[str],
    criterion: str | None = None,
) -> PaperNote:
    """Return the findings of the printed notes and cautions without their advice, and what a reader cannot look up."""
    trials = Trials(model, result, rows)
    # the glossary names the attacks, but only the folder knows the default conduct of a class that is not loaded
    if model is not SocietyRun:
        assumptions = [sentence for sentence in assumptions if not sentence.startswith("Traitors: ")]
    levels: dict[str, list[Any]] = {name: [] for name in _FACTOR_OF_COLUMN.values() if name in result.factors}
    levels |= {factor: [row.levels[factor] for row in rows] for factor in rows[0].levels}
    words = name_factors_and_levels(result, levels)
    return PaperNote(
        factors=list(rows[0].levels),
        row_count=len(rows),
        sentences=[
            *([_define_success(model)] if criterion is None else []),
            *write_notes(model, result, rows, criterion, for_paper=True),
            *define_attacks_and_placements(trials, words),
            *_state_network_sizes(trials, words),
            *remove_advice(assumptions),
        ],
        cautions=[
            *remove_advice(list_paper_cautions(select_placed_runs(result), list(result.runs.columns))),
            *list_criterion_cautions(result, criterion, for_paper=True),
        ],
        words=words,
        method=_describe_method(trials, criterion, words),
    )


def _describe_method(trials: Trials, criterion: str | None, words: Words) -> str:
    """Return when a run succeeds and what was tried. Unlike a table's note, a caption has no columns to explain."""
    result = trials.result.without_absolute_paths()
    hits_limit = any(row.failure == LIMIT for row in trials.rows)
    sentences = [
        _define_success(trials.model) if criterion is None else "",
        "A run that hit the step or event limit counts as a failure." if hits_limit else "",
        *describe_scope(trials, criterion, for_paper=True),
        *define_attacks_and_placements(trials, words),
        describe_fixed_settings(result, shown=["traitors", *_FACTOR_OF_COLUMN.values()]),
        write_threshold_note(result, result.runs),
    ]
    return " ".join(filter(None, sentences)).replace("`", "").replace(BREAK, "")


def _define_success(model: type[AgreementModel]) -> str:
    """Return a sentence on the model's own criterion."""
    criterion = model.Scenario.tolerance_criterion
    if criterion.meaning:
        return f"A run succeeds if {criterion.meaning}."

    *first, last = list_success_columns(model)
    clause = f"it satisfies {', '.join(first)} and {last}" if first else f"it satisfies {last}"
    if criterion.optional:
        clause += f", and does not violate {' or '.join(criterion.optional)}"
    return f"A run succeeds if {clause.replace('_', ' ')}."


def _state_network_sizes(trials: Trials, words: Words) -> list[str]:
    """Return a sentence with the numbers of nodes and links. It names the networks as the rows do."""
    runs_by_network: dict[str, list[pd.DataFrame]] = {}
    for row in trials.rows:
        levels = {name: level for name, level in row.levels.items() if name.partition(".")[0] == "network"}
        network = words["network"][1][levels.pop("network")] if "network" in levels else ""
        parameters = ", ".join(f"`{name}={level}`" for name, level in levels.items())
        name = " with ".join(filter(None, [allow_breaks(str(network), MAX_LEVEL_LENGTH), parameters]))
        runs_by_network.setdefault(name, []).append(select_finished_runs(row.runs))
    if len(runs_by_network) > MAX_LISTED_LEVELS:
        return describe_networks(trials.result.without_absolute_paths())

    sizes = {name: describe_size(pd.concat(runs)) for name, runs in runs_by_network.items()}
    distinct_sizes = set(sizes.values())
    if not any(distinct_sizes):
        return []
    when = describe_time_of_count(trials.result)
    if len(distinct_sizes) == 1:
        return [f"{'The' if len(sizes) == 1 else 'Each'} network has {distinct_sizes.pop()}{when}."]
    clauses = [f"{name} has {size}{when}" for name, size in sizes.items() if size]
    return [f"Networks: {'; '.join(clauses)}."]


def typeset_tolerance(
    cells: pd.DataFrame, note: PaperNote, caption: str | None, label: str | None, *, wide: bool = False
) -> str:
    """Return the printed cells in LaTeX. The numbers of runs mean nothing without the folder, and are left out."""
    check_caption_and_label(caption, label)
    words = note.words or {}
    columns = {
        name: _build_column(name, cells[name].tolist(), words) for name in cells.columns if name != "run"
    }
    brackets = [column for name, column in columns.items() if name in _BRACKETS]
    headings = {name: column.heading for name, column in columns.items()}
    notes = [*select_explanations(_DEFINITIONS, headings), *_explain_marks(brackets), *note.sentences]
    if len(cells) < note.row_count:
        notes.append(f"The table shows {len(cells):,} of {note.row_count:,} settings.")

    keys = [column for name, column in columns.items() if name in note.factors]
    values = [column for name, column in columns.items() if name not in note.factors]
    table = Table(keys, values, caption or _CAPTION, notes, note.cautions)
    return typeset_floats(table, label or "tab:tolerance", wide=wide)


def _build_column(name: str, cells: Sequence[str], words: Words) -> Column:
    title = str(words[name][0]) if name in words else heading(name)
    if name in _BRACKETS:
        return Column(title, [re.sub(r"all (\d+) tried", r"≥ \1", cell) for cell in cells])
    factor = _FACTOR_OF_COLUMN.get(name, name)
    if factor not in words:
        return Column(title, spell_levels(cells, title))
    words_by_cell: dict[str, str] = {
        "none" if pd.isna(level) else str(level): str(text) for level, text in words[factor][1].items()
    }
    return Column(title, spell_classes([words_by_cell.get(cell, cell) for cell in cells]))


def _explain_marks(brackets: Sequence[Column]) -> Iterator[str]:
    for mark, meaning in _MEANINGS_OF_MARKS.items():
        if any(mark in cell for column in brackets for cell in column.cells):
            yield meaning
