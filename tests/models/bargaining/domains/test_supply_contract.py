"""A supply contract."""

from itertools import product

import numpy as np
import pytest
from accord.models.bargaining.domains.supply_contract import SupplyContract

pytestmark = pytest.mark.quick


def test_the_deals_with_the_greatest_total_gain() -> None:
    bargain = SupplyContract().build()
    total = bargain.utilities.sum(axis=1)
    best = [tuple(bargain.space.outcome(each).values()) for each in (total == total.max()).nonzero()[0]]
    assert (total.max(), {deal[1:] for deal in best}) == (1800, {(300, 2)})


def test_the_gains_of_all_deals() -> None:
    bargain = SupplyContract().build()
    deals = list(product(range(7, 15), [100, 200, 300, 400], [1, 2, 3]))
    assert [tuple(bargain.space.outcome(number).values()) for number in range(bargain.space.size)] == deals
    gains = [
        [
            14 * min(units, 300) - price * units - {1: 0, 2: 100, 3: 600}[weeks],
            (price - 7) * units - {1: 700, 2: 200, 3: 0}[weeks],
        ]
        for price, units, weeks in deals
    ]
    np.testing.assert_allclose(bargain.utilities, gains, atol=1e-9)
    assert (bargain.names, bargain.disagreement.tolist()) == (("buyer", "supplier"), [0, 0])
