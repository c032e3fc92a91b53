"""Comparisons: equal results have no differences, and all others have a row for each setting and column that differ."""

import json
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import Result, sweep
from accord.core.errors import InputError
from accord.experiments import compare
from accord.experiments.designs.design import paired
from accord.experiments.sharing import run_pairs
from accord.experiments.sharing.differences import mean_differences
from scipy.stats import ttest_1samp, ttest_ind, ttest_rel


@pytest.fixture(scope="module")
def walked(walk: Any) -> Result:
    return sweep(walk, {"drift": [0.0, 1.0], "length": 3}, replicates=4)


def test_the_same_runs_are_equal_in_any_order(walk: Any, walked: Result) -> None:
    assert compare(walked, walked).empty
    turned = sweep(walk, {"length": 3, "drift": [1.0, 0.0]}, replicates=4)
    assert turned.runs["end"].tolist() != walked.runs["end"].tolist()
    assert compare(walked, turned).empty
    assert compare(walked, sweep(walk, {"drift": [0, 1]}, replicates=4)).empty  # the default of `length` is 3


def test_runs_that_one_result_lacks_are_counted(walk: Any, walked: Result) -> None:
    fewer = sweep(walk, {"drift": [1.0, 2.0]}, replicates=3)
    table = compare(walked, fewer)
    assert set(table["column"]) == {"run"}
    assert table[["drift", "runs", "differing", "run_a", "run_b"]].astype(object).where(
        table.notna()
    ).to_numpy(na_value=None).tolist() == [[0, 4, 4, 0, None], [1, 4, 1, 7, None], [2, 3, 3, None, 3]]


def test_parameters_with_one_level_each_are_compared(walk: Any, walked: Result) -> None:
    longer = sweep(walk, {"length": 9, "drift": [0, 1]}, replicates=4)
    table = compare(walked, longer).set_index(["drift", "column"])
    assert table.loc[(0, "length"), ["runs", "differing", "a", "b"]].tolist() == [4, 4, 3, 9]
    ends = [each.select(drift=1).runs["end"] for each in (walked, longer)]
    row = table.loc[(1, "end")]
    assert row["largest"] == (ends[1] - ends[0]).abs().max() == abs(row["b"] - row["a"])
    assert walked.runs["end"][row["run_a"]] == row["a"]
    assert [row["mean_a"], row["mean_b"]] == [each.mean() for each in ends]
    assert [row["low"], row["high"]] == pytest.approx([*ttest_rel(*ends[::-1]).confidence_interval()])
    assert (1, "arrival") not in table.index
    assert table.loc[(1, "arrival_step"), "low":].isna().all()  # all replicates have the same difference


def test_only_means_are_compared_if_seeds_differ(walk: Any, walked: Result) -> None:
    other = sweep(walk, {"drift": 1.0}, replicates=6, seed=1)
    table = compare(walked, other).set_index(["drift", "column"])
    assert table.loc[(1, "seed"), ["a", "b"]].tolist() == [0, 1]
    row, ends = table.loc[(1, "end")], [each.runs.query("drift == 1")["end"] for each in (walked, other)]
    assert (row["runs"], row["differing"]) == (0, 0)
    welch = ttest_ind(*ends[::-1], equal_var=False).confidence_interval()
    assert [row["low"], row["high"]] == pytest.approx([*welch])


def test_a_share_cannot_change_by_more_than_1(walk: Any) -> None:
    fine, failed = (sweep(walk, {"trouble": trouble}, replicates=2) for trouble in ("none", "raise"))
    table = compare(fine, failed).set_index("column")
    assert table.loc["status", ["low", "high"]].tolist() == [-1, 1]


def test_failures_are_shares(walk: Any) -> None:
    fine, failed = (sweep(walk, {"trouble": each}, replicates=4) for each in ("none", "raise"))
    table = compare(fine, failed).set_index("column")
    assert table.loc["status", ["differing", "a", "b", "mean_a", "mean_b"]].tolist() == [
        1,
        "ok",
        "failed",
        1,
        0.75,
    ]
    padded = ttest_1samp([0, -1, 0, 0, -1, 1], 0).confidence_interval()
    assert table.loc["status", ["low", "high"]].tolist() == pytest.approx(list(padded))
    assert table.loc["end", ["differing", "a"]].tolist() == [1, fine.runs["end"][1]]
    assert pd.isna(table.loc["end", "b"])


def test_files_match_by_content_and_parts_by_meaning(tmp_path: Path) -> None:
    for name in "ab":
        (tmp_path / f"{name}.csv").write_text("1,2\n2,3\n3,1\n")
    one, other = (
        sweep("averaging", {"network": str(tmp_path / f"{name}.csv"), "max_steps": 3}) for name in "ab"
    )
    assert compare(one, other).empty
    rings = {"network": ["ring(n=5)", "ring(n=6)"], "max_steps": 3}
    refined = {**rings, "network": "ring", "network.n": [5, 6]}
    assert compare(sweep("averaging", rings), sweep("averaging", refined)).empty


def test_defaults_of_other_versions_are_differences(walk: Any, tmp_path: Path) -> None:
    sweep(walk, {}, out=tmp_path / "a")
    manifest = json.loads((tmp_path / "a" / "manifest.json").read_text())
    manifest["plan"]["scenario"]["properties"]["drift"]["default"] = 0.5
    manifest["plan"]["settings"]["shared"]["drift"] = 0.5
    (tmp_path / "b").mkdir()
    (tmp_path / "b" / "manifest.json").write_text(json.dumps(manifest))
    for shard in (tmp_path / "a").glob("*.parquet"):
        (tmp_path / "b" / shard.name).write_bytes(shard.read_bytes())
    assert compare(tmp_path / "a", tmp_path / "b")[["column", "a", "b"]].to_numpy().tolist() == [
        ["drift", 0.0, 0.5]
    ]


def test_other_models_and_empty_folders_are_refused(walked: Result, tmp_path: Path) -> None:
    other = sweep("averaging", {"max_steps": 2}, out=tmp_path)
    with pytest.raises(InputError, match=r"runs of the model walk, and .* runs of averaging; compare"):
        compare(walked, other)
    (tmp_path / "runs-00000.parquet").unlink()
    with pytest.raises(InputError, match="has no finished runs; compute them with accord resume"):
        compare(tmp_path, tmp_path)


def test_levels_match_the_first_one_with_equal_common_parameters() -> None:
    known = [{"n": 3, "d": 1}, "karate", {"n": 3}, {"n": 4, "d": 1}, [1, 2], [{"a": 1}], {"n": 3, "d": 1}, 2]
    levels = [
        {"n": 3},
        {"n": 3, "d": 2},
        {"d": 1, "n": 4},
        2.0,
        [2, 1],
        [{"a": 1, "b": 2}],
        "karate",
        {"n": 5},
    ]
    places = np.arange(8)
    assert run_pairs.level_numbers((known, places), (levels, places))[1].tolist() == [
        0,
        2,
        3,
        7,
        12,
        5,
        1,
        15,
    ]


def test_levels_are_not_compared_in_pairs(monkeypatch: pytest.MonkeyPatch) -> None:
    calls, common = [], run_pairs.common
    monkeypatch.setattr(run_pairs, "common", lambda *pair: calls.append(pair) or common(*pair))
    levels, places = [{"name": "ring", "n": n} for n in range(100)], np.arange(100)
    assert (
        run_pairs.level_numbers((levels, places), (levels[::-1], places))[1].tolist() == [*range(100)][::-1]
    )
    assert len(calls) == 200


@pytest.mark.parametrize("seed", [0, 1])
def test_inconclusive_runs_are_counted_and_are_no_failures(seed: int) -> None:
    long = sweep("averaging", {"network": "path(n=4)", "max_steps": 500}, replicates=3, seed=0)
    short = sweep("averaging", {"network": "path(n=4)", "max_steps": 2}, replicates=3, seed=seed)
    table = compare(long, short).set_index("column")
    assert np.isnan(table.loc["agreement", ["mean_b", "difference"]].to_numpy(float)).all()
    assert table["inconclusive_b"]["agreement"] == table["unfinished_b"]["steps"] == 3


def test_paired_levels_can_repeat() -> None:
    levels = {
        "rule": ["linear", "linear", "w-msr"],
        "traitors": [1, 0, 1],
        "network": "petersen",
        "max_steps": 5,
    }
    backwards = {**levels, "rule": ["w-msr", "linear", "linear"]}
    assert compare(*(sweep("averaging", paired(each)) for each in (levels, backwards))).empty


def test_a_share_outside_its_range_unbounds_only_its_own_setting():
    before = pd.DataFrame({"model": "market", "efficiency": [0.0, 0.1, 0.9, -0.5, 0.2, 0.9]})
    after = pd.DataFrame({"model": "market", "efficiency": [1.0, 0.9, 0.1, 1.0, 0.9, 0.1]})
    points = np.repeat([0, 1], 3)
    places = np.arange(6)
    table = mean_differences([before, after], "efficiency", [points, points], [places, places], paired=True)
    assert table["high"].iloc[0] == 1
    assert table["high"].iloc[1] > 1
