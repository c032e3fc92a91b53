import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models import Averaging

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
