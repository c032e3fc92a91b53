"""The words in which a market explains itself."""

import re
from typing import Any, ClassVar

import numpy as np
import pytest
from accord.agents import Conduct
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import scripted_server
from accord.models import Market
from accord.models.market.briefing import MarketBriefing
from accord.models.market.supply_demand import Schedules
from accord.models.market.valuations.given import Given

pytestmark = pytest.mark.quick


def test_a_trader_on_a_network_knows_its_partners_and_the_tax() -> None:
    with kept_in({}), scripted_server() as server:
        market = Market(
            valuation=Given(Schedules(values=((9,), (7,)), costs=((2,), (4,)), low=0, high=10)),
            network="path(n=4)",
            trader="language-model(scripted)",
            institution="call-auction(price_rule=pairs)",
            tax=1,
            periods=1,
            rng=1,
        ).run()
    assert server.requests == 4
    for node, request in enumerate(server.received):
        rules = request["messages"][0]["content"]
        buys = market.session.buys
        partners = [str(each) for each in (node - 1, node + 1) if 0 <= each < 4 and buys[each] != buys[node]]
        assert f"You are trader {node}, a {'buyer' if buys[node] else 'seller'}" in rules
        assert f"these traders: {', '.join(partners) or 'none'}." in rules
        assert "a tax of 1 " in rules


def numbers(text: str) -> list[float]:
    return [float(number) for number in re.findall(r"\d+(?:\.\d+)?", text)]


def briefed(**settings: Any) -> tuple[Any, MarketBriefing]:
    schedules = Schedules(((9, 6), (8,), (7,)), ((2, 3.5), (4,)), 1, 12, labels=tuple("abcde"))
    market = Market(valuation=schedules, tick=0.5, **{"trader": "zero-intelligence"} | settings, rng=1)
    pricing = market.scenario.institution.pricing(on_network=not market.session.public)
    rng = np.random.default_rng(1)
    return market.session, MarketBriefing(market.session, "", 7, rng, has_signals=False, pricing=pricing)


def test_a_briefing_has_the_numbers_of_the_market_in_money() -> None:
    session, briefing = briefed(institution="first-price(reserve=2.5)", tax=1.5, accidents=0.001)
    # the trader, the numbers of buyers and sellers, the tick, the prices, the tax, the reserve price, the accidents
    assert numbers(briefing.rules(4)) == [4, 3, 2, 0.5, 1, 12, 1.5, 2.5, 0.001]
    assert numbers(briefing.facts(0, is_first=False)["state"]) == [1, 7]
    session.open()
    session.deal(0, 3, 11, makers=[0])
    session.deal(1, 4, 13, makers=[1])
    session.shouted, session.last_shout = 14, 40
    deals = [3, 5.5, 1, 4, 6.5]  # the reader's own number is left out
    assert numbers(briefing.facts(0, is_first=True)["state"]) == [1, 7, *deals]
    assert numbers(briefing.facts(0, is_first=False)["state"]) == [1, 7, 40 - 14, 1, *deals]
    assert numbers(briefing.facts(0, is_first=False, is_between=True)["state"]) == [2, 7, *deals]
    assert (briefing.left(0), briefing.left(3)) == ([6], [3.5 + 1.5])
    promises = [briefing.promise(*deal) for deal in ((0, 9, 1), (3, 9, 0), (0, 9, None))]
    assert list(map(numbers, promises)) == [[4.5, 6], [4.5, 2], [4.5]]
    assert [("buy" in text, "cost" in text) for text in promises[:2]] == [(True, False), (False, True)]
    briefing.has_signals = True
    assert [numbers(briefing.promise(party, 9, 0)) for party in (0, 3)] == [[4.5], [4.5, 2]]
    session.book = {3: {0: 9, 3: 9, 4: 9}, 4: {0: 11, 3: 11}}
    assert [numbers(briefing.standing(party)) for party in (0, 1, 3, 4)] == [[4.5], [], [5.5], [4.5]]


def test_a_trader_remembers_the_latest_twenty_deals_of_its_neighbours() -> None:
    session, briefing = briefed(network=[("a", "d"), ("d", "b"), ("b", "e"), ("e", "c")])
    for ticks in range(2, 24):
        session.open()
        session.deal(1, 3, ticks, makers=[1])
        session.deal(2, 4, 24, makers=[2])
    assert numbers(briefing.situation(0))[4::3] == [ticks / 2 for ticks in range(4, 24)]


@pytest.mark.parametrize(
    ("settings", "topics"),
    [
        ({}, set()),
        ({"network": "ring(n=5)"}, {"neighbours", "bilateral"}),
        ({"institution": "call-auction(price_rule=pairs)"}, {"bilateral"}),
        ({"network": "ring(n=5)", "institution": "call-auction(price_rule=competitive)"}, {"neighbours"}),
        ({"network": "ring(n=5)", "institution": "uniform-price"}, {"neighbours"}),
        ({"accidents": 1}, {"accident", "nothing is delivered", "broken deal", "was broken"}),
        ({"accidents": 1, "escrow": False}, {"accident", "keeps", "broken deal", "was broken"}),
    ],
)
def test_a_briefing_states_only_the_rules_that_apply(settings: Any, topics: set[str]) -> None:
    session, briefing = briefed(**settings)
    session.open()
    session.deal(*next((node, near[0]) for node, near in enumerate(session.opposite) if near), 9, makers=[])
    text = " ".join(briefing.facts(0, is_first=False).values())
    known = (
        "neighbours,bilateral,accident,nothing is delivered,keeps,broken deal,was broken,tax,reserve,noisy"
    )
    assert {topic for topic in known.split(",") if topic in text} == topics
    thefts = ["pay nothing" in briefing.breach(0), "deliver nothing" in briefing.breach(3)]
    assert thefts == [not session.escrow] * 2


def test_a_briefed_traitor_is_told_what_it_owes() -> None:
    told = []

    class Asking(Conduct):
        needs_briefing: ClassVar[bool] = True

        def honours_by(self, traitor: int, deal: str, briefing: Any) -> bool:
            told.append(numbers(deal))
            return traitor == 0

    session, _ = briefed(institution="all-pay", traitors=2, placement="first", conduct=Asking())
    session.open()
    session.deal(0, 3, 11, makers=[0])
    session.pay(1, 3, 9)
    assert (told, session.money) == ([[5.5, 9], [4.5]], [-11, 0, 0, 11, 0])
