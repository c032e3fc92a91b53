"""The lists of neighbours, which `rewire` changes."""

import pickle

import accord
import pytest

pytestmark = pytest.mark.quick


def list_neighbours(town):
    return [[other.node for other in agent.neighbours] for agent in town.at]


def test_rewire_changes_both_sides_of_a_link():
    town = accord.Society(network="path(n=4)", rng=1)
    town.rewire(town.at[1], town.at[2], None)
    assert list_neighbours(town) == [[1], [0], [3], [2]]
    town.rewire(town.at[0], town.at[1], town.at[3])
    assert list_neighbours(town) == [[3], [], [3], [2, 0]]


@pytest.mark.parametrize(("order", "nodes"), [(iter, [1, 2, 3, 4]), (reversed, [4, 3, 2, 1])])
def test_a_loop_sees_the_neighbours_at_its_start(order, nodes):
    town = pickle.loads(pickle.dumps(accord.Society(network="complete(n=5)", rng=1)))
    auditor = town.at[0]
    neighbours = auditor.neighbours
    seen = []
    for other in order(neighbours):
        seen.append(other.node)
        town.rewire(auditor, neighbours[0], None)
    assert seen == nodes
    assert auditor.neighbours is neighbours
    assert neighbours == []


def test_links_accepts_neighbours_that_the_user_has_turned_into_a_set():
    town = accord.Society(network="path(n=3)", rng=1)
    town.at[1].neighbours = set(town.at[1].neighbours)
    assert [(one.node, other.node) for one, other in town.links()] == [(0, 1), (1, 2)]


def test_printing_an_agent_does_not_walk_through_the_network():
    town = accord.Society(network="ring(n=5)", rng=1)
    assert repr(town.at[0].neighbours) == "[<Agent id=1>, <Agent id=4>]"
    assert "id=2" not in repr(town.at[0])


def test_meetings_reach_every_neighbour():
    # each of the six pairs has a chance of at least 1/12, so 300 draws miss one with a probability below 1e-10
    town = accord.Society(network="star(n=4)", rng=1)
    pairs = {(one.node, other.node) for one, other in town.meetings(300)}
    assert pairs == {(0, 1), (0, 2), (0, 3), (1, 0), (2, 0), (3, 0)}
