"""The texts of an archive: they name the versions of the runs, and the study repeats the sweep."""

import json
import tomllib
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest
from accord.experiments import Result, compare, read_study, sweep
from accord.experiments.designs.design import paired
from accord.experiments.sharing.bundle_study import format_study
from accord.experiments.sharing.bundle_texts import readme
from accord.experiments.sharing.bundle_versions import format_constraints


@pytest.fixture
def result(tmp_path: Path) -> Result:
    factors = {
        "network": "petersen",
        "tolerance": [0.5, 1e-9],
        "traitors": 1,
        "conduct": ["honest", "stubborn"],
    }
    given: dict[str, Any] = {
        "where": "tolerance < 1",
        "control": {"conduct": "honest"},
        "replicates": 2,
        "seed": 3,
    }
    return sweep("averaging", factors, **given, out=tmp_path / "out")


def test_the_study_repeats_the_sweep(result: Result, tmp_path: Path) -> None:
    (tmp_path / "study.toml").write_text(format_study(result.manifest))
    assert compare(result, read_study(tmp_path / "study.toml").run()).empty


def test_the_study_can_have_names_in_any_language(result: Result) -> None:
    factors = {"prices": [{"Zürich": 3, "𠮷田": 5}]}
    plan = {**result.manifest["plan"], "factors": factors, "control": []}
    assert tomllib.loads(format_study({**result.manifest, "plan": plan}))["factors"] == factors


def test_some_sweeps_are_no_study(tmp_path: Path) -> None:
    assert format_study(sweep("averaging", {"max_steps": [None, 2]}).manifest) == ""
    assert format_study(sweep("averaging", paired({"max_steps": [1, 2], "traitors": [0, 1]})).manifest) == ""


def test_the_versions_are_those_of_the_runs(result: Result) -> None:
    here = format_constraints(result, ["hypothesis"]).splitlines()
    assert {f"numpy=={version('numpy')}", f"hypothesis=={version('hypothesis')}"} <= {*here}
    assert f"pydantic-core=={version('pydantic-core')}" in here  # pydantic needs it
    path = result.folder / "manifest.json"
    manifest = json.loads(path.read_text())
    manifest["sessions"][0]["versions"] |= {"python": "3.16.1", "numpy": "2.2.0"}
    path.write_text(json.dumps(manifest))
    older = Result.open(result.folder)
    lines = format_constraints(older, []).splitlines()
    assert lines[0].endswith("Python 3.16.1")
    assert "numpy==2.2.0" in lines
    assert not [each for each in lines if each.startswith("pydantic-core")]  # this version may not fit
    assert f"pygments=={version('pygments')}" in format_constraints(older, ["Pygments"]).splitlines()
    text = readme(older, older.manifest, ["hypothesis"])
    assert "- **Python**: 3.16.1\n" in text
    assert "--constraint constraints.txt . hypothesis\n" in text
    assert "Code of the authors" not in text
