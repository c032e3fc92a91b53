"""Fits of a line, whose posterior is known."""

from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.analysis.questions.fitting.fit import fit
from accord.core.errors import InputError
from accord.experiments import Result

DATA = pd.DataFrame({"x": [0, 0, 0, 0, 1, 1, 1, 1, 1], "y": [0.9, 1.1, 1, 1, 1.4, 1.6, 1.5, 1.5, None]})
RANGES = {"a": "0..2", "b": "0..1"}


@pytest.mark.heavy
def test_conditions_determine_a_line_and_its_rival_does_not_fit(line: Any, tmp_path: Path) -> None:
    found = fit(line, RANGES, DATA, against=[{"b": 0}], runs=200, out=tmp_path)
    # least squares: a is 1 with the standard error 0.05, and b is 0.5 with the standard error 0.071
    assert found.table["median"].tolist() == pytest.approx([1, 0.5], abs=0.04)
    assert (found.posterior.std() / [0.05, 0.071]).between(0.9, 1.5).all()
    assert found.posterior.corr().loc["a", "b"] == pytest.approx(-0.71, abs=0.15)
    assert found.check[["x", "groups"]].to_numpy().tolist() == [[0, 4], [1, 4]]
    assert found.settings["fits"].tolist() == [True, False]
    assert found.settings["probability"][0] > 0.99
    assert (found.warnings, found.runs, found.rivals[0].runs) == ((), 800, 400)
    best = Result(found.best["folder"]).runs.iloc[found.best["run"]]
    assert (best["a"], best["b"]) == pytest.approx((1, 0.5), abs=0.1)
    assert found.plot().axes

    with pytest.raises(InputError, match=r"the parameter b was 0\.0 to 1\.0 and is now 0\.0 to 2\.0"):
        fit(line, {**RANGES, "b": "0..2"}, DATA, out=tmp_path)


@pytest.mark.heavy
def test_the_probabilities_are_those_of_bayes(line: Any) -> None:
    found = fit(line, {"a": 0}, pd.DataFrame({"y": [0.0]}), against=[{"a": "-1..1"}], runs=200)
    exact = 1 / np.sqrt(2 * np.pi * 0.01)  # the density of the first setting; that of the second one is 1/2
    assert found.settings["probability"][0] == pytest.approx(exact / (exact + 0.5), abs=0.03)
    assert found.table.empty
    assert found.plot().axes


def test_a_model_without_chance_with_own_statistics_and_failed_runs(line: Any) -> None:
    data = pd.DataFrame({"square": [4.0], "age": [30]})

    def square(result: Result) -> pd.DataFrame:
        return (result.runs[["y"]] ** 2).rename(columns={"y": "square"})

    found = fit(line, {"a": "0..7", "sd": 0}, data, runs=100, statistics=square, ignore=["age"], error=0.01)
    assert 1.95 < found.table["low"][0] < 2 < found.table["high"][0] < 2.05
    assert "runs failed and were left out" in found.warnings[0]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"runs": 99}, "runs=99 must be an integer of at least 100"),
        ({"seed": None}, "seed=None"),
        ({"workers": 0}, "workers=0"),
        ({"against": [{"c": 1}]}, "'c'"),
        ({"statistics": lambda result: result.runs[["steps"]]}, "the data have none of the columns"),
    ],
)
def test_mistakes_leave_no_folder(line: Any, options: dict[str, Any], message: str, tmp_path: Path) -> None:
    with pytest.raises(InputError, match=message):
        fit(line, RANGES, DATA, out=tmp_path / "fit", **options)
    assert not (tmp_path / "fit").exists()


@pytest.mark.heavy
def test_a_cut_run_has_no_value_at_an_observed_step() -> None:
    parameters = {"network": "ring(n=10)", "rule": "deffuant", "rule.epsilon": 1, "rule.mu": "0.05..0.5"}
    data = pd.DataFrame({"range@4": [0.4, 0.5]})
    with pytest.raises(InputError, match=r"no run with .* has range@4.*greater max_steps"):
        fit("averaging", {**parameters, "max_steps": 3}, data, runs=100)
    found = fit("averaging", {**parameters, "max_steps": "2..6"}, data, runs=100)
    assert any(
        each.startswith("Some runs have no clear result for range@4. Of 100") for each in found.warnings
    )


@pytest.mark.heavy
def test_a_wave_with_the_checksum_of_another_version_is_not_repeated(line: Any, tmp_path: Path) -> None:
    data = pd.DataFrame({"y": [0.0]})
    older = (
        fit(line, {"a": 0}, data, runs=100, out=tmp_path).best["folder"].rename(tmp_path / "rounds" / "000-0")
    )
    found = fit(line, {"a": 0}, data, against=[{"a": 1}], runs=100, out=tmp_path)
    assert found.best["folder"] == older != found.rivals[0].best["folder"]
