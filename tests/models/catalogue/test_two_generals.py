"""Two generals: known runs by hand, and the probabilities of attacks."""

from itertools import product

import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import TwoGenerals


def test_each_message_deepens_the_shared_knowledge_by_one() -> None:
    model = TwoGenerals(rounds=4, loss=0, rng=1)
    seen = [model.levels.tolist()]
    while model.running:
        model.step()
        seen.append(model.levels.tolist())
    # general A knows its plan; each message tells the other general more than its sender knows
    assert seen == [[1, 0], [1, 2], [3, 2], [3, 4], [5, 4]]
    assert model.recorded().steps["depth"].tolist() == [0, 1, 2, 3, 4]
    assert model.outcome() == {"attackers": 2, "depth": 4, "key": 4, "messages": 4}
    assert not model.verdict.violated


@pytest.mark.parametrize("rounds", [1, 2, 5])
def test_without_its_last_message_a_handshake_ends_in_a_lonely_attack(rounds: int) -> None:
    model = TwoGenerals(rounds=rounds, loss=0, cut=1, rng=1).run()
    sender = (rounds - 1) % 2  # who has received everything, but cannot know that the last message was lost
    assert model.verdict["agreement"].witnesses == (sender,)
    assert model.verdict.violated == ("agreement",)
    assert model.verdict["validity"].vacuous


def test_a_lost_message_ends_a_handshake_but_not_the_exchange_of_a_key() -> None:
    lost_all = {"rounds": 5, "loss": 1, "copies": 3, "rng": 1}
    assert TwoGenerals(**lost_all).run().outcome()["messages"] == 3
    assert TwoGenerals(**lost_all, strategy="random-key").run().outcome()["messages"] == 30


def attackers(count: int, **settings: object) -> np.ndarray:
    runs = (TwoGenerals(rng=1, replicate=each, **settings).run() for each in range(count))
    found = np.bincount([run.outcome()["attackers"] for run in runs], minlength=3)
    return found / count


@pytest.mark.parametrize("rounds", [1, 3])
def test_the_worst_case_of_a_random_key_is_1_in_k(rounds: int) -> None:
    # every key is equally likely, and exactly one of them makes a general attack alone
    alone = {}
    for replicate in range(40):
        model = TwoGenerals(strategy="random-key", rounds=rounds, loss=0, cut=1, rng=1, replicate=replicate)
        alone[model.key] = model.run().outcome()["attackers"] == 1
    assert alone == {key: key == rounds for key in range(1, rounds + 1)}


def test_shares_of_attacks() -> None:
    # 200 runs; the standard errors are at most 0.035, so that correct code fails with a probability below 1e-4
    both, alone = 0.8**2, 0.2 * 0.8
    assert attackers(200, rounds=2, loss=0.2) == pytest.approx([1 - both - alone, alone, both], abs=0.14)


def test_copies_are_lost_together() -> None:
    runs = [
        TwoGenerals(rounds=4, rng=2, replicate=each, **loss).run().recorded()
        for each, loss in product(range(9), ({"loss": 0.5, "copies": 2}, {"loss": 0.25}))
    ]
    assert [run.run["depth"] for run in runs[::2]] == [run.run["depth"] for run in runs[1::2]]


def test_a_run_that_is_cut_off_has_no_verdict() -> None:
    model = TwoGenerals(rounds=5, max_steps=2, loss=0, rng=1).run()
    assert {judgement.status for judgement in model.verdict.values()} == {"inconclusive"}
    assert model.outcome()["attackers"] == 0


def test_an_adversary_cannot_destroy_more_rounds_than_there_are() -> None:
    with pytest.raises(InputError, match=r"cut=4 exceeds rounds=3; use cut=0\.\.3"):
        TwoGenerals(rounds=3, cut=4)
