"""The default tactic suits the procedure, or the negotiation asks for one."""

import accord
import pytest
from accord.models import Negotiation

pytestmark = pytest.mark.quick

TRADE = "trade(value=80, cost=30)"
HAGGLERS = {"tactic": "time-dependent", "rivals": "time-dependent"}


def test_sealed_offers_over_a_price_play_the_linear_equilibrium():
    model = Negotiation(domain=TRADE, procedure="sealed-offers", rng=1).run()
    assert model.gains().tolist() == [27, 23]  # the bid is 2/3 80 + 100/12, and the ask 2/3 30 + 25
    assert model.scenario.information == "private"


def test_typed_tactic_wins_and_a_copy_derives_the_default_again():
    sealed = Negotiation.Scenario(domain=TRADE, procedure="sealed-offers", tactic="time-dependent")
    assert (str(sealed.tactic), str(sealed.rivals)) == ("time-dependent", "chatterjee-samuelson")
    assert str(sealed.but(procedure="alternating-offers").rivals) == "time-dependent"


@pytest.mark.parametrize(
    ("procedure", "domain", "advice"),
    [
        ("monotonic-concession", TRADE, "needs a tactic.*tactic=zeuthen"),
        ("sealed-offers", "random", "no tactic reaches a deal.*domain=trade"),
        ("sealed-offers", "random(issues=1)", "needs a tactic.*not a price"),
    ],
)
def test_other_games_ask_for_a_tactic(procedure, domain, advice):
    with pytest.raises(accord.InputError, match=advice):
        Negotiation(domain=domain, procedure=procedure)


def test_in_monotonic_concession_the_rivals_follow_the_tactic():
    settings = {"domain": TRADE, "procedure": "monotonic-concession"}
    assert Negotiation(**settings, tactic="micro", rng=1).run().gains().sum() == 50
    assert (
        str(Negotiation.Scenario(**settings, tactic="micro", rivals="fair", information="complete").rivals)
        == "fair"
    )
    with pytest.raises(accord.InputError, match="needs a tactic"):
        Negotiation(**settings, rivals="micro")
    Negotiation(**settings, tactic="time-dependent")
    Negotiation(**settings, tactics={0: "micro", 1: "micro"})


@pytest.mark.parametrize(
    "advised",
    [
        {"tactic": "micro", "rivals": "micro"},
        {"tactic": "zeuthen", "rivals": "zeuthen", "information": "complete"},
    ],
)
def test_advised_tactics_agree_by_monotonic_concession(advised):
    assert (
        Negotiation(domain=TRADE, procedure="monotonic-concession", **advised, rng=1).run().gains().sum()
        == 50
    )


@pytest.mark.parametrize(("procedure", "steps"), [("sealed-offers", 1), ("monotonic-concession", 2)])
def test_typing_the_usual_tactic_restores_version_0_14(procedure, steps):
    model = Negotiation(domain=TRADE, procedure=procedure, **HAGGLERS, rng=1).run()
    assert (model.outcome()["ended"], model.clock) == ("stuck", steps)


def test_summary_says_that_the_tactic_follows_the_procedure():
    result = accord.sweep("negotiation", domain=TRADE, procedure=["alternating-offers", "sealed-offers"])
    assert "tactic and rivals follow procedure" in " ".join(str(result.summary()).split())
    assert not result.cautions
