import networkx as nx
import pytest
from accord.core.errors import InputError
from accord.models import Exchange

PAIR = nx.path_graph(2)
nx.set_node_attributes(PAIR, {0: 3, 1: 1}, "apples")
nx.set_node_attributes(PAIR, {0: 1, 1: 4}, "pears")
nx.set_node_attributes(PAIR, {0: 1, 1: -4}, "debts")


def test_each_good_has_an_attribute() -> None:
    model = Exchange(network=PAIR, endowment="attribute(name=[apples, pears])", rng=1)
    assert model.holdings.tolist() == [[3, 1], [1, 4]]


def test_bad_amounts() -> None:
    with pytest.raises(InputError, match="the attribute 'debts' of node 1 is -4; use amounts of at least 0"):
        Exchange(network=PAIR, endowment="attribute(name=debts)", exchange="coin")
    with pytest.raises(
        InputError, match="the number of amounts for a party is 1, but the number of goods is 2"
    ):
        Exchange(network=PAIR, endowment="attribute(name=apples)")
