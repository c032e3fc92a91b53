"""Sensitivity analyses of models: samples, runs, responses and errors."""

import sys
from math import pi
from pathlib import Path
from typing import Any

import pytest
from accord.analysis.questions.sensitivity import ResponseError, sensitivity
from accord.analysis.questions.sensitivity_report import Sensitivity
from accord.core.errors import InputError
from accord.experiments import Result
from SALib.analyze import sobol

SMALL = {"network": "ring(n=4)", "max_steps": 3}


def test_the_indices_are_those_of_salib_for_the_runs(analysed: Sensitivity, cube: Any) -> None:
    # the points are all different, so the runs are in the order of the samples
    problem = {"num_vars": 3, "names": list(cube), "bounds": [[0, 1]] * 3}
    known = sobol.analyze(
        problem, analysed.result.runs["y"].to_numpy()[:320], calc_second_order=False, seed=1
    )
    table = analysed.table.set_index("parameter").loc[list(cube)]
    assert table["S1"].tolist() == pytest.approx(known["S1"])
    assert table["ST"].tolist() == pytest.approx(known["ST"])
    assert (table["runs"] == 320).all()


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
def test_another_response_or_more_samples_repeat_no_run(tmp_path: Path, ishigami: Any, cube: Any) -> None:
    first = sensitivity(ishigami, cube, "y", samples=4, replicates=1, out=tmp_path / "a")
    again = sensitivity(ishigami, cube, "high", samples=4, replicates=1, out=tmp_path / "a")
    assert again.result.sessions[-1]["runs"] == []
    assert first.report.exists()
    assert again.report.exists()
    more = sensitivity(ishigami, cube, "y", samples=8, replicates=1, out=tmp_path / "a")
    assert more.result.sessions[-1]["runs"] == [[20, 39]]


@pytest.mark.usefixtures("blank_figures")
def test_equal_points_run_once(tmp_path: Path, ishigami: Any) -> None:
    values = [0, pi / 2]
    found = sensitivity(
        ishigami, {"x1": values, "x2": values, "x3": 0}, "y", samples=256, replicates=1, out=tmp_path / "a"
    )
    assert len(found.result.runs) == 4
    # the response is 0 or 1, plus 0 or 7, so the variances are 1/4 and 49/4
    total = found.table.set_index("parameter")["ST"]
    assert total["x1"] == pytest.approx(1 / 50, abs=0.005)
    assert total["x2"] == pytest.approx(49 / 50, abs=0.15)


@pytest.mark.usefixtures("blank_figures")
def test_only_a_condition_counts_inconclusive_runs_as_failures(tmp_path: Path) -> None:
    factors = {**SMALL, "rule": ["linear", "max"]}
    options: dict[str, Any] = {"method": "morris", "replicates": 2, "out": tmp_path / "a"}
    with pytest.raises(
        ResponseError, match=r"no run decided termination at 1 of 2 points.*greater max_steps"
    ):
        sensitivity("averaging", factors, "termination", **options)
    found = sensitivity("averaging", factors, "termination == 'held'", **options)
    assert found.result.runs["termination"].tolist() in (
        ["held"] * 2 + ["inconclusive"] * 2,
        ["inconclusive"] * 2 + ["held"] * 2,
    )
    # the share is 1 for one rule and 0 for the other
    assert found.table["mu_star"].tolist() == pytest.approx([1])


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"response": "stepz"}, "unknown response of averaging 'stepz'; did you mean 'steps'"),
        ({"response": "traitors"}, "unknown response of averaging 'traitors'"),
        ({"response": "witnesses"}, "unknown response of averaging 'witnesses'"),  # a text
        ({"factors": {"traitors": 1}}, "no parameter varies"),
        ({"factors": {"traitors": "0..1", "rule": "linaer"}}, "did you mean 'linear'"),
        ({"samples": 0}, "samples=0 must be a whole number of at least 2 for sobol"),
        ({"samples": 32, "method": "pawn"}, "at least 64 for pawn"),
        ({"samples": 1.5}, "samples=1.5 must be a whole number"),
        ({"samples": 12}, "use 8 or 16"),
        ({"method": "sobl"}, "did you mean 'sobol'"),
        ({"replicates": 0}, "replicates=0 must be"),
        ({"seed": -1}, "seed=-1 must be"),
        ({"workers": 0}, "workers=0 must be"),
    ],
)
def test_invalid_input_starts_no_run(changes: dict[str, Any], message: str, tmp_path: Path) -> None:
    call = {
        "model": "averaging",
        "factors": {"traitors": "0..1"},
        "response": "steps",
        "samples": 2,
        **changes,
    }
    with pytest.raises(InputError, match=message):
        sensitivity(**call, out=tmp_path / "a")
    assert not (tmp_path / "a").exists()


def test_a_mesa_model_names_its_responses_before_the_runs(tmp_path: Path, ishigami: Any, cube: Any) -> None:
    with pytest.raises(
        InputError, match="unknown response of ishigami 'text'; known: high, one, seconds, steps, y"
    ):
        sensitivity(ishigami, cube, "text", out=tmp_path / "a")
    assert not (tmp_path / "a").exists()


def test_a_constant_or_missing_response_keeps_the_runs(tmp_path: Path, ishigami: Any, cube: Any) -> None:
    with pytest.raises(ResponseError, match=r"one is 1 at all 10 points.*the runs are kept in"):
        sensitivity(ishigami, cube, "one", samples=2, replicates=1, out=tmp_path / "a")
    assert Result.open(tmp_path / "a").counts == {"ok": 10}
    with pytest.raises(ResponseError, match=r"\d of \d runs have no finite termination_step, first run \d;"):
        sensitivity(
            "averaging",
            {**SMALL, "traitors": "0..1"},
            "termination_step",
            samples=8,
            replicates=1,
            out=tmp_path / "b",
        )


def test_failed_runs_say_why(tmp_path: Path) -> None:
    factors = {"network": "erdos-renyi(n=5, p=0.01)", "traitors": "0..1"}
    with pytest.raises(
        ResponseError, match=r"2 of 2 runs have no finite steps, first run 0 \(failed: .*giant"
    ):
        sensitivity("averaging", factors, "steps", samples=4, replicates=1, out=tmp_path / "a")


@pytest.mark.usefixtures("blank_figures")
@pytest.mark.filterwarnings("ignore:the response is random")
def test_morris_reaches_every_category(tmp_path: Path) -> None:
    rules = ["linear", "max", "min", "median", "w-msr"]
    found = sensitivity(
        "averaging", {**SMALL, "rule": rules}, "final_mean", method="morris", out=tmp_path / "a"
    )
    assert set(found.result.runs["rule"]) == set(rules)


def test_a_missing_package_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "SALib", None)
    with pytest.raises(InputError, match=r"pip install 'salib>=1\.6\.0'"):
        sensitivity("averaging", {"traitors": "0..1"}, "steps")


@pytest.mark.heavy
@pytest.mark.usefixtures("blank_figures")
@pytest.mark.filterwarnings("ignore:the response is random")
def test_the_response_can_be_a_value_at_a_step(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    factors = {"network": ["ring(n=9)", "complete(n=9)"], "max_steps": [3, 6]}
    with pytest.raises(InputError, match="column of the steps 'rnge'"):
        sensitivity("averaging", factors, "rnge@2")
    found = sensitivity("averaging", factors, "range@2", method="morris", samples=4)
    assert found.table["mu_star"].gt(0).tolist() == [True, False]  # later steps cannot change step 2
    assert found.table["parameter"][0] == "network"
    assert found.result.folder.name == "averaging-morris-steps"


@pytest.mark.usefixtures("blank_figures")
def test_the_response_of_a_property_is_its_share_among_the_runs_that_decided_it(tmp_path: Path) -> None:
    # two parties that start with 0 or 1 have nothing to agree on in about half of the runs
    factors = {"network": "path(n=2)", "initial": "bits", "rule": "deffuant", "rule.epsilon": [0.5, 2.0]}
    found = sensitivity("averaging", factors, "agreement", method="morris", replicates=12, out=tmp_path)
    untested = int(found.result.runs["vacuous"].str.contains("agreement").sum())
    assert 0 < untested < 24
    assert found.table["mu_star"].tolist() == pytest.approx([1])  # the shares are 0 and 1
    assert f"{untested} did not test this" in found.answer


@pytest.mark.usefixtures("blank_figures")
@pytest.mark.filterwarnings("ignore:the response is random")
def test_cut_durations_are_lower_bounds(tmp_path: Path) -> None:
    found = sensitivity(
        "averaging",
        {"network": "path(n=4)", "max_steps": [2, 500]},
        "steps",
        method="morris",
        replicates=1,
        out=tmp_path,
    )
    assert "Means with unfinished durations (1 run) are lower bounds." in found.answer
    assert "lower bounds in 1 of 2 runs" in found.plot().get_xlabel()
