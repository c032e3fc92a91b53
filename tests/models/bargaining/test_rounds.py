"""The scheduler of rounds, and the traitors that it catches when a session closes."""

import pytest
from accord.models import Negotiation

pytestmark = pytest.mark.quick

THREE = {"network": "complete(n=3)", "domain": "random(issues=1, levels=9, parties=3)"}


def caught(nodes, conduct, **settings):
    placement = f"given(nodes={nodes})"
    model = Negotiation(traitors=len(nodes), placement=placement, conduct=conduct, rng=1, **settings).run()
    return {node: way.value for node, way in model.caught.items()}


@pytest.mark.parametrize("procedure", ["alternating-offers", "single-text"])
def test_all_traitors_that_break_a_deal_are_caught_by_settlement(procedure):
    found = caught([1, 2], "breach", **THREE, procedure=procedure)
    assert found == {1: "settlement", 2: "settlement"}


def test_a_traitor_that_accepts_the_first_offer_is_not_silent():
    settings = {"network": "path(n=3)", "domain": "pie(steps=10)", "rivals": "time-dependent(k=1)"}
    assert caught([1, 2], "breach", **settings) == {1: "settlement", 2: "settlement"}


def test_a_second_traitor_decides_for_itself_and_leaves_the_luck_of_other_sessions():
    lies = {"traitors": 3, "placement": "first", "conduct": "breach(p=0.4)"}
    model = Negotiation(network="complete(n=4)", domain="pie(steps=10)", deadline=4, rng=3, **lies).run()
    # the released versions have the same endings
    assert "".join(deal.ending.value[0] for deal in model.deals) == "bbabaa"
    found = {
        tuple(Negotiation(**THREE, deadline=9, rng=seed, **lies | {"traitors": 2}).run().caught)
        for seed in range(16)
    }
    assert found == {(), (0,), (1,), (0, 1)}


@pytest.mark.parametrize(
    ("node", "settings"),
    [
        (1, {"domain": "pie", "deadline": 1, "rivals": "stubborn"}),  # it rejects, and no round follows
        (2, {**THREE, "domain.reservation": [0, 2, 0]}),  # the party before it leaves
        (0, {"domain": "pie(reservation=[0, 2])", "procedure": "sealed-offers"}),
        (
            0,
            {
                "domain": "pie(reservation=[0, 2])",
                "procedure": "monotonic-concession",
                "tactic": "time-dependent",
            },
        ),
        (0, {"domain": "pie(reservation=[0.6, 0.7])", "procedure": "single-text"}),  # nobody makes offers
    ],
)
def test_a_traitor_without_a_chance_to_offer_is_not_silent(node, settings):
    assert caught([node], "breach", **settings) == {}


@pytest.mark.parametrize(
    "procedure", ["alternating-offers", "sealed-offers", "monotonic-concession", "single-text"]
)
@pytest.mark.parametrize("node", [0, 1])
def test_a_silent_traitor_is_caught_in_both_seats(procedure, node):
    domain = "pie(reservation=[0.45, 0.5])"
    assert caught([node], "silent", domain=domain, procedure=procedure, tactic="time-dependent") == {
        node: "silence"
    }


@pytest.mark.parametrize("method", ["advance", "step"])
def test_a_subclass_sees_every_round(method):
    rounds = []

    def counted(self):
        getattr(Negotiation, method)(self)
        rounds.append(self.clock)

    settings = {"network": "path(n=3)", "domain": "pie(steps=10)", "deadline": 7, "rng": 1}
    own, usual = (
        type("Own", (Negotiation,), {method: counted})(**settings).run(),
        Negotiation(**settings).run(),
    )
    assert own.recorded() == usual.recorded()
    assert rounds == [*range(1, usual.clock + 1)]
