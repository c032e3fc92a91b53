"""Nodes with equal names are told apart by their positions."""

import networkx as nx
import pytest
from accord import models, sweep
from accord.core.errors import SettingWarning

NAMES = ["lee", "bob", "lee", "dee", "lee"]


def build_bow_tie(names):
    """Return two triangles that share node 2."""
    graph = nx.Graph([(0, 1), (1, 2), (2, 0), (2, 3), (3, 4), (4, 2)])
    nx.set_node_attributes(graph, dict(enumerate(names)), "label")
    return graph


def list_traitors(model, **settings):
    settings = {"traitors": 1, "placement": "highest-degree", **settings}
    result = sweep(model, network=build_bow_tie(NAMES), replicates=2, seed=1, **settings)
    return result.to_pandas("nodes").query("is_traitor")["party"].tolist()


@pytest.mark.parametrize("model", ["price-ledger", "exchange"])  # with the columns `role` and `traitor`
def test_the_table_of_nodes_uses_the_recorded_roles(model):
    assert list_traitors(model, record=["parties"], max_steps=2) == [2, 2]


def test_without_recorded_roles_the_table_warns_once():
    with pytest.warns(SettingWarning, match="several nodes have the name 'lee'.*record=") as caught:
        assert list_traitors("price-ledger") == [0, 2, 4] * 2
    assert len(caught) == 1


def test_namesakes_of_honest_nodes_need_no_warning():
    assert list_traitors("price-ledger", placement="given(nodes=[dee])") == [3, 3]


@pytest.mark.heavy_except("1-names0")
@pytest.mark.parametrize("names", [NAMES, [2, 1, 2, 3, 2]])
@pytest.mark.parametrize("traitors", [1, 2])
def test_the_worst_placement_does_not_depend_on_names(names, traitors):
    settings = {"traitors": traitors, "placement": "worst", "conduct": "silent", "rng": 1}
    expected = models.Exchange(network=build_bow_tie("abcde"), **settings).traitors
    assert 4 in expected  # the last of the namesakes
    assert models.Exchange(network=build_bow_tie(names), **settings).traitors.tolist() == expected.tolist()
