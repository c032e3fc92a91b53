"""A search tries the lies that can act in a market, and no others."""

from typing import Any

import pytest
from accord.analysis.questions.attack import attack
from accord.analysis.questions.conduct_space import ConductSpace
from accord.analysis.questions.strategies import Strategies
from accord.core.errors import NoEffectWarning
from accord.models import Market, Negotiation

MARKET: dict[str, Any] = {
    "network": "complete(n=8)",
    "valuation": "uniform(buyers=4, sellers=4, low=10, high=30, redraw=true)",
    "institution": "call-auction(price_rule=pairs)",
    "trader": "truthful",
    "placement": "random",
    "periods": 12,
    "traitors": 3,
}


def space(**factors: Any) -> Strategies:
    return Strategies.of(Market, MARKET | factors)


@pytest.mark.parametrize(
    ("factors", "highest"),
    [
        ({}, "breach"),
        ({"escrow": False}, "breach(p=0.95, start=12, above=29.0, lure=True)"),
        ({"reputation": "own"}, "breach(p=0.95, start=12, above=29.0, rename=10, lure=True)"),
        (
            {"reputation": "accusers"},
            "breach(p=0.95, start=12, above=29.0, prey=True, rename=10, lure=True, careful=True, defenceless=True, "
            "drain=True)",
        ),
        (
            {"reputation": "accusers(quota=none)"},
            "breach(p=0.95, start=12, above=29.0, prey=True, rename=10, lure=True, careful=True)",
        ),
    ],
)
def test_only_options_that_can_act_are_searched(factors: dict[str, Any], highest: str, last: Any) -> None:
    found = space(**factors).candidates
    assert str(found["breach"].suggest(last, "breach")) == highest
    assert ("slander" in found) == ("breach + slander" in found) == ("prey" in highest)


@pytest.mark.parametrize("model", [Market, Negotiation])
def test_other_searches_ask_the_same_questions_as_before_there_was_theft(model: Any, last: Any) -> None:
    found = Strategies.of(model, {"traitors": 1})
    found.candidates["breach"].suggest(last, "breach")
    assert last.asked == {"breach.p": (0, 1)}
    assert found.starts == [{"conduct": name} for name in found.candidates]
    ConductSpace("adaptive").suggest(last, "adaptive")
    assert "slander" not in last.asked["adaptive.conduct"]


def test_joined_conducts_share_the_traitors(last: Any) -> None:
    found = space(reputation="accusers")
    conduct = found.candidates["breach + slander"].suggest(last, "both")
    assert [each.share for each in conduct.singles] == [0.666, 0.666]  # two of three, rounded up
    assert found.beyond({"conduct": conduct}) == ()  # there are no later periods or higher prices


def test_the_user_fixes_options_and_gives_ranges(last: Any) -> None:
    found = space(reputation="own", conduct="breach(p=1, start=2..4, above=none, rename=none)")
    assert str(found.suggest(last)["conduct"]) == "breach(start=4, lure=True)"


@pytest.mark.heavy
def test_by_default_the_search_lowers_honest_gains_and_finds_free_names() -> None:
    factors = MARKET | {"escrow": False, "reputation": "accusers", "traitors": 2}
    found = attack("market", factors, budget=3, replicates=2, checks=3)  # a false warning would be an error
    assert (found.response.name, found.smallest) == ("honest_gain", True)
    assert found.table["conduct"][0] == "breach(rename=0, lure=True)"


@pytest.mark.heavy
def test_a_setting_that_no_conduct_uses_gets_a_warning() -> None:
    with pytest.warns(NoEffectWarning, match="escrow has no effect"):
        attack(
            "market",
            MARKET | {"escrow": False, "conduct": ["bluff", "silent"]},
            budget=1,
            replicates=1,
            checks=2,
        )
