"""The routes of a relay against those of networkx, and Raft on a grid of 90 servers."""

from collections.abc import Iterator
from time import process_time

import networkx as nx
from accord.models import Servers
from accord.models.networks.route_search import RouteSearch
from networkx.algorithms.connectivity import build_auxiliary_node_connectivity
from networkx.algorithms.flow import build_residual_network

from ._timing import fastest


def measure() -> Iterator[str]:
    graph = nx.convert_node_labels_to_integers(nx.grid_2d_graph(9, 10))
    pairs = list(nx.non_edges(graph))
    search = RouteSearch([frozenset(graph[node]) for node in graph])
    split = build_auxiliary_node_connectivity(graph)
    shared = {"auxiliary": split, "residual": build_residual_network(split, "capacity")}
    own, peer = fastest(
        2,
        lambda: [search.find_routes(origin, target, 4) for origin, target in pairs],
        lambda: [list(nx.node_disjoint_paths(graph, *pair, **shared)) for pair in pairs],
    )
    yield f"all routes of a grid of 90: {peer / own:.1f} times as fast as the {peer:.1f} s of networkx"

    for seed in (1, 2, 3):
        start = process_time()
        model = Servers(network="grid(n=90)", relay=True, rng=seed).run()
        yield f"Raft, seed {seed}: {model.outcome()['ended']} after {model.clock} steps, {process_time() - start:.1f} s"
