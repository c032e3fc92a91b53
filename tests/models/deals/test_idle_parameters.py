"""A parameter of a conduct gets a warning exactly if it changes no run."""

import warnings
from typing import Any

import networkx as nx
import pytest
from accord.agents import NoEffectWarning
from accord.models import Exchange, Market, Matching, Negotiation, Settlement

pytestmark = pytest.mark.quick

MARKET = {"traitors": 2, "periods": 1, "valuation": "smith(buyers=4, sellers=4)", "shouts": 60}
CALL = {"traitors": 2, "periods": 1, "institution": "call-auction"}
BIDDERS = {"traitors": 2, "periods": 1, "valuation": "private-values(buyers=4)"}
TRADE = {"domain": "trade(value=80, cost=30)", "traitors": 1, "deadline": 12}
STAR = TRADE | {"network": "star(n=6)"}
TRIANGLE = nx.Graph([(0, 1, {"weight": 1}), (0, 2, {"weight": 2}), (1, 2, {"weight": 4})])
MATCHING = {"traitors": 1, "network": TRIANGLE, "max_steps": 5}


def run(model: Any, settings: dict[str, Any], conduct: str) -> tuple[str, set[str]]:
    """Return the outcomes of two runs as text, and the subjects of their warnings."""
    with warnings.catch_warnings(record=True) as said:
        warnings.simplefilter("always")
        outcomes = [model(**settings, conduct=conduct, rng=seed).run().outcome() for seed in range(2)]
    return repr(outcomes), {warning.message.args[0].subject for warning in said}


@pytest.mark.parametrize(
    ("model", "settings", "usual", "changed", "idle"),
    [
        (Market, MARKET, "extreme", "extreme(reach=0.2)", "reach"),
        (Market, MARKET, "bluff + extreme", "bluff + extreme(reach=3)", "reach"),
        (Market, MARKET, "extreme", "extreme(side=low)", ""),
        (Market, MARKET, "random", "random(reach=1)", ""),
        (Market, MARKET, "equivocating", "equivocating(reach=1)", ""),
        (Market, MARKET | {"network": "ring(n=8)"}, "equivocating", "equivocating(reach=1)", "reach"),
        (Market, CALL, "equivocating", "equivocating(reach=1)", "reach"),
        (Market, BIDDERS | {"institution": "dutch"}, "equivocating", "equivocating(reach=1)", "reach"),
        (
            Market,
            BIDDERS | {"institution": "english", "placement": "random"},
            "equivocating",
            "equivocating(reach=1)",
            "",
        ),
        (Negotiation, TRADE, "extreme(side=low)", "extreme(side=low, reach=5)", "reach"),
        (Negotiation, TRADE | {"network": "complete(n=4)"}, "equivocating", "equivocating(reach=1)", "reach"),
        (Negotiation, STAR | {"placement": "last"}, "equivocating", "equivocating(reach=1)", "reach"),
        (Negotiation, STAR | {"placement": "first"}, "equivocating", "equivocating(reach=1)", ""),
        (Negotiation, TRADE, "drift", "drift(rate=5)", "rate"),
        (Negotiation, TRADE, "drift", "drift(rate=-5)", ""),
        (Negotiation, TRADE, "drift(rate=2)", "drift(rate=2, swing=10)", "swing"),
        (Negotiation, TRADE, "drift(rate=2)", "drift(rate=2, swing=90)", ""),
        (Negotiation, TRADE, "stubborn", "stubborn(value=80)", "value"),
        (Negotiation, TRADE, "stubborn", "stubborn(value=10)", ""),
        (Negotiation, {"traitors": 1, "deadline": 12}, "stubborn", "stubborn(value=60)", "value"),
        (Matching, MATCHING, "extreme", "extreme(reach=0.2)", "reach"),
        (Matching, MATCHING, "equivocating", "equivocating(reach=0.2)", "reach"),
        (Matching, MATCHING, "extreme(side=low)", "extreme(side=low, reach=0)", ""),
        (Exchange, {"traitors": 4, "max_steps": 3}, "extreme", "extreme(reach=0)", ""),
        (
            Settlement,
            {"traitors": 1, "periods": 1, "network": "complete(n=6)"},
            "extreme",
            "extreme(reach=0.2)",
            "reach",
        ),
    ],
)
def test_only_an_idle_parameter_gets_a_warning(
    model: Any, settings: dict[str, Any], usual: str, changed: str, idle: str
) -> None:
    before, usual_subjects = run(model, settings, usual)
    after, subjects = run(model, settings, changed)
    assert subjects - usual_subjects == ({f"conduct.{idle}"} if idle else set())
    assert (after == before) == bool(idle)


@pytest.mark.parametrize("conduct", ["plausible", "extreme", "drift"])
def test_the_conducts_of_opinions_equal_stubborn_in_a_negotiation(conduct: str) -> None:
    assert run(Negotiation, STAR, conduct) == run(Negotiation, STAR, "stubborn")


@pytest.mark.parametrize(
    ("conduct", "advice", "mended"),
    [
        ("extreme(reach=0.2)", "the value of stubborn", "stubborn(value=20)"),
        ("drift(rate=5)", "use a negative rate", "drift(rate=-5)"),
        ("stubborn(value=90)", "use a value below 80", "stubborn(value=20)"),
    ],
)
def test_the_advice_lets_the_traitor_concede(conduct: str, advice: str, mended: str) -> None:
    buyer = TRADE | {"placement": "buyer"}
    with pytest.warns(NoEffectWarning, match=advice):
        assert not Negotiation(**buyer, conduct=conduct).run().outcome()["deals"]
    assert Negotiation(**buyer, conduct=mended).run().outcome()["deals"]


def test_an_idle_conduct_needs_no_second_warning_about_its_parameter() -> None:
    assert run(Negotiation, TRADE | {"procedure": "single-text"}, "extreme(reach=3)")[1] == {"conduct"}
