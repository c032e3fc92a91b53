"""The placement `around` surrounds the node that hears the most others."""

import networkx as nx
import numpy as np
import pytest
from accord.models.networks import network
from accord.models.placements.around import Around

pytestmark = pytest.mark.quick

# Node 5 hears four others and node 6 hears three, whereas node 1 has the most listeners.
HEARD = {0: [1], 1: [6], 2: [1], 3: [1], 4: [1], 5: [0, 2, 3, 4], 6: [1, 2, 5]}


def place(placement, links, traitors, seed):
    return sorted(placement.candidates(links, traitors, np.random.default_rng(seed))[0].tolist())


@pytest.mark.parametrize(
    ("placement", "expected"),
    [
        (Around(), [0, 2, 3, 4]),
        (Around(), [0, 1, 2, 3, 4, 6]),
        (Around().with_witnesses([5]), [1, 2, 5]),
        (Around().with_sender(0), [2, 3, 4]),
        (Around().with_sender(0), [1, 2, 3, 4, 6]),
        (Around().with_sender(5), [1, 2]),
    ],
)
def test_the_traitors_take_the_nodes_that_the_victim_hears(placement, expected):
    links = network(nx.DiGraph(HEARD).reverse())
    assert [place(placement, links, len(expected), seed) for seed in range(5)] == [expected] * 5


def test_ties_do_not_follow_the_numbering():
    pairs = {tuple(place(Around(), network("ring(n=5)"), 2, seed)) for seed in range(40)}
    assert pairs == {(0, 2), (1, 3), (2, 4), (0, 3), (1, 4)}


def test_a_witness_is_not_the_victim_even_if_the_others_hear_only_one_node():
    placement = Around().with_witnesses([0])
    star = network(nx.star_graph(2))
    assert [place(placement, star, 1, seed) for seed in range(20)] == [[0]] * 20
