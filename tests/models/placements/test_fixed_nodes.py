"""The placements whose nodes are known before a run."""

import networkx as nx
import pytest
from accord.models import Averaging
from accord.models.placements import placements

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("placement", "nodes"),
    [
        ("first", [0, 1]),
        ("last", [3, 4]),
        ("given(nodes=[4, 2, 0])", [2, 4]),
        ("attribute", [1, 3]),
        ("random", None),
        ("among(true, attribute=traitor)", None),
    ],
)
def test_only_a_placement_without_chance_has_fixed_nodes(placement, nodes):
    graph = nx.complete_graph(5)
    nx.set_node_attributes(graph, {node: node in (1, 3) for node in graph}, "traitor")
    fixed = placements.choose(placement).fixed(Averaging(network=graph).network, 2)
    assert (fixed and sorted(fixed)) == nodes
