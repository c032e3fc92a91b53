"""Growing: a sweep that grew has the same results as one that was large from the beginning."""

import json
from pathlib import Path
from typing import Any

import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.experiments import Result, sweep
from accord.experiments.designs.design import paired
from accord.experiments.recording import store


def assert_equal(one: Result, two: Result) -> None:
    for frame in ("runs", "steps"):
        pd.testing.assert_frame_equal(
            *(getattr(each, frame).drop(columns="seconds", errors="ignore") for each in (one, two))
        )
    assert one.counts == two.counts
    assert one.manifest["plan"] == two.manifest["plan"]


SMALL = {"drift": [0, 1], "length": [2, 3]}


@pytest.mark.heavy_except("control")
@pytest.mark.parametrize(
    ("first", "then"),
    [
        ({}, {"replicates": 5}),
        ({}, {"factors": {"drift": [1, 0.5, 0], "length": [3, 4, 2]}}),
        ({"where": "drift < length - 2"}, {}),
        ({"where": "drift == 0"}, {"where": "length == 2 or drift == 0", "replicates": 3}),
        ({"control": {"drift": 1}}, {"factors": {"drift": [0, 1, 2], "length": 2}, "control": {"drift": 1}}),
        (
            {"factors": paired({"drift": [0, 0, 1], "length": [2, 2, 3]})},
            {"factors": paired({"drift": [1, 0, 0, 2, 0], "length": [3, 2, 5, 3, 2]})},
        ),
    ],
    ids=["replicates", "levels", "no condition", "another condition", "control", "pairs"],
)
def test_only_the_new_runs_are_computed(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, first: dict[str, Any], then: dict[str, Any]
) -> None:
    monkeypatch.setattr(store, "_SHARD_RUNS", 3)
    if "control" in first:
        first = {"factors": {"drift": [0, 1], "length": 2}, **first}
    before = sweep(walk, **{"factors": SMALL, "replicates": 2, "out": tmp_path, **first})
    seconds = before.runs["seconds"].sum()
    larger = {"factors": SMALL, "replicates": 2, **then}
    grown = sweep(walk, **larger, out=tmp_path)
    assert_equal(grown, sweep(walk, **larger))
    kept = grown.only(range(len(grown.runs))).runs["seconds"]
    found = grown.manifest["sessions"][1]["found"]
    assert found == len(before.runs)
    old = [run for first, last in grown.sessions[0]["runs"] for run in range(first, last + 1)]
    assert kept[old].sum() == pytest.approx(seconds)  # the same runs, not repeated ones


@pytest.mark.parametrize(
    ("change", "complaint"),
    [
        ({"factors": {"drift": [0, 2], "length": [2, 3]}}, "factors.drift was"),
        ({"factors": {"drift": [0, 1, 2]}}, "factors.length is set in the recorded runs"),
        ({"replicates": 1}, "replicates was 2 and is now 1"),
        ({"seed": 1, "replicates": 3}, "seed was 0 and is now 1"),
        ({"where": "drift == 0"}, "where is set now|where was None"),
    ],
)
def test_no_run_is_given_up(walk: Any, tmp_path: Path, change: dict[str, Any], complaint: str) -> None:
    before = sweep(walk, SMALL, replicates=2, out=tmp_path).runs
    with pytest.raises(InputError, match=complaint):
        sweep(walk, **{"factors": SMALL, "replicates": 2, "out": tmp_path, **change})
    assert Result.open(tmp_path).runs.equals(before)


def test_new_levels_need_the_defaults_of_the_first_session(tmp_path: Path) -> None:
    settings = {"network": ["petersen"], "traitors": 0}
    sweep("averaging", settings, out=tmp_path)
    manifest = tmp_path / "manifest.json"
    recorded = json.loads(manifest.read_text())
    recorded["plan"]["scenario"]["properties"]["max_steps"]["default"] = 4
    recorded["plan"]["settings"]["shared"]["max_steps"] = 4
    manifest.write_text(json.dumps(recorded))
    larger = settings | {"network": ["petersen", "karate"]}
    with pytest.raises(InputError, match="add max_steps=4 to continue"):
        sweep("averaging", larger, out=tmp_path)
    grown = sweep("averaging", larger, max_steps=4, out=tmp_path)
    assert grown.runs["steps"].iloc[1] == 4


@pytest.mark.parametrize("harm", ["missing", "flipped bit"])
def test_damaged_runs_are_repeated(
    walk: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, harm: str
) -> None:
    monkeypatch.setattr(store, "_SHARD_RUNS", 4)
    sweep(walk, SMALL, replicates=2, out=tmp_path)
    path = tmp_path / "steps-00000.parquet"
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    path.unlink() if harm == "missing" else path.write_bytes(content)
    assert_equal(sweep(walk, SMALL, replicates=3, out=tmp_path), sweep(walk, SMALL, replicates=3))
    problem = "missing" if harm == "missing" else "damaged"
    assert f"{path} is {problem}; the runs of this shard must be repeated" in caplog.messages
    assert f"{tmp_path} already contains 4 of the 12 runs of this larger sweep" in caplog.messages


def test_a_refused_sweep_removes_no_damaged_runs(walk: Any, tmp_path: Path) -> None:
    sweep(walk, SMALL, replicates=2, out=tmp_path)
    (tmp_path / "steps-00000.parquet").unlink()
    with pytest.raises(InputError, match="seed was 0"):
        sweep(walk, SMALL, replicates=3, seed=1, out=tmp_path)
    assert (tmp_path / "runs-00000.parquet").exists()


def test_an_earlier_result_keeps_its_rows_if_runs_are_appended(walk: Any, tmp_path: Path) -> None:
    expected = sweep(walk, SMALL, replicates=2, out=tmp_path)
    assert len(expected.steps) > len(expected.runs) == 8
    earlier = Result.open(tmp_path)
    selection = Result.open(tmp_path).only([1, 6, 9])

    sweep(walk, {**SMALL, "drift": [0, 1, 0.5]}, replicates=2, out=tmp_path)
    assert selection.steps["run"].unique().tolist() == [1, 6]
    assert_equal(earlier, expected)
    assert earlier.counts == {"ok": 8}
    assert [session["runs"] for session in earlier.sessions] == [[[0, 7]], []]


def test_more_replicates_of_one_setting_are_appended(walk: Any, tmp_path: Path) -> None:
    earlier = sweep(walk, replicates=2, out=tmp_path)
    sweep(walk, replicates=3, out=tmp_path)
    assert earlier.steps["run"].unique().tolist() == [0, 1]


@pytest.mark.parametrize("change", [{"replicates": 3}, {"length": [2, 3, 4]}, {"drift": [1, 0]}])
def test_an_earlier_result_refuses_runs_with_other_numbers(
    walk: Any, tmp_path: Path, change: dict[str, Any]
) -> None:
    settings = {**SMALL, "replicates": 2, "out": tmp_path}
    earlier = sweep(walk, **settings)
    runs = earlier.runs.copy()
    sweep(walk, **settings | change)

    for read in (lambda: earlier.steps, lambda: earlier.only([3]).steps, lambda: earlier.replay(3)):
        with pytest.raises(InputError, match=r"other numbers.*Result\.open"):
            read()
    assert earlier.runs.equals(runs)
    assert earlier.select(drift=1).to_pandas()["run"].tolist() == [4, 5, 6, 7]
    assert len(earlier.summary()) == 4
    assert earlier.counts == {"ok": 8}


def test_a_notebook_explains_why_an_earlier_result_has_no_runs(walk: Any, tmp_path: Path) -> None:
    sweep(walk, SMALL, replicates=2, out=tmp_path)
    earlier = Result.open(tmp_path)
    sweep(walk, SMALL, replicates=3, out=tmp_path)
    assert earlier._repr_html_() is None
    assert "Result.open" in repr(earlier)
