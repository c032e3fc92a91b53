"""Cuts: known worst places of liars, and bounds that no placement breaks."""

import networkx as nx
import pytest
from accord.models.chains import cuts
from accord.models.chains.cuts import worst_cut
from accord.models.networks import network


@pytest.mark.parametrize(
    ("name", "liars", "largest", "is_proven"),
    [
        ("path(n=16)", 5, 2, True),
        ("ring(n=13)", 3, 4, True),
        ("star(n=9)", 1, 1, True),
        ("grid(rows=3, columns=5)", 2, 12, True),
        ("complete(n=2000)", 600, 1400, True),
        ("path(n=101)", 4, 20, False),
        ("ring(n=100)", 3, 33, False),
        ("ring(n=900)", 1, 899, True),
        ("star(n=200)", 5, 1, True),
        ("grid(rows=10, columns=10)", 10, 45, False),
        ("hypercube(d=5)", 4, 28, True),
    ],
)
def test_known_cuts(name: str, liars: int, largest: int, is_proven: bool) -> None:
    links = network(name)
    cut = worst_cut(links, liars)
    assert (len(set(cut.liars)), cut.largest, cut.proven == largest) == (liars, largest, is_proven)
    if largest == links.n - liars:
        assert cut.liars == tuple(range(liars))
    else:
        graph = links.to_networkx()
        graph.remove_nodes_from(cut.liars)
        assert max(map(len, nx.connected_components(graph))) == largest


@pytest.mark.parametrize("seed", range(6))
def test_the_bound_holds_for_all_places(seed: int) -> None:
    links = network("erdos-renyi(n=12, p=0.6)", rng=seed)
    for liars in (1, 2, 3, 4):
        assert cuts._proven(links, liars) <= worst_cut(links, liars).largest
