"""False claims: a bluff is a false price, a ring sends its best member, and no claim is caught."""

from itertools import permutations

import pandas as pd
import pytest
from accord import sweep
from accord.agents.bargaining.tactics import tactics
from accord.agents.conducts.bluff import Bluff
from accord.analysis.runs.headlines import find_headlines
from accord.models import Negotiation

pytestmark = pytest.mark.quick

RATIONAL = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete"}
BUILT_IN = [name for name in tactics if name not in ("language-model", "negmas", "person")]
LIMITS = "trade(value=attribute(name=limit), cost=attribute(name=limit))"


def play(value, cost, **settings):
    domain = f"trade(value={value}, cost={cost}, discount=[0.9, 0.95], low=0, high=100, steps=100)"
    (table,) = Negotiation(domain=domain, deadline=12, rng=1, **settings).run().tables
    return table


def test_a_bluff_lowers_the_price_in_rubinsteins_game():
    """The buyer claims the value 64, with which an honest buyer pays 48."""
    market = {"domain": "trade(value=80, cost=30, discount=0.9, steps=100)", **RATIONAL, "rng": 1}
    honest = Negotiation(**market).run()
    lying = Negotiation(**market, traitors=1, placement="buyer", conduct="bluff(share=0.2)").run()
    assert honest.gains().tolist() == [80 - 57, 57 - 30]
    assert lying.gains().tolist() == [80 - 48, 48 - 30]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tactic", "discounting"),
    [(name, "all") for name in BUILT_IN] + [(name, "deals") for name in BUILT_IN if name != "equilibrium"],
)
def test_a_discounted_lie_makes_the_moves_of_an_honest_party_with_the_false_limit(tactic, discounting):
    rivals = "equilibrium" if tactic == "equilibrium" else "time-dependent(beta=1)"
    settings = {"information": "complete", "discounting": discounting}
    for side, conduct, false_limits in [
        ("buyer", "bluff(share=0.25)", (60, 20)),
        ("seller", "bluff(share=0.25)", (80, 40)),
        ("buyer", "shill(level=0.5)", (90, 20)),
        ("seller", "shill(level=0.5)", (80, 10)),
    ]:
        seats = (
            {"tactic": tactic, "rivals": rivals} if side == "buyer" else {"tactic": rivals, "rivals": tactic}
        )
        lying = play(80, 20, traitors=1, placement=side, conduct=conduct, **seats, **settings)
        assert list(lying.transcript) == list(play(*false_limits, **seats, **settings).transcript)


class OwnBluff(Bluff):
    """Claim a reservation utility of 16."""

    def claim(self, claims):
        return claims.truth + 16


@pytest.mark.parametrize(("discount", "conduct"), [(1, "bluff(share=0.2)"), (0.9, OwnBluff())])
def test_other_bluffs_raise_the_reservation_utility(discount, conduct):
    domain = f"trade(value=80, cost=30, discount={discount})"
    (table,) = Negotiation(domain=domain, traitors=1, placement="buyer", conduct=conduct, rng=1).tables
    assert (table.profiles[0].reservation, table.profiles[0].best) == (16, 80)


@pytest.mark.slow
@pytest.mark.parametrize("conduct", ["ring", "bluff(share=0.1) + ring", "misreport + ring"])
@pytest.mark.parametrize(
    ("single", "limit", "side", "members", "gain"),
    [("seller", 30, "buyer", [20, 60, 90], 60), ("buyer", 70, "seller", [85, 50, 25], 45)],
)
def test_a_ring_sends_its_best_member_in_any_order(conduct, single, limit, side, members, gain):
    for limits in list(permutations(members))[::2]:
        people = pd.DataFrame({"name": [*"SABC"], "limit": [limit, *limits]})
        ring = {"traitors": 3, "placement": side, "conduct": conduct, "deadline": 20}
        model = Negotiation(
            parties=people, roles={"S": single, "*": side}, domain=LIMITS, capacity=1, **ring, rng=1
        )
        assert model.run().gains().sum() == pytest.approx(gain)


@pytest.mark.slow
def test_a_party_that_leaves_because_of_its_claim_is_not_caught_like_a_silent_one():
    settings = {"network": "ring(n=6)", "capacity": 1, "traitors": 2, "deadline": 20}
    rings = [Negotiation(**settings, conduct="ring", rng=seed).run() for seed in range(6)]
    assert any(
        table.ending == "left" and [] in map(list, table.mine) for ring in rings for table in ring.tables
    )
    assert [ring.outcome()["caught"] for ring in rings] == [0] * 6
    assert Negotiation(**settings, conduct="silent", rng=1).run().outcome()["caught"] == 2


@pytest.mark.parametrize(
    ("conduct", "caught"), [("bluff(share=1) + stubborn", 0), ("bluff(share=1) + crash(at=1)", 1)]
)
def test_only_a_conduct_that_can_be_silent_is_caught(conduct, caught):
    settings = {"domain": "pie(discount=0.9)", "discounting": "deals", "traitors": 1, "placement": "last"}
    model = Negotiation(**settings, conduct=conduct, deadline=10, rng=1).run()
    assert (model.tables[0].ending, model.outcome()["caught"]) == ("left", caught)


def test_with_a_fixed_value_and_cost_the_price_range_does_not_choose_the_side_of_a_ring():
    hub = {"network": "path(n=3)", "traitors": 1, "placement": "highest-degree", "conduct": "ring", "rng": 1}
    for high in (100, 140):
        model = Negotiation(domain=f"trade(value=90, cost=40, high={high})", **hub).run()
        assert [table.agreed is not None for table in model.tables] == [True, False]


@pytest.mark.slow
def test_a_sweep_of_rubinsteins_game_leads_with_the_harm_of_a_bluff_on_either_side():
    game = {"domain": "trade(value=80, cost=30, discount=0.9, steps=100)", "deadline": 10, **RATIONAL}
    result = sweep(
        "negotiation", game, traitors=[0, 1], conduct="bluff", placement=["buyer", "seller"], workers=1
    )
    assert find_headlines(result).names[0] == "honest_change"
    assert (result.runs.query("traitors == 1")["honest_change"] < 0).all()
    assert (result.runs.query("traitors == 1")["traitor_change"] > 0).all()


def test_a_discounted_bluff_that_is_no_false_price_gets_a_caution_whose_advice_works():
    game = {
        "domain": "trade(value=80, cost=30, discount=0.9, steps=100)",
        "traitors": 1,
        "placement": "buyer",
    }
    weak, advised, built_in = (
        Negotiation(**game, **RATIONAL, conduct=conduct, rng=1).run()
        for conduct in (OwnBluff(), "misreport(factor=1.25)", "bluff")
    )
    (caution,) = weak.cautions_of_run()
    assert caution.endswith("use conduct=misreport")
    assert (weak.gains()[0], advised.gains()[0]) == (80 - 57, 80 - 48)
    assert advised.cautions_of_run() == built_in.cautions_of_run() == ()
    assert not Negotiation(**game, conduct=OwnBluff(), rng=1).run().cautions_of_run()


@pytest.mark.parametrize(
    ("costs", "conduct", "gain", "warns"),
    [((30, 95), "ring", 60, False), ((95, 30), "ring", 0, True), ((95, 30), "ring(active=2)", 60, False)],
)
def test_a_ring_gets_a_caution_if_the_order_of_its_partners_loses_a_deal(costs, conduct, gain, warns):
    people = pd.DataFrame(
        {"name": [*"ABCD"], "role": ["buyer", "buyer", "seller", "seller"], "limit": [90, 20, *costs]}
    )
    market = {
        "parties": people,
        "roles": "attribute(name=role)",
        "domain": LIMITS,
        "capacity": 1,
        "deadline": 20,
    }
    model = Negotiation(**market, traitors=2, placement="buyer", conduct=conduct, rng=1).run()
    assert model.gains().sum() == gain
    assert ["conduct.active" in caution for caution in model.cautions_of_run()] == [True] * warns
