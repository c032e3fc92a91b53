import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.networks.attributes import name_in, numbers, values

GRAPH = nx.path_graph(["Ada", "Bob"])
nx.set_node_attributes(GRAPH, {"Ada": "0.5", "Bob": 2}, "opinion")
nx.set_node_attributes(GRAPH, {"Ada": "no", "Bob": float("inf")}, "mood")
nx.set_node_attributes(GRAPH, {"Ada": 1}, "age")


def test_values_are_in_the_order_of_the_nodes() -> None:
    assert values(network(GRAPH), "opinion") == ("0.5", 2)
    assert numbers(network(GRAPH), "opinion").tolist() == [0.5, 2]


@pytest.mark.parametrize(
    ("attribute", "told"),
    [
        ("opinions", "unknown node attribute of given 'opinions'; did you mean 'opinion'"),
        ("mood", "the attribute 'mood' of node Ada is 'no'; use a finite number"),
        ("age", "node Bob has no value for the attribute 'age'"),
    ],
)
def test_bad_attributes(attribute: str, told: str) -> None:
    with pytest.raises(InputError, match=told):
        numbers(network(GRAPH), attribute)


def test_a_network_without_attributes() -> None:
    with pytest.raises(InputError, match="the nodes have no attributes"):
        values(network("petersen"), "opinion")


def test_both_ways_to_write_the_name() -> None:
    assert name_in("attribute(name=role)") == name_in("attribute(role)") == name_in("role") == "role"
