"""General notes appear once in a process, and messages about unfair comparisons are cautions."""

import pytest
from accord import sweep
from accord.core.cautions import Caution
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
