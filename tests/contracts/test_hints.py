"""In every model, the hint for a guessed parameter works as it is written."""

import re

import accord
import pytest
from accord.core.text_form import text_to_value
from accord.models import Averaging, PriceLedger, models

GUESSES = {"protocol", "mechanism", "rule", "strategy", "algorithm", "method"}
MECHANISMS = GUESSES | {
    "procedure",
    "institution",
    "tactic",
    "trader",
    "controller",
    "lock",
    "ledger",
    "recovery",
}


class Keeper(accord.Server):
    def step(self):
        pass


def read_refusal(scenario_class, **settings):
    with pytest.raises(accord.InputError) as error:
        scenario_class(**settings)
    return str(error.value)


def follow_hint(scenario_class, **settings):
    message = read_refusal(scenario_class, **settings)
    found = re.search(r"write (\w+)=(.*) in place of", message)
    assert found, message
    return found[1], getattr(scenario_class(**{found[1]: text_to_value(found[2])}), found[1])


@pytest.mark.heavy_except("disks", "generals", "price-ledger", "registers", "treaty")
@pytest.mark.parametrize("name", models)
def test_a_hint_names_the_parameter_that_accepts_the_value(name):
    scenario_class = models[name].Scenario
    fields, usual = scenario_class.model_fields.keys(), scenario_class()
    for guess in sorted(GUESSES - fields):
        assert "in place of" not in read_refusal(scenario_class, **{guess: "nonsense"})
        for field in sorted(MECHANISMS & fields):
            value = getattr(usual, field)
            assert follow_hint(scenario_class, **{guess: str(value)}) == (field, value)


@pytest.mark.parametrize(
    "name", [name for name in models if "channel" not in models[name].Scenario.model_fields]
)
def test_a_model_without_a_channel_names_its_equivalent(name):
    scenario_class = models[name].Scenario
    if name in ("averaging", "vectors", "two-generals"):
        _, value = follow_hint(scenario_class, channel="loss(p=0.35)")
        assert getattr(value, "p", value) == 0.35
    else:
        assert "no setting for lost messages" in read_refusal(scenario_class, channel="loss(p=0.35)")


def test_failing_links_keep_the_network():
    _, network = follow_hint(Averaging.Scenario, network="ring", loss=0.3, **{"network.n": 7})
    assert str(network) == "failing(of=ring(n=7), p=0.3)"


@pytest.mark.parametrize("name", ["servers", "market", "locks"])
def test_a_refused_class_gets_the_table_of_places(name):
    with pytest.raises(accord.InputError, match=r"the table in docs/agent-interface\.md") as refusal:
        accord.sweep(name, {"protocol": Keeper})
    assert "generals" not in str(refusal.value)


@pytest.mark.parametrize("mechanism", [{"Ann": Keeper, "*": "quorum"}, {"Ann": "quorum", "*": Keeper}])
def test_classes_and_entries_do_not_mix(mechanism):
    assert "give each party a class" in read_refusal(PriceLedger, mechanism=mechanism)


def test_a_parameter_says_that_it_reads_no_attribute():
    message = read_refusal(PriceLedger, witnesses="attribute(name=x)")
    assert "list of node ids or names" in message
    assert "cannot read an attribute" in read_refusal(PriceLedger, pairs="attribute(name=x)")


def test_the_core_models_are_listed_first():
    assert "price-ledger, negotiation, market, averaging, generals, servers\n" in accord.catalogue()
    assert accord.catalogue("models").startswith("price-ledger")
