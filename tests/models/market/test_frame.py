"""The table of transactions of a market."""

import numpy as np
import pytest
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick


def test_two_periods_worked_out_by_hand() -> None:
    calm, boom = (Schedules(((value, 1),), ((2, 9),), 0, 10, labels=("ann", "bob")) for value in (5, 9))
    settings = {"institution": "call-auction", "trader": "truthful", "tax": 1, "periods": 2}
    deals = Market(valuation=[calm, boom], **settings, rng=1).run().frame_columns("deals")
    expected = {
        "period": [1, 2],
        "buyer": ["ann"] * 2,
        "seller": ["bob"] * 2,
        "seller_type": ["truthful"] * 2,
    }
    expected |= {
        "value": [5, 9],
        "cost": [2, 2],
        "price": [4, 6],
        "buyer_surplus": [1, 3],
        "seller_surplus": [1, 3],
    }
    assert {name: deals[name].tolist() for name in expected} == expected


def test_the_surpluses_add_up_to_the_gain_of_each_trader() -> None:
    settings = {
        "valuation": "gode-sunder",
        "network": "complete(n=12)",
        "traitors": 3,
        "conduct": "breach(p=0.5)",
    }
    model = Market(**settings, mix={"truthful": 0.5}, rng=1).run()
    deals = model.frame_columns("deals")
    assert model.breached
    for node, label in enumerate(model.network.node_labels):
        side = "buyer" if model.session.buys[node] else "seller"
        own = deals[side] == label
        assert deals[f"{side}_surplus"][own].sum() == pytest.approx(model.gains()[node])
        assert set(deals[f"{side}_type"][own]) <= {model.types[node]}


def test_a_market_without_deals_has_empty_columns() -> None:
    deals = Market(ceiling=0.5, rng=1).run().frame_columns("deals")
    assert {np.shape(each) for each in deals.values()} == {(0,)}
