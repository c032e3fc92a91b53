"""Summaries, plots and the estimates of `until` end their intervals at the same bounds."""

import accord
import mesa
import pytest
from accord.analysis.statistics.endings import read_outcome
from accord.analysis.sweep_plots.estimates import by_setting, over_time
from accord.experiments import estimates
from accord.experiments.frames.bounds import find_bounds


class Village(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        poor = self.rng.random()
        self.datacollector = mesa.DataCollector({"poor": lambda _: poor, "gain": lambda _: poor - 1})

    def step(self):
        self.datacollector.collect(self)


def test_a_fractional_reporter_has_the_same_bounds_everywhere():
    result = accord.sweep(Village, max_steps=1, replicates=2, most=4, until={"poor": 99}, seed=1)
    for table in (result.summary("poor"), estimates(result)):
        assert table.loc[0, ["poor_low", "poor_high"]].tolist() == [0, 1]

    bars = by_setting(result.runs, "poor", ["max_steps"])
    for drawn in (bars, over_time(result, "poor", ["max_steps"])):
        assert drawn.numbers[["low", "high"]].iloc[-1].tolist() == [0, 1]
    assert bars.span == ()
    assert result.summary("gain").loc[0, "gain_low"] < -1


@pytest.mark.parametrize(
    ("model", "name", "bounds"), [("market", "efficiency", (0, 1)), ("averaging", "mean", (None, None))]
)
def test_a_declared_result_has_bounds_only_if_it_is_a_share(model, name, bounds):
    result = accord.sweep(model, max_steps=2, replicates=2, seed=1)
    assert result.steps[name].dropna().between(0, 1).all()
    assert find_bounds(result.steps, name, result.columns["steps"][name]) == bounds
    final = name if name in result.runs else f"final_{name}"
    assert read_outcome(result.runs, final).bounds == bounds
