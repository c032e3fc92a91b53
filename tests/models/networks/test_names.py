"""Parties and nodes are matched by name."""

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models.networks import network
from accord.models.networks.everybody import Everybody
from accord.models.networks.names import with_names

GRID = network([("gas", "coal", 2.0), ("coal", "hydro", 3.0)])
NAMES = ["hydro", "coal", "gas"]


def test_nodes_without_names_get_those_of_the_parties() -> None:
    named = with_names(network("path(n=3)"), NAMES, "case=a")
    assert named.labels == tuple(NAMES)
    assert named.neighbours(0).tolist() == [1]


def test_nodes_are_sorted_in_the_order_of_the_parties() -> None:
    named = with_names(GRID, NAMES, "case=a")
    assert named.labels == tuple(NAMES)
    assert named.adjacency.toarray().tolist() == [[0, 3, 0], [3, 0, 2], [0, 2, 0]]


def test_positions_move_with_their_nodes() -> None:
    lattice = network("grid(rows=2, columns=2)")
    there = with_names(lattice, "abcd", "case=a")
    back = with_names(there, "dacb", "case=a")
    assert there.positions is not None
    assert back.positions is not None
    assert np.array_equal(back.positions, there.positions[[3, 0, 2, 1]])


def test_a_complete_network_stays_without_a_list_of_links() -> None:
    everybody = Everybody(3, "all", ("gas", "coal", "hydro"))
    named = with_names(everybody, NAMES, "case=a")
    assert isinstance(named, Everybody)
    assert named.labels == tuple(NAMES)


def test_each_party_needs_a_node() -> None:
    with pytest.raises(InputError, match=r"has 4 nodes, but case=a names 3 parties; .*complete\(n=3\)"):
        with_names(network("path(n=4)"), NAMES, "case=a")


def test_parties_without_names_change_nothing() -> None:
    assert with_names(GRID, [], "case=a") is GRID


@pytest.mark.parametrize(
    ("names", "told"),
    [
        (
            ["hydro", "oil", "gas"],
            r"case=a and network=given .*\(oil only in case, coal only in network\); use the",
        ),
        (["hydro", "coal"], r"none only in case, gas only in network"),
        ([f"unit {number}" for number in range(12)], r"unit 9, \.\.\. only in case"),
    ],
)
def test_different_names_are_listed(names: list[str], told: str) -> None:
    with pytest.raises(InputError, match=told):
        with_names(GRID, names, "case=a")
