"""The placement `cut` takes a smallest vertex cut, as networkx confirms."""

from itertools import permutations

import networkx as nx
import numpy as np
import pytest
from accord.models import Averaging, Generals, PriceLedger
from accord.models.networks import network, vertex_cuts
from accord.models.networks.route_search import RouteSearch
from accord.models.networks.vertex_cuts import find_smallest_cuts
from accord.models.placements.cut import Cut

pytestmark = pytest.mark.quick


def draw_graph(seed, directed):
    """Two dense groups with few links between them, so that a cut is often smaller than any neighbourhood."""
    return nx.random_partition_graph([4, 6], 0.9, 0.1 + 0.1 * (seed % 4), seed=seed, directed=directed)


def place(placement, graph, traitors, seed=0):
    return placement.candidates(network(graph, connected="any"), traitors, np.random.default_rng(seed))[
        0
    ].tolist()


@pytest.mark.slow
@pytest.mark.parametrize("directed", [False, True])
@pytest.mark.parametrize("seed", range(12))
def test_cuts_between_any_two_nodes_are_smallest(seed, directed):
    graph = draw_graph(seed, directed)
    pairs = [pair for pair in permutations(graph, 2) if not graph.has_edge(*pair)]
    size = min(nx.node_connectivity(graph, *pair) for pair in pairs)
    cuts = find_smallest_cuts(network(graph, connected="any"))
    assert {len(cut.nodes) for cut in cuts} == {size}
    for nodes, (one, other) in cuts:
        rest = nx.restricted_view(graph, nodes, [])
        assert not (nx.has_path(rest, one, other) and nx.has_path(rest, other, one))


@pytest.mark.parametrize("directed", [False, True])
@pytest.mark.parametrize("seed", range(12))
def test_the_fewest_traitors_cut_somebody_off_from_the_witnesses(seed, directed):
    graph, witnesses = draw_graph(seed, directed), [3, 5, 6, 7, 9][seed % 3 :]
    informed = nx.DiGraph(graph)
    informed.add_edges_from(("truth", witness) for witness in witnesses)
    size = min(nx.node_connectivity(informed, "truth", node) for node in graph if node not in witnesses)
    for traitors in (size, 9):  # further traitors spare the victim
        rest = nx.restricted_view(informed, place(Cut().with_witnesses(witnesses), graph, traitors, seed), [])
        assert len(nx.descendants(rest, "truth")) < 10 - traitors


def test_the_sender_stays_honest_unless_it_is_the_only_affordable_cut():
    graph = nx.Graph([(0, 1), (0, 2), (1, 3), (2, 3), (0, 4), (0, 5), (4, 5)])
    assert place(Cut().with_sender(0), graph, 1) == [0]
    assert sorted(place(Cut().with_sender(0), graph, 4)) == [1, 2, 4, 5]
    assert place(Cut().with_sender(0), nx.star_graph(5), 1) == [0]
    for placement in ("cut", "spare-witnesses(of=cut)"):
        model = Generals(network=graph, protocol="dolev-strong", traitors=2, placement=placement)
        assert model.traitors.tolist() == [1, 2]


def test_only_witnesses_cut_a_complete_network():
    model = PriceLedger(network="complete(n=9)", witnesses=[2, 7], traitors=2, placement="cut")
    assert model.traitors.tolist() == [2, 7]
    assert sorted(place(Cut().with_sender(0), nx.complete_graph(5), 4)) == [1, 2, 3, 4]


def test_a_further_traitor_moves_no_other():
    graph = draw_graph(3, directed=False)
    assert [place(Cut(), graph, count) for count in range(9)] == [
        place(Cut(), graph, 9)[:n] for n in range(9)
    ]


def test_replicates_draw_different_cuts_from_one_search(monkeypatch):
    graph = nx.path_graph(9)
    place(Cut(), graph, 1)
    monkeypatch.delattr(vertex_cuts, "RouteSearch")
    nodes = {place(Cut(), graph, 1, seed)[0] for seed in range(20)}
    assert len(nodes) > 1
    assert nodes <= set(range(1, 8))


@pytest.mark.parametrize("seed", range(4))
def test_each_replicate_cuts_its_own_network(seed):
    model = Averaging(network="barabasi-albert(n=30, m=1)", traitors=1, placement="cut", rng=seed)
    assert model.network.degrees[model.traitors[0]] > 1  # an inner node of a tree


def test_short_routes_do_not_change_the_cuts(monkeypatch):
    def list_cuts(graph):
        search = RouteSearch([frozenset(graph[node]) for node in range(10)])
        return [*search.find_cuts(sources=[0, 2, 5, 7, 8], targets=[9, 1, 4, 3, 6], most=5)]

    graphs = [draw_graph(seed, directed) for seed in range(12) for directed in (False, True)]
    fast = [list_cuts(graph) for graph in graphs]
    monkeypatch.setattr(RouteSearch, "_match_short_routes", lambda *_: {})
    assert fast == [list_cuts(graph) for graph in graphs]
    assert all(fast)
