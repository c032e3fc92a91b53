"""In `price-ledger`, proofs and signed votes arrive after the shortest paths that networkx finds."""

from math import ceil, inf
from random import Random

import networkx as nx
import pytest
from accord.models import PriceLedger

from .graphs import draw_connected_graph

WITNESSES = [1, 2, 3]
LISTENERS = range(4, 10)


def find_arrival_times(graph, needed_votes):
    """Return the round in which each listener has heard enough witnesses, if the traitor 0 forwards nothing."""
    honest = graph.subgraph([*WITNESSES, *LISTENERS])
    distances = dict(
        nx.all_pairs_dijkstra_path_length(honest, weight=lambda _, __, link: ceil(link["weight"]))
    )

    arrivals = {}
    for node in LISTENERS:
        times = sorted(distances[witness].get(node, inf) for witness in WITNESSES)
        arrivals[node] = times[needed_votes - 1]
    return arrivals


@pytest.mark.parametrize("directed", [False, True])
@pytest.mark.parametrize(
    ("mechanism", "needed_votes"), [("merkle", 1), ("signed-quorum", 2), ("signed-median", 3)]
)
def test_delayed_prices_arrive_after_the_shortest_paths(mechanism, needed_votes, directed):
    for seed in range(10):
        random = Random(seed)
        graph = draw_connected_graph(random, 10, directed)
        nx.set_edge_attributes(graph, {link: random.uniform(0.2, 5) for link in graph.edges}, "weight")
        arrivals = find_arrival_times(graph, needed_votes)
        model = PriceLedger(
            network=graph,
            mechanism=mechanism,
            witnesses=WITNESSES,
            pairs=1,
            channel="link-delay",
            lies_use_channel=False,
            head_start=False,
            traitors=1,
            conduct="forging",
            placement="first",
            rng=seed,
        )

        for now in range(50):
            if model.running:
                model.step()
            expected = [model.prices[0] if arrivals[node] <= now else None for node in LISTENERS]
            assert [model.ledger(node)[0] for node in LISTENERS] == expected
