"""Min-consensus ends after as many steps as the longest distance between two parties."""

import numpy as np
import pytest
from accord.agents.opinions.rules.min import Min
from accord.models import Averaging

pytestmark = pytest.mark.quick


def test_the_opinion_travels_along_a_path() -> None:
    model = Averaging(network="path(n=10)", rule="min", initial="ramp(1, 0)", rng=1)
    for step in range(1, 10):
        model.step()
        assert len(set(model.opinions.tolist())) == 10 - step
    assert set(model.opinions.tolist()) == {0}


def test_the_silent_are_not_heard() -> None:
    assert Min()(3.0, [np.nan, 1.0], [0.2, 0.2]) == 1
    assert Min()(3.0, [np.nan, np.nan], [0.2, 0.2]) == 3
