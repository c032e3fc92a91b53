"""Deals between neighbours: tables of who trades with whom."""

from typing import Any

import pytest
from accord.models.settlement.trading import strike

pytestmark = pytest.mark.quick

LINKED = {0: [2, 3], 1: [2, 3]}  # buyers 0 and 1 know the sellers 2 and 3


@pytest.mark.parametrize(
    ("sellers", "worths", "prices", "deals"),
    [
        (LINKED, [[9], [8], [1], [2]], [5, 5, 5, 5], [(0, 2, 5), (1, 3, 5)]),  # the best buyer chooses first
        (LINKED, [[8], [9], [1], [2]], [5, 5, 5, 5], [(1, 2, 5), (0, 3, 5)]),
        (LINKED, [[9, 8], [7], [1], [2]], [5, 5, 5, 5], [(0, 2, 5), (0, 3, 5)]),
        (LINKED, [[9], [4], [1], [2]], [5, 5, 5, 5], [(0, 2, 5)]),  # too expensive for buyer 1
        (LINKED, [[9], [8], [6], [7]], [5, 5, 5, 5], []),  # too cheap for both sellers
        # a price equal to value and cost is acceptable
        (LINKED, [[5], [], [5], []], [5, 5, 5, 5], [(0, 2, 5)]),
        ({0: [3], 1: [3]}, [[9], [8], [1], [2]], [5, 5, 5, 5], [(0, 3, 5)]),  # seller 3 has one unit
        (LINKED, [[9], [], [1], []], [4, 0, 7, 0], [(0, 2, 6)]),  # 5.5 rounds to the even number
        (LINKED, [[9], [], [2], [2]], [5, 5, 5, 5], [(0, 2, 5)]),  # the first of equal sellers
        (LINKED, [[9], [], [3], [2]], [5, 5, 5, 7], [(0, 3, 6)]),
        (LINKED, [[9], [], [10], [2]], [5, 5, 5, 5], [(0, 3, 5)]),
        (LINKED, [[9], [8], [1, 4], [2]], [5, 5, 5, 5], [(0, 2, 5), (1, 3, 5)]),  # the second unit costs more
        (LINKED, [[5.8], [], [5.2], []], [5, 5, 5, 5], []),  # no whole price lies between them
        (LINKED, [[0.3 / 0.1], [], [1], []], [3, 3, 3, 3], [(0, 2, 3)]),  # a rounding error below 3
        (LINKED, [[7], [], [0.07 / 0.01], []], [7, 7, 7, 7], [(0, 2, 7)]),  # a rounding error above 7
    ],
)
def test_deals(sellers: Any, worths: Any, prices: Any, deals: Any) -> None:
    assert strike(sellers, worths, prices) == deals


def test_some_pairs_do_not_deal() -> None:
    assert strike(LINKED, [[9], [8], [1], [2]], [5] * 4, {(0, 2)}) == [(0, 3, 5), (1, 2, 5)]


def test_a_price_that_is_wrong_only_by_the_error_of_the_search_becomes_the_value_or_the_cost() -> None:
    assert strike(LINKED, [[9], [], [6], []], [5] * 4, error=1) == [(0, 2, 6)]
    assert strike(LINKED, [[4], [], [1], []], [5] * 4, error=1) == [(0, 2, 4)]
    assert strike(LINKED, [[9], [], [6.5], []], [5] * 4, error=1) == []
