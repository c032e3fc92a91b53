"""A job offer."""

from itertools import product

import numpy as np
import pytest
from accord.models.bargaining.domains.job_offer import JobOffer

pytestmark = pytest.mark.quick


def test_the_deals_with_the_greatest_total_gain() -> None:
    bargain = JobOffer().build()
    total = bargain.utilities.sum(axis=1)
    best = [tuple(bargain.space.outcome(each).values()) for each in (total == total.max()).nonzero()[0]]
    assert (total.max(), {deal[1:] for deal in best}) == (8000, {(25, 2)})


def test_the_gains_of_all_deals() -> None:
    bargain = JobOffer().build()
    deals = list(product([1000 * step for step in range(44, 61)], range(25, 30), range(4)))
    assert [tuple(bargain.space.outcome(number).values()) for number in range(bargain.space.size)] == deals
    gains = [
        [
            salary - 50_000 + 150 * (days - 25) + [0, 2000, 3500, 4000][home],
            56_000 - salary - 250 * (days - 25) - [0, 500, 1500, 4000][home],
        ]
        for salary, days, home in deals
    ]
    np.testing.assert_allclose(bargain.utilities, gains, atol=1e-9)
    assert (bargain.names, bargain.disagreement.tolist()) == (("candidate", "employer"), [0, 0])
