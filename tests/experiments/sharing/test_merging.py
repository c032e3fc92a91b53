"""Merging: the parts of a sweep give the same results as the whole sweep."""

import logging
import os
import shutil
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, merge, resume, sweep, verify
from accord.experiments.recording.store import Store
from accord.experiments.storage import rewriting

FACTORS = {"drift": [0, 1, 2], "length": [2, 3]}


def test_parts_that_finish_at_different_times(
    walk: Any, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.WARNING, "accord")
    whole = sweep(walk, FACTORS, replicates=2)
    for part in ("1/3", "3/3"):
        assert sweep(walk, FACTORS, replicates=2, out=tmp_path, part=part).counts == {"ok": 4}
    assert merge(tmp_path).counts == {"ok": 8, "missing": 4}
    assert caplog.messages == ["4 of 12 runs are missing; they belong to part 2/3"]
    sweep(walk, FACTORS, replicates=2, out=tmp_path, part="2/3")
    merged = merge(tmp_path)
    for frame in ("runs", "steps"):
        pd.testing.assert_frame_equal(
            *(getattr(each, frame).drop(columns="seconds", errors="ignore") for each in (merged, whole))
        )
    assert [sum(last - first + 1 for first, last in each["runs"]) for each in merged.sessions] == [4, 4, 4]
    assert len(caplog.messages) == 1


def test_a_part_can_be_resumed_and_the_rest_of_a_sweep_too(walk: Any, tmp_path: Path) -> None:
    part = sweep(walk, FACTORS, replicates=2, out=tmp_path, part="1/2")
    (tmp_path / "part-1-of-2" / "runs-00000.parquet").unlink()
    assert Result.open(part.folder).counts == {"missing": 6}
    assert resume(part.folder).counts == {"ok": 6}
    merged = merge(tmp_path / "all", [part.folder])
    assert merged.counts == {"ok": 6, "missing": 6}
    assert resume(tmp_path / "all").counts == {"ok": 12}


def test_parts_of_different_sweeps_are_refused(walk: Any, tmp_path: Path) -> None:
    sweep(walk, FACTORS, out=tmp_path / "a", part="1/2")
    sweep(walk, FACTORS, out=tmp_path / "b", part="2/2", seed=1)
    parts = [tmp_path / "a" / "part-1-of-2", tmp_path / "b" / "part-2-of-2"]
    with pytest.raises(
        InputError, match=r"part-2-of-2 has runs of another sweep than .*: seed was 0 and is now 1"
    ):
        merge(tmp_path / "c", parts)
    assert not (tmp_path / "c").exists()
    with pytest.raises(InputError, match="has no parts of a sweep"):
        merge(tmp_path / "c")
    with pytest.raises(InputError, match=r"contains parts of a sweep; combine them first: accord merge"):
        sweep(walk, FACTORS, out=tmp_path / "a")
    with pytest.raises(InputError, match="needs a folder"):
        sweep(walk, FACTORS, part="1/2")


@pytest.mark.parametrize("harm", ["missing", "flipped bit", "journal"])
def test_a_damaged_part_is_refused_before_anything_changes(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, harm: str
) -> None:
    whole = sweep(walk, FACTORS, replicates=2)
    sweep(walk, FACTORS, replicates=2, out=tmp_path, part="1/2")
    if harm == "journal":
        monkeypatch.setattr(Store, "_roll", lambda self: None)  # as if the process had been killed
    part = sweep(walk, FACTORS, replicates=2, out=tmp_path, part="2/2").folder
    monkeypatch.undo()
    path = part / ("journal-00000" if harm == "journal" else "steps-00000.parquet")
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.unlink() if harm == "missing" else path.write_bytes(content)
    problem = "missing" if harm == "missing" else "damaged"
    assert [(each.problem, each.file) for each in verify(part)] == [(problem, path.name)]
    with pytest.raises(
        InputError, match=rf"{path.name} is {problem}; repair it with accord resume .*part-2-of-2"
    ):
        merge(tmp_path)
    assert sorted(each.name for each in tmp_path.iterdir()) == ["part-1-of-2", "part-2-of-2"]
    resume(part)
    merged = merge(tmp_path)
    assert merged.steps.equals(whole.steps)
    assert merged.manifest["counts"] == {"ok": 12}


def test_a_part_that_never_started_is_left_out(
    walk: Any, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    sweep(walk, FACTORS, out=tmp_path, part="1/3")
    shutil.copytree(tmp_path / "part-1-of-3", tmp_path / "part-1-of-3 (copy)")
    dead = tmp_path / "part-2-of-3"
    dead.mkdir()
    (dead / ".lock").touch()
    caplog.clear()
    assert merge(tmp_path).counts == {"ok": 2, "missing": 4}
    assert caplog.messages == [
        f"{tmp_path}{os.sep}part-1-of-3 (copy) is not the folder of a part, and is ignored",
        f"{dead} has no results yet, and is left out",
        "4 of 6 runs are missing; they belong to the parts 2/3, 3/3",
    ]
    with pytest.raises(InputError, match=r"part-2-of-3 holds no results"):
        merge(tmp_path / "all", [tmp_path / "part-1-of-3", dead])
    assert not (tmp_path / "all").exists()


def test_damaged_runs_are_taken_from_the_parts_again(walk: Any, tmp_path: Path) -> None:
    for part in ("1/2", "2/2"):
        sweep(walk, FACTORS, out=tmp_path, part=part)
    steps = merge(tmp_path).steps
    (tmp_path / "steps-00000.parquet").unlink()
    assert merge(tmp_path).steps.equals(steps)
    assert verify(tmp_path) == []


def test_an_interrupted_merge_is_completed(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for part in ("1/2", "2/2"):
        sweep(walk, FACTORS, out=tmp_path, part=part)
    monkeypatch.setattr(rewriting, "_replace", killed)
    with pytest.raises(KeyboardInterrupt):
        merge(tmp_path)
    monkeypatch.undo()
    assert merge(tmp_path).counts == {"ok": 6}


def killed(*_: object) -> None:
    raise KeyboardInterrupt
