"""The equilibrium tactic of sealed offers follows the procedure."""

from typing import Any

import accord
import pandas as pd
import pytest
from accord.agents import Categorical, Integer, Profile, Space
from accord.analysis.browser.controls import controls
from accord.core.errors import SettingWarning
from accord.models import Bargain, Negotiation

pytestmark = pytest.mark.quick

PLAY = "chatterjee-samuelson"
TRADE = {"domain": "trade(value=70, cost=10)", "procedure": "sealed-offers(k=0.25)"}


def offers(**settings: Any) -> list[int]:
    return [offer.outcome for offer in Negotiation(**settings).run().tables[0].offers]


@pytest.mark.parametrize(
    "tactics",
    [
        {"tactic": PLAY, "rivals": PLAY},
        {"tactic": f"{PLAY}(k=0.25)", "rivals": PLAY},
        {"tactics": {0: PLAY, 1: PLAY}},
        {"tactic": "attribute(name=plays)", "parties": pd.DataFrame({"name": [*"ab"], "plays": PLAY})},
    ],
)
def test_the_tactic_takes_the_k_of_the_procedure(tactics: dict[str, Any]) -> None:
    assert offers(**TRADE, **tactics) == [63, 44]  # 70 / 1.25 + 7.5, and 10 / 1.75 + 37.5


def test_the_weight_is_that_of_the_buyer_if_the_seller_comes_first() -> None:
    prices = Integer("price", 0, 100)
    bargain = Bargain(Space([prices]), [Profile(prices.quantities - 10), Profile(70 - prices.quantities)])
    assert offers(domain=bargain, procedure="sealed-offers(k=0.75)", tactic=PLAY, rivals=PLAY) == [44, 63]


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:.*does not play the equilibrium")
@pytest.mark.parametrize(("text", "bid"), [(PLAY, 39), (f"{PLAY}(k=0.5)", 55)])
def test_the_tactic_of_a_scenario_is_the_given_one(text: str, bid: int) -> None:
    tactic = Negotiation.Scenario(**TRADE, tactic=text).tactic
    factors = {**TRADE, "procedure": "sealed-offers(k=0.9)", "tactic": tactic, "rivals": PLAY}
    result = accord.sweep("negotiation", factors)
    assert result.runs["tactic"].tolist() == [text]
    for known in (result, type(result).open(result.folder)):
        assert known.replay(0).tables[0].offers[0].outcome == bid  # 70 / 1.9 + 2.4, or 70 / 1.5 + 8.3


def test_a_given_k_stays_with_a_warning_also_in_a_replay() -> None:
    factors = {**TRADE, "tactic": f"{PLAY}(k=0.5)", "rivals": PLAY}
    with pytest.warns(SettingWarning, match=r"\(k=0.5\) does not play the equilibrium.* 0.25 .*omit the k"):
        result = accord.sweep("negotiation", factors, progress=False, workers=1)
    assert [offer.outcome for offer in result.replay(0).tables[0].offers] == [55, 44]


def test_k_has_a_slider() -> None:
    found = {control.path: control.ends for control in controls(Negotiation.Scenario(**TRADE, tactic=PLAY))}
    assert found["tactic.k"] == (0, 1)


def test_values_without_an_order_have_nothing_between_them() -> None:
    bargain = Bargain(Space([Categorical("pet", [*"abc"])]), [Profile([3, 1, 2]), Profile([1, 3, 2])])
    with pytest.warns(SettingWarning, match="the order in which the values of pet are listed decides"):
        Negotiation(domain=bargain, procedure="sealed-offers", tactic="time-dependent")
