"""The trader `language-model`, with scripted answers."""

import json
import re
from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest
from accord.agents.language.asking import answered_by
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import scripted_server
from accord.agents.language.speaker import InvalidAnswers
from accord.agents.market.traders import Asked, Seats, Shout, traders
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.institutions import institutions
from accord.models.market.supply_demand import Schedules
from accord.models.market.valuations.given import Given

pytestmark = pytest.mark.quick

TRADER = "language-model(model=scripted, role='Be fair.')"
SMALL: dict[str, Any] = {
    "valuation": Given(Schedules(values=((9, 7), (6,)), costs=((2, 4), (8,)), low=0, high=10)),
    "tick": 0.5,
}
CLOCKS = ("dutch", "english")


def truth(request: dict[str, Any]) -> str:
    (limits,) = re.findall(r"can trade now: (.*)\.\n", request["messages"][1]["content"])
    return f'{{"prices": [{limits}]}}'


@pytest.mark.slow
@pytest.mark.parametrize("network", [None, "complete(n=4)"])
def test_true_prices_give_the_deals_of_truthful_traders(network: str | None) -> None:
    market = {
        **SMALL,
        "institution": "call-auction(price_rule=pairs)",
        "network": network,
        "periods": 2,
        "rng": 1,
    }
    with kept_in({}), scripted_server(truth) as server:
        deals = Market(trader=TRADER, **market).run().deals
    assert len(deals) == 4
    assert deals == Market(trader="truthful", **market).run().deals
    assert server.requests == 4 * 2  # one for each trader and period, not for each unit
    rules, situation = (each["content"] for each in server.received[-1]["messages"])
    assert "sealed bids and asks" in rules
    assert rules.endswith("Be fair.")
    assert "period 2 of 2" in situation


@pytest.mark.parametrize("institution", [each for each in institutions if each not in CLOCKS])
@pytest.mark.slow
def test_random_prices_can_lose_money_but_break_no_other_property(institution: str) -> None:
    few = {"shouts": 8} if institutions[institution].counts_shouts else {}
    with kept_in({}), scripted_server() as server:
        market = Market(trader=TRADER, institution=institution, periods=2, rng=1, **SMALL, **few).run()
    assert server.requests
    assert set(market.verdict.violated) <= {"rationality"}


def test_a_buyer_hears_the_posted_prices() -> None:
    with kept_in({}), scripted_server(truth) as server:
        Market(
            trader=TRADER, sellers="truthful", institution="posted-prices", periods=1, rng=1, **SMALL
        ).run()
    assert "Lowest ask that you can meet: 2." in server.received[0]["messages"][1]["content"]


def test_an_invalid_price_is_not_replaced() -> None:
    with (
        kept_in({}),
        scripted_server(lambda _: json.dumps({"prices": [5.1]})) as server,
        pytest.raises(InvalidAnswers),
    ):
        Market(trader=TRADER, shouts=8, rng=1, **SMALL).run()
    assert server.requests == 3
    assert "5.1 is not a multiple of 0.5" in server.received[-1]["messages"][-1]["content"]


@pytest.mark.parametrize("institution", CLOCKS)
def test_clocks_are_refused(institution: str) -> None:
    with pytest.raises(InputError, match="has no rules in words"):
        Market.Scenario(trader=TRADER, institution=institution)


@pytest.mark.parametrize("prompts", ["first", "second"])
def test_a_seller_is_told_its_costs_and_the_quotes_in_money(prompts: str) -> None:
    briefing: Any = SimpleNamespace(
        round=3,
        facts=lambda party, is_first: {"market": "", "state": ""},
        standing=lambda party: "77",
        left=lambda party: [4, 4.4, 5.8],
    )
    trader = traders.choose(f"language-model(model=m, prompts={prompts})")
    mind = trader.mind(
        Seats(np.array([True, False]), 10, 40, tick=0.2, briefing=briefing), np.random.default_rng(1)
    )
    for party, price, taken in [*[(0, 15.0, False)] * 20, (1, 35.0, False), (1, 30.0, True)]:
        mind.hear(Shout(party, party == 0, price, taken, slice(None), np.zeros(2)))
    asked = Asked(np.array([0, 1, 1]), np.arange(3) < 1, np.array([np.nan, 20, 22]), 10, 40, np.zeros(3))
    requests: list[Any] = []
    with kept_in({}), answered_by(lambda request: requests.append(request) or '{"prices": [5.2, null]}'):
        np.testing.assert_array_equal(mind.prices(asked), [np.nan, 26, np.nan])
    (request,) = requests
    told = request["messages"][1]["content"]
    # the first set has the period, the trader and the price of the last 20 quotes, and the second has later units
    expected = [*[3, 0, 3] * 19, 3, 7, 4, 4.4] if prompts == "first" else [77, 4, 4.4, 5.8]
    assert [float(number) for number in re.findall(r"\d+(?:\.\d+)?", told)][: len(expected)] == expected
    assert ("Cost" in told, "you asked" in told, trader.is_constrained) == (True, prompts == "first", False)
    price = request["response_format"]["json_schema"]["schema"]["properties"]["prices"]["items"]["anyOf"][0]
    steps = {"minimum": 2, "maximum": 8, "multipleOf": 0.2}
    assert price == {"type": "number"} | (
        steps if prompts == "first" else {"enum": [k / 5 for k in range(10, 41)]}
    )
