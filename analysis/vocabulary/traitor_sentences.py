"""The sentences of a caption on where the traitors are and what they do."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain

import pandas as pd

from ...core.assumptions import Assumption, AssumptionKind
from ..runs.moves import are_all_conducts_changed
from .fixed_values import FixedSetting
from .move_sentences import state_moves
from .sentences import form_sentences
from .setting_clauses import find_parts, join_deeds, write_part_clauses

__all__ = ["FIELDS_OF_TRAITORS", "state_traitors"]

_OF_TRAITORS = {
    "traitors": ("placement", "conduct"),
    "faulty clients": ("client_conduct",),
    "faulty servers": ("server_placement", "server_conduct"),
}
FIELDS_OF_TRAITORS = tuple(chain.from_iterable(_OF_TRAITORS.values()))
"""The fields whose clauses lack a subject."""


def state_traitors(
    runs: pd.DataFrame, noun: str, settings: Mapping[str, FixedSetting], assumptions: Sequence[Assumption]
) -> str:
    """Return the sentences on the fixed settings of all kinds of traitors. `noun` is the plural for the main kind."""
    sentences = [*_state_deeds(runs, noun, settings), *_state_conduct_notes(assumptions), state_moves(runs)]
    return " ".join(filter(None, sentences))


def _state_deeds(runs: pd.DataFrame, noun: str, settings: Mapping[str, FixedSetting]) -> Iterator[str]:
    """Yield for each kind of traitors where they are and what they do, as far as this is fixed."""
    has_one = "traitors" in runs and runs["traitors"].dtype.kind in "iu" and runs["traitors"].max() == 1
    for kind, fields in _OF_TRAITORS.items():
        is_singular = has_one and kind == "traitors"
        subject = noun if kind == "traitors" else kind
        deeds: list[str] = []
        sentences: list[str] = []
        for setting in (settings[field] for field in fields if field in settings):
            parts = find_parts(runs, setting)
            is_replaced = setting.name == "conduct" and are_all_conducts_changed(runs)
            clauses = write_part_clauses(
                runs, setting.name, parts, is_singular=is_singular and not is_replaced
            )
            texts = [clause.text for clause in clauses]
            if any(part.party for part in parts):
                sentences += form_sentences(
                    [f"at the start, {text}" for text in texts] if is_replaced else texts
                )
            elif is_replaced and texts:
                sentences.append(f"At the start, {subject} are set to {join_deeds(texts)}.")
            else:
                deeds += texts
        if deeds:
            subject = f"The {subject.removesuffix('s')}" if is_singular else subject.capitalize()
            yield f"{subject} {join_deeds(deeds)}."
        yield from sentences


def _state_conduct_notes(assumptions: Sequence[Assumption]) -> list[str]:
    notes = [note.explanation.remark for note in assumptions if note.kind is AssumptionKind.CONDUCT_NOTE]
    return form_sentences([*filter(None, notes)])
