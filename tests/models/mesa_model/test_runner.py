"""A sweep of a Mesa model has the results of a plain loop, whatever the model does with its time."""

import warnings

import accord
import mesa
import pytest
from accord.experiments.user_code.loading import load_model
from accord.models import observed
from accord.models.mesa_model import MesaModel
from mesa.examples.basic.boltzmann_wealth_model.model import BoltzmannScenario, BoltzmannWealth
from mesa.experimental.devs import DEVSimulator
from mesa.time import Priority, Schedule

pytestmark = pytest.mark.filterwarnings("ignore:DEVSimulator is deprecated")

LIMIT = 12


class Walk(mesa.Model):
    """Collects at the start and at the end of each step."""

    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.x = 0
        self.datacollector = mesa.DataCollector({"x": "x"})
        self.prepare()

    def prepare(self):
        self.datacollector.collect(self)

    def move(self):
        self.x += self.random.randint(1, 9)
        self.datacollector.collect(self)

    def step(self):
        self.move()


class EarlyEnd(Walk):
    def step(self):
        self.move()
        self.running = self.x < 23


class OverAtOnce(Walk):
    def prepare(self):
        self.move()
        self.running = False


class CollectsFirst(Walk):
    def prepare(self):
        pass

    def step(self):
        self.datacollector.collect(self)
        self.x += self.random.randint(1, 9)


class WarmUp(Walk):
    def prepare(self):
        self.run_for(5)


class BrokenWarmUp(Walk):
    """Its warm-up ends between two steps."""

    def prepare(self):
        self.run_for(2.5)


class Shock(Walk):
    """Has steps, and one event between two of them."""

    def prepare(self):
        self.schedule_event(self.move, at=3.25)


class Queue(Walk):
    """Serves customers at random times, and stops at the 25th."""

    def prepare(self):
        self.served = 0
        self.schedule_recurring(self.serve, Schedule(interval=lambda model: model.random.expovariate(7)))

    def serve(self):
        self.served += 1
        self.move()
        self.running = self.served < 25

    step = mesa.Model.step


class LastOrders(Walk):
    """Has further events at the time at which it stops, and one just after it."""

    def prepare(self):
        self.schedule_event(self.close, at=2.5, priority=Priority.HIGH)
        self.schedule_event(self.move, at=2.5, priority=Priority.LOW)
        self.schedule_event(self.move, at=2.5001)

    def close(self):
        self.running = False
        self.schedule_event(self.move, after=0)


class OnlyEvents(Walk):
    """Has no steps, a cancelled event, and no events at all after a while."""

    def prepare(self):
        self.simulator = DEVSimulator()
        self.simulator.setup(self)
        self.schedule_recurring(self.move, Schedule(interval=1.375, start=0, count=9))
        self.schedule_event(self.move, at=1.1).cancel()


class WrappedStep(Walk):
    """Puts another function around the step that Mesa has wrapped."""

    def prepare(self):
        self.schedule_event(self.move, at=1.5)
        self.inner_step = self.step
        self.step = self.step_and_move

    def step_and_move(self):
        self.inner_step()
        self.move()


class Gifts(BoltzmannWealth):
    def __init__(self, rng=None):
        super().__init__(BoltzmannScenario(n=15, rng=rng))
        self.datacollector = mesa.DataCollector({"x": lambda model: max(model.agents.get("wealth"))})


class TimeAfterEndError(Exception):
    """The time of a model has moved after the end of its run."""


def run_plainly(kind, seed):
    """Return the steps of a plain loop, and the model's last value at each time."""
    model = kind(rng=seed)

    def interrupt(signal):
        if not model.running:
            raise TimeAfterEndError

    model.observe("time", "changed", interrupt)
    steps = 0
    try:
        while model.running and steps < LIMIT:
            steps += 1
            model.step()
    except TimeAfterEndError:
        pass
    collector = model.datacollector
    return steps, dict(zip(collector._collection_steps, collector.model_vars["x"], strict=True))


MODELS = (
    *(Walk, EarlyEnd, OverAtOnce, CollectsFirst, WarmUp, BrokenWarmUp),
    *(Shock, Queue, LastOrders, OnlyEvents, WrappedStep, Gifts),
)


@pytest.mark.parametrize("kind", MODELS)
def test_a_sweep_equals_a_plain_loop(kind):
    seeds = [3, 8, 41]
    result = accord.sweep(kind, max_steps=LIMIT, seed=seeds)
    for run, seed in enumerate(seeds):
        steps, value_at_time = run_plainly(kind, seed)
        row = result.runs.iloc[run]
        assert (row["steps"], row["x"]) == (steps, [*value_at_time.values()][-1])
        stored = result.steps.query("run == @run").dropna(subset="x")
        assert dict(zip(stored["time"], stored["x"], strict=True)) == value_at_time


@pytest.mark.parametrize("kind", MODELS)
def test_single_steps_equal_a_whole_run(kind):
    whole, stepped = (MesaModel.of(kind)(max_steps=LIMIT, rng=5) for _ in range(2))
    with warnings.catch_warnings(action="ignore"):  # of stale values
        whole.run()
        while stepped.running:
            stepped.step()
    assert (stepped.clock, stepped.time, stepped.outcome()) == (whole.clock, whole.time, whole.outcome())


def test_a_run_ends_at_the_time_of_its_last_event():
    model = MesaModel.of(LastOrders)(rng=1).run().mesa_model
    assert model.time == 2.5
    assert len(model.datacollector.model_vars["x"]) == 4  # two steps, and two events


def test_the_runner_leaves_the_step_and_the_collector_alone():
    kind = observed(Walk, reporters={"double": lambda model: 2 * model.x}, stop=lambda model: model.x > 20)
    model = MesaModel.of(kind)(rng=1).run().mesa_model
    assert model._user_step.__func__ is Walk.step
    assert vars(model.datacollector).keys() == vars(Walk().datacollector).keys()
    assert [*model.datacollector.model_vars] == ["x"]
    assert not model.subscribers


@pytest.mark.parametrize("kind", [Queue, OnlyEvents])
def test_a_stop_condition_ends_a_run_at_an_event(kind):
    def count_moves(model):
        return len(model.datacollector.model_vars["x"])

    stopping = observed(kind, reporters={"moves": count_moves}, stop=lambda model: count_moves(model) >= 7)
    assert accord.sweep(stopping, replicates=3, seed=2).runs["moves"].tolist() == [7, 7, 7]


def test_a_model_with_steps_meets_its_stop_condition_only_after_a_step():
    stopping = observed(Shock, stop=lambda model: model.time > 3)
    assert accord.sweep(stopping).replay(0).mesa_model.time == 4


class Day(mesa.Model):
    def __init__(self, rng=None):
        super().__init__(rng=rng)
        self.calls = 0
        for time in (60, 90.5, 700):
            self.schedule_event(self.call, at=time)

    def call(self):
        self.calls += 1


def test_a_model_with_only_events_is_observed_at_its_events_and_at_its_end():
    steps = accord.sweep(observed(Day, reporters={"calls": lambda model: model.calls}), max_steps=900).steps
    assert dict(zip(steps["time"], steps["calls"], strict=True)) == {0: 0, 60: 1, 90.5: 2, 700: 3, 900: 3}


def test_a_step_that_bypasses_the_time_is_refused():
    class Timeless(Walk):
        def prepare(self):
            self.step = self.move

    with pytest.raises(accord.InputError, match=r"Timeless assigns self\.step"):
        MesaModel.of(Timeless)(rng=1).run()


@pytest.mark.parametrize("name", ["averaging", "price-ledger", "market", "negotiation", "generals", "chain"])
def test_no_fast_path_skips_a_stop_condition(name):
    stopping = observed(load_model(name), stop=lambda model: model.clock == 2)
    assert stopping(rng=1).run().clock == 2
    assert accord.sweep(stopping, replicates=2, seed=1).runs["steps"].max() == 2
