"""The approximate number of clusters, compared with the means of 20 simulations with 1,000 parties."""

import numpy as np
import pytest
from accord.analysis.theory.bounded_confidence import expected_clusters
from accord.core.errors import InputError
from accord.models import Averaging

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("epsilon", "measured"), [(0.05, 7.75), (0.10, 3.80), (0.15, 2.50), (0.20, 1.95)])
def test_it_fits_the_measured_means(epsilon: float, measured: float) -> None:
    assert expected_clusters(epsilon) == pytest.approx(measured, rel=0.05)
    assert expected_clusters(10 * epsilon, width=10) == pytest.approx(expected_clusters(epsilon))


@pytest.mark.slow
def test_many_parties_agree_above_a_fifth() -> None:
    # S. Fortunato (2005): the threshold is about 0.2
    assert expected_clusters(0.21) == expected_clusters(0.24) == 1
    model = Averaging(
        network="complete(n=5000)", rule="hegselmann-krause(epsilon=0.23)", initial="ramp", rng=1
    ).run()
    assert np.ptp(model.opinions) < 1e-6


def test_epsilon_must_be_positive() -> None:
    with pytest.raises(InputError, match="use epsilon > 0"):
        expected_clusters(0)
