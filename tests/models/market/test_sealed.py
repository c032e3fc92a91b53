"""Programs submit sealed orders before a period."""

from typing import Any

import numpy as np
import pytest
from accord.agents import InputError
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

BIDDERS = Schedules(values=((8,), (5,)), costs=((1,),), low=0, high=10)
AUCTION: dict[str, Any] = {
    "valuation": BIDDERS,
    "institution": "first-price",
    "tick": 0.5,
    "rng": 1,
}


def test_submitted_prices_replace_the_strategy_for_one_period() -> None:
    model = Market(**AUCTION, trader="truthful", periods=3)
    assert model.upcoming_units() == [[8], [5], [1]]
    model.submit_sealed({0: None, 1: 6.5})
    model.step()
    model.submit_sealed({2: 9})
    assert [deal[:2] for deal in model.run().deals] == [((1, 2), 6.5), ((0, 2), 8)]
    row = model.recorded().run
    assert (row["validity"], row["rationality"], row["price_at_end"]) == ("held", "violated", 8)


@pytest.mark.parametrize("institution", ["call-auction", "second-price", "all-pay"])
def test_submitted_values_give_the_run_of_truthful_traders(institution: str) -> None:
    market = {"valuation": "gode-sunder", "institution": institution, "tick": 1, "periods": 2, "rng": 1}
    model = Market(**market, trader="zero-intelligence")
    while model.running:
        model.submit_sealed(dict(enumerate(model.upcoming_units())))
        model.step()
    assert model.deals == Market(**market, trader="truthful").run().deals != []


@pytest.mark.parametrize(
    "prices", [{3: 1}, {-1: 1}, {0: 11}, {0: np.inf}, {0: 1.2}, {0: [1, 2]}, {0: "high"}]
)
def test_invalid_orders_are_refused(prices: dict[int, Any]) -> None:
    with pytest.raises(InputError, match=r"; (use|give)"):
        Market(**AUCTION, trader="truthful").submit_sealed(prices)


def test_orders_may_name_both_ends_of_the_prices_and_one_price_for_each_unit() -> None:
    schedules = Schedules(((8, 7), (5,)), ((1, 2),), 0, 10)
    model = Market(**AUCTION | {"valuation": schedules}, trader="truthful", periods=1)
    model.submit_sealed({0: [10, 5.5], 2: 0})
    assert [deal[:2] for deal in model.run().deals] == [((0, 2), 10), ((0, 2), 5.5)]
