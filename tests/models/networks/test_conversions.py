"""Networks from graphs of networkx and from adjacency matrices, and back."""

import pickle
from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.networks.files import read
from accord.models.networks.names import with_names
from accord.models.networks.network import Network
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy.sparse import coo_array, csr_array

# graphs of networkx


def test_labels_weights_and_directions_of_networkx() -> None:
    graph = nx.DiGraph(name="trade")
    graph.add_edge("b", "a", weight=2)
    graph.add_edge("a", "b", weight=3)
    graph.add_edge("b", "c")
    network = Network.from_networkx(graph, directed=False)
    assert network.name == "trade"
    assert network.labels == ("b", "a", "c")
    assert network.notes == ("3 directed edges treated as undirected", "1 parallel edge merged")
    assert network.edge_list[2].tolist() == [5, 1]
    assert Network.from_networkx(graph, weight=None).edge_weights is None


def test_the_attribute_label_names_nodes() -> None:
    graph = nx.Graph([("n0", "n1")])
    nx.set_node_attributes(graph, {"n0": "Ada", "n1": "Bob"}, "label")
    assert Network.from_networkx(graph).labels == ("Ada", "Bob")
    graph.add_node("n2")
    assert Network.from_networkx(graph).labels == ("n0", "n1", "n2")


def test_positions_are_kept_for_networkx() -> None:
    graph = nx.random_geometric_graph(8, 0.5, seed=1)
    network = Network.from_networkx(graph)
    assert network.positions.tolist() == [list(place) for _, place in graph.nodes(data="pos")]
    assert network.attributes is None
    assert dict(network.to_networkx().nodes(data="pos")) == {
        i: tuple(place) for i, place in graph.nodes(data="pos")
    }
    graph.nodes[0]["pos"] = "left"
    assert Network.from_networkx(graph).positions is None
    assert Network.from_networkx(graph).attributes["pos"][0] == "left"


def test_parallel_edges_of_networkx_add_up() -> None:
    graph = nx.MultiGraph()
    graph.add_weighted_edges_from([(0, 1, 2.0), (1, 0, 3.0), (1, 1, 1.0)])
    network = Network.from_networkx(graph)
    assert network.notes == ("1 self-loop dropped", "1 parallel edge merged")
    assert network.adjacency.toarray().tolist() == [[0, 5], [5, 0]]
    assert network.labels is None


@pytest.mark.parametrize("weight", ["heavy", None, [1], 10**400])
def test_weights_that_are_no_numbers(weight: object) -> None:
    graph = nx.Graph()
    graph.add_edge(0, 1, weight=weight)
    graph.add_edge(1, 2, weight=1)
    if weight is None:
        assert Network.from_networkx(graph).edge_weights is None
    else:
        with pytest.raises(InputError, match="the edge attribute 'weight' is not always a number"):
            Network.from_networkx(graph)


@settings(deadline=None, max_examples=40)
@given(st.integers(0, 2**30), st.booleans(), st.booleans())
def test_networkx_returns_the_same_network(seed: int, directed: bool, weighted: bool) -> None:
    rng = np.random.default_rng(seed)
    graph = nx.gnp_random_graph(6, 0.4, seed=seed, directed=directed)
    graph = nx.relabel_nodes(graph, dict(enumerate("fbcdea")))
    nx.set_node_attributes(graph, {node: float(rng.random()) for node in "ace"}, "opinion")
    if weighted:
        nx.set_edge_attributes(graph, {edge: float(rng.random()) + 0.1 for edge in graph.edges}, "weight")
    network = Network.from_networkx(graph)
    again = Network.from_networkx(network.to_networkx())
    assert again == network
    assert again.digest == network.digest
    assert pickle.loads(pickle.dumps(network)).digest == network.digest
    restored = nx.relabel_nodes(network.to_networkx(), dict(enumerate(network.node_labels)))
    assert restored.is_directed() == directed
    assert nx.utils.edges_equal(restored.edges(data=True), graph.edges(data=True), directed=directed)
    assert dict(restored.nodes(data="opinion")) == dict(graph.nodes(data="opinion"))


@pytest.mark.parametrize("kind", [nx.Graph, nx.DiGraph])
@pytest.mark.parametrize("weights", [(2, 0.5), (1, 1), (None, 3)])
def test_the_round_trip_keeps_names_and_all_attributes(
    kind: type[nx.Graph], weights: tuple[Any, Any]
) -> None:
    graph = kind(name="club", founded=1999)
    graph.add_node("Ada", opinion=0.5, pos=(0.0, 1.0))
    graph.add_node(7, pos=(1.0, 1.0))
    graph.add_node((0, 1), pos=(1.0, 0.0), **{"label": "pair"})
    graph.add_edge("Ada", 7, since=2001, **({} if weights[0] is None else {"weight": weights[0]}))
    graph.add_edge((0, 1), "Ada", kind="friend", weight=weights[1])
    if graph.is_directed():
        graph.add_edge(7, "Ada", since=2002, weight=4)
    restored = Network.from_networkx(graph).to_networkx()
    assert type(restored) is kind
    assert restored.graph == graph.graph
    assert list(restored) == list(graph)
    for node, data in graph.nodes(data=True):
        assert restored.nodes[node] == {"label": str(node), **data}
    assert {*restored.edges} == {*graph.edges}
    for source, target, data in graph.edges(data=True):
        assert restored.edges[source, target] == {**({"weight": 1} if weights[0] is None else {}), **data}


def links(network: Network) -> set[tuple[Any, ...]]:
    """Return the ends and the attribute `why` of all links."""
    return {*network.to_networkx().edges(data="why")}


def test_changed_networks_keep_names_and_attributes() -> None:
    graph = nx.DiGraph([("d", "e"), *((u, v, {"why": f"{u}{v}"}) for u, v in ("ab", "ba", "bc"))])
    network = Network.from_networkx(graph)
    there = {("a", "b", "ab"), ("b", "a", "ba"), ("b", "c", "bc")}
    assert links(network) == {*there, ("d", "e", None)}
    assert links(network.reversed) == {*((v, u, why) for u, v, why in there), ("e", "d", None)}
    assert links(network.giant_component()) == there
    assert links(network.undirected()) == {("a", "b", "ab"), ("b", "c", "bc"), ("d", "e", None)}
    assert links(with_names(network, "edcba", "case")) == links(network)
    assert {*network.to_networkx(ids=True).edges} == {(0, 1), (2, 3), (3, 2), (3, 4)}


def test_parallel_links_and_chosen_weights() -> None:
    graph = nx.MultiGraph(name="calls")
    graph.add_edges_from(
        [("a", "b", {"day": 1, "weight": 2}), ("a", "b", {"day": 2, "weight": 3}), ("b", "b", {})]
    )
    network = Network.from_networkx(graph)
    assert network.notes == (
        "edge attributes not used: day",
        "1 self-loop dropped",
        "1 parallel edge merged",
    )
    assert network.to_networkx().edges["a", "b"] == {"day": 1, "weight": 5}
    assert Network.from_networkx(graph, weight=None).to_networkx().edges["a", "b"] == {"day": 1}
    assert Network.from_networkx(graph, weight="day").to_networkx().edges["a", "b"] == {"day": 1, "weight": 3}


def test_networks_from_other_sources_have_numbers_as_nodes() -> None:
    families = network("florentine-families").to_networkx()
    assert list(families) == list(range(15))
    assert families.nodes[0]["label"] == "Acciaiuoli"


# matrices


@pytest.mark.parametrize("form", [np.array, csr_array, coo_array])
def test_a_matrix_is_its_network(form: type) -> None:
    network = Network.from_adjacency(form([[3.0, 2, 0], [2, 0, 1], [0, 1, 0]]))
    assert network.notes == ("1 self-loop dropped",)
    assert network.edge_list[2].tolist() == [2, 1]
    assert Network.from_adjacency(form(np.ones((4, 4), dtype=bool))).m == 6


def test_rounding_is_not_asymmetry() -> None:
    assert Network.from_adjacency(np.array([[0, 0.1 + 0.2], [0.3, 0]])).m == 1


@pytest.mark.parametrize(
    ("matrix", "told"),
    [
        (np.zeros((2, 3)), r"must be square, but this array has the shape \(2, 3\)"),
        (np.zeros(4), r"has the shape \(4,\)"),
        (np.array([[0, 1], [2, 0]]), r"entry \(1, 0\) is 1 more than the entry across .* \(A \+ A.T\) / 2"),
        (csr_array([[0, 1.0], [0, 0]]), r"entry \(0, 1\) is 1 more than"),
        (np.array([[0, np.nan], [np.nan, 0]]), r"entry \(0, 1\) is nan; use finite numbers >= 0"),
        (np.array([[0, np.inf], [np.inf, 0]]), "is inf"),
        (np.array([[0, -1], [-1, 0]]), "is -1; use finite numbers >= 0"),
        (np.array([["a", "b"], ["c", "d"]]), "must have real numbers, not <U1"),
        (np.ones((2, 2), dtype=complex), "must have real numbers, not complex128"),
        (coo_array((10**9, 10**9)), r"1e\+09 nodes exceed the limit"),
    ],
)
def test_bad_matrices(matrix: object, told: str) -> None:
    with pytest.raises(InputError, match=told):
        Network.from_adjacency(matrix)


def test_a_matrix_needs_directed_if_it_is_not_symmetric() -> None:
    matrix = np.array([[0.0, 2, 0], [0, 0, 1], [0, 0, 5]])
    with pytest.raises(InputError, match=r"use a symmetric matrix.* or directed=True"):
        Network.from_adjacency(matrix)
    network = Network.from_adjacency(matrix, directed=True)
    assert network.notes == ("1 self-loop dropped",)
    assert network.adjacency.toarray().tolist() == [[0, 2, 0], [0, 0, 1], [0, 0, 0]]


GRAPHML = """<graphml xmlns="http://graphml.graphdrawing.org/xmlns">
<key id="w" for="edge" attr.name="NAME" attr.type="double"><default>2.5</default></key>
<graph edgedefault="undirected"><node id="a"/><node id="b"/><node id="c"/>
<edge source="a" target="b"/><edge source="b" target="c"><data key="w">4</data></edge>MORE</graph></graphml>"""
GEXF = """<gexf xmlns="http://www.gexf.net/1.2draft" version="1.2"><graph defaultedgetype="undirected">
<attributes class="edge"><attribute id="w" title="NAME" type="double"><default>2.5</default></attribute></attributes>
<nodes><node id="a"/><node id="b"/><node id="c"/></nodes><edges><edge source="a" target="b"/>
<edge source="b" target="c"><attvalues><attvalue for="w" value="4"/></attvalues></edge>MORE</edges></graph></gexf>"""


@pytest.mark.parametrize(
    ("text", "read_graph"), [(GRAPHML, nx.read_graphml), (GEXF, nx.read_gexf)], ids=["graphml", "gexf"]
)
@pytest.mark.parametrize("weight", ["weight", "trust"])
@pytest.mark.parametrize(
    ("more", "expected"),
    [("", [2.5, 4]), ('<edge source="c" target="b"/>', [2.5, 6.5])],
    ids=["simple", "parallel"],
)
def test_the_default_weight_of_a_graph_applies(tmp_path, text, read_graph, weight, more, expected) -> None:
    file = tmp_path / "ties.xml"
    file.write_text(text.replace("NAME", weight).replace("MORE", more))
    network = Network.from_networkx(read_graph(file), weight=weight)
    assert network.edge_list[2].tolist() == read(str(file), weight=weight).edge_list[2].tolist() == expected
    assert "default" not in network.summary


@pytest.mark.parametrize(("weight", "expected"), [("weight", [2.5, 2.5]), (None, [1, 1]), ("trust", [1, 1])])
def test_a_default_weight_does_not_change_a_network_that_returns_from_networkx(weight, expected) -> None:
    graph = nx.Graph([(0, 1), (1, 2)], edge_default={"weight": 2.5})
    network = Network.from_networkx(graph, weight=weight)
    assert network.edge_list[2].tolist() == expected
    assert Network.from_networkx(network.to_networkx()).edge_list[2].tolist() == expected
    assert graph.graph["edge_default"] == {"weight": 2.5}


def test_a_default_weight_must_be_a_number() -> None:
    with pytest.raises(InputError, match="'weight' is not always a number; correct it, or use weight=None"):
        Network.from_networkx(nx.Graph([(0, 1)], edge_default={"weight": "strong"}))


@pytest.mark.parametrize(
    ("defaults", "weight", "notes"),
    [
        ({"weight": 2.5}, None, ()),
        ({"weight": "1.0"}, "weight", ()),
        ("undirected", "weight", ()),
        ({"value": 2.5}, "weight", ("edge attributes not used: value",)),
    ],
)
def test_other_defaults_are_no_lost_weights(defaults, weight, notes) -> None:
    assert Network.from_networkx(nx.Graph([(0, 1)], edge_default=defaults), weight=weight).notes == notes
