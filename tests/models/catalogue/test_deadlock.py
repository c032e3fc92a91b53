"""Deadlocks: known recoveries by hand, and the mean time of a random back-off."""

import numpy as np
import pytest
from accord.models import Deadlock


def test_two_processes_need_two_rounds_on_average() -> None:
    times = [Deadlock(rng=1, replicate=each).run().outcome()["recovery_time"] for each in range(400)]
    assert np.mean(times) == pytest.approx(2, abs=0.3)  # the standard error is 0.07


@pytest.mark.parametrize("recovery", ["wait-die", "wound-wait", "preemption"])
def test_recoveries_without_agreement_need_one_round(recovery: str) -> None:
    model = Deadlock(processes=5, recovery=recovery, rng=1).run()
    assert model.outcome()["recovery_time"] == 1
    assert model.outcome()["ended"] == "finished"
    assert not model.verdict.violated
    assert model.clock <= 5


def test_processes_finish_one_after_the_other() -> None:
    model = Deadlock(processes=4, recovery="preemption", rng=3)
    assert [model.neighbours(node) for node in range(4)] == [[1], [2], [3], [0]]
    left = [4]
    while model.running:
        model.step()
        left.append(int((~model.finished).sum()))
    assert left == [4, 3, 2, 1, 0]
    assert model.outcome()["restarts"] == 1


def test_equal_processes_repeat_the_same_states_forever() -> None:
    model = Deadlock(processes=2, recovery="equal-back-off", rng=1).run()
    assert model.clock == 1
    assert model.party_states == ["waits waits", "backed-off backed-off", "waits waits"]
    assert "waits waits -> backed-off backed-off -> waits waits" in model.verdict["termination"].reason
    assert model.verdict.violated == ("termination",)


@pytest.mark.parametrize(
    ("messages", "violated"),
    [(1, {"agreement", "validity", "termination"}), (2, {"agreement", "termination"})],
)
def test_a_lost_last_message_leaves_two_owners_or_none(messages: int, violated: set[str]) -> None:
    runs = (
        Deadlock(recovery=f"agreement(messages={messages}, loss=0.5)", rng=each).run() for each in range(50)
    )
    failed = next(run for run in runs if run.outcome()["ended"] == "inconsistent")
    assert set(failed.verdict.violated) == violated
