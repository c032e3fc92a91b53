"""Max-consensus ends after as many steps as the longest distance between two parties."""

import numpy as np
import pytest
from accord.agents.opinions.rules.max import Max
from accord.models import Averaging

pytestmark = pytest.mark.quick


def test_the_opinion_travels_along_a_path() -> None:
    model = Averaging(network="path(n=10)", rule="max", initial="ramp(0, 1)", rng=1)
    for step in range(1, 10):
        model.step()
        assert len(set(model.opinions.tolist())) == 10 - step
    assert set(model.opinions.tolist()) == {1}


def test_the_silent_are_not_heard() -> None:
    assert Max()(3.0, [np.nan, 5.0], [0.2, 0.2]) == 5
    assert Max()(3.0, [np.nan, np.nan], [0.2, 0.2]) == 3
