"""The means that ended the replicates of a sweep."""

from typing import Any

import pytest
from accord.core.errors import InputError
from accord.experiments import estimates, sweep


def test_each_point_has_its_means_and_replicates(walk: Any) -> None:
    result = sweep(walk, {"length": [2, 4]}, replicates=5, until={"end": 100})
    found = estimates(result)
    assert found["replicates"].tolist() == [5, 5]
    assert found["end"].tolist() == pytest.approx(result.runs.groupby("length")["end"].mean().tolist())
    assert ((found["end_low"] < found["end"]) & (found["end"] < found["end_high"])).all()


def test_a_fixed_number_of_replicates_has_no_estimates(walk: Any) -> None:
    with pytest.raises(InputError, match="fixed number of replicates"):
        estimates(sweep(walk, {}))


def test_cut_runs_are_counted_and_are_no_failures(caplog: pytest.LogCaptureFixture) -> None:
    factors = {"network": "path(n=4)", "max_steps": [2, 500]}
    result = sweep("averaging", factors, replicates=3, until={"agreement": 0.9, "steps": 99}, most=6)
    short, long = estimates(result).to_dict("records")
    assert (short["agreement"], short["agreement_upper"]) == (0, 1)
    assert (short["agreement_low"], short["agreement_high"], long["agreement"]) == (0, 1, 1)
    assert (
        short["cut"] == short["agreement_inconclusive"] == short["steps_unfinished"] == 3
    )  # more cannot help
    assert long["cut"] == 0
    assert "agreement is inconclusive in 3 of" in caplog.text
    assert "its mean is a lower bound; use a greater max_steps" in caplog.text
