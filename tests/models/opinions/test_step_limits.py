"""The default step limit: linear runs with constant lies go on until they rest."""

import numpy as np
import pytest
from accord.agents import Traitor
from accord.agents.conducts import Conduct
from accord.models import Averaging, Vectors
from accord.models.opinions.step_limits import should_extend_run_with_traitors
from accord.models.seeds import Seed

SLOW = {"network": "ring(n=18)", "traitors": 1, "rng": 1}
TWO_LIARS = SLOW | {"network": "ring(n=24)", "traitors": 2, "placement": "given(nodes=[0, 3])"}


class Steady(Conduct):
    """Always quote 0.9, without promising it."""

    def quote(self, view):
        return np.full_like(view.own, 0.9)


class Switching(Conduct):
    """Quote 0.9 until step 1,200, and then alternate."""

    def quote(self, view):
        return np.full_like(view.own, 0.9 if view.step < 1200 else view.step % 2)


class Preacher(Traitor):
    def quote(self, to):
        return 0.9


class Punctual(Preacher):
    fixed_steps = True


class Partisan(Traitor):
    def quote(self, to):
        return float(self.node)


def test_one_stubborn_traitor_captures_a_slow_ring():
    model = Averaging(network="ring(n=60)", traitors=1, conduct="stubborn(value=0.9)", rng=1).run()
    assert model.outcome()["value"] == pytest.approx(0.9, abs=1e-5)
    assert model.verdict.termination == "held"


def test_two_stubborn_traitors_leave_a_straight_line_between_them():
    model = Averaging(**TWO_LIARS)
    first, second = model.opinions[[0, 3]]
    model.run()
    assert model.clock > 1000
    assert model.opinions[4:] == pytest.approx(np.linspace(second, first, 22)[1:-1], abs=1e-8)
    assert (model.verdict.agreement, model.verdict.termination) == ("violated", "held")


@pytest.mark.parametrize("conduct", ["extreme", "equivocating", "silent", "crash(at=7)", "honest"])
def test_other_constant_lies_and_true_quotes_rest_too(conduct):
    model = Averaging(
        **SLOW | {"network": "path(n=22)", "placement": "given(nodes=[1])"}, conduct=conduct
    ).run()
    assert model.clock > 1000
    assert model.verdict.termination == "held"


@pytest.mark.parametrize("conduct", [Steady(), Preacher])
def test_own_constant_lies_last_as_long_as_the_built_in_one(conduct):
    built_in = Averaging(**SLOW, conduct="stubborn(value=0.9)").run()
    assert Averaging(**SLOW, conduct=conduct).run().counted_steps == built_in.clock > 1000


@pytest.mark.parametrize(
    ("settings", "steps"),
    [
        ({"max_steps": 1000}, 1000),
        ({"conduct": "drift"}, 1000),
        ({"conduct": Switching()}, 2000),
        ({"conduct": Punctual}, 1000),
        ({"rule": "trimmed-mean(f=0)"}, 1000),
        ({"network": "delayed(of=ring(n=30), low=1, high=1)"}, 1000),
        ({"network": "ring(n=4000)", "rule": "w-msr(f=0)"}, 2000),
    ],
    ids=["typed", "drift", "late-change", "fixed-steps", "other-rule", "delays", "large"],
)
def test_other_runs_are_cut(settings, steps):
    model = Averaging(**SLOW | {"network": "ring(n=30)"} | settings, record=()).run()
    assert (model.clock, model.verdict.termination) == (steps, "inconclusive")


@pytest.mark.parametrize("traitors", [0, 1])
def test_w_msr_gets_the_limit_of_linear_averaging(traitors):
    settings = {"network": "ring(n=18)" if traitors else "path(n=24)", "traitors": traitors, "rng": 1}
    linear, trimming = (Averaging(**settings, rule=rule).run() for rule in ("linear", "w-msr(f=0)"))
    assert trimming.clock == linear.clock > 1000
    assert Averaging(**settings, rule="w-msr(f=0)", max_steps=1000).run().clock == 1000


def test_agents_that_do_not_promise_to_settle_are_cut_once_they_rest():
    model = Averaging(**TWO_LIARS | {"network": "ring(n=17)"}, conduct=Partisan).run()
    assert (model.clock, model.verdict.termination) == (2000, "inconclusive")


def test_the_limits_of_a_run_with_traitors():
    assert [should_extend_run_with_traitors(steps, 10, 1) for steps in (99_000, 100_000)] == [True, False]
    assert [should_extend_run_with_traitors(1000, 10, changed) for changed in (500, 501)] == [True, False]


@pytest.mark.heavy
@pytest.mark.parametrize("conduct", ["stubborn", "crash(at=7)"])
def test_batches_and_single_steps_agree(conduct):
    scenario = Averaging.Scenario(network="watts-strogatz(n=26, k=2, p=0.2)", traitors=1, conduct=conduct)
    seeds = [Seed(1, replicate) for replicate in range(2)]
    models = [Averaging(scenario, rng=seed) for seed in seeds]
    for model in models:
        while model.running:
            model.step()
    assert Averaging.run_many(scenario, seeds) == [model.recorded() for model in models]
    assert max(model.clock for model in models) > 1000


def test_vectors_rest_too():
    model = Vectors(**SLOW, rule="linear", conduct="stubborn(value=0.9)").run()
    assert model.clock > 1000
    assert model.verdict.termination == "held"
