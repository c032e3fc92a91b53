"""Waves keep to the budget, approach the posterior, and repeat no run."""

from pathlib import Path
from typing import Any

import numpy as np
import pytest
from accord.analysis.questions.fitting.settings import settings_of
from accord.analysis.questions.fitting.waves import Condition, Explored, Waves
from accord.analysis.questions.response import statistic_values
from accord.core.errors import InputError
from accord.experiments.storage.manifest import read_manifest_and_layout
from accord.models import Averaging


def waves(model: Any, y: float, folder: Path | None = None, runs: int = 104) -> Waves:
    conditions = [Condition({}, np.array([[y]]))]
    return Waves(
        model, conditions, ["y"], (), lambda result: statistic_values(result, ["y"]), runs, 0, folder
    )


def explore(model: Any, a: Any, y: float, folder: Path | None = None) -> Explored:
    return waves(model, y, folder).explore(settings_of(model, {"a": a}, (), {})[0], lambda _: None)


@pytest.mark.heavy
def test_waves_approach_the_data_and_are_used_again(line: Any, tmp_path: Path) -> None:
    found = explore(line, "0..4", 1, tmp_path)
    assert [each.values.size for each in found.waves] == [40, 30, 30]
    assert np.ptp(found.waves[0].places) > 0.7
    assert np.median(np.abs(found.waves[2].places - 0.25)) < 0.08
    assert (
        len(
            {
                read_manifest_and_layout(each.folder)[0]["identity"]["seed"]
                for each in found.waves
                if each.folder
            }
        )
        == 3
    )

    written = {each: each.stat().st_mtime_ns for each in tmp_path.rglob("*.parquet")}
    assert explore(line, "0..4", 1, tmp_path).posterior.evidence == found.posterior.evidence
    assert written == {each: each.stat().st_mtime_ns for each in tmp_path.rglob("*.parquet")}
    explore(line, "0..4", 3, tmp_path)
    assert sorted(each.name[:3] for each in (tmp_path / "rounds").iterdir()) == [
        "000",
        "001",
        "001",
        "002",
        "002",
    ]


def test_many_runs_become_replicates(line: Any) -> None:
    many = waves(line, 1, runs=10_000)
    assert (many.points, many.replicates) == (200, 50)


def test_a_statistic_that_no_run_has_is_an_error(line: Any) -> None:
    with pytest.raises(
        InputError, match=r"no run with a=6 has y, because 100 runs failed \(.*a is too large"
    ):
        explore(line, 6, 1)


def test_the_ends_of_the_ranges_are_checked() -> None:
    (setting,) = settings_of(Averaging, {"rule": "deffuant", "rule.mu": "-0.001..0.5"}, (), {})
    with pytest.raises(InputError, match="mu"):
        waves(Averaging, 1).check(setting)
