"""The environment of markets."""

from functools import partial
from typing import Any

import accord
import numpy as np
import pytest
from accord.agents import InputError
from accord.agents.market.traders.truthful import Truthful
from accord.models.market.supply_demand import Schedules

checks = pytest.importorskip("pettingzoo.test")
BIDDERS = Schedules(values=((8,), (5,)), costs=((1,),), low=0, high=10)
make = partial(
    accord.environment,
    "market",
    valuation=BIDDERS,
    institution="second-price",
    trader="zero-intelligence",
    tick=1,
    periods=2,
)


@pytest.mark.parametrize(
    "market",
    [
        {},
        {"valuation": "private-values", "institution": "all-pay", "tick": 0.1, "max_steps": 1},
        {"valuation": "gode-sunder", "institution": "call-auction", "traitors": 2},
    ],
)
def test_it_passes_the_checks_of_pettingzoo(market: dict[str, Any]) -> None:
    checks.parallel_api_test(make(seats=[0, 1], **market))
    checks.parallel_seed_test(partial(make, seats=[0, 1], **market))


def test_an_episode_worked_out_by_hand() -> None:
    env = make(trader="truthful")
    assert env.reset(seed=1)[0]["party_0"].tolist() == [0, 1, 0, 0, 1, 8]
    seen, rewards, ended, *_ = env.step({"party_0": 7})  # the bid 6 wins, and pays 5
    assert (seen["party_0"].tolist(), rewards, ended) == (
        [0.5, 1, 1, 5, 1, 8],
        {"party_0": 3},
        {"party_0": False},
    )
    assert env.step({"party_0": 0})[1:4] == ({"party_0": 0}, {"party_0": True}, {"party_0": False})
    with pytest.raises(InputError, match="reset"):
        env.step({"party_0": 0})


def test_other_seats_keep_their_conduct() -> None:
    env = make(trader="truthful", traitors=1, conduct="breach", escrow=False)
    env.reset(seed=1)
    assert env.step({"party_0": 7})[1] == {"party_0": -5}


class Drawing(Truthful):
    def period_begins(self, period: int) -> None:
        np.random.random()  # noqa: NPY002


def test_the_global_numbers_stay_those_of_the_caller() -> None:
    env, own = make(trader=Drawing()), np.random.RandomState(4)
    np.random.seed(4)  # noqa: NPY002
    env.reset(seed=1)
    while env.agents:
        assert np.random.random() == own.random()  # noqa: NPY002
        env.step({"party_0": 1})


@pytest.mark.parametrize("actions", [{}, {"party_0": 12}, {"party_0": 1.5}, {"party_0": [1, 2]}, 3])
def test_invalid_actions_are_refused(actions: Any) -> None:
    env = make()
    env.reset()
    with pytest.raises(InputError, match="action"):
        env.step(actions)


def test_open_institutions_are_refused() -> None:
    with pytest.raises(InputError, match="use institution=first-price"):
        make(institution="english")
