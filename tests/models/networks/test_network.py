from dataclasses import replace

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks.network import Network
from hypothesis import given, settings
from hypothesis import strategies as st

TRIANGLE_AND_TAIL = Network.from_edges(4, [2, 0, 0, 3], [1, 1, 2, 2])
TWO_PARTS = Network.from_edges(5, [0, 3, 1], [2, 1, 4])  # 0-2 and 3-1-4


def test_neighbours_stand_in_order() -> None:
    network = TRIANGLE_AND_TAIL
    assert (network.n, network.m) == (4, 4)
    assert [network.neighbours(i).tolist() for i in range(4)] == [[1, 2], [0, 2], [0, 1, 3], [2]]
    assert network.degrees.tolist() == [2, 2, 3, 1]
    assert network.rows.tolist() == [0, 0, 1, 1, 2, 2, 2, 3]
    assert [end.tolist() for end in network.edge_list] == [[0, 0, 1, 2], [1, 2, 2, 3], [1.0] * 4]
    assert repr(network) == "<Network network: 4 nodes, 4 edges>"


def test_ids_become_labels_only_once() -> None:
    """Each lie of a user's server reads the labels, so a run would otherwise take quadratic time."""
    labels = TRIANGLE_AND_TAIL.node_labels
    assert labels == ("0", "1", "2", "3")  # runs share a network, so none may change them
    assert TRIANGLE_AND_TAIL.node_labels is labels
    assert replace(TRIANGLE_AND_TAIL, labels=("a", "b", "c", "d")).node_labels == ("a", "b", "c", "d")


def test_self_loops_and_parallel_edges_are_repaired_and_told() -> None:
    network = Network.from_edges(3, [0, 1, 1, 2, 0], [1, 0, 1, 1, 1])
    assert network.notes == ("1 self-loop dropped", "2 parallel edges merged")
    assert network.adjacency.toarray().tolist() == [[0, 1, 0], [1, 0, 1], [0, 1, 0]]
    weighted = Network.from_edges(3, [0, 1, 1, 2, 0], [1, 0, 1, 1, 1], [1.0, 2.0, 8.0, 0.5, 4.0])
    assert weighted.notes == network.notes
    assert weighted.adjacency.toarray().tolist() == [[0, 7, 0], [7, 0, 0.5], [0, 0.5, 0]]


@settings(deadline=None, max_examples=60)
@given(
    st.integers(1, 9).flatmap(
        lambda n: st.tuples(
            st.just(n),
            st.lists(st.tuples(st.integers(0, n - 1), st.integers(0, n - 1), st.floats(0.1, 9)), max_size=30),
            st.booleans(),
        )
    )
)
def test_any_list_of_edges_makes_the_sum_of_its_matrices(
    drawn: tuple[int, list[tuple[int, int, float]], bool],
) -> None:
    n, edges, weighted = drawn
    sources, targets, weights = (
        (np.array(column) for column in zip(*edges, strict=True)) if edges else ([], [], [])
    )
    network = Network.from_edges(n, sources, targets, weights if weighted else None)
    expected = np.zeros((n, n))
    for a, b, weight in edges:
        if a != b:
            expected[a, b] = expected[b, a] = expected[a, b] + weight if weighted else 1
    assert np.allclose(network.adjacency.toarray(), expected, rtol=1e-14)
    assert network.adjacency.has_canonical_format
    assert np.array_equal(network.adjacency.toarray(), network.adjacency.toarray().T)
    assert network.is_connected == (network.components.max() == 0)
    assert Network.from_adjacency(network.adjacency) == network
    assert Network.from_networkx(network.to_networkx()) == network


def test_edges_known_to_be_good_need_no_order() -> None:
    edges = np.array([[3, 2], [0, 1], [1, 2], [0, 2]])
    assert Network.from_simple_edges(4, *edges.T) == TRIANGLE_AND_TAIL


def test_weights_of_one_are_none() -> None:
    assert Network.from_edges(3, [0, 1], [1, 2], [1.0, 1.0]).edge_weights is None


@pytest.mark.parametrize(
    ("n", "sources", "targets", "weights", "told"),
    [
        (0, [], [], None, "n=0, but a network needs at least one node"),
        (3, [0], [3], None, r"an edge has a node outside 0\.\.2"),
        (3, [-1], [2], None, "outside"),
        (10**9, [], [], None, r"about 1e\+09 nodes exceed the limit of 5e\+07"),
        (3, [0, 1], [1, 2], [1, np.nan], "the edge 1 - 2 has the weight nan; use positive numbers"),
        (3, [0, 1], [1, 2], [-2.5, 1], "the edge 0 - 1 has the weight -2.5"),
        (3, [0, 1], [1, 2], [-2.5, 1], "for negative influence, use a trust matrix as `weights`"),
        (3, [0], [1], [np.inf], "has the weight inf"),
        (3, [0], [1], [10**400], "weights must be one number for each edge"),
        (3, [0], [1], [0], r"omit edges of weight 0"),
    ],
)
def test_bad_edges(
    n: int, sources: list[int], targets: list[int], weights: list[float] | None, told: str
) -> None:
    with pytest.raises(InputError, match=told):
        Network.from_edges(n, sources, targets, weights)


def test_bad_weights_are_told_by_the_nodes_names() -> None:
    with pytest.raises(InputError, match=r"the edge Ada - Bob has the weight -1\.0"):
        Network.from_edges(2, [0], [1], [-1], labels=("Ada", "Bob"))


# connectivity


def test_components() -> None:
    assert TRIANGLE_AND_TAIL.is_connected
    assert TRIANGLE_AND_TAIL.require_connected() is TRIANGLE_AND_TAIL.giant_component() is TRIANGLE_AND_TAIL
    assert not TWO_PARTS.is_connected
    assert TWO_PARTS.components.tolist() == [0, 1, 0, 1, 1]
    assert Network.from_edges(1, [], []).is_connected
    assert not Network.from_edges(6, [0, 1, 2, 3, 4, 5], [1, 2, 0, 4, 5, 3]).is_connected  # no lone node


def test_a_disconnected_network_is_refused_with_the_way_out() -> None:
    told = (
        "network: the network has 2 components, and the largest one has 3 of 5 nodes; use network.connected='giant' to "
        "keep only this one, or network.connected='any' to keep all"
    )
    with pytest.raises(InputError) as refused:
        TWO_PARTS.require_connected()
    assert str(refused.value) == told


def test_giant_component_keeps_the_delays_of_its_links() -> None:
    network = Network.from_edges(5, [0, 3, 1], [2, 1, 4], [1.0, 2.0, 3.0])
    giant = replace(network, delays=10 * network.edge_weights.astype(int)).giant_component()
    assert giant.delays.tolist() == (10 * giant.edge_weights).tolist() == [20, 30, 20, 30]


def test_giant_component_keeps_labels_weights_and_places() -> None:
    network = Network.from_edges(
        5,
        [0, 3, 1],
        [2, 1, 4],
        [1.0, 2.0, 3.0],
        labels=tuple("abcde"),
        positions=np.arange(10.0).reshape(5, 2),
    )
    giant = network.giant_component()
    assert giant.labels == ("b", "d", "e")
    assert giant.notes == ("used only the giant component: 3 of 5 nodes, 1 of 2 components",)
    assert giant.adjacency.toarray().tolist() == [[0, 2, 3], [2, 0, 0], [3, 0, 0]]
    assert giant.positions is not None
    assert giant.positions[:, 0].tolist() == [2, 6, 8]
    assert giant.is_connected


def test_equality_and_digest_are_of_the_content() -> None:
    same = Network.from_edges(4, [0, 1, 0, 2], [1, 2, 2, 3], name="other")
    others = [
        Network.from_edges(4, [0, 1, 0, 1], [1, 2, 2, 3]),
        Network.from_edges(4, [0, 1, 0, 2], [1, 2, 2, 3], [1, 1, 1, 2]),
        Network.from_edges(4, [0, 1, 0, 2], [1, 2, 2, 3], labels=tuple("abcd")),
        Network.from_edges(5, [0, 1, 0, 2], [1, 2, 2, 3]),
    ]
    assert same == TRIANGLE_AND_TAIL
    assert same.digest == TRIANGLE_AND_TAIL.digest
    assert TRIANGLE_AND_TAIL not in others
    assert len({network.digest for network in (same, *others)}) == 5
    assert same != "network"


def test_a_network_of_mean_degree_ten_takes_50_bytes_a_node() -> None:
    n = 2000
    nodes = np.repeat(np.arange(n), 5)
    network = Network.from_edges(n, nodes, (nodes + np.tile(np.arange(1, 6), n)) % n)
    held = [value for value in vars(network).values() if isinstance(value, np.ndarray)]
    assert network.m == 5 * n
    assert sum(array.nbytes for array in held) <= 50 * n


# directed networks

# 0 → 1 → 2 → 0 is a strong component; 2 → 3 leaves it; 4 → 5 is a second component
ARCS = Network.from_edges(6, [0, 1, 2, 2, 4], [1, 2, 0, 3, 5], directed=True)


def test_an_arc_leads_from_the_speaker_to_the_hearer() -> None:
    assert ARCS.directed
    assert ARCS.m == 5
    assert repr(ARCS) == "<Network network: 6 nodes, 5 arcs>"
    assert ARCS.in_neighbours(0).tolist() == ARCS.neighbours(0).tolist() == [2]
    assert ARCS.out_neighbours(2).tolist() == [0, 3]
    assert ARCS.in_degrees.tolist() == [1, 1, 1, 1, 0, 1]
    assert ARCS.out_degrees.tolist() == [1, 1, 2, 0, 1, 0]
    assert ARCS.degrees.tolist() == [2, 2, 3, 1, 1, 1]
    assert [each.tolist() for each in ARCS.arcs[:2]] == [[2, 0, 1, 2, 4], [0, 1, 2, 3, 5]]
    assert ARCS.adjacency.toarray()[2].tolist() == [1, 0, 0, 1, 0, 0]
    assert ARCS.heard.toarray()[3].tolist() == [0, 0, 1, 0, 0, 0]
    assert ARCS.reversed.out_neighbours(0).tolist() == [2]


def test_components_ignore_directions_and_strong_components_do_not() -> None:
    assert ARCS.components.tolist() == [0, 0, 0, 0, 1, 1]
    assert sorted(np.bincount(ARCS.strong_components)) == [1, 1, 1, 3]
    assert ARCS.giant_component().m == 4
    cycle = ARCS.giant_component(strong=True)
    assert (cycle.n, cycle.m, cycle.is_strongly_connected) == (3, 3, True)
    assert cycle.notes == ("used only the giant strong component: 3 of 6 nodes, 1 of 4 strong components",)
    path = Network.from_edges(3, [0, 1], [1, 2], directed=True)
    assert path.is_connected
    assert not path.is_strongly_connected


def test_an_undirected_network_is_a_directed_one_with_all_arcs_in_both_directions() -> None:
    path = Network.from_edges(3, [0, 1], [1, 2], [2.0, 3.0])
    both = Network.from_networkx(path.to_networkx(), directed=True)
    assert not path.directed
    assert path.reversed is path.undirected() is path
    assert (path.m, both.m) == (2, 4)
    assert both != path
    assert both.digest != path.digest
    assert np.array_equal(both.adjacency.toarray(), path.adjacency.toarray())
    assert np.array_equal(path.strong_components, path.components)
    assert path.out_neighbours(1).tolist() == [0, 2]


def test_directions_can_be_dropped() -> None:
    mixed = Network.from_edges(3, [0, 1, 1], [1, 0, 2], [2.0, 3.0, 4.0], directed=True)
    either, both = mixed.undirected(), mixed.undirected("both")
    assert either.adjacency.toarray().tolist() == [[0, 5, 0], [5, 0, 4], [0, 4, 0]]
    assert either.notes == ("3 directed edges treated as undirected", "1 parallel edge merged")
    assert both.adjacency.toarray().tolist() == [[0, 5, 0], [5, 0, 0], [0, 0, 0]]
    assert both.notes[0] == "kept only the 1 edge between nodes that hear each other"
    with pytest.raises(InputError, match="use 'either' or 'both'"):
        mixed.undirected("all")


def test_the_summary_names_the_file_and_everything_that_was_changed() -> None:
    network = Network.from_edges(
        3, [0, 1, 1, 2], [1, 2, 2, 2], name="data/wiki.gml", notes=("weights from `value`",)
    )
    changes = "weights from `value`, 1 self-loop dropped, 1 parallel edge merged"
    assert network.summary == f"wiki.gml: 3 nodes, 2 edges, {changes}"
    assert Network.from_edges(2, [0], [1], directed=True).summary == "network: 2 nodes, directed, 1 arc"


def test_reversed_arcs_keep_their_delays():
    cycle = Network.from_edges(3, [0, 1, 2], [1, 2, 0], directed=True)
    cycle = replace(cycle, delays=np.array([1, 2, 3]))  # the nodes 0, 1 and 2 hear 2, 0 and 1
    assert cycle.reversed.indices.tolist() == [1, 2, 0]
    assert cycle.reversed.delays.tolist() == [2, 3, 1]


@pytest.mark.parametrize(
    ("sources", "targets", "weights", "notes"),
    [
        ([0, 1, 2, 1], [1, 2, 1, 0], None, ()),
        ([0, 1, 2, 1, 0], [1, 2, 1, 0, 1], None, ("1 parallel edge merged",)),
        ([0, 1, 0, 1], [1, 2, 1, 2], None, ("2 parallel edges merged",)),
        ([0, 1, 1], [1, 2, 0], None, ("1 parallel edge merged",)),  # the list seems to have directions
        ([0, 1, 2, 1], [1, 2, 1, 0], [3, 2, 2, 3], ("2 parallel edges merged",)),  # the weights add up
    ],
)
def test_an_unweighted_list_with_both_directions_needs_no_note(sources, targets, weights, notes) -> None:
    assert Network.from_edges(3, sources, targets, weights).notes == notes
