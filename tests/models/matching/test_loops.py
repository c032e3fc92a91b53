"""Compiled loops over links equal the forms with numpy."""

import numpy as np
import pytest
from accord.core.compiled import is_fast
from accord.models.matching.links import Links
from accord.models.networks.network import Network

pytestmark = pytest.mark.skipif(not is_fast(), reason="numba is not installed")


@pytest.mark.parametrize("levels", [1, 3, 1_000_000])
def test_compiled_loops_find_the_same_values(levels: int) -> None:
    from accord.models.matching import loops

    rng = np.random.default_rng(levels)
    for edges in (0, 1, 60, 300):  # with few edges, some nodes have no link
        links = Links.of(Network.from_edges(80, *rng.integers(80, size=(2, edges))))
        values = np.maximum(rng.integers(levels + 1, size=2 * links.m) / levels - 0.1, 0.0)
        assert loops.greatest(links.starts, values).tolist() == links.greatest(values).tolist()
        others = loops.greatest_of_others(links.starts, values)
        assert others.tolist() == links.greatest_of_others(values).tolist()


def test_large_networks_use_compiled_loops(monkeypatch: pytest.MonkeyPatch) -> None:
    rng = np.random.default_rng(1)
    network = Network.from_edges(2_000, *rng.integers(2_000, size=(2, 5_000)))
    values = rng.random(2 * network.m)
    fast = Links.of(network).greatest_of_others(values)
    monkeypatch.setattr("accord.models.matching.links.is_fast", lambda: False)
    plain = Links.of(network)
    assert plain.loops is None
    assert plain.greatest_of_others(values).tolist() == fast.tolist()
