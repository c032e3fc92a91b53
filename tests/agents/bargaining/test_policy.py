"""The observations and actions of policies."""

from typing import Any

import numpy as np
import pytest
from accord.agents import InputError, Integer, Profile, Space
from accord.agents.bargaining import Answer, View
from accord.agents.bargaining.policy import Policy, act_of, observation_of

pytestmark = pytest.mark.quick

VIEW = View(Space([Integer("x", 0, 4)]), Profile([-9, 1, 2, 4, 6], reservation=2), round=5, deadline=20)


def test_observations_are_the_time_and_two_shares() -> None:
    assert observation_of(VIEW, None).tolist() == [0.25, 0, 1]
    assert observation_of(VIEW._replace(mine=[4, 3]), 1).tolist() == [0.25, -0.25, 0.5]
    assert observation_of(VIEW, 0)[1] == -1


def test_actions_accept_or_ask_for_a_share() -> None:
    assert [act_of(VIEW, 1, action) for action in (0, 1, 2, 6, np.int64(7), 11)] == [
        Answer.ACCEPT,
        2,
        3,
        3,
        4,
        4,
    ]
    assert act_of(VIEW, None, 0) == 4


@pytest.mark.parametrize("action", [-1, 12, 0.5, None, True])
def test_other_actions_are_refused(action: Any) -> None:
    with pytest.raises(InputError, match="use 0 to accept"):
        act_of(VIEW, 1, action)


def test_each_action_asks_for_one_more_tenth_of_the_gain() -> None:
    view = VIEW._replace(profile=Profile(np.arange(34) / 100, reservation=0.03), mine=[33, 30, 9])
    assert [act_of(view, None, np.array([action])) for action in range(12)] == [33, *range(3, 34, 3)]
    assert observation_of(view, 18) == pytest.approx([0.25, 0.5, 0.2])


def test_shares_are_at_least_minus_one_even_if_the_party_cannot_gain() -> None:
    view = VIEW._replace(profile=Profile([5.9, 6], reservation=6), mine=[0])
    assert observation_of(view, 1).tolist() == [0.25, 0, -1]


def test_a_policy_decides_alone() -> None:
    class Content(Policy):
        def action(self, observation: Any) -> int:
            return 0 if observation[1] >= 0.5 else 11

    assert [Content().respond(VIEW, offer) for offer in (2, 3)] == [4, Answer.ACCEPT]
    with pytest.raises(InputError, match="omit accept"):
        Content(accept="time")
