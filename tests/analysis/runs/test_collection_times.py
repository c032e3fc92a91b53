"""Curves and statistics put the data that a model collects in events at their times."""

import accord
import mesa
import numpy as np
import pytest
from accord.analysis.questions.response import statistic_values
from accord.analysis.statistics.pairs import pair_with_baseline
from accord.analysis.sweep_plots.estimates import over_time
from mesa.experimental.devs import DEVSimulator

ARRIVALS = {"early": [0.25, 0.5, 2.5], "late": [1.5, 3.0], "daily": [1, 2, 3], "once": [2]}


class Exchange(mesa.Model):
    """A model whose orders arrive in events."""

    def __init__(self, simulator: DEVSimulator, arrivals="early", at_start=True, closes=False, rng=None):
        super().__init__(rng=rng)
        simulator.setup(self)
        self.orders = 0
        self.closes = closes
        self.clerk = mesa.Agent(self)
        self.datacollector = mesa.DataCollector(
            {"orders": "orders"}, {"load": lambda agent: 10 * agent.model.orders}
        )
        if at_start:
            self.datacollector.collect(self)
        self.times = ARRIVALS.get(arrivals) or [self.random.uniform(0, 4) for _ in range(5)]
        for time in self.times:
            simulator.schedule_event_absolute(self.arrive, time)

    def arrive(self):
        self.orders += 1
        if self.closes and self.orders == 2:
            self.clerk.remove()
        self.datacollector.collect(self)


class Queue(mesa.Model):
    """A model that reports its own time."""

    def __init__(self, pace=0.5, rng=None):
        super().__init__(rng=rng)
        self.pace = pace
        self.datacollector = mesa.DataCollector(
            {"time": lambda model: model.steps * model.pace, "served": "steps"}
        )
        self.datacollector.collect(self)

    def step(self):
        self.datacollector.collect(self)


class Plain(Queue):
    def __init__(self, time=1, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"served": "steps"})


def run_sweep(factors, model=Exchange, record=("steps", "trajectories"), **options):
    return accord.sweep(model, {"max_steps": 4, **factors}, seed=1, workers=1, record=record, **options)


def read_curve(estimates, **levels):
    points = estimates.levels.assign(mean=estimates.numbers["mean"])
    for factor, level in levels.items():
        points = points[points[factor] == level]
    return dict(zip(points["step"], points["mean"], strict=True))


@pytest.fixture(scope="module")
def result():
    return run_sweep({"arrivals": ["early", "late"]})


def test_each_curve_has_its_own_times(result):
    orders = over_time(result, "orders", ["arrivals"])
    assert read_curve(orders, arrivals="early") == {0: 0, 0.25: 1, 0.5: 2, 2.5: 3}
    assert read_curve(orders, arrivals="late") == {0: 0, 1.5: 1, 3: 2}


@pytest.mark.parametrize("record", [("steps", "trajectories"), ("trajectories",)])
def test_a_mean_carries_the_last_value_of_each_run(record):
    result = run_sweep({"arrivals": ["early", "late"]}, record=record)
    assert read_curve(over_time(result, "load", ["model"])) == {
        0: 0,
        0.25: 5,
        0.5: 10,
        1.5: 15,
        2.5: 20,
        3: 25,
    }


@pytest.mark.parametrize("time_column", [None, "time"])
@pytest.mark.filterwarnings("ignore:Exchange stopped collecting data")
def test_events_at_whole_times_are_no_steps(time_column, tmp_path):
    run_sweep({"arrivals": ["daily", "once"]}, out=tmp_path / "orders")
    result = accord.Result.open(tmp_path / "orders")
    assert read_curve(over_time(result, "orders", ["model"], None, time_column)) == {
        0: 0,
        1: 0.5,
        2: 1.5,
        3: 2,
    }
    assert read_curve(over_time(result, "load", ["model"], None, time_column)) == {0: 0, 1: 5, 2: 15, 3: 20}
    assert statistic_values(result.select(arrivals="once"), ["orders@3"])["orders@3"].tolist() == [1]


def test_a_mean_begins_when_all_runs_have_data():
    result = run_sweep({"arrivals": ["early", "late"], "at_start": False})
    assert read_curve(over_time(result, "orders", ["model"])) == {1.5: 1.5, 2.5: 2, 3: 2.5}


def test_agents_that_have_left_do_not_count():
    result = run_sweep({"closes": [False, True]})
    assert read_curve(over_time(result, "load", ["model"])) == {0: 0, 0.25: 10, 0.5: 20, 2.5: 30}


def test_a_difference_compares_equal_times(result):
    change = over_time(result, "orders", ["arrivals"], pair_with_baseline(result, {"arrivals": "late"}))
    assert read_curve(change) == {0: 0, 0.25: 1, 0.5: 2, 1.5: 1, 2.5: 2, 3: 1}


def test_random_times_give_the_mean_count():
    result = run_sweep({"arrivals": "random"}, replicates=3)
    times = np.concatenate([result.replay(run).mesa_model.times for run in range(3)])
    curve = read_curve(over_time(result, "orders", ["model"]))
    assert [*curve] == pytest.approx([0, *sorted(times)])
    assert [*curve.values()] == pytest.approx(np.arange(16) / 3)


def test_a_statistic_has_the_value_at_the_end_of_its_step(result):
    values = statistic_values(result, ["orders@1", "orders@4"])
    assert values.to_dict("list") == {"orders@1": [2, 0], "orders@4": [3, 2]}


def test_a_reporter_can_be_the_time():
    result = run_sweep({"pace": [0.5, 2]}, Queue)
    served = over_time(result, "served", ["pace"], time_column="time")
    assert read_curve(served, pace=0.5) == {0: 0, 0.5: 1, 1: 2, 1.5: 3, 2: 4}
    # after the time 2, only the fast run is known
    assert max(read_curve(over_time(result, "served", ["model"], time_column="time"))) == 2
    with pytest.raises(accord.InputError, match="time decreases during a run"):
        run_sweep({"pace": -1}, Queue).plot("served", x="time")


@pytest.mark.heavy
@pytest.mark.parametrize("x", ["step", "time"])
def test_the_axis_is_called_time(result, x):
    (ax,) = result.plot(x=x).figure.axes
    assert (ax.get_xlabel(), ax.get_ylabel()) == ("Time", "Orders")
    assert [0, 1.5, 3] in [[*line.get_xdata()] for line in ax.lines]


@pytest.mark.heavy
def test_the_time_of_a_model_without_events_is_its_step():
    (ax,) = run_sweep({}, Plain).plot("served", x="time").figure.axes
    assert ax.lines[0].get_xydata().tolist() == [[1, 1], [2, 2], [3, 3], [4, 4]]
    (ax,) = run_sweep({"time": [5, 9]}, Plain).plot("served", x="time").figure.axes
    assert ax.get_xlim()[1] >= 9  # the factor keeps its name
