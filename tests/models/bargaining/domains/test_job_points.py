from itertools import product

import numpy as np
import pytest
from accord.models.bargaining.domains.job_points import JobPoints

pytestmark = pytest.mark.quick


def test_points_range_from_0_to_100_and_have_the_greatest_sum_at_26_days() -> None:
    bargain = JobPoints().build()
    utilities = bargain.utilities
    assert (*utilities.min(axis=0), *utilities.max(axis=0)) == (0, 0, 100, 100)
    assert utilities.sum(axis=1).argmax() == bargain.space.index([45_000, 26])
    assert utilities.sum(axis=1).max() == 127


def test_the_gains_of_all_deals() -> None:
    bargain = JobPoints().build()
    deals = list(product([1000 * step for step in range(45, 56)], [20, 22, 24, 26, 28, 30]))
    assert [tuple(bargain.space.outcome(number).values()) for number in range(bargain.space.size)] == deals
    gains = [
        [
            5 * (salary - 45_000) / 1000 + {20: 0, 22: 18, 24: 32, 26: 42, 28: 46, 30: 50}[days],
            7 * (55_000 - salary) / 1000 + {20: 30, 22: 27, 24: 21, 26: 15, 28: 9, 30: 0}[days],
        ]
        for salary, days in deals
    ]
    np.testing.assert_allclose(bargain.utilities, gains, atol=1e-9)
    assert (bargain.names, bargain.disagreement.tolist()) == (("candidate", "employer"), [0, 0])
