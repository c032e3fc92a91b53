"""A model that the user derives waits for its own steps, and the final wait counts in none of its own results."""

import pickle

import accord
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import (
    Averaging,
    BiasedAveraging,
    Column,
    Dispatch,
    Optimisation,
    PriceLedger,
    Swarm,
    Vectors,
    observed,
)

pytestmark = pytest.mark.quick

TRIO = {"network": "complete(n=3)", "initial": [0.0, 0.3, 0.9]}  # the mean is 0.4
SETTINGS = {
    Averaging: TRIO,
    Vectors: {"network": "complete(n=3)"},
    BiasedAveraging: {"controller": "integral", "network": "complete(n=4)"},
    Optimisation: {"data": "given(targets=[1, 2, 6])", "network": "complete(n=3)"},
    Dispatch: {},
    Swarm: {"behaviour": "rendezvous", "robots": 6, "sight": 9},
}
DETAILS = {"record": ("steps", "parties"), "rng": 1}


class Counting:
    """Counts its steps, and reports the count in all results."""

    count = 0

    def setup(self):
        super().setup()
        self.log = [0]

    def step(self):
        super().step()
        self.count += 1
        self.log.append(self.count)

    def outcome(self):
        own = {"count": self.count, "clock": self.clock, "ended": str(self.verdict.termination)}
        return super().outcome() | own

    def step_columns(self):
        return super().step_columns() | {"count": self.log}


class Counted(Counting, Averaging):
    pass


class Shocked(Averaging):
    def step(self):
        if self.clock == 49:
            self.opinions[0] += 0.6
        super().step()


def derive(*bases, **members):
    return type("Mine", bases, {"__module__": __name__, **members})


def assert_equal_records(one, other):
    for frame in ("run", "steps", "parties"):
        np.testing.assert_equal(dict(getattr(one, frame)), dict(getattr(other, frame)))


class Mean(accord.Negotiator):
    settles = True

    def step(self):
        self.opinion = (self.opinion + sum(self.heard.values())) / 3


@pytest.mark.parametrize("rule", ["linear", Mean])
def test_a_late_shock_counts(rule):
    run = Shocked(**TRIO, rule=rule).run().recorded().run
    assert (run["steps"], run["agreement_step"]) == (51, 51)
    assert run["final_mean"] == pytest.approx(0.6)


def test_a_shock_after_the_wait_or_against_a_promise_is_missed():
    assert Shocked(**TRIO, patience=48).run().counted_steps == 2
    assert derive(Shocked, settles=True)(**TRIO).run().clock == 2


def shock(model):
    if isinstance(model, BiasedAveraging):
        model.bias[0] += 0.3
    elif isinstance(model, Optimisation):
        model.estimates[0] += 0.3
    elif isinstance(model, Dispatch):
        model.prices[-1][0] += 0.3
    elif isinstance(model, Swarm):
        model.positions[0] += 50  # out of sight, so that nobody moves
    elif isinstance(model, Vectors):
        model._batch.now(1)[:] += 0.3
    else:
        model.opinions[:] += 0.3


@pytest.mark.parametrize("kind", SETTINGS)
def test_each_model_waits_for_its_own_advance(kind):
    rest = kind(**SETTINGS[kind], rng=1).run().clock

    def advance(self):
        kind.advance(self)
        if self.clock == rest + 20:
            shock(self)

    model = derive(kind, advance=advance)(**SETTINGS[kind], rng=1).run()
    assert model.counted_steps > rest + 20
    assert model.clock == model.counted_steps + 99


@pytest.mark.parametrize("kind", SETTINGS)
def test_a_step_that_only_counts_changes_no_result(kind):
    hasty = derive(Counting, kind, settles=True)(**SETTINGS[kind], **DETAILS).run()
    patient = derive(Counting, kind)(**SETTINGS[kind], **DETAILS, patience=30).run()
    assert (hasty.count, patient.count) == (hasty.clock, hasty.clock + 29)
    assert (patient.outcome()["count"], patient.outcome()["ended"]) == (hasty.clock, "held")
    assert_equal_records(patient.recorded(), hasty.recorded())


@pytest.mark.parametrize("kind", SETTINGS)
def test_a_step_that_stops_the_wait_is_like_a_step_limit(kind):
    hasty = derive(Counting, kind, settles=True)(**SETTINGS[kind], **DETAILS).run()
    stopped = observed(derive(Counting, kind), stop=lambda model: model.clock == hasty.clock + 7)
    model = stopped(**SETTINGS[kind], **DETAILS).run()
    assert model.clock == hasty.clock + 7
    assert_equal_records(model.recorded(), hasty.recorded())


def test_a_stop_condition_alone_causes_no_wait():
    assert observed(Averaging, stop=lambda model: False)(**TRIO).run().clock == 2


def test_own_results_are_those_of_the_last_wait():
    model = derive(Counting, Shocked)(**TRIO)
    model.run_for(500)
    assert (model.count, model.outcome()["count"]) == (150, 51)


class Concluding(Counting):
    """Fills in a value when its run is over."""

    conclusion = 0.0

    def step(self):
        super().step()
        if not self.running:
            self.conclusion = 7.5

    def outcome(self):
        return super().outcome() | {"conclusion": self.conclusion}


@pytest.mark.parametrize("limit", [{}, {"max_steps": 40}])
def test_a_value_that_only_the_last_step_sets_counts(limit):
    outcome = derive(Concluding, Averaging)(**TRIO, **limit).run().outcome()
    assert (outcome["conclusion"], outcome["count"], outcome["clock"]) == (7.5, 2, 2)


def test_a_chance_event_in_the_last_step_of_the_wait_does_not_count():
    def outcome(self):
        return Averaging.outcome(self) | {"late": self.count > 100}

    model = derive(Counting, Averaging, outcome=outcome)(**TRIO).run()
    assert (model.count, model.outcome()["late"]) == (101, False)


def test_the_draws_of_an_outcome_leave_the_steps_alone():
    def outcome(self):
        return Averaging.outcome(self) | {"drawn": self.random.random() + self.rng.random()}

    drawing, plain = (
        derive(Counting, Averaging, **own)(**TRIO, rng=1).run() for own in ({"outcome": outcome}, {})
    )
    assert (drawing.random.random(), drawing.rng.random()) == (plain.random.random(), plain.rng.random())


def test_a_pickle_keeps_the_own_results():
    model = Counted(**TRIO)
    model.run_for(10)
    finished = pickle.loads(pickle.dumps(model)).run()
    restored = pickle.loads(pickle.dumps(finished))
    assert (restored.count, restored.outcome()["count"], model.outcome()["count"]) == (101, 2, 10)


def test_a_result_that_exists_only_after_the_wait_is_refused():
    def outcome(self):
        return Averaging.outcome(self) | {"late": self.log[60]}

    model = derive(Counting, Averaging, outcome=outcome)(**TRIO).run()
    with pytest.raises(InputError, match=r"Mine.outcome\(\) failed after step 2"):
        model.outcome()


class Late(accord.Traitor):
    def quote(self, listener):
        return 500


def test_own_results_of_price_ledger_omit_the_wait_for_a_traitor():
    settings = {"network": "complete(n=9)", "mechanism": "trimmed-averaging", "traitors": 1, "conduct": Late}
    plain = PriceLedger(**settings, rng=1).run()
    model = derive(Concluding, PriceLedger)(**settings, rng=1).run()
    steps = plain.counted_steps
    assert model.count == plain.clock > steps
    own = {"count": steps, "clock": steps, "ended": "held", "conclusion": 7.5}
    assert model.outcome() == plain.outcome() | own


class Tallied(Counted):
    outcomes = Averaging.outcomes | {
        "count": Column.of_number("steps"),
        "clock": Column.of_number("steps"),
        "ended": Column.of_text("termination"),
    }
    step_columns = Averaging.step_columns


@pytest.mark.filterwarnings("error")
def test_patience_is_idle_only_if_the_model_does_not_wait():
    factors = {"network": "complete(n=3)", "patience": [5, 9]}
    runs = accord.sweep(Tallied, factors, seed=1, workers=1, progress=False).runs
    assert runs["count"].tolist() == runs["steps"].tolist() == [2, 2]
    with pytest.warns(UserWarning, match="patience has no effect"):
        derive(Counted, settles=True)(patience=5)
