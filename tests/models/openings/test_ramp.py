"""Evenly spaced first opinions."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.network import Network
from accord.models.openings.ramp import Ramp


def test_evenly_spaced() -> None:
    path = Network.from_edges(5, range(4), range(1, 5))
    assert Ramp().opinions(path, np.random.default_rng(1)).tolist() == [0, 0.25, 0.5, 0.75, 1]


def test_too_large_numbers() -> None:
    with pytest.raises(InputError, match=r"high: 1e\+200 is too large"):
        Ramp(0, 1e200)
