"""A party with `crash(at=k)` is honest for k steps of alternating offers."""

import pytest
from accord.core.errors import NoEffectWarning
from accord.models import Negotiation

pytestmark = pytest.mark.quick


@pytest.mark.parametrize("placement", ["first", "last"])
@pytest.mark.parametrize(
    "settings",
    [
        {"domain": "trade(value=80, cost=30)", "deadline": 10},
        {"domain": "trade(value=80, cost=30)", "deadline": 5},  # the last offer is rejected
        {"domain": "pie(steps=10)", "tactic": "micro", "rivals": "micro"},
        {"domain": "random(parties=3)", "network": "complete(n=3)", "deadline": 15},
    ],
    ids=str,
)
def test_a_crash_after_the_last_step_changes_nothing(settings, placement):
    honest = Negotiation(**settings, rng=1).run()
    crash = {"traitors": 1, "placement": placement, "conduct": f"crash(at={honest.clock})"}
    crashing = Negotiation(**settings, **crash, rng=1).run()
    assert crashing.deals == honest.deals
    assert list(crashing.tables[0].transcript) == list(honest.tables[0].transcript)


@pytest.mark.parametrize(("placement", "seat"), [("first", 0), ("last", 1)])
@pytest.mark.parametrize("at", [3, 4])
def test_a_party_makes_no_offer_after_its_crash(placement, seat, at):
    crash = {"traitors": 1, "placement": placement, "conduct": f"crash(at={at})"}
    (table,) = Negotiation(domain="trade(value=80, cost=30)", deadline=10, **crash, rng=1).run().tables
    rounds = [move.round for move in table.transcript if move.party == seat and move.kind == "offer"]
    assert rounds == list(range(seat, at, 2))
    assert table.ending == "left"


@pytest.mark.parametrize(("at", "caught"), [(0, 1), (1, 0)])
def test_a_party_that_leaves_at_the_deadline_is_not_caught_for_a_later_crash(at, caught):
    crash = {"traitors": 1, "placement": "last", "conduct": f"crash(at={at})"}
    model = Negotiation(domain="pie(steps=10, reservation=[0, 2])", deadline=1, **crash, rng=1).run()
    assert (model.tables[0].ending, model.outcome()["caught"]) == ("left", caught)


def test_sealed_offers_warn_of_a_crash_after_their_only_round():
    sealed = {"domain": "trade(value=80, cost=30)", "procedure": "sealed-offers", "traitors": 1, "rng": 1}
    sealed |= {"tactic": "chatterjee-samuelson", "rivals": "chatterjee-samuelson"}
    with pytest.warns(NoEffectWarning, match="ends after one round, before the crash"):
        late = Negotiation(**sealed, conduct="crash").run()
    assert late.tables[0].ending == "agreed"
    assert Negotiation(**sealed, conduct="crash(at=0)").run().tables[0].ending == "left"
