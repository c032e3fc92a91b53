"""A flat to let."""

from itertools import product

import numpy as np
import pytest
from accord.models.bargaining.domains.flat import Flat

pytestmark = pytest.mark.quick


def test_the_deals_with_the_greatest_total_gain() -> None:
    bargain = Flat().build()
    total = bargain.utilities.sum(axis=1)
    best = [tuple(bargain.space.outcome(each).values()) for each in (total == total.max()).nonzero()[0]]
    assert (total.max(), {deal[1:] for deal in best}) == (280, {(2, "cat")})


def test_the_gains_of_all_deals() -> None:
    bargain = Flat().build()
    deals = list(product([800 + 20 * step for step in range(21)], [1, 2, 3], ["none", "cat", "dog"]))
    assert [tuple(bargain.space.outcome(number).values()) for number in range(bargain.space.size)] == deals
    gains = [
        [
            1100 - rent - {1: 0, 2: 20, 3: 80}[years] + {"none": 0, "cat": 60, "dog": 80}[pet],
            rent - 900 + {1: 0, 2: 60, 3: 80}[years] - {"none": 0, "cat": 20, "dog": 100}[pet],
        ]
        for rent, years, pet in deals
    ]
    np.testing.assert_allclose(bargain.utilities, gains, atol=1e-9)
    assert (bargain.names, bargain.disagreement.tolist()) == (("tenant", "landlord"), [0, 0])
