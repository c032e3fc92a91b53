"""Any placement can keep the witnesses honest."""

import pytest
from accord.agents import NoEffectWarning
from accord.core.errors import InputError
from accord.models import Averaging, Generals, PriceLedger, Treaty

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("inner", "nodes"),
    [
        ("first", [1, 2]),
        ("last", [30, 32]),
        ("highest-degree", [2, 32]),
        ("given(nodes=[5, 0, 9, 7])", [5, 9]),
    ],
)
def test_the_next_nodes_replace_the_witnesses(inner, nodes):
    placement = f"spare-witnesses(of={inner})"
    model = PriceLedger(network="karate", witnesses=[0, 31, 33], traitors=2, placement=placement, rng=1)
    assert model.traitors.tolist() == nodes


def test_random_traitors_that_are_not_witnesses_stay():
    plain = PriceLedger(traitors=9, rng=1)
    spared = PriceLedger(traitors=9, placement="spare-witnesses", rng=1)
    assert set(plain.traitors) - set(plain.witness_nodes) < set(spared.traitors)
    assert len(set(spared.traitors) - set(spared.witness_nodes)) == 9


def test_the_worst_placement_spares_them_in_both_spellings():
    outer, inner = (
        PriceLedger(mechanism="signed-quorum", pairs=1, traitors=9, placement=placement, rng=1).run()
        for placement in ("spare-witnesses(of=worst(draws=3))", "worst(draws=3, of=spare-witnesses)")
    )
    assert outer.traitors.tolist() == inner.traitors.tolist()
    assert outer.outcome()["traitor_witnesses"] == outer.outcome()["false_share"] == 0


def test_impossible_settings_are_refused_before_a_run():
    with pytest.raises(InputError, match="leaves only 23 servers"):
        PriceLedger.Scenario(traitors=24, placement="spare-witnesses")
    with pytest.raises(InputError, match="needs 2 nodes"):
        PriceLedger.Scenario(witnesses=[4], traitors=1, placement="spare-witnesses(of=given(nodes=[4]))")
    with pytest.raises(InputError, match="only the model price-ledger"):
        Averaging.Scenario(traitors=1, placement="spare-witnesses")


@pytest.mark.parametrize("model", [Generals, Treaty])
def test_the_next_node_replaces_the_sender(model):
    assert "spare-witnesses" in model.Scenario.choices("placement")
    assert model(traitors=1, placement="spare-witnesses(of=first)", rng=1).traitors.tolist() == [1]


@pytest.mark.slow
@pytest.mark.parametrize(
    "placement",
    ["spare-witnesses", "spare-witnesses(of=worst(draws=2))", "worst(draws=2, of=spare-witnesses)"],
)
def test_equivocators_cannot_act_if_the_sender_is_spared(placement):
    with pytest.warns(NoEffectWarning, match="use conduct=corrupting$"):
        models = [
            Generals(traitors=2, conduct="equivocating", placement=placement, rng=seed) for seed in range(8)
        ]
    assert {node for model in models for node in model.traitors} == {1, 2, 3}


def test_an_adaptive_adversary_spares_the_sender_too():
    model = Generals(traitors=1, conduct="adaptive(conduct=silent)", placement="spare-witnesses", rng=1)
    assert model.run().traitors.tolist() == [1]
