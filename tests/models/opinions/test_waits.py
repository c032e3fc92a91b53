"""Runs with code of the user wait for `patience` quiet steps, and the final wait counts in no result."""

import pickle
from typing import Any

import accord
import numpy as np
import pytest
from accord.agents import Conduct, Rule
from accord.agents.opinions.rules.linear import Linear
from accord.agents.opinions.rules.voter import Voter
from accord.models import Averaging, Vectors
from accord.models.seeds import Seed

pytestmark = pytest.mark.quick

TOLERANCE = 1e-6
TRIO = {"network": "complete(n=3)", "initial": [0.0, 0.3, 0.9], "rng": 1}  # the mean is 0.4


class Counting(accord.Negotiator):
    """Averages, and adds 0.25 in the step `jump`."""

    reporters = ("calls", "log")

    def __init__(self, model, jump=0):
        super().__init__(model)
        self.jump = jump
        self.calls = 0
        self.log = []

    def step(self):
        self.calls += 1
        self.log.append(self.calls)
        self.opinion = (self.opinion + sum(self.heard.values())) / (1 + len(self.heard))
        if self.calls == self.jump:
            self.opinion += 0.25


class Settling(Counting):
    settles = True


class Heir(Settling):
    def step(self):
        super().step()


def build_trio(jump=0, **settings):
    rule = Averaging.Scenario(rule=Counting).rule.but(jump=jump)
    return Averaging(**TRIO | settings, rule=rule)


def assert_equal_records(one, other):
    np.testing.assert_equal(dict(one.run), dict(other.run))
    for columns, others in ((one.steps, other.steps), (one.parties, other.parties)):
        np.testing.assert_equal(dict(columns), dict(others))


@pytest.mark.parametrize("record", ["parties", "trajectories"])
@pytest.mark.parametrize("patience", [1, 20, 100])
def test_the_final_wait_counts_in_no_result(patience, record):
    model = build_trio(patience=patience, record=("steps", record)).run()
    run = model.recorded().run
    assert (run["steps"], run["messages"], run["calls"], run["termination_step"]) == (2, 12, 2, 2)
    assert model.step_columns()["step"].tolist() == [0, 1, 2]
    parties = model.party_columns()
    assert (parties["step"][-1], parties["log"][-1]) == (2, [1, 2])
    assert len(model.datacollector.get_model_vars_dataframe()) == 2
    assert len(model.stated_opinions()) == 3
    # neither the model nor its agents are wound back
    assert model.clock == model.party(0).calls == 1 + patience


@pytest.mark.parametrize(("jump", "steps", "mean"), [(21, 22, 0.65), (22, 2, 0.4)])
def test_a_move_in_the_last_step_of_a_wait_lets_the_run_go_on(jump, steps, mean):
    run = build_trio(jump, patience=20).run().recorded().run
    assert (run["steps"], run["calls"], run["messages"]) == (steps, steps, 6 * steps)
    assert run["final_mean"] == pytest.approx(mean)


def test_reading_the_state_after_each_step_changes_no_result():
    watched = build_trio(30)
    while watched.running:
        watched.step()
        assert watched.outcome()["calls"] == watched.counted_steps
    assert_equal_records(watched.recorded(), build_trio(30).run().recorded())


def test_a_pickle_continues_its_wait():
    model = build_trio()
    model.run_for(10)
    restored = pickle.loads(pickle.dumps(model)).run()
    assert (restored.counted_steps, restored.clock, restored.outcome()["calls"]) == (2, 101, 2)


def test_an_opinion_that_the_user_changes_interrupts_the_wait():
    model = build_trio()
    model.run_for(10)
    model.opinions[:] += 0.5
    assert model.run().outcome()["final_mean"] == pytest.approx(0.9)


@pytest.mark.parametrize(("kind", "clock"), [(Settling, 2), (Heir, 2), (Counting, 101)])
def test_only_a_class_that_promises_to_settle_ends_at_its_first_rest(kind, clock):
    assert Averaging(**TRIO, rule=kind).run().clock == clock


@pytest.mark.parametrize(("jump", "steps", "termination"), [(0, 2, "held"), (10, 50, "inconclusive")])
def test_the_limit_ends_a_wait_unless_the_run_has_moved_after_an_earlier_rest(jump, steps, termination):
    model = build_trio(jump, max_steps=50).run()
    assert (model.clock, model.counted_steps) == (50, steps)
    assert (model.verdict.agreement, model.verdict.termination) == ("held", termination)


def test_agents_that_stay_apart_still_run_to_the_limit():
    class Deaf(accord.Negotiator):
        def step(self):
            pass

    model = Averaging(**TRIO, rule=Deaf, max_steps=30, patience=5).run()
    assert (model.counted_steps, model.verdict.agreement) == (30, "inconclusive")


def test_a_traitor_that_has_not_lied_outlasts_the_patience():
    class Sleeper(accord.Traitor):
        def quote(self, listener):
            return 5 if self.model.clock == 40 else self.opinion

    model = Averaging(**TRIO, traitors=1, conduct=Sleeper, patience=5).run()
    assert model.verdict["validity"].step == 40


class Late(Conduct):
    takes_arrays = True

    def quote(self, view):
        return np.full_like(view.own, 5.0) if view.step >= 60 else view.own


@pytest.mark.parametrize("model", [Averaging, Vectors])
@pytest.mark.parametrize(("rule", "validity"), [("median", "held"), ("linear", "violated")])
def test_a_late_lie_delays_agreement_only_if_it_moves_a_party(model, rule, validity):
    run = model(network="complete(n=5)", rule=rule, traitors=1, conduct=Late(), rng=1).run()
    assert (run.verdict.validity, run.verdict.termination) == (validity, "held")
    assert run.counted_steps > 60
    assert (run.verdict["agreement"].step > 60) == (validity == "violated")


@pytest.mark.parametrize("rule", ["linear", "pairwise-gossip"])
def test_waiting_runs_do_not_depend_on_their_batch(rule):
    scenario = Averaging.Scenario(network="wheel(n=5)", rule=rule, traitors=1, conduct=Late(), patience=50)
    seeds = [Seed(1, replicate) for replicate in range(4)]
    details = ("steps", "parties")
    for seed, record in zip(seeds, Averaging.run_many(scenario, seeds, details), strict=True):
        assert_equal_records(record, Averaging(scenario, rng=seed, record=details).run().recorded())


@pytest.mark.parametrize("model", [Averaging, Vectors])
@pytest.mark.parametrize(("kind", "traitors"), [(Linear, 0), (Linear, 1), (Voter, 0), (Voter, 1)])
def test_a_copy_of_a_rule_has_the_results_of_the_original(model, kind, traitors):
    class Copy(kind):
        def __call__(self, own, heard, weights):
            return super().__call__(own, heard, weights)

    settings = {"network": "wheel(n=5)", "traitors": traitors, "conduct": "stubborn(value=2)", "rng": 3}
    if not traitors:
        del settings["conduct"]
    own, original = (model(**settings, rule=rule).run() for rule in (Copy(), kind()))
    assert (own.counted_steps, own.clock) == (original.clock, original.clock + 99)
    assert own.outcome()["messages"] == original.outcome()["messages"]
    assert own.verdict.agreement == own.verdict.termination == "held"


@pytest.mark.parametrize("seed", range(3))
def test_a_rest_of_random_meetings_begins_only_when_delayed_opinions_have_arrived(seed):
    class Copy(Voter):
        def __call__(self, own, heard, weights):
            return heard[0]

    settings = {
        "network": "delayed(of=wheel(n=6))",
        "traitors": 1,
        "conduct": "stubborn(value=2)",
        "rng": seed,
    }
    own, original = (Averaging(**settings, rule=rule).run() for rule in (Copy(), Voter()))
    assert own.counted_steps == original.clock


def test_a_rare_meeting_outlasts_the_patience():
    class Copy(Voter):
        def __call__(self, own, heard, weights):
            return heard[0]

    settings = {"network": "star(n=9)", "initial": [0.5] * 9, "conduct": "stubborn(value=2)", "patience": 2}
    for seed in range(5):
        model = Averaging(**settings, rule=Copy(), traitors=1, placement="last", max_steps=5000, rng=seed)
        assert model.run().outcome()["final_mean"] == 2


@pytest.mark.parametrize("settings", [{}, {"rule": Settling}, {"conduct": Late(), "traitors": 0}])
def test_patience_without_waiting_code_has_no_effect(settings):
    findings = [caution.finding for caution in Averaging.Scenario(**settings, patience=5).idle_settings()]
    assert "patience has no effect" in findings


# Generated code against a plain loop ------------------------------------------------------------------


class Habit:
    """The state of one party or traitor, which acts by chance and has a timer."""

    def __init__(self, seed, node):
        self.chance = np.random.default_rng([seed, node])
        self.activity = (0.3, 0.6, 1.0)[seed % 3]
        self.alarm = int(self.chance.integers(5, 90))
        self.calls = 0

    def update(self, own, heard):
        self.calls += 1
        if self.chance.random() < self.activity:
            own = (own + sum(heard)) / (1 + len(heard))
        return own + 0.25 * (self.calls == self.alarm)

    def lie(self):
        self.calls += 1
        return 2.0 if self.calls < 3 * self.alarm else -1.0


def play_plain_loop(seed, opinions, *, has_traitor, patience):
    """Return the last step, and the step and the honest opinions at the start of the final wait."""
    habits = [Habit(seed, node) for node in range(len(opinions))]
    liars = [Habit(seed, 9) for _ in opinions]
    honest = range(has_traitor, len(opinions))
    resting_move = TOLERANCE / 1000 if has_traitor else TOLERANCE
    rest = None
    for step in range(1, 5000):
        before = list(opinions)
        for node in honest:
            heard = [before[other] for other in honest if other != node]
            lies = [liars[node].lie()] if has_traitor else []
            opinions[node] = habits[node].update(before[node], lies + heard)

        now = [opinions[node] for node in honest]
        move = max(abs(opinions[node] - before[node]) for node in honest)
        has_agreed = max(now) - min(now) <= TOLERANCE
        if not has_agreed or move > min(10 * resting_move, TOLERANCE):
            rest = None
        if rest is None and has_agreed and move <= resting_move:
            rest = step, now
        if rest and step - rest[0] + 1 == patience:
            return step, *rest
    raise AssertionError


@pytest.mark.parametrize("has_traitor", [False, True])
@pytest.mark.parametrize("seed", range(6))
def test_agents_and_traitors_run_as_in_a_plain_loop(seed, has_traitor):
    class Agent(accord.Negotiator):
        reporters = ("calls",)

        def __init__(self, model):
            super().__init__(model)
            self.habit = Habit(seed, self.node)

        @property
        def calls(self):
            return self.habit.calls

        def step(self):
            self.opinion = self.habit.update(self.opinion, list(self.heard.values()))

    class Liar(accord.Traitor):
        def __init__(self, model):
            super().__init__(model)
            self.habits = [Habit(seed, 9) for _ in range(4)]

        def quote(self, listener):
            return self.habits[listener.node].lie()

    opinions, patience = [0.1, 0.2, 0.7, 1.0], 15 + 10 * seed
    traitors = {"traitors": 1, "conduct": Liar, "placement": "first"} if has_traitor else {}
    model = Averaging(network="complete(n=4)", initial=opinions, rule=Agent, patience=patience, **traitors)
    clock, steps, final = play_plain_loop(seed, list(opinions), has_traitor=has_traitor, patience=patience)

    run = model.run().recorded().run
    assert (model.clock, run["steps"], run["calls"]) == (clock, steps, steps)
    assert model.party_columns()["opinion"][-len(final) :].tolist() == final


@pytest.mark.parametrize("seed", range(6))
def test_a_rule_runs_as_in_a_plain_loop(seed):
    habits = [Habit(seed, node) for node in range(4)]

    class Moody(Rule):
        def __call__(self, own, heard, weights, node):
            return habits[node].update(float(own), heard.tolist())

    opinions, patience = [0.1, 0.2, 0.7, 1.0], 25 + 10 * seed
    model = Averaging(network="complete(n=4)", initial=opinions, rule=Moody(), patience=patience).run()
    clock, steps, final = play_plain_loop(seed, list(opinions), has_traitor=False, patience=patience)

    assert (model.clock, model.counted_steps, habits[0].calls) == (clock, steps, clock)
    assert model.party_columns()["opinion"][-4:].tolist() == final


class Frank(accord.Traitor):
    def quote(self, listener):
        return self.opinion


@pytest.mark.parametrize("rule", ["linear", Counting])
def test_the_wait_for_a_lie_that_never_comes_counts_in_no_result(rule):
    settings = {"rule": rule, "network": "ring(n=5)", "traitors": 1, "max_steps": 300, "rng": 1}
    honest, frank = (Averaging(conduct=conduct, **settings).run() for conduct in ("honest", Frank))
    assert frank.clock == 300
    assert frank.counted_steps == honest.counted_steps
    assert frank.outcome()["messages"] == honest.outcome()["messages"]
    assert str(frank.verdict.termination) == "held"


class Warming(Rule):
    log: Any
    _ages: dict = {}  # noqa: RUF012  # pydantic copies it

    def __call__(self, own, heard, weights, node):
        self._ages[node] = self._ages.get(node, 0) + 1
        self.log.append(node)
        return own if self._ages[node] <= 10 else (own + heard.sum()) / 3


class Pulsing(Conduct):
    _calls: int = 0

    def quote(self, view):
        self._calls += 1
        return 2.0 if self._calls <= 12 else np.nan


def test_single_models_do_not_share_the_state_of_their_parts():
    rule, conduct = Warming(log=[]), Pulsing()
    models = [Averaging(rule=rule, conduct=conduct, traitors=1, max_steps=12, **TRIO) for _ in range(2)]
    first, second = (model.run() for model in models)

    assert first.opinions.tolist() == second.opinions.tolist()
    assert first.outcome()["final_mean"] > 0.9
    assert (rule._ages, second.scenario.rule._ages) == ({}, {0: 12, 1: 12, 2: 12})
    assert len(rule.log) == 2 * 12 * 3


@pytest.mark.parametrize("by_seed", [False, True])
def test_the_scenario_of_a_finished_model_repeats_its_run(by_seed):
    model = Averaging(rule=Warming(log=[]), conduct=Pulsing(), traitors=1, max_steps=12, **TRIO).run()
    again = Averaging(model.scenario, rng=model.seed if by_seed else 1).run()
    assert again.opinions.tolist() == model.opinions.tolist()
    assert again.scenario.rule._ages == model.scenario.rule._ages == {0: 12, 1: 12, 2: 12}
