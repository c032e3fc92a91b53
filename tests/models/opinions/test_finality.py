"""A run on changing links ends early only if no later link can change its result."""

import numpy as np
import pytest
from accord import sweep
from accord.agents.opinions.rules import rules
from accord.models import Averaging, Vectors
from accord.models.networks.schemes.metropolis import Metropolis
from accord.models.networks.topologies.adaptive import Adaptive
from accord.models.networks.topologies.switching import Switching

FAILING = "failing(of=complete(n=6), p=0.3)"
CAMPS = [0, 0, 0, 0.7, 0.7, 0.7]
AGREED = {"network": FAILING, "initial": [0.3] * 6, "traitors": 2, "conduct": "silent", "max_steps": 8}


class Noisy(rules["w-msr"]):
    __module__ = "mine"

    def __call__(self, own, heard, weights, *, luck):
        return super().__call__(own, heard, weights) + (luck < 1e-9)


class OwnWeights(Metropolis):
    __module__ = "mine"


class Late(Switching):
    __module__ = "mine"

    def step(self, now, whole, clock, opinions, rng):
        return whole.with_links(np.full(whole.m, clock > 6))


class Shocked(Averaging):
    __module__ = "mine"

    def advance(self):
        if self.clock == 5:
            self.opinions[:] += 1
        super().advance()


@pytest.mark.parametrize("kind", [Averaging, Vectors])
@pytest.mark.parametrize("rule", ["w-msr", "trimmed-mean"])
def test_agreement_is_final_if_all_traitors_are_trimmed(kind, rule):
    model = kind(network="failing(of=complete(n=20), p=0.3)", rule=rule, traitors=3, rng=1).run()
    assert model.verdict.termination == model.verdict.agreement == "held"
    assert model.clock < 40


@pytest.mark.parametrize(
    ("settings", "steps"),
    [
        ({}, 1),
        ({"weights": "constant(alpha=0.15)"}, 1),
        ({"weights": "constant(alpha=0.3)"}, 8),  # a party's own weight can be negative
        ({"weights": OwnWeights()}, 8),
        ({"rule": "w-msr(f=1)"}, 8),
        ({"rule": "median"}, 8),
        ({"rule": Noisy()}, 8),
    ],
)
def test_agreement_without_a_proof_is_watched(settings, steps):
    model = Averaging(**{"rule": "w-msr", **AGREED, **settings}, rng=1).run()
    assert model.clock == steps
    assert ("watched until the limit" in model.judge()[-1].reason) == (steps == 8)


def test_a_run_that_ends_before_the_first_lie_has_not_tested_validity():
    model = Averaging(**{**AGREED, "conduct": "crash(at=5)"}, rule="w-msr", rng=1).run()
    _, validity, _, _ = model.judge()
    assert model.clock == 1
    assert validity.vacuous


def test_a_model_with_its_own_steps_can_still_lose_validity():
    assert Shocked(rule="w-msr", **AGREED, rng=1).run().verdict.validity == "violated"


def test_only_slow_runs_get_the_advice_to_raise_the_limit():
    settings = {**AGREED, "rule": "median", "initial": "given(values=[1, 1, 1, 1, 1, 1])"}
    (watched,) = sweep("averaging", settings).cautions
    assert "watched until the limit" in watched
    (slow,) = sweep("averaging", {**settings, "rule": "linear", "initial": "uniform"}).cautions
    assert slow.endswith("raise max_steps")


@pytest.mark.parametrize(
    ("network", "rule"),
    [
        (FAILING, "hegselmann-krause"),
        (FAILING, "deffuant(epsilon=[0.1, 0.2, 0.3, 0.4, 0.5, 0.6])"),
        (FAILING, "quantised(quantum=1)"),
        ("failing(of=ring(n=6))", "w-msr(f=1)"),
        ("failing(of=ring(n=6))", "majority"),
        ("failing(of=ring(n=6), p=1)", "voter"),
        ("adaptive(of=ring(n=6), p=0)", "deffuant"),
        ("adaptive(of=complete(n=6))", "deffuant"),
        ("adaptive(of=ring(n=6), epsilon=0.8)", "median"),
        ("switching(of=ring(n=6), parts=3)", "friedkin-johnsen(stubbornness=1)"),
    ],
)
def test_disagreement_is_final_if_no_link_can_change_an_opinion(network, rule):
    model = Averaging(network=network, rule=rule, initial=CAMPS, max_steps=4, rng=1).run()
    assert (model.verdict.agreement, model.verdict.termination) == ("violated", "held")


@pytest.mark.parametrize(
    ("network", "rule"),
    [
        ("switching(of=path(n=6), parts=5)", "median"),
        ("failing(of=path(n=6), p=0.8)", "deffuant(epsilon=0.7)"),
        ("failing(of=path(n=6), p=0.8)", "deffuant(epsilon=[0.1, 0.1, 0.8, 0.1, 0.1, 0.1])"),
        ("failing(of=complete(n=6), p=0.7)", "w-msr(f=2)"),
        ("switching(of=path(n=6), parts=5)", "linear"),
        (Late(of="ring(n=6)"), "linear"),
    ],
)
def test_a_pause_does_not_end_a_run(network, rule):
    model = Averaging(network=network, rule=rule, initial=CAMPS, rng=2)
    while model.opinions.tolist() == CAMPS:
        assert model.running
        model.step()
    assert model.clock > 1


@pytest.mark.parametrize(
    ("rule", "traitors", "opinions"), [("hegselmann-krause", 0, CAMPS), ("w-msr", 1, [0.3] * 6)]
)
def test_a_run_waits_for_the_opinions_in_transit(rule, traitors, opinions):
    network = "failing(of=delayed(of=complete(n=6), low=3, high=3), p=1)"
    model = Averaging(network=network, rule=rule, traitors=traitors, rng=1)
    model.opinions[:] = opinions
    assert model.run().clock == 3  # the initial opinions are audible until then


def count_links_between_camps(model):
    parties = model.agents
    return sum(one.opinion - other.opinion > 0.5 for one in parties for other in one.neighbours)


@pytest.mark.parametrize("rule", ["deffuant", "hegselmann-krause", "quantised(quantum=1)"])
def test_an_adaptive_network_ends_with_the_last_link_between_the_camps(rule):
    model = Averaging(network="adaptive(of=path(n=6), p=0.4)", rule=rule, initial=CAMPS, rng=1)
    while count_links_between_camps(model):
        assert model.running
        model.step()
    assert model.clock > 1
    assert not model.running
    assert (model.verdict.agreement, model.verdict.termination) == ("violated", "held")


def test_agreement_waits_for_the_link_to_a_distant_traitor():
    settings = {"rule": "w-msr", "traitors": 1, "placement": "first", "initial": [0.9] + [0.1] * 5}
    model = Averaging(network="adaptive(of=path(n=6), p=0.2)", **settings, rng=1).run()
    assert count_links_between_camps(model) == 0
    assert model.verdict.termination == "held"


def test_a_link_cannot_break_if_both_ends_hear_everybody():
    network = Adaptive(of=[(0, 1), (0, 2), (0, 3), (1, 2), (1, 3)], epsilon=0.5)
    model = Averaging(network=network, rule="deffuant(epsilon=0.1)", initial=[0, 0.7, 0.3, 0.3], rng=1)
    assert model.run().clock == 1
