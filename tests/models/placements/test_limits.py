"""Placements with no traitors, with as many as fit, and with roles or ties."""

import numpy as np
import pytest
from accord import InputError
from accord.models.networks.network import Network
from accord.models.placements import placements
from accord.models.placements._ties import describe_ties
from accord.models.placements.named import Named

pytestmark = pytest.mark.quick

PATH = Network.from_edges(7, range(6), range(1, 7))
ROLES = ["seller", "buyer", "agent", "seller", "buyer", "seller", "tailor"]


def list_candidates(name, traitors):
    placement = placements.choose(name).with_witnesses([1, 4])
    return placement.candidates(PATH, traitors, np.random.default_rng(1)).tolist()


@pytest.mark.parametrize("name", ["random", "among(Clerk)", "spare-witnesses", "witnesses", "worst"])
def test_no_traitors_have_one_empty_candidate(name):
    assert placements.choose(name).candidates(PATH, 0, np.random.default_rng(1)).shape == (1, 0)


@pytest.mark.parametrize(
    ("name", "nodes", "advice"),
    [
        ("first(after=4)", [4, 5, 6], "after <= 3$"),
        ("first(after=0)", [*range(7)], "need more than the 7"),
        ("spare-witnesses(of=first)", [0, 2, 3, 5, 6], "leaves only 5"),
        ("given([5, 2])", [5, 2], "has only 2"),
    ],
)
def test_traitors_can_fill_all_places_but_no_more(name, nodes, advice):
    assert list_candidates(name, len(nodes)) == [nodes]
    with pytest.raises(InputError, match=advice):
        list_candidates(name, len(nodes) + 1)


@pytest.mark.parametrize("name", ["first(after=-1)", "worst(draws=0)", "worst(draws=10001)"])
def test_a_number_out_of_range_is_refused(name):
    with pytest.raises(InputError):
        placements.choose(name)


@pytest.mark.parametrize(
    ("name", "tried", "spares"),
    [
        ("random", 1, False),
        ("worst", 14, False),
        ("worst(draws=10000)", 10_004, False),
        ("worst(of=local)", 10, False),
        ("worst(draws=3, of=spare-witnesses(of=worst(draws=5)))", 19, True),
    ],
)
def test_nested_searches_multiply_their_trials(name, tried, spares):
    placement = placements.choose(name)
    assert (placement.tried, placement.spares_sender) == (tried, spares)


@pytest.mark.parametrize(("role", "nodes"), [("buyer", [1, 4]), ("seller", [0, 3, 5])])
def test_a_role_limits_the_traitors(role, nodes):
    placement, rng = placements.choose(role), np.random.default_rng(1)
    assert placement.draw_nodes(ROLES, len(nodes), rng).tolist() == nodes
    with pytest.raises(InputError, match=f"has only {len(nodes)}"):
        placement.draw_nodes(ROLES, 6, rng)
    with pytest.raises(InputError, match="no node of the network has the fixed role"):
        placement.draw_nodes(["agent", "tailor"], 1, rng)


def test_a_name_counts_before_a_role():
    assert Named(parties=("seller", "b"), honest=("d",)).among("abcdefg", ROLES).tolist() == [0, 1, 5]


@pytest.mark.parametrize("untied", [[1, 1], [1, 2, 1], [4] * 5, [1, 3, 2, 3, 1]])
def test_ties_must_decide_more_than_half_of_the_places_in_all_draws(untied):
    two_tied, three_tied = np.array([1, 1, 4, 1, 1]), np.array([2] * 5)
    assert not describe_ties(3, [np.array(untied), three_tied])
    assert describe_ties(3, [np.array(untied), three_tied, two_tied])
