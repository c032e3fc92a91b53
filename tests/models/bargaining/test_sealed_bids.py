"""The equilibrium tactic of sealed offers follows the procedure."""

from typing import Any

import accord
import pandas as pd
import pytest
from accord.agents import Categorical, Integer, Profile, Space
from accord.agents.errors import SettingWarning
from accord.models import Bargain, Negotiation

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


def test_a_changed_scenario_follows_its_own_procedure() -> None:
    scenario = Negotiation.Scenario(**TRADE, tactic=PLAY)
    others = (scenario.but(procedure=procedure) for procedure in ("sealed-offers(k=1)", "alternating-offers"))
    assert [other.tactic.k for other in others] == [1, 0.5]


def test_a_given_k_stays_with_a_warning_also_in_a_replay() -> None:
    factors = {**TRADE, "tactic": f"{PLAY}(k=0.5)", "rivals": PLAY}
    with pytest.warns(SettingWarning, match=r"\(k=0.5\) plays no equilibrium.* 0.25 .*omit the k"):
        result = accord.sweep("negotiation", factors, progress=False, workers=1)
    assert [offer.outcome for offer in result.replay(0).tables[0].offers] == [55, 44]


def test_values_without_an_order_have_nothing_between_them() -> None:
    bargain = Bargain(Space([Categorical("pet", [*"abc"])]), [Profile([3, 1, 2]), Profile([1, 3, 2])])
    with pytest.warns(SettingWarning, match="the order in which the values of pet are listed decides"):
        Negotiation(domain=bargain, procedure="sealed-offers")
