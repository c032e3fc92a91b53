"""Groups have the same sums, means and spreads as single arrays, to the last bit."""

import numpy as np
import pytest
from accord.models.market.groups import means, spreads, sums

pytestmark = pytest.mark.quick


def test_groups_equal_single_arrays() -> None:
    rng = np.random.default_rng(1)
    # numpy adds more than 8 and more than 128 values in blocks
    counts = np.concatenate([np.arange(140), [0, 5000, 0]])
    values = rng.lognormal(sigma=3, size=counts.sum())
    groups = np.split(values, np.cumsum(counts)[:-1])
    assert sums(values, counts).tolist() == [each.sum() for each in groups]
    filled = counts > 0
    assert means(values, counts)[filled].tolist() == [each.mean() for each in groups if len(each)]
    assert spreads(values, counts)[filled].tolist() == [np.ptp(each) for each in groups if len(each)]
    assert np.isnan(means(values, counts)[~filled]).all()
    assert not spreads(values, counts)[~filled].any()
