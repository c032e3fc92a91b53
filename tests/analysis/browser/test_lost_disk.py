"""The texts and the picture of the scene with a lost disk agree with its run."""

from accord.analysis.browser import Playback
from accord.analysis.browser.bound_notes import explain_bounds
from accord.analysis.browser.scenes import named
from accord.analysis.browser.treachery import describe_traitors
from accord.analysis.run_plots.diagrams.server_logs import server_logs
from accord.models import Servers

SCENE = named("lost-disk")


def run_scene():
    return Playback(Servers, SCENE.side.address.at(53)).model


def test_server_1_has_stored_the_write_but_not_committed_it():
    model = run_scene()
    log = model.simulation.states[1].kept.log
    assert [entry.command.value for entry in log if entry.command] == [1]
    assert not model.ledger(1)
    assert "has stored it, but was cut off before it could commit it" in SCENE.explains
    texts = {text.text for text in server_logs(model).texts}
    assert {"Latest committed entries", "none committed"} <= texts


def test_the_note_names_the_fault_that_raft_does_not_tolerate():
    model = run_scene()
    note = "Raft tolerates restarts with an intact disk, but not the loss of a disk."
    assert explain_bounds(model) == f"Outside the proven bounds: {note}"
    assert describe_traitors(model).endswith("restarts with an empty disk.")
    assert model.outcome()["uncovered"] == "raft tolerates only recovery faults"
