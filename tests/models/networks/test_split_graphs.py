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


@pytest.mark.parametrize("wrapper", ["shuffled", "failing", "delayed"])
def test_the_advice_reaches_a_graph_inside_a_wrapper(wrapper):
    network = {"name": wrapper, "of": nx.disjoint_union(nx.path_graph(5), nx.path_graph(3))}
    result = sweep("averaging", {"network": [network], "network.connected": ["giant", "any"]}, max_steps=2)
    assert result.runs["nodes"].tolist() == [5, 8]
    assert result.replay(0).network.n == 5


@pytest.mark.parametrize("model", ["optimisation", "biased-averaging"])
def test_a_model_that_needs_one_component_does_not_advise_to_keep_all(model):
    graph = nx.disjoint_union(nx.path_graph(5), nx.path_graph(3))
    with pytest.raises(InputError, match="to keep only this one") as refused:
        sweep(model, {"network.connected": "any"}, network=graph)
    assert "keep all" not in str(refused.value)
