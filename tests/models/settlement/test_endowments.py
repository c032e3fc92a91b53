"""Endowments: balances, claims and gains of a buyer with two units and a seller with one."""

import numpy as np
import pytest
from accord.models.settlement.endowments import Endowments

pytestmark = pytest.mark.quick

ENDOWMENTS = Endowments([(5.0, 3.0), (2.0,)], np.array([True, False]), tick=0.01)


def test_a_buyer_can_pay_for_all_its_units() -> None:
    assert (ENDOWMENTS.goods.tolist(), ENDOWMENTS.money.tolist()) == ([0, 1], [800, 0])


@pytest.mark.parametrize(
    ("goods", "money", "gains"),
    [
        ((0, 0), (0, 0), (0, 0)),
        ((1, -1), (-300, 300), (2, 1)),
        ((2, 0), (-300, 300), (5, 3)),  # the seller was paid, but did not deliver
        ((3, 0), (0, 0), (8, 0)),  # a third unit has no value
        ((0, 1), (0, 0), (0, 0)),
    ],
)
def test_gains_are_values_minus_payments(
    goods: tuple[int, ...], money: tuple[int, ...], gains: object
) -> None:
    assert tuple(ENDOWMENTS.gains(np.array(goods), np.array(money))) == pytest.approx(gains)


def test_a_false_claim_differs_from_the_balances() -> None:
    goods, money = ENDOWMENTS.claimed(np.array([3, 2]))
    assert (goods.tolist(), money.tolist()) == ([0, 2], [801, 0])


def test_the_imbalance_is_the_least_difference_that_indifferent_traders_allow() -> None:
    values, costs = (9, 7, 7, 4), (1, 4, 4, 6, 8)
    worths = [values[:3], costs[:2], (5.0,), values[3:], costs[2:]]  # trader 2 does not count
    endowments = Endowments(worths, np.array([True, False, True, True, False]), tick=2)
    assert endowments.money.tolist() == [12, 0, 3, 2, 0]  # 23 / 2 and 5 / 2 are rounded up

    def least(price: float) -> int:
        demand = range(
            sum(value - price > 0.5 for value in values), sum(price - value <= 0.5 for value in values) + 1
        )
        supply = range(
            sum(price - cost > 0.5 for cost in costs), sum(cost - price <= 0.5 for cost in costs) + 1
        )
        return min(abs(wanted - offered) for wanted in demand for offered in supply)

    for price in np.arange(0, 10, 0.25):
        for other in (price, 5.0):
            assert endowments.imbalance(np.array([0, 1, 3, 4]), np.array([price, other]), 0.5) == least(price)
