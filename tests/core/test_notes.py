"""General notes appear once in a process, and messages about unfair comparisons are cautions."""

import pickle

import pytest
from accord import sweep
from accord.core.cautions import Caution
from accord.core.errors import InputError
from accord.core.notes import Note, NoteKind, add_notes_to_error, find_note
from accord.models import PriceLedger


def test_sweeps_and_models_share_a_general_note(caplog: pytest.LogCaptureFixture) -> None:
    for _ in range(2):
        sweep("price-ledger", {"conduct": "misreport", "traitors": 1}, replicates=1, workers=1)
        PriceLedger(conduct="misreport", traitors=1, rng=1)
    assert caplog.text.count("without a factor") == 1


@pytest.mark.parametrize(("rival", "kinds"), [("averaging", ["unfair-comparison"]), ("signed-median", [])])
def test_loss_is_unfair_only_if_a_mechanism_repeats_itself(rival: str, kinds: list[str]) -> None:
    scenario = PriceLedger.Scenario(mechanism="signed-quorum", channel="loss(p=0.2)")
    notes = scenario.list_notes_on_inputs([scenario, scenario.but(mechanism=rival)])
    assert [note.kind for note in notes if isinstance(note, Caution)] == kinds


def test_a_note_is_found_by_its_kind_and_not_by_its_words() -> None:
    note = Note("the column w has the strengths", NoteKind.WEIGHTS)
    assert find_note(["weights from a plain sentence", note], NoteKind.WEIGHTS) is note
    assert find_note([note], NoteKind.UNUSED_COLUMNS) is None


def test_a_pickled_note_keeps_its_parts() -> None:
    note = Note("read 3 rows", NoteKind.TABLE_SIZE, fix="where chooses fewer", values={"row": 3})
    returned = pickle.loads(pickle.dumps(note))
    assert (returned, vars(returned)) == ("read 3 rows; where chooses fewer", vars(note))


def test_an_error_reports_each_note_once() -> None:
    error = add_notes_to_error(InputError("wrong"), [Note("first")])
    assert str(add_notes_to_error(error, [Note("first"), Note("second")])) == "wrong; first; second"
