"""Posted prices: who takes what, unit by unit."""

import numpy as np
import pytest
from accord.models import Market
from accord.models.market.session import Session
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def shop(schedules: Schedules, **but: object) -> Market:
    return Market(
        valuation=schedules,
        **{"institution": "posted-prices", "trader": "truthful", "periods": 1, "rng": 1, **but},
    ).run()


def test_a_buyer_takes_the_cheapest_that_suits_it() -> None:
    schedules = Schedules(((9.0, 5.0, 4.5),), ((6.0,), (2.0, 4.0), (3.0,)), 0.0, 10.0)
    deals = shop(schedules).deals
    # 2 at first, then of 6, 4 and 3 the least, then of 6 and 4
    assert [deal[:2] for deal in deals] == [((0, 2), 2.0), ((0, 3), 3.0), ((0, 2), 4.0)]


def test_nobody_takes_what_does_not_pay() -> None:
    assert shop(Schedules(((1.0,),), ((6.0,),), 0.0, 10.0)).deals == []


def test_sellers_that_ask_for_more_get_more() -> None:
    schedules = Schedules(((9.0,),), ((2.0,),), 0.0, 10.0)
    assert shop(schedules, sellers="shaded(share=0.5)").deals[0].outcome == 6.0


def test_two_prices_for_two_buyers() -> None:
    # a two-faced seller shows the first buyer the least price there is, and the second the greatest
    schedules = Schedules(((9.0,), (9.5,)), ((2.0, 2.0),), 0.0, 10.0)
    model = shop(schedules, traitors=1, conduct="equivocating", placement="given(nodes=[2])")
    assert [deal[:2] for deal in model.deals] == [((0, 2), 0.0)]
    assert model.gains().tolist() == [9.0, 0.0, -2.0]
    assert list(model.caught) == [2]


@pytest.mark.parametrize("seed", range(5))
def test_the_lowest_public_ask_is_the_one_that_a_search_of_all_sellers_finds(
    seed: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    values, costs = np.random.default_rng(seed).integers(0, 6, (2, 8, 2)).astype(float).tolist()  # with ties
    schedules = Schedules(tuple(map(tuple, values)), tuple(map(tuple, costs)), 0.0, 10.0)
    public = shop(schedules, rng=seed).deals
    monkeypatch.setattr(Session, "is_whispered", True)
    assert shop(schedules, rng=seed).deals == public != []


@pytest.mark.parametrize("network", [None, "complete(n=3)"])
def test_a_buyer_accepts_an_ask_that_equals_its_bid(network: str | None) -> None:
    model = shop(Schedules(((6, 4, 4),), ((4,), (3, 4.5)), 0, 10), network=network)
    assert [deal.outcome for deal in model.deals] == [3, 4]
    assert model.outcome()["shouts_made"] == 3 + 3  # asks and visits
