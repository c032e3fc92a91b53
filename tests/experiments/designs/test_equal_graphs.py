"""Equal graphs share their control runs, even if one of them has cached its views."""

import networkx as nx
import pytest
from accord.experiments.designs.design import grid, paired


@pytest.fixture
def used():
    graph = nx.path_graph(4)
    assert len(graph.edges) == 3
    return graph


def test_equal_graphs_share_a_control_point(used):
    weighted = nx.path_graph(4)
    weighted[0][1]["weight"] = 2
    graphs = [used, nx.path_graph(4), nx.star_graph(3), weighted]
    design = paired({"network": graphs, "traitors": [1, 2, 1, 1]}, control={"traitors": 0})
    assert design.find_control_points(range(len(design))).tolist() == [4, 4, 5, 6, 4, 5, 6]


@pytest.mark.parametrize("make_design", [grid, paired])
def test_a_graph_that_equals_the_control_is_the_control(used, make_design):
    design = make_design({"network": [used, nx.star_graph(3)]}, control={"network": nx.path_graph(4)})
    assert design.find_control_points(range(len(design))).tolist() == [1, 1]
