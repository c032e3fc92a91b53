"""The progress of a sweep: a bar in a terminal or on request, and otherwise a line each minute."""

from time import sleep
from types import SimpleNamespace
from typing import Any

import pytest
from accord.experiments import sweep
from accord.experiments.executors import progress
from accord.experiments.executors.progress import open_progress_bar

from ...waiting import wait_until


@pytest.mark.parametrize("shown", [None, False])
def test_it_is_silent_without_a_terminal(capfd: Any, shown: bool | None) -> None:
    with open_progress_bar("walk", 4, 0, shown) as show:
        show({"ok": 4})
    assert capfd.readouterr() == ("", "")


def test_it_shows_progress_and_failures(capfd: Any) -> None:
    with open_progress_bar("walk", 9, 1, True) as show:
        show({"ok": 4, "failed": 2, "timeout": 1})
    out, err = capfd.readouterr()
    assert out == ""
    assert "walk" in err
    assert "7/9" in err
    assert "2 failed, 1 timed out" in err


@pytest.mark.parametrize("shown", [None, True])
def test_a_line_appears_each_minute_although_no_run_finishes(
    capfd: Any, monkeypatch: pytest.MonkeyPatch, shown: bool | None
) -> None:
    monkeypatch.setattr(progress, "_MINUTE", 0.01)
    line = (
        progress.line
    )  # on a busy machine, the time that is left would grow, and the test would wait for ever
    monkeypatch.setattr(progress, "line", lambda *given: line(*given[:-1], 0.05))
    err = ""
    with open_progress_bar("walk", 4000, 1, shown) as show:
        while err.count("walk: 1 of 4,000 runs finished; no run has finished since the start\n") < 2:
            sleep(0.01)
            err += capfd.readouterr().err
        show({"ok": 4, "failed": 2})
        while "walk: 6 of 4,000 runs finished, 2 failed; about 1 min left\n" not in err:
            sleep(0.01)
            err += capfd.readouterr().err
    assert ("6/4000" in capfd.readouterr().err) == bool(shown)


@pytest.mark.heavy
def test_all_rounds_of_a_sweep_have_one_clock(walk: Any, capfd: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    clocks = []

    def note(name: str, total: int, found: int, shown: Any, clock: Any) -> Any:
        clocks.append(clock)
        return open_progress_bar(name, total, found, shown, clock)

    monkeypatch.setattr("accord.experiments.executors.running.open_progress_bar", note)
    sweep(walk, {"length": 30}, replicates=8, until={"end": 5.0}, most=64)
    assert len(clocks) > 1
    assert len(set(map(id, clocks))) == 1
    assert capfd.readouterr().err == ""


def test_a_notebook_shows_the_remaining_time(monkeypatch: pytest.MonkeyPatch) -> None:
    display = pytest.importorskip("IPython.display")
    bars = []
    monkeypatch.setattr(display, "display", lambda *_, **__: SimpleNamespace(update=bars.append))
    monkeypatch.setattr(progress, "_is_notebook", lambda: True)
    monkeypatch.setattr(progress, "monotonic", lambda: 100.0)
    with open_progress_bar("walk", 20, 3, None) as show:
        monkeypatch.setattr(progress, "monotonic", lambda: 108.0)
        show({"ok": 6, "failed": 1})
    assert bars[0].data.endswith("7/20 1 failed, about 26 s left")


COMPILING = [(12, 1030), (20, 1120)]  # seconds since the start, and finished runs


def report_progress(show: Any, updates: list[tuple[float, int]], monkeypatch: pytest.MonkeyPatch) -> None:
    for seconds, done in updates:
        monkeypatch.setattr(progress, "monotonic", lambda now=seconds: now)
        show({"ok": done})


@pytest.mark.parametrize(
    ("updates", "left"),
    [
        (COMPILING, ""),
        ([*COMPILING, (20.1, 1620)], ""),
        ([*COMPILING, (22, 1620)], "22 s left"),  # 5,380 runs at 250 per second
        ([*COMPILING, (40, 1140)], "1 h 38 min left"),  # a slow sweep does not wait for 5 % of its runs
    ],
)
def test_the_bar_does_not_extrapolate_the_compilation(
    capfd: Any, monkeypatch: pytest.MonkeyPatch, updates: list[tuple[float, int]], left: str
) -> None:
    monkeypatch.setattr(progress, "monotonic", lambda: 0)
    with open_progress_bar("walk", 7000, 1000, True) as show:
        report_progress(show, updates, monkeypatch)
    assert capfd.readouterr().err.partition("about")[2].strip() == left


def test_a_line_does_not_extrapolate_the_compilation(capsys: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(progress, "_MINUTE", 0.01)
    monkeypatch.setattr(progress, "monotonic", lambda: 0)
    with open_progress_bar("walk", 7000, 1000, None) as show:
        report_progress(show, [*COMPILING, (60, 1160)], monkeypatch)
        wait_until(lambda: "1,160 of 7,000 runs finished; about 1 h 37 min left" in capsys.readouterr().err)
