"""The means that ended the replicates of a sweep."""

from typing import Any

import mesa
import numpy as np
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


class Rare(mesa.Model):
    def __init__(self, chance: float = 0.0, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.chance, self.thefts = chance, 0
        self.datacollector = mesa.DataCollector(
            {"thefts": "thefts", "gain": lambda model: 0.5 * model.thefts - 0.01}
        )

    def step(self) -> None:
        self.thefts += 3 * int(self.rng.random() < self.chance)
        self.datacollector.collect(self)


@pytest.mark.heavy
def test_equal_numbers_have_no_interval_and_need_many_replicates(caplog: pytest.LogCaptureFixture) -> None:
    (row,) = estimates(sweep(Rare, {"max_steps": 1}, replicates=15, until={"thefts": 1})).itertuples()
    assert row.replicates == 60
    assert np.isnan([row.thefts_low, row.thefts_high]).all()
    sweep(Rare, {"max_steps": 1}, replicates=2, until={"thefts": 1}, most=4)
    assert "thefts has no interval, because no runs differ at 1 of 1 points with 4 replicates" in caplog.text


def test_only_a_reporter_with_negative_values_has_a_negative_bound() -> None:
    result = sweep(Rare, {"chance": 0.1, "max_steps": 1}, replicates=10, until={"thefts": 9, "gain": 9})
    for table in (estimates(result), result.summary("thefts", "gain")):
        assert table["gain_low"][0] < table["thefts_low"][0] == 0 < table["thefts"][0]
