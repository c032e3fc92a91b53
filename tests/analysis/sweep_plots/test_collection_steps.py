"""The curves of a sweep join the steps at which a model has collected data."""

import accord
import mesa
import numpy as np
import pytest
from accord.analysis.statistics.pairs import pair_with_baseline
from accord.analysis.sweep_plots.estimates import over_time


class Counter(mesa.Model):
    def __init__(self, every=1, rng=None):
        super().__init__(rng=rng)
        self.every = every
        self.count = 0
        mesa.Agent(self)
        reporters = {
            "square": lambda model: model.count**2,
            "early": lambda model: model.count if model.count != 6 else None,
        }
        self.datacollector = mesa.DataCollector(reporters, {"wealth": lambda agent: agent.model.count**2})
        self.datacollector.collect(self)

    def step(self):
        self.count += 1
        if self.count % self.every == 0:
            self.datacollector.collect(self)


@pytest.fixture(scope="module")
def result():
    factors = {"every": [3, 5], "max_steps": 15}
    return accord.sweep(Counter, factors, replicates=2, seed=1, workers=1, record=["steps", "trajectories"])


def read_curve(result, name, every, pairs=None):
    estimates = over_time(result, name, ["every"], pairs)
    is_on_curve = estimates.levels["every"] == every
    return dict(
        zip(estimates.levels["step"][is_on_curve], estimates.numbers["mean"][is_on_curve], strict=True)
    )


@pytest.mark.parametrize("name", ["square", "wealth"])
def test_each_curve_has_its_own_steps(result, name):
    assert read_curve(result, name, every=3) == {0: 0, 3: 9, 6: 36, 9: 81, 12: 144, 15: 225}
    assert read_curve(result, name, every=5) == {0: 0, 5: 25, 10: 100, 15: 225}


def test_a_reporter_that_returned_none_keeps_its_gap(result):
    np.testing.assert_equal(
        read_curve(result, "early", every=3), {0: 0, 3: 3, 6: np.nan, 9: 9, 12: 12, 15: 15}
    )


@pytest.mark.parametrize("name", ["square", "wealth"])
def test_a_difference_needs_a_collection_in_both_runs(result, name):
    pairs = pair_with_baseline(result, {"every": 5})
    assert read_curve(result, name, every=3, pairs=pairs) == {0: 0, 15: 0}


class Sampler(Counter):
    def step(self):
        self.count += 1
        if self.random.random() < 0.5:
            self.datacollector.collect(self)


@pytest.mark.parametrize("name", ["square", "wealth"])
@pytest.mark.filterwarnings("ignore:Sampler stopped collecting data")
def test_no_run_repeats_an_older_value_between_its_collections(name):
    record = ["steps", "trajectories"]
    result = accord.sweep(
        Sampler, {"every": 1, "max_steps": 8}, replicates=6, seed=1, workers=1, record=record
    )
    curve = read_curve(result, name, every=1)
    assert len(curve) > 5
    assert curve == {step: step**2 for step in curve}
