"""Threads: runs wait together, within the limit, and have the results of single runs."""

from threading import Barrier, Event
from typing import Any

import pytest
from accord import sweep
from accord.agents.language.asking import ask
from accord.agents.language.records import kept_in
from accord.agents.language.scripted import any_valid, scripted_server
from accord.agents.language.waiting import waiting_for
from accord.experiments.executors.threads import in_threads

from ...waiting import PATIENCE

FACTORS = {"tactic": "language-model(model=scripted)", "deadline": [3, 4]}


def test_as_many_tasks_wait_together_as_the_limit_allows() -> None:
    together, active, seen = Barrier(3, timeout=PATIENCE), set(), []

    def work(task: int) -> int:
        active.add(task)
        seen.append(len(active))
        with waiting_for(str(task)):
            together.wait()
        active.remove(task)
        return task

    assert sorted(in_threads(work, range(9), 3)) == [*range(9)]
    assert max(seen) == 3


def test_equal_requests_of_several_threads_are_sent_once() -> None:
    answers: dict[str, Any] = {}

    def work(_: int) -> str:
        with kept_in(answers):
            return ask({"model": "scripted", "messages": []})

    with scripted_server(lambda _: "once", delay=0.02) as server:
        assert [*in_threads(work, range(4), 4)] == ["once"] * 4
    assert server.requests == 1


def test_ctrl_c_does_not_wait_for_open_requests() -> None:
    waits, answered, went_on = Event(), Event(), []

    def work(task: int) -> None:
        with waiting_for("key"):
            waits.set()
            answered.wait(PATIENCE)
        went_on.append(task)

    def tasks() -> Any:
        yield 0
        waits.wait(PATIENCE)
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        [*in_threads(work, tasks(), 2)]
    assert not went_on
    answered.set()


@pytest.mark.heavy
def test_a_sweep_asks_in_threads_and_has_the_results_of_one_thread(monkeypatch: pytest.MonkeyPatch) -> None:
    met = Event()

    def script(request: dict[str, Any]) -> str:
        # the first request is the test, and the second is answered only after a third has arrived
        if server.requests > 2:
            met.set()
        assert server.requests == 1 or met.wait(PATIENCE)
        return any_valid(request)

    with scripted_server(script) as server:
        many = sweep("negotiation", FACTORS, replicates=3).runs
        monkeypatch.setenv("ACCORD_LLM_PARALLEL", "1")
        one = sweep("negotiation", FACTORS, replicates=3).runs
    assert (many["status"] == "ok").all()
    differing = ["seconds", "results_folder"]
    assert many.drop(columns=differing).equals(one.drop(columns=differing))
