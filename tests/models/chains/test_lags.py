"""Distances between miners."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.chains.lags import MOST, distances
from accord.models.networks.topologies import topologies


def test_distances_are_numbers_of_links() -> None:
    ring = distances(topologies["ring"](n=6).build())
    assert ring[0].tolist() == [0, 1, 2, 3, 2, 1]
    assert distances(topologies["complete"](n=3).build()).tolist() == (1 - np.eye(3)).tolist()


def test_very_large_networks_are_refused() -> None:
    with pytest.raises(InputError, match="use at most"):
        distances(topologies["complete"](n=MOST + 1).build())
