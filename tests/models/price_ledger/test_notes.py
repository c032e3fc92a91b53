"""The notes and messages about settings that are easily misunderstood."""

import accord
import pytest
from accord.core.errors import InputError
from accord.models import PriceLedger


def read_notes(traitors=2, **parameters):
    return " ".join(PriceLedger.Scenario(traitors=traitors, **parameters).list_notes_on_inputs())


def test_misreport_without_a_factor_is_not_the_default_lie():
    assert "adds 10 %" in read_notes(conduct="misreport")
    assert "adds 10 %" in read_notes(conduct="misreport", traitors=0)
    assert not read_notes(conduct="misreport(factor=1.1)")
    assert not read_notes()


@pytest.mark.heavy
def test_noisy_opinions_get_a_note_on_max_steps(caplog):
    noisy = {"mechanism": "averaging", "network": "ring(n=5)", "pairs": 1, "traitors": 1, "conduct": "random"}
    accord.sweep("price-ledger", noisy | {"witnesses": 1}, seed=1)
    assert caplog.text.count("all 2,000 rounds") == 1
    (caution,) = accord.sweep("price-ledger", noisy | {"witnesses": 1, "max_steps": 200}, seed=1).cautions
    assert "kept fluctuating" in caution
    assert not PriceLedger(**noisy, witnesses=1, max_steps=100, rng=1).run().cautions_of_run()


def test_slowly_converging_opinions_get_no_advice_to_stop_earlier():
    model = PriceLedger(mechanism="averaging", network="ring(n=90)", witnesses=1, pairs=1, rng=1).run()
    assert (model.clock, model.cautions_of_run()) == (2000, ())


@pytest.mark.parametrize("witnesses", ["Ann", "attribute(name=witness)", 0.1])
def test_the_refusal_names_both_forms_of_witnesses(witnesses):
    with pytest.raises(InputError, match="number of random servers, or a list"):
        PriceLedger(witnesses=witnesses)
