"""The advice for a networkx graph in several pieces works as typed."""

import networkx as nx
import pytest
from accord import InputError, sweep


def test_each_refusal_names_the_factor_that_works():
    graph = nx.cycle_graph(5)
    graph.add_node(5)
    for attempt in ({}, {"connected": "giant"}):
        with pytest.raises(InputError, match=r"network\.connected=.giant"):
            sweep("averaging", attempt, network=graph)
    assert sweep("averaging", {"network.connected": "giant"}, network=graph).runs["nodes"].tolist() == [5]
