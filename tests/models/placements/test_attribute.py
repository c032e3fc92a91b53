import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import sweep
from accord.core.errors import InputError
from accord.models import Averaging

pytestmark = pytest.mark.quick

FRIENDS = nx.complete_graph(5)


@pytest.mark.parametrize(
    "marks", [(False, True), (0, 1), ("no", "yes"), ("false", "True"), ("honest", "traitor")]
)
def test_marked_nodes_are_traitors(marks: tuple[object, object]) -> None:
    nx.set_node_attributes(FRIENDS, {node: marks[node in (1, 3)] for node in FRIENDS}, "traitor")
    model = Averaging(network=FRIENDS, traitors=2, placement="attribute(name=traitor)")
    assert model.traitors.tolist() == [1, 3]
    with pytest.raises(InputError, match="marks 2 nodes of given; mark more nodes, or use traitors=2"):
        Averaging(network=FRIENDS, traitors=3, placement="attribute")


@pytest.mark.parametrize("missing", [np.nan, np.float32("nan"), pd.NA])
def test_a_missing_value_marks_nobody(missing):
    graph = nx.complete_graph(5)
    nx.set_node_attributes(graph, {node: 1 if node == 3 else missing for node in graph}, "traitor")
    assert Averaging(network=graph, traitors=1, placement="attribute").traitors.tolist() == [3]
    result = sweep("averaging", network=graph, traitors=1, placement="attribute", max_steps=1)
    assert result.replay(0).traitors.tolist() == [3]
