"""Sessions: every run belongs to the session that computed it, even if that session was interrupted."""

import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.experiments import Result, resume, sweep
from accord.experiments.executors.block import perform
from accord.experiments.executors.scheduling import split_into_blocks
from accord.experiments.folders.sessions import list_sessions_with_their_runs
from accord.experiments.plans.plan import Plan
from accord.experiments.recording import store
from accord.experiments.recording.store import Store

from ...systems import abandon_store
from ...waiting import PATIENCE, with_enough_time

OLD = {"accord": "0" * 16, "model": None}
NEW = {"accord": "1" * 16, "model": None}


def runs(manifest_sessions: list[dict[str, Any]], finished: list[int]) -> list[list[list[int]]]:
    manifest = {"identity": {"code": OLD}, "sessions": manifest_sessions}
    return [
        each["runs"] for each in list_sessions_with_their_runs(manifest, np.array(finished, dtype=np.int64))
    ]


def test_runs_that_no_session_entered_belong_to_the_one_that_was_killed() -> None:
    ended, killed = {"found": 0, "runs": [[0, 2], [5, 5]]}, {"found": 4}
    assert runs([ended, killed], [0, 1, 5, 2, 4, 3, 7]) == [[[0, 2], [5, 5]], [[3, 4], [7, 7]]]
    assert runs([killed], []) == [[]]
    assert runs([ended, killed, {"found": 6}], [0, 1, 5, 2, 4, 3, 7])[1:] == [[[3, 4]], [[7, 7]]]


def test_deleted_runs_belong_to_the_session_that_computes_them_again() -> None:
    ended, again = {"found": 0, "runs": [[0, 5]]}, {"found": 3}
    assert runs([ended], [0, 1, 2]) == [[[0, 2]]]
    assert runs([{"found": 0, "runs": [[0, 2]]}, again], [0, 1, 2, 4, 3]) == [[[0, 2]], [[3, 4]]]


def test_sessions_of_old_folders_follow_from_the_order_of_writing() -> None:
    sessions = [{"found": 0}, {"found": 3}, {"found": 3}, {"found": 5, "code": NEW}]
    assert runs(sessions, [0, 2, 1, 4, 3, 5]) == [[[0, 2]], [], [[3, 4]], [[5, 5]]]
    manifest = {"identity": {"code": OLD}, "sessions": sessions}
    assert [each["code"] for each in list_sessions_with_their_runs(manifest, np.arange(6))] == [
        OLD,
        OLD,
        OLD,
        NEW,
    ]


@pytest.fixture
def other_version(monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that changes the version of accord for the following sessions."""

    def change(version: str) -> None:
        there = {**store.read_package_versions(), "accord": version}
        monkeypatch.setattr(store, "read_package_versions", lambda: there)
        monkeypatch.setattr(store, "fingerprint_accord_code", lambda: version * 3)

    return change


def versions(folder: Path) -> list[str]:
    """Return the version of accord that computed each run."""
    result = Result.open(folder)
    return [result.computed_by(run)["versions"]["accord"] for run in result.runs["run"]]  # type: ignore[index]


@pytest.mark.heavy
@pytest.mark.usefixtures("copied_workers")
def test_each_run_names_its_version_after_kills_and_interruptions(
    walk: Any, tmp_path: Path, other_version: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(store, "_SHARD_RUNS", 2)
    plan = Plan.of(walk, {"drift": [0.0, 1.0]}, 4, 0, ("steps",))

    def some(version: str, chosen: list[int]) -> Store:
        other_version(version)
        opened = Store(tmp_path, plan)
        done = np.ones(8, dtype=bool)
        done[chosen] = False
        for block in split_into_blocks(plan, done, 1):
            opened.append(perform(plan.job, block))  # type: ignore[arg-type]
        return opened

    abandon_store(some("1", [0, 1, 5]))
    assert versions(tmp_path) == ["1", "1", "1"]
    abandon_store(some("2", []))
    some("3", [2]).close()
    abandon_store(some("4", [4, 7]))
    other_version("5")
    assert versions(tmp_path) == ["1", "1", "3", "4", "1", "4"]
    assert Result.open(tmp_path).computed_by(3) is None
    resume(tmp_path, time_limit=PATIENCE)
    assert versions(tmp_path) == ["1", "1", "3", "5", "4", "1", "5", "4"]
    told = json.loads((tmp_path / "manifest.json").read_text())["sessions"]
    assert [each["runs"] for each in told] == [
        [[0, 1], [5, 5]],
        [],
        [[2, 2]],
        [[4, 4], [7, 7]],
        [[3, 3], [6, 6]],
    ]
    assert [each["code"]["accord"] for each in told] == ["111", "222", "333", "444", "555"]


@pytest.mark.usefixtures("copied_workers")
def test_runs_that_were_killed_at_the_time_limit_have_a_version_too(walk: Any, tmp_path: Path) -> None:
    def check(seconds: float) -> None:
        out = tmp_path / f"limit-{seconds}"
        result = sweep(walk, {"trouble": ["none", "hang"]}, replicates=2, time_limit=seconds, out=out)
        assert result.counts == {"ok": 3, "timeout": 1}
        assert [session["runs"] for session in result.sessions] == [[[0, 3]]]

    with_enough_time(check)


def test_a_folder_whose_sessions_name_no_runs_is_resumed(
    walk: Any, tmp_path: Path, other_version: Any
) -> None:
    plan = Plan.of(walk, {"drift": [0.0, 1.0]}, 2, 0, ("steps",))
    other_version("1")
    for part in (slice(0, 1), slice(1, 3)):
        with Store(tmp_path, plan) as opened:
            for block in list(split_into_blocks(plan, np.zeros(4, dtype=bool), 1))[part]:
                opened.append(perform(plan.job, block))  # type: ignore[arg-type]
    path = tmp_path / "manifest.json"
    manifest = json.loads(path.read_text())
    for each in manifest["sessions"]:
        del each["runs"], each["code"]
    path.write_text(json.dumps(manifest))
    assert [each["runs"] for each in Result.open(tmp_path).sessions] == [[[0, 0]], [[1, 2]]]
    other_version("2")
    resume(tmp_path)
    assert versions(tmp_path) == ["1", "1", "1", "2"]
    first, second, third = json.loads(path.read_text())["sessions"]
    assert (first["runs"], second["runs"], third["runs"]) == ([[0, 0]], [[1, 2]], [[3, 3]])
    assert first["code"] == manifest["identity"]["code"]
