"""Imitation with given random numbers."""

from array import array
from collections import UserDict, UserList, deque, namedtuple

import numpy as np
import pandas as pd
import pytest
from accord import InputError, Society
from accord.models.society.imitation import imitate_neighbours

pytestmark = pytest.mark.quick


def build_star(gains):
    star = Society(network="star(n=4)", rng=1)
    for agent, gain in zip(star.at, gains, strict=True):
        agent.gain, agent.trait = gain, agent.node
    return star


@pytest.mark.parametrize(
    ("rule", "gains", "strength", "luck", "copied"),
    [
        ("proportional", [0, 0, 0, 0], 1, 0.3, 1),
        ("proportional", [0, 0.1, 0.6, 0.1], 1, 0.2, 2),
        ("death-birth", [0, 1, 9, 2], 0, 0.7, 3),
        ("death-birth", [0, 1, 9000, 2], 1, 0.7, 2),
        ("best", [1, 5, 2, 5], 1, 0.49, 1),
        ("best", [1, 5, 2, 5], 1, 0.51, 3),
        ("best", [5, 1, 5, 2], 1, 0.9, 0),
    ],
)
def test_the_hub_copies_a_known_agent(rule, gains, strength, luck, copied):
    hub = build_star(gains).at[0]
    imitate_neighbours([hub], ["trait"], "gain", rule, strength, iter([0.0, luck]).__next__)
    assert hub.trait == copied


@pytest.mark.parametrize(("luck", "copied"), [(0.26, 0), (0.28, 1)])
def test_by_default_a_lead_of_one_is_copied_in_73_per_cent(luck, copied):
    star = build_star([2, 3, 0, 0])
    star.random.random = lambda: luck
    star.imitate("trait", by="gain", rule="fermi", agents=star.at[:1])
    assert star.agents.get("trait") == [copied, 1, 2, 3]


def test_containers_are_copied_and_other_objects_are_shared():
    star = build_star([0, 1, 0, 0])
    original = star.at[1].trait = ({3}, deque([4]), np.array([5]), [6], object())
    star.imitate("trait", by="gain", rule="best")
    assert star.at[0].trait == original
    assert [new is old for new, old in zip(star.at[0].trait, original, strict=True)] == [False] * 4 + [True]
    assert star.at[1].trait is original


def test_a_negative_strength_is_refused():
    with pytest.raises(InputError, match="at least 0"):
        build_star([0] * 4).imitate("trait", by="gain", rule="fermi", strength=-0.5)


@pytest.mark.parametrize("trait", [pd.Series([1]), pd.DataFrame([1]), bytearray([1]), array("b", [1])])
def test_an_imitator_cannot_change_the_table_or_array_of_its_role_model(trait):
    star = build_star([0, 1, 0, 0])
    star.at[1].trait = trait
    star.imitate("trait", by="gain", rule="best")
    star.at[0].trait[0] += 1
    assert [np.ravel(agent.trait).tolist() for agent in star.at[:2]] == [[2], [1]]


@pytest.mark.parametrize(
    "trait", [deque([[1]]), UserList([[1]]), UserDict({0: [1]}), namedtuple("Plan", "moves")([1])]
)
def test_a_list_inside_another_container_is_copied(trait):
    star = build_star([0, 1, 0, 0])
    star.at[1].trait = trait
    star.imitate("trait", by="gain", rule="best")
    star.at[0].trait[0].append(2)
    assert [agent.trait[0] for agent in star.at[:2]] == [[1, 2], [1]]
    assert type(star.at[0].trait) is type(trait)
