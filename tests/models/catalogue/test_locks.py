"""Locks: safety, waiting times and traffic."""

import pytest
from accord.models import Locks


@pytest.mark.parametrize("lock", ["ticket", "mcs"])
def test_fair_locks_have_constant_waiting_times(lock: str) -> None:
    row = Locks(lock=lock, threads=4, rng=1, max_steps=400).run().outcome()
    assert (row["mean_wait"], row["variance_wait"], row["longest_wait"]) == (4, 0, 4)


@pytest.mark.parametrize("lock", ["test-and-set", "test-and-test-and-set"])
def test_other_locks_have_geometric_waiting_times(lock: str) -> None:
    row = Locks(lock=lock, threads=4, rng=1, max_steps=6000).run().outcome()
    # 1,500 waiting times or more: mean 4 and variance 12, with standard errors of 0.09 and 0.9
    assert row["mean_wait"] == pytest.approx(4, abs=0.4)
    assert row["variance_wait"] == pytest.approx(12, abs=4)
    assert row["longest_wait"] > 20


def test_the_broken_lock_loses_increases_of_the_counter() -> None:
    model = Locks(lock="check-then-set", threads=2, rng=1, max_steps=50).run()
    assert {"agreement", "validity"} <= set(model.verdict.violated)
    assert model.verdict["agreement"].witnesses == (0, 1)
    assert model.outcome()["lost"] == model.outcome()["turns"] - model.counter > 0


def test_one_thread_in_each_turn() -> None:
    model = Locks(lock="test-and-set", threads=5, hold=3, rng=1, max_steps=30).run()
    assert model.outcome()["turns"] == 10
    assert not model.recorded().steps["disagreement"].any()
    assert not model.verdict.violated


def test_messages_for_each_turn() -> None:
    costs = {"ricart-agrawala": 2 * 8, "quorum": 3 * 4}  # n = 9: each quorum has 5 members
    for lock, cost in costs.items():
        row = Locks(lock=lock, threads=9, rng=1, max_steps=1000).run().outcome()
        assert row["messages"] / row["turns"] == pytest.approx(cost, rel=0.1)
        assert row["transfers"] == 0
        assert row["longest_wait"] < 4 * 9  # almost in the order of the requests


@pytest.mark.heavy
def test_waits_that_have_not_ended_count() -> None:
    model = Locks(lock="quorum", threads=64, max_steps=4000, rng=1).run()
    waits, unfinished = model.waits()
    assert unfinished == model.outcome()["unfinished_waits"] > 0
    early = model.entries[: (len(model.entries) + 1) // 2]
    assert len(waits) == len(early)  # each early entry begins a wait
    assert model.outcome()["mean_wait"] > 45  # 64 if all had ended; without the others, it was about 41


@pytest.mark.heavy
def test_the_traffic_of_waiting_threads_depends_on_the_lock() -> None:
    def traffic(lock: str, hold: int) -> float:
        row = Locks(lock=lock, threads=16, hold=hold, max_steps=2000, rng=1).run().outcome()
        return row["transfers"] / row["turns"]

    assert traffic("test-and-set", 1) < traffic("test-and-test-and-set", 1)
    assert traffic("test-and-set", 10) > 3 * traffic("test-and-test-and-set", 10)
