"""The column `step`: after a warm-up, in models that collect data in events, and if an event ends the run."""

import accord
import mesa
import pytest
from accord.analysis.questions.response import statistic_values
from accord.analysis.runs.collection_times import find_event_clock


class Mill(mesa.Model):
    def __init__(self, warm_up=3, end=None, rng=None):
        super().__init__(rng=rng)
        self.made = 0
        mesa.Agent(self)
        self.datacollector = mesa.DataCollector({"made": "made"}, {"own": lambda agent: agent.model.made})
        self.run_for(warm_up)
        if end is not None:
            self.schedule_event(self.close, after=end)

    def step(self):
        self.made += 1
        self.datacollector.collect(self)

    def close(self):
        self.running = False


def test_a_warm_up_counts_up_to_step_0():
    result = accord.sweep(Mill, {"warm_up": [3, 5]}, max_steps=4, record=("steps", "trajectories"))
    steps = result.steps.query("run == 0")
    assert steps["step"].tolist() == [-2, -1, 0, 1, 2, 3, 4]
    assert steps["made"].tolist() == steps["time"].tolist() == [1, 2, 3, 4, 5, 6, 7]
    both = result.parties.merge(result.steps, on=["run", "step"])
    assert both["own"].tolist() == both["made"].tolist() == result.steps["made"].tolist()
    assert statistic_values(result, ["made@1"])["made@1"].tolist() == [4, 6]
    x, y = result.only([0]).plot("made", x="step").axes.flat[0].lines[0].get_data()
    assert ([*x], [*y]) == (steps["step"].tolist(), steps["made"].tolist())


def test_an_event_that_only_ends_the_run_ends_its_last_step():
    result = accord.sweep(Mill, end=2.25)
    assert result.steps[["step", "time"]].iloc[-1].tolist() == [result.runs["steps"][0], 5.25] == [3, 5.25]
    assert find_event_clock(result) is None
    assert statistic_values(result, ["made@1"]).iloc[0].tolist() == [4]


class Day(mesa.Model):
    def __init__(self, interval=60, warm_up=0, rng=None):
        super().__init__(rng=rng)
        self.interval = interval
        self.calls = 0
        self.datacollector = mesa.DataCollector({"calls": "calls"})
        self.datacollector.collect(self)
        self.schedule_event(self.call, after=interval)
        self.run_for(warm_up)

    def call(self):
        self.calls += 1
        self.datacollector.collect(self)
        self.schedule_event(self.call, after=self.interval)


@pytest.mark.filterwarnings("ignore:Day stopped collecting data")
def test_events_store_no_empty_rows():
    result = accord.sweep(Day, {"interval": [70, 1000]}, max_steps=200)
    rows = result.steps[["run", "step", "time", "calls"]].to_numpy().tolist()
    assert rows == [[0, 0, 0, 0], [0, 1, 70, 1], [0, 2, 140, 2], [1, 0, 0, 0]]
    values = statistic_values(result, ["calls@69", "calls@200", "calls@201"]).fillna(-1)
    assert values.to_numpy().tolist() == [[0, 2, -1], [0, 0, -1]]


@pytest.mark.filterwarnings("ignore:Day stopped collecting data")
def test_the_last_value_holds_until_the_end_after_a_warm_up():
    result = accord.sweep(Day, interval=7, warm_up=10, max_steps=8)
    assert result.steps[["step", "time"]].to_numpy().tolist() == [[-1, 0], [0, 7], [1, 14]]
    assert statistic_values(result, ["calls@18", "calls@19"]).fillna(-1).iloc[0].tolist() == [2, -1]


class Quiet(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"calls": "time"})


def test_a_run_without_any_event_has_only_its_start():
    with pytest.warns(UserWarning, match="never collected"):
        result = accord.sweep(Quiet, max_steps=5)
    assert result.counts == {"ok": 1}
    assert result.steps["step"].tolist() == [0]


class Fair(accord.Society):
    def __init__(self, *arguments, **settings):
        super().__init__(*arguments, **settings)
        self.datacollector = mesa.DataCollector(agent_reporters={"seen": lambda agent: agent.model.time})
        self.schedule_event(self.count, at=0.5)

    def count(self):
        self.datacollector.collect(self)

    def step(self):
        self.at[0].gain += 2


@pytest.mark.filterwarnings("ignore:Fair stopped collecting data")
def test_the_final_gains_of_a_society_have_their_own_row():
    parties = accord.sweep(Fair, network="ring(n=3)", max_steps=3, record=("steps", "parties")).parties
    first = parties.query("party == 0")
    assert first[["step", "seen", "gain"]].fillna(-1).to_numpy().tolist() == [[1, 0.5, -1], [2, -1, 6]]
