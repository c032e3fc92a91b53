"""How negotiators bargain that have a conduct."""

from typing import Any

import numpy as np
import pytest
from accord.agents.bargaining.tactics import Tactic
from accord.agents.bargaining.view import Answer, View
from accord.agents.conducts import Conduct, conducts
from accord.core.errors import SettingWarning
from accord.models import Negotiation
from accord.models.bargaining.liars import Lying
from accord.models.deals.deal import Catch, Ending
from accord.models.networks.network import Network

pytestmark = pytest.mark.quick

PIE = {"domain": "pie(steps=10)", "tactic": "time-dependent(beta=1)", "rivals": "time-dependent(beta=1)"}


def run(**given: Any) -> Negotiation:
    return Negotiation(**{**PIE, "placement": "given(nodes=[0])", "traitors": 1, "rng": 1, **given}).run()


def test_a_claim_is_a_reservation_value() -> None:
    profile = run(conduct="bluff(share=0.7)").tables[0].profiles[0]
    assert profile.reservation == pytest.approx(0.7)
    worth = {"domain": "pie(steps=10, reservation=0.2)"}
    assert run(conduct="misreport(factor=2)", **worth).tables[0].profiles[0].reservation == pytest.approx(0.4)
    assert run(conduct="shill(level=0.5)", **worth).tables[0].profiles[0].reservation == pytest.approx(0.1)


def test_a_bluff_gets_a_larger_share() -> None:
    bluffing, honest = run(conduct="bluff(share=0.6)"), run(traitors=0)
    assert honest.gains().tolist() == [0.5, 0.5]
    assert bluffing.gains()[0] > 0.6
    assert bluffing.gains().sum() == pytest.approx(1)
    assert bluffing.outcome()["traitor_gain"] > bluffing.outcome()["traitor_due"] == 0.5
    assert bluffing.outcome()["honest_gain"] < bluffing.outcome()["honest_due"] == 0.5
    assert not bluffing.caught


def test_too_large_a_bluff_loses_a_profitable_deal() -> None:
    honest, bluffing = (
        run(conduct="bluff(share=0.6)", traitors=k, domain="pie(steps=10, reservation=[0, 0.5])")
        for k in (0, 1)
    )
    assert honest.outcome()["deals"] == 1
    assert bluffing.deals[0].outcome is None
    assert bluffing.outcome()["zone"] == 1  # the truth would have left room for one


def test_the_stubborn_asks_for_the_best_for_ever() -> None:
    (table,) = run(conduct="stubborn").tables
    assert set(table.mine[0]) == {10}
    assert table.deal is not None
    assert table.deal.ending is Ending.DEADLINE
    (table,) = run(conduct="stubborn(value=0.7)").tables
    assert set(table.mine[0]) == {7}
    assert table.agreed == 7


def test_a_silent_party_leaves_the_negotiation() -> None:
    model = run(conduct="silent")
    assert [deal.ending for deal in model.deals] == [Ending.LEFT]
    assert model.caught == {0: Catch.SILENCE}
    assert model.outcome()["caught_by"] == "silence"


def test_a_broken_deal_is_worth_nothing_and_gives_its_breaker_away() -> None:
    model = run(conduct="breach")
    assert [deal.ending for deal in model.deals] == [Ending.BREACHED]
    assert model.deals[0].outcome == 5
    assert model.caught == {0: Catch.SETTLEMENT}
    assert model.gains().tolist() == [0, 0]
    row = model.recorded().run
    assert (row["deals"], row["breached"], row["ended"], row["deal"]) == (0, 1, "breached", "")
    assert row["utility"] == row["rival_utility"] == 0
    assert model.verdict.agreement == "inconclusive"


def test_a_party_that_breaks_some_deals_keeps_others() -> None:
    endings = [
        Negotiation(**PIE, traitors=1, conduct="breach(p=0.5)", rng=1, replicate=each).run().deals[0].ending
        for each in range(60)
    ]
    # under the binomial law outside of 14..46 with probability 3e-5
    assert 14 <= endings.count(Ending.BREACHED) <= 46


def test_offers_may_differ_by_listener() -> None:
    star = run(network="star(n=4)", domain="pie(steps=10)", conduct="equivocating", deadline=10)
    # the centre asks one for nothing, one for all
    assert [table.mine[0][0] for table in star.tables] == [0, 5, 10]


@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
def test_a_silent_party_votes_against_every_text() -> None:
    given = {"procedure": "single-text", "domain": "random(levels=4)", "deadline": 50}
    honest, silent = (run(**given, conduct="silent", traitors=k).tables[0] for k in (0, 1))
    assert len({offer.outcome for offer in honest.offers}) > 1
    assert [silent.approves(0, text, 0, 1) for text in range(silent.space.size)] == [
        False
    ] * silent.space.size
    assert any(silent.approves(1, text, 0, 1) for text in range(silent.space.size))


def test_an_offer_is_compared_with_what_the_honest_tactic_compares_it_with() -> None:
    # in equilibrium what is taken is worth what waiting for one's own next offer is, and that is discounted
    play = {"tactic": "equilibrium", "rivals": "equilibrium", "information": "complete", "deadline": None}
    (table,) = run(**play, domain="pie(steps=100, discount=0.5)", conduct="stubborn(value=0.8)").tables
    tactic, profile = table.tactics[0], table.profiles[0]
    assert isinstance(tactic, Lying)
    view = View(table.space, profile, 1, None, (80,), (), 0.0, (table.profiles[1],))
    assert tactic.bid(view) == 80
    assert tactic.least(view, 80) == pytest.approx(0.4)


class Lowballing(Conduct):
    """Claim a reservation that is no loss to anybody but its owner."""

    def claim(self, claims: Any) -> Any:
        return claims.low


def test_a_liar_may_harm_itself_and_an_honest_party_never() -> None:
    model = run(
        conduct=Lowballing(), domain="pie(steps=10, reservation=[0.5, 0])", tactic="time-dependent(beta=9)"
    )
    assert model.gains()[0] < 0
    assert model.verdict.validity == "held"  # nobody honest has less than it would have without
    assert model.tables[0].bargain.disagreement[0] == pytest.approx(0.5)


@pytest.mark.heavy_except(
    "{'network': 'ring(n=5)', 'traitors': 2}-bluff",
    "{'procedure': 'monotonic-concession', 'tactic': 'time-dependent'}-extreme",
    "{'procedure': 'sealed-offers', 'domain': 'trade'}-silent",
    "{'tactic': 'micro', 'rivals': 'tit-for-tat'}-misreport",
)
@pytest.mark.parametrize("conduct", [name for name, kind in conducts.items() if kind.works_on("deals")])
@pytest.mark.parametrize(
    "play",
    [
        {},
        {"tactic": "micro", "rivals": "tit-for-tat"},
        {"tactic": "zeuthen", "rivals": "equilibrium", "information": "complete"},
        {"procedure": "monotonic-concession", "tactic": "time-dependent"},
        {"procedure": "sealed-offers", "domain": "trade"},
        {"procedure": "single-text", "tactic": "annealing"},
        {"network": "ring(n=5)", "traitors": 2},
        {"network": "complete(n=3)", "domain": "random(parties=3, levels=3)"},
    ],
    ids=str,
)
@pytest.mark.filterwarnings("ignore::accord.agents.NoEffectWarning")
@pytest.mark.slow
def test_any_conduct_goes_with_any_tactic_and_procedure(conduct: str, play: dict[str, Any]) -> None:
    given = {"domain": "random(levels=4, reservation=0.2)", "traitors": 1, "deadline": 20, **play}
    model = Negotiation(**{**PIE, **given}, conduct=conduct, rng=3).run()
    assert not model.verdict.violated, model.verdict
    assert (model.gains()[model.honest] >= 0).all()
    assert model.recorded() == Negotiation(**{**PIE, **given}, conduct=conduct, rng=3).run().recorded()


@pytest.mark.parametrize("conduct", [name for name, kind in conducts.items() if kind.works_on("deals")])
@pytest.mark.slow
def test_it_makes_a_difference_if_it_lies(conduct: str) -> None:
    def told(traitors: int) -> list[Any]:
        given = {"domain": "random(levels=4, reservation=0.2)", "network": "path(n=4)"}
        models = [
            Negotiation(**{**PIE, **given}, conduct=conduct, traitors=traitors, rng=1, replicate=each).run()
            for each in range(3)
        ]
        return [(model.deals, [table.offers for table in model.tables]) for model in models]

    assert (told(1) != told(0)) == conducts.choose(conduct).lies


def test_placement_changes_no_other_party() -> None:
    honest, lied = (
        Negotiation(**PIE, network="path(n=4)", traitors=k, conduct="silent", placement="first", rng=2).run()
        for k in (0, 1)
    )
    assert isinstance(honest.network, Network)
    assert [table.offers for table in honest.tables[1:]] == [table.offers for table in lied.tables[1:]]
    assert np.array_equal(honest.gains()[2:], lied.gains()[2:])


@pytest.mark.parametrize(
    ("node", "claimed"), [(0, "value=40, cost=10"), (1, "value=80, cost=20")], ids=["buyer", "seller"]
)
@pytest.mark.parametrize(
    "given",
    [
        {},
        {"discounting": "deals"},
        {"tactic": "zeuthen", "rivals": "zeuthen", "information": "complete"},
        {"tactic": "chatterjee-samuelson", "rivals": "chatterjee-samuelson", "procedure": "sealed-offers"},
    ],
)
def test_a_misreport_in_a_trade_bargains_like_an_honest_party_with_the_claim(
    node: int, claimed: str, given: dict[str, Any]
) -> None:
    true = "trade(value=80, cost=10, discount=0.99)"
    lying = run(domain=true, conduct="misreport(factor=2)", placement=f"given(nodes=[{node}])", **given)
    honest = run(domain=f"trade({claimed}, high=100, discount=0.99)", traitors=0, **given)
    assert lying.tables[0].offers == honest.tables[0].offers
    assert lying.deals == honest.deals
    assert lying.deals != run(domain=true, traitors=0, **given).deals


def test_the_gain_of_a_misreport_comes_from_the_true_value() -> None:
    # Both concede linearly, so the price is halfway between the claimed value 40 and the cost 20.
    model = run(domain="trade(value=80, cost=20, low=20, high=40, steps=20)", conduct="misreport(factor=2)")
    assert model.gains().tolist() == [50, 10]


@pytest.mark.parametrize(
    ("domain", "node", "conduct", "limit"),
    [
        (
            "trade(value=80, cost=70, low=0, high=100)",
            1,
            "misreport(factor=2)",
            100,
        ),  # the highest credible cost
        (
            "trade(value=150, cost=70, low=0, high=100)",
            0,
            "misreport(factor=1.2)",
            125,
        ),  # a true value is always credible
        ("trade(value=60, cost=70, low=50)", 0, "misreport(factor=2)", 50),
        ("trade(value=80, cost=20)", 1, "bluff(share=0.25) + misreport(factor=2)", 80),
        ("trade(value=80, cost=20)", 1, "misreport(factor=2) + bluff(share=0.25)", 55),
    ],
)
def test_the_claim_in_a_trade(domain: str, node: int, conduct: str, limit: float) -> None:
    model = run(domain=domain, conduct=conduct, placement=f"given(nodes=[{node}])")
    assert model.scenario.domain.limit(model.tables[0].profiles[node]) == pytest.approx(limit)


class Naming(Tactic):
    """Makes one move, always."""

    act: Any = 6

    def respond(self, view: View, offer: int | None) -> Any:
        return self.act


@pytest.mark.parametrize(
    ("act", "offer", "conduct", "changed"),
    [
        (6, None, "stubborn(value=7.5)", 8),
        (6, 1, "stubborn(value=1)", 2),  # the reservation value
        (6, 3, "stubborn(value=1)", Answer.ACCEPT),
        (6, 3, "stubborn(value=6)", 6),
        (6, None, "silent", Answer.LEAVE),
        (Answer.ACCEPT, 3, "stubborn(value=8)", 8),
        (Answer.ACCEPT, 8, "stubborn(value=8)", Answer.ACCEPT),
        (Answer.LEAVE, 9, "stubborn(value=8)", Answer.ACCEPT),
        (Answer.ACCEPT, 3, "silent", Answer.LEAVE),
        (Answer.LEAVE, 3, "stubborn(value=8)", Answer.LEAVE),
        (Answer.LEAVE, None, "stubborn(value=8)", Answer.LEAVE),
    ],
)
def test_a_conduct_changes_the_moves_of_a_tactic_without_bid(
    act: Any, offer: int | None, conduct: str, changed: Any
) -> None:
    (table,) = Negotiation(domain="pie(size=10, steps=10, reservation=2)").tables
    liar = Lying(honest=Naming(act=act), conduct=conducts.choose(conduct))
    assert liar.respond(View(table.space, table.profiles[0], 0, 9), offer) == changed


class Speaking(Naming):
    @property
    def speaks(self) -> bool:
        return True

    def say(self, view: View, offer: int | None) -> Any:
        return self.act, "words"


@pytest.mark.parametrize(
    ("act", "offer", "demand", "said"),
    [
        (6, 3, 8, (8, "words")),
        (6, 0, 1, (1, "words")),  # below the reservation value
        (6, 4, 3, (Answer.ACCEPT, "")),
        (Answer.ACCEPT, 3, 8, (8, "")),
        (Answer.ACCEPT, 9, 8, (Answer.ACCEPT, "words")),
        (Answer.ACCEPT, 1, 0, (Answer.ACCEPT, "words")),  # a loss of its own choice
        (Answer.LEAVE, 3, 8, (Answer.LEAVE, "words")),
    ],
)
def test_a_text_is_dropped_with_the_answer_that_it_announces(
    act: Any, offer: int, demand: int, said: Any
) -> None:
    (table,) = Negotiation(domain="pie(size=10, steps=10, reservation=2)").tables
    liar = Lying(honest=Speaking(act=act), conduct=conducts.choose(f"stubborn(value={demand})"))
    assert liar.say(View(table.space, table.profiles[0], 0, 9), offer) == said


def test_a_conduct_changes_a_move_from_outside() -> None:
    model = Negotiation(**PIE, traitors=1, placement="first", conduct="stubborn(value=0.8)")
    model.wait_for([0])
    model.move(6)
    assert model.tables[0].mine[0] == [8]


def test_what_a_conduct_knows_when_it_quotes() -> None:
    seen = []

    class Reading(Conduct):
        def quote(self, view: Any) -> Any:
            seen.append([view.step, *view.own, *view.listener, *view.low, *view.high, *view.turn])
            return view.own

    domain = "pie(size=10, steps=10, reservation=[2, 0])"
    run(domain=domain, network="star(n=3)", conduct=Reading(), deadline=4, rivals="time-dependent(beta=0.5)")
    # It asks for 10 - 8 t, and is offered 10 t^2, rounded down: 0 in round 1, and 5 in round 3.
    rounds = [[1, 10, 2, 2, 10], [3, 6, 0, 2, 10], [5, 2, 5, 2, 10]]
    assert seen == [[*known, turn] for known in rounds for turn in (0, 1)]
    seen.clear()
    run(domain=domain, conduct=Reading(), deadline=1)
    assert seen == [[*rounds[0], 0]]


def test_a_claim_changes_only_the_profiles_of_the_traitor() -> None:
    domain = "pie(size=10, steps=10, reservation=[2, 4])"
    model = run(domain=domain, network="path(n=3)", placement="given(nodes=[1])", conduct="bluff(share=0.25)")
    claimed = [[party.reservation for party in table.profiles] for table in model.tables]
    assert claimed == [[2, 4 + 6 / 4], [2 + 8 / 4, 4]]


@pytest.mark.parametrize("tactic", ["micro", "random"])
def test_a_silent_party_without_an_acceptable_outcome_votes_on_a_single_text(tactic: str) -> None:
    settings = {"domain": "pie(steps=10, reservation=[2, 0])", "procedure": "single-text", "deadline": 5}
    with pytest.warns(SettingWarning, match="only vote"):
        model = run(**settings, tactic=tactic, conduct="silent")
    assert model.tables[0].ending is Ending.STUCK
    assert model.caught == {0: Catch.SILENCE}


@pytest.mark.parametrize(
    ("conduct", "gain"), [("honest", 0.4), ("equivocating", 0.4), ("stubborn", 0.4), ("silent", 0.0)]
)
def test_a_traitor_takes_a_profitable_offer_if_no_later_deal_can_pay(conduct: str, gain: float) -> None:
    domain = (
        "pie(steps=10, discount=0.5, reservation=[0, 0.6])"  # in round 1, the whole pie is worth only 0.5
    )
    generous = "equivocating"  # it offers the whole pie
    model = Negotiation(
        domain=domain, discounting="deals", conduct={"0": generous, "1": conduct}, rng=1
    ).run()
    assert model.gains()[1] == pytest.approx(gain)
