"""The limits of the warnings about conducts in markets. `tests/contracts/test_lies.py` compares them with runs."""

from typing import Any

import pytest
from accord.agents.reputation.rules.accusers import Accusers
from accord.agents.reputation.rules.own import Own
from accord.agents.reputation.tally import Accusation
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

AUCTION = {
    "valuation": "private-values(buyers=4)",
    "institution": "first-price",
    "traitors": 1,
    "trader": "zero-intelligence",
}
FREE = {"traitors": 1, "trader": "zero-intelligence(constrained=false)"}
STUBBORN = {"traitors": 1, "conduct": "stubborn", "periods": 1}
ACCUSERS = {"traitors": 1, "network": "complete(n=22)", "reputation": "accusers"}
UNEVEN = Schedules(((9,), (8, 7)), ((1,), (2,)), 0, 10)


@pytest.mark.parametrize(
    ("given", "is_idle"),
    [
        ({"traitors": 1, "conduct": "ring"}, True),
        ({"traitors": 2, "conduct": "ring"}, False),
        ({"traitors": 2, "conduct": "ring(active=2)"}, True),
        ({"traitors": 2, "conduct": "ring", "placement": "given(nodes=['buyer 1', 'seller 1'])"}, True),
        ({"traitors": 1, "conduct": "ring", "valuation": "uniform(units=2)"}, False),
        ({**AUCTION, "placement": "last", "conduct": "misreport"}, True),
        ({**AUCTION, "placement": "first"}, False),
        ({**AUCTION, "placement": "last", "conduct": "bluff + misreport"}, False),
        ({**AUCTION, "conduct": "stubborn", "periods": 1}, True),
        ({**AUCTION, "conduct": "stubborn", "periods": 2}, False),
        ({**AUCTION, "conduct": "stubborn(value=5)", "periods": 1}, False),
        ({"traitors": 1, "trader": "zero-intelligence(constrained=false)"}, True),
        ({"traitors": 1, "trader": "zero-intelligence(constrained=false)", "sellers": "zip"}, False),
        ({**FREE, "conduct": "misreport + breach"}, True),
        ({**FREE, "conduct": "shill"}, False),
        ({"traitors": 1, "conduct": "breach(start=5, above=4)"}, False),
        ({"traitors": 1, "conduct": "breach(start=4)", "max_steps": 3}, True),
        ({"traitors": 1, "conduct": "crash(at=3)", "max_steps": 3}, True),
        ({"traitors": 1, "conduct": "crash(at=3)", "max_steps": 4}, False),
        ({"traitors": 1, "conduct": "breach(above=4.01)"}, True),
        ({"traitors": 1, "conduct": "breach(above=4.01, lure=true)"}, False),
        ({"traitors": 1, "conduct": "breach(start=6, lure=true)"}, True),
        ({**ACCUSERS, "conduct": "breach(start=6)"}, True),
        ({**ACCUSERS, "conduct": "breach(start=6, drain=true)"}, False),
        ({**ACCUSERS, "conduct": "breach(above=4.01, drain=true)"}, False),
        ({**STUBBORN, "institution": "call-auction"}, True),
        ({**STUBBORN, "institution": "call-auction", "valuation": "uniform(units=2)"}, False),
        ({**STUBBORN, "institution": "first-price", "trader": "zero-intelligence"}, False),
        ({**STUBBORN, **AUCTION, "institution": "english"}, False),
        ({**STUBBORN, **AUCTION, "valuation": "private-values(units=2)", "placement": "first"}, False),
        ({**STUBBORN, "trader": "shaded", "periods": 2}, True),
        ({**STUBBORN, "trader": "shaded", "periods": 2, "valuation": ["smith", "shift(demand=1)"]}, False),
        ({"traitors": 1, "conduct": "ring", "valuation": UNEVEN}, False),
        ({"traitors": 1, "conduct": "ring", "valuation": UNEVEN, "placement": "first"}, True),
        ({"traitors": 2, "conduct": "ring", "valuation": UNEVEN, "placement": "given(nodes=[0, 2])"}, True),
    ],
)
def test_a_conduct_is_idle_only_if_no_traitor_can_use_it(given: dict[str, Any], is_idle: bool) -> None:
    assert len(Market.Scenario(**given).idle_settings()) == is_idle


class Listening(Own):
    def take(self, accusation: Accusation) -> bool:
        return True


class Counting(Accusers):
    pass


@pytest.mark.parametrize("option", ["patient", "prey", "careful", "defenceless", "drain"])
def test_an_option_that_counts_accusations_needs_the_tallies_of_a_rule(option: str) -> None:
    name = "slander" if option == "patient" else "breach"
    settings = ACCUSERS | {"conduct": f"{name}({option}=true)"}
    (caution,) = Market.Scenario(**settings | {"reputation": Listening()}).idle_settings()
    assert caution.endswith(f"without tallies; define the property tallies in Listening, or omit {option}")
    assert not Market.Scenario(**settings | {"reputation": Counting()}).idle_settings()
