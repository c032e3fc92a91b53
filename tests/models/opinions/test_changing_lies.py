"""A run waits for a changing lie only if the lie can still move the parties."""

import numpy as np
import pytest
from accord import Negotiator, sweep
from accord.agents.opinions.rules.trimmed_mean import TrimmedMean
from accord.models import Averaging, Optimisation, Vectors

OUTNUMBERED = {"rule": "trimmed-mean(f=1)", "network": "complete(n=10)", "traitors": 2, "conduct": "drift"}


class Trimmer(Negotiator):
    def step(self):
        kept = sorted([self.opinion, *self.heard.values()])[1:-1]
        self.opinion = sum(kept) / len(kept)


class SettlingTrimmer(Trimmer):
    settles = True


@pytest.mark.parametrize("model", ["averaging", "vectors"])
def test_trimming_one_opinion_never_tolerates_two_drifting_traitors(model):
    runs = sweep(model, OUTNUMBERED | {"max_steps": 250}, replicates=6, seed=1, record=()).runs
    assert runs["validity"].eq("violated").all()


def test_a_batch_waits_like_its_single_runs():
    settings = OUTNUMBERED | {"rule": "hegselmann-krause", "conduct": "drift(rate=0.3)", "max_steps": 60}
    result = sweep("averaging", settings, replicates=8, seed=1, record=())
    assert result.runs["steps"].tolist() == [result.replay(run).run().clock for run in range(8)]


@pytest.mark.parametrize(
    ("rule", "conduct", "traitors"),
    [
        ("trimmed-mean(f=2)", "drift", 2),
        ("w-msr", "random(reach=1)", 2),
        ("max", "drift(rate=-0.01)", 1),  # this traitor begins below the highest opinion
        ("max", "random", 2),  # no quote exceeds the highest opinion
    ],
)
@pytest.mark.parametrize("kind", [Averaging, Vectors])
def test_a_run_does_not_wait_for_a_lie_that_cannot_move_it(kind, rule, conduct, traitors):
    model = kind(**OUTNUMBERED | {"rule": rule, "conduct": conduct, "traitors": traitors}, rng=3).run()
    assert model.verdict.termination == model.verdict.validity == "held"
    assert model.clock < 30


def test_a_swing_waits_only_if_it_reaches_the_common_opinion():
    settings = {
        "rule": "max",
        "network": "complete(n=3)",
        "traitors": 1,
        "placement": "first",
        "max_steps": 40,
    }
    settings["initial"] = {"name": "given", "values": [0.0, 0.4, 0.95]}
    short, far = (
        Averaging(conduct=f"drift(rate=0, swing={swing})", **settings).run() for swing in (0.9, 0.97)
    )
    assert (short.clock, short.verdict.validity) == (2, "held")
    assert far.verdict["validity"].step == np.argmax(0.97 * np.sin(np.arange(40)) > 0.95)


@pytest.mark.parametrize(("f", "validity"), [(1, "violated"), (2, "held")])
def test_a_users_rule_waits_like_a_built_in_one(f, validity):
    class Own(TrimmedMean):
        def __call__(self, own, heard, weights):
            return super().__call__(own, heard, weights)

    own, built_in = (
        Averaging(**OUTNUMBERED | {"rule": kind(f=f)}, max_steps=250, rng=0).run()
        for kind in (Own, TrimmedMean)
    )
    assert own.verdict.validity == built_in.verdict.validity == validity
    assert own.counted_steps == built_in.clock


@pytest.mark.parametrize("model", ["averaging", "vectors"])
@pytest.mark.parametrize("network", ["complete(n=10)", "delayed(of=complete(n=10))"])
def test_a_users_rule_with_an_anchor_does_not_wait_for_lies_that_it_trims(model, network):
    class Anchored(TrimmedMean):
        def __call__(self, own, heard, weights):
            return (super().__call__(own, heard, weights) + 0.4) / 2

    settings = OUTNUMBERED | {"rule": Anchored(f=2), "network": network, "conduct": "random"}
    runs = sweep(model, settings, replicates=4, seed=1, workers=1, record=()).runs
    assert runs["agreement"].eq("held").all()


@pytest.mark.parametrize(("swing", "validity"), [(0.405, "violated"), (0.39, "held")])
def test_a_swing_waits_if_it_enters_the_confidence_bound(swing, validity):
    settings = {"rule": "hegselmann-krause(epsilon=0.2)", "network": "complete(n=3)", "max_steps": 40}
    settings |= {"traitors": 1, "placement": "first", "initial": {"name": "given", "values": [0.3, 0.9, 0.9]}}
    model = Averaging(conduct=f"drift(rate=0, swing={swing})", **settings).run()
    assert model.verdict.validity == validity
    assert (model.clock == 1) == (validity == "held")


@pytest.mark.parametrize("model", ["averaging", "vectors"])
def test_a_run_that_is_cut_while_it_waits_for_a_lie_has_not_tolerated_it(model):
    slow = OUTNUMBERED | {"conduct": "drift(rate=0.0001)", "max_steps": 50}
    runs = sweep(model, slow, replicates=6, seed=1, record=()).runs
    assert runs["steps"].eq(50).all()
    assert runs["agreement"].eq("inconclusive").sum() >= 3
    assert Averaging(**slow, rng=0).run().verdict["agreement"].reason.endswith("can still move them")


@pytest.mark.parametrize("rule", [Trimmer, SettlingTrimmer])
@pytest.mark.parametrize("conduct", ["drift", "drift(rate=-0.01)"])
@pytest.mark.parametrize(("traitors", "validity"), [(1, "held"), (2, "violated")])
def test_agents_wait_for_a_drifting_lie(rule, conduct, traitors, validity):
    settings = OUTNUMBERED | {"rule": rule, "conduct": conduct, "traitors": traitors}
    model = Averaging(**settings, max_steps=250, rng=0).run()
    assert (model.verdict.agreement, model.verdict.validity) == ("held", validity)
    assert (model.verdict.termination == "held") == (model.counted_steps <= 101) == (validity == "held")


@pytest.mark.parametrize("conduct", ["drift", "random"])
def test_the_wait_of_agents_does_not_count_in_the_time_to_consensus(conduct):
    settings = OUTNUMBERED | {"conduct": conduct, "traitors": 1, "max_steps": 120, "rng": 1}
    agents, rule = Averaging(**settings | {"rule": Trimmer}).run(), Averaging(**settings).run()
    assert agents.verdict["agreement"].step == rule.clock < agents.clock


def test_agents_that_are_cut_while_they_wait_for_a_lie_have_not_tolerated_it():
    slow = OUTNUMBERED | {"rule": SettlingTrimmer, "conduct": "drift(rate=0.0001)", "max_steps": 50}
    assert Averaging(**slow, rng=0).run().verdict.agreement == "inconclusive"


@pytest.mark.parametrize("conduct", ["random(reach=1)", "drift(rate=0, swing=2)"])
@pytest.mark.parametrize(("traitors", "validity"), [(1, "held"), (2, "violated")])
def test_agents_are_watched_until_the_limit_if_lies_come_back(conduct, traitors, validity):
    settings = {"rule": SettlingTrimmer, "network": "complete(n=4)", "placement": "first", "max_steps": 150}
    # the first swings of two traitors are trimmed, because they lie on different sides of the common opinion
    settings["initial"] = {"name": "given", "values": [-1.4, 0.5, 0.5, 0.5]}
    for seed in range(4):
        model = Averaging(**settings, conduct=conduct, traitors=traitors, rng=seed).run()
        assert (model.clock, model.verdict.validity) == (150, validity)
        if validity == "held":
            assert model.verdict.agreement == model.verdict.termination == "held"


# all parties have the same optimum, and the two traitors begin on different sides of it
SAME_OPTIMUM = {
    "data": "given(targets=[1, 1, 1, 1, 1, 1, 1])",
    "initial": "given(values=[-1.5, 3, 1, 1, 1, 1, 1])",
    "algorithm": "gradient-descent(step=0.5)",
    "network": "complete(n=7)",
    "traitors": 2,
    "placement": "first",
    "conduct": "drift",
    "max_steps": 400,
}


def test_optimisation_waits_for_a_drifting_lie():
    model = Optimisation(**SAME_OPTIMUM, rule="trimmed-mean(f=1)").run()
    assert (model.clock, model.verdict.optimality) == (400, "inconclusive")
    assert model.outcome()["distance"] > 0.1

    cut = Optimisation(**SAME_OPTIMUM | {"max_steps": 100}, rule="trimmed-mean(f=1)").run()
    assert cut.verdict["optimality"].reason.endswith("a changing lie can still move the estimates")


@pytest.mark.parametrize(
    ("rule", "conduct"),
    [
        ("trimmed-mean(f=2)", "drift"),
        ("trimmed-mean(f=2)", "random(reach=1)"),
        ("w-msr", "drift(rate=0, swing=3)"),
    ],
)
def test_optimisation_does_not_wait_for_a_lie_that_cannot_move_it(rule, conduct):
    model = Optimisation(**SAME_OPTIMUM | {"conduct": conduct}, rule=rule, rng=1).run()
    assert model.verdict.termination == model.verdict.optimality == "held"
    assert model.clock < 30
