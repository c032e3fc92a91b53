"""The floor passes each quote to those who hear it."""

from itertools import combinations
from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import Conduct, View
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def test_everybody_hears_a_public_quote() -> None:
    floor = Market(rng=1).session
    assert dict(floor.tell(0, 200)) == dict.fromkeys(range(22), 200)
    assert not any(node in floor.tell(0, 200) for node in (-1, 22))


def test_only_neighbours_hear_a_quote_on_a_network() -> None:
    floor = Market(network="ring(n=22)", rng=1).session
    assert set(floor.tell(0, 200)) == {0, *floor.network.neighbours(0).tolist()}


def test_a_conduct_sees_the_market_in_money_and_quotes_permitted_ticks() -> None:
    views: list[View] = []

    class Spy(Conduct):
        needs_luck = False

        def quote(self, view: View) -> Any:
            views.append(view)
            return np.array([-5, 4.4, 99])[: len(view.own)]

    schedules = Schedules(((9,), (8,), (6,)), ((2,), (4,)), 1, 12)
    traitors = {"traitors": 2, "placement": "given(nodes=[0, 3])", "conduct": Spy()}
    floor = Market(
        valuation=schedules,
        institution="first-price(reserve=3)",
        trader="zero-intelligence",
        tick=0.5,
        ceiling=11,
        **traitors,
        rng=1,
    ).session
    floor.open()
    assert floor.tell(0, 14) == {3: 2, 4: 9}  # only asks are raised to the reserve price
    assert floor.tell(3, 10) == {0: 6, 1: 9, 2: 22}
    floor.deal(1, 4, 10, makers=[1])
    floor.tell(3, 14)
    floor.deal(2, 3, 10, makers=[2])
    assert floor.seal(0, 16) == 2
    expected = {
        "own": [7, 5, 7, 8],
        "opening": [7, 5, 5, 7],
        "low": [1] * 4,
        "high": [12] * 4,
        "honest_low": [4, 4, 6, 1],  # at last, no honest trader has a unit
        "honest_high": [8, 8, 6, 12],
        "honest_mean": [6, 6, 6, 6.5],
        "luck": [0] * 4,
    }
    assert {name: [getattr(view, name)[0] for view in views] for name in expected} == expected
    assert [view.listener.tolist() for view in views] == [[2, 4], [9, 8, 6], [9, 1, 6], [9]]
    assert [view.turn.tolist() for view in views] == [[0, 1], [0, 0.5, 1], [0, 0.5, 1], [0]]


def test_traders_who_refuse_each_other_do_not_hear_each_other() -> None:
    schedules = Schedules(((9,), (8,)), ((2,), (4,)), 0, 10, labels=tuple("abcd"))
    floor = Market(valuation=schedules, network=[*combinations("abcd", 2)], rng=1).session
    floor.restrict([[3], [2, 3], [1], [0, 1]])
    assert [sorted(floor.tell(node, 5)) for node in range(4)] == [
        [0, 1, 3],
        [0, 1, 2, 3],
        [1, 2, 3],
        [0, 1, 2, 3],
    ]


@pytest.mark.parametrize("network", [None, "complete(n=22)"])
def test_one_false_price_for_all_is_not_caught(network: str | None) -> None:
    model = Market(network=network, traitors=1, conduct="stubborn(value=2)", periods=1, shouts=60, rng=1)
    model.session.open()
    assert set(model.session.tell(int(model.traitors[0]), 100).values()) == {200}
    assert not model.caught


@pytest.mark.parametrize("institution", ["call-auction", "uniform-price", "continuous-double-auction"])
@pytest.mark.parametrize(("conduct", "ticks"), [("stubborn", 9), ("drift(rate=1)", 10)])
def test_the_initial_opinion_is_the_price_of_the_first_unit(
    institution: str, conduct: str, ticks: int
) -> None:
    schedules = Schedules(((9, 6, 2),), ((1, 4),), 0, 12)
    given = {
        "valuation": schedules,
        "institution": institution,
        "trader": "truthful",
        "periods": 1,
        "tick": 1,
    }
    for seed in range(4):
        model = Market(**given, conduct={"buyer": conduct}, record=["offers"], rng=seed).run()
        assert {price for _, _, node, _, price in model.session.offers or () if node == 0} == {ticks}


@pytest.mark.parametrize(("side", "price"), [("high", 4), ("low", 0)])
def test_the_price_range_replaces_the_honest_range_if_nobody_is_honest(side: str, price: float) -> None:
    model = Market(traitors=22, conduct=f"plausible(side={side})", periods=1, rng=1).run()
    assert model.outcome()["price"] == price
