"""Wrapped networks: parties without links, mass in transit, and the checks of the inner network."""

import networkx as nx
import numpy as np
import pytest
from accord.agents.opinions.rules import Rule, rules
from accord.core.errors import InputError, NoEffectWarning
from accord.models import Averaging, Vectors
from accord.models.networks.topologies.delayed import Delayed
from accord.models.networks.topologies.failing import Failing
from accord.models.seeds import Seed

from ...stepping import run_by_steps

LED = nx.path_graph(3, nx.DiGraph)
WEIGHTED = [("a", "b", 5), ("b", "c", 1)]


class Fading(Rule):
    def __call__(self, own, heard, weights):
        return 0.75 * own


class MeanOfOthers(Rule):
    def __call__(self, own, heard, weights):
        return np.nanmean(heard, axis=0)


class GreatestOfOthers(Rule):
    def __call__(self, own, heard, weights):
        return np.take_along_axis(heard, np.nanargmax(heard, axis=0)[None], axis=0)[0]


class WeightedMeanOrZero(rules["momentum"]):
    def __call__(self, own, heard, weights):
        return np.nansum(weights * heard, axis=0) / np.maximum(weights.sum(axis=0), 1e-9)


class Demanding(Rule):
    def __call__(self, own, heard, weights):
        assert weights.any()
        return own + 1


class Anchored(Rule):
    def __call__(self, own, heard, weights, *, first):
        return 0.8 * (own + np.nansum(weights * (heard - own), axis=0)) + 0.2 * first


@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ("momentum(omega=1.2)", 3.4 + 0.2 * (3.4 - 1)),
        ("friedkin-johnsen(susceptibility=0.8)", 0.8 * 2.6 + 0.2 * 1),
        (Fading(), 0.75**2),
        (MeanOfOthers(), 5),
        (GreatestOfOthers(), 5),
        (WeightedMeanOrZero(), 0),
        (Demanding(), 2),
        (Anchored(), 0.8 * 2.6 + 0.2 * 1),
        ("friedkin-johnsen", 1),
    ],
)
def test_a_party_without_links_applies_its_rule_if_this_is_defined(rule, expected):
    # party 0 hears party 1 in the first step, and nobody in the second
    model = Averaging(network="switching(of=path(n=3))", rule=rule, initial=[1, 5, 9], max_steps=2, rng=1)
    assert model.run().opinions[0] == pytest.approx(expected)


@pytest.mark.parametrize("takes_arrays", [False, True])
@pytest.mark.parametrize(("kind", "expected"), [(Fading, 0.75**2), (MeanOfOthers, 5), (Demanding, 2)])
def test_a_rule_that_handles_isolation_is_always_trusted(kind, expected, takes_arrays):
    members = {"__module__": __name__, "takes_arrays": takes_arrays}
    settings = {"network": "switching(of=path(n=3))", "initial": [1, 5, 9], "max_steps": 2, "rng": 1}
    model = Averaging(rule=type("Own", (kind,), members)(), **settings)
    assert model.run().opinions[0] == pytest.approx(expected)

    promising = type("Own", (kind,), members | {"handles_isolation": True})()
    model = Averaging(rule=promising, **settings | {"network": LED})
    if kind is Fading:
        assert model.run().opinions[0] == 0.75**2
    else:
        with pytest.raises((AssertionError, RuntimeWarning)):
            model.run()


@pytest.mark.parametrize("network", [LED, Failing(of=LED, p=0.5)])
def test_a_leader_who_never_hears_anybody_keeps_its_opinion(network):
    model = Averaging(network=network, rule=Fading(), initial=[1, 16, 32], max_steps=2, rng=1)
    assert model.run().opinions.tolist() == [1, 9, 18]


@pytest.mark.parametrize("kind", [Averaging, Vectors])
@pytest.mark.parametrize("rule", ["linear", "pairwise-gossip"])
def test_no_rule_promises_the_average_under_delays(kind, rule):
    model = kind(network="delayed(of=ring(n=5))", rule=rule, max_steps=5, rng=1)
    assert model.run().verdict.average == "inconclusive"


@pytest.mark.heavy
def test_voters_who_flip_in_unison_are_not_at_rest():
    for seed in range(20):
        model = Averaging(network="delayed(of=ring(n=3), low=2, high=2)", rule="voter", rng=seed)
        history = []
        while model.running:
            model.step()
            history.append(model.opinions.copy())
        assert np.ptp(history[-3:]) == 0


@pytest.mark.parametrize("kind", [Averaging, Vectors])
@pytest.mark.parametrize(
    "network", [Delayed(of=nx.cycle_graph(3, nx.DiGraph), low=1), "failing(of=delayed(of=complete(n=4)))"]
)
def test_push_sum_finds_the_mean_under_delays(kind, network):
    model = kind(network=network, rule="push-sum", rng=1)
    mean = model.opinions.mean(axis=0)
    assert np.abs(model.run().opinions - mean).max() < 1e-6


def test_mass_arrives_after_the_delay_of_its_link():
    model = Averaging(network="delayed(of=complete(n=9), low=3, high=3)", rule="push-sum", rng=1)
    initial = model.opinions.copy()
    while np.array_equal(model.opinions, initial):
        model.step()
    assert model.clock == 4


def test_a_run_that_draws_no_delay_is_the_same_in_a_batch():
    scenario = Averaging.Scenario(
        network="delayed(of=complete(n=3), high=1)", rule="hegselmann-krause(epsilon=1)", max_steps=3
    )
    seeds = [Seed(1, replicate) for replicate in range(30)]
    alone = [run_by_steps(Averaging(scenario, rng=seed, record=["steps"])).recorded() for seed in seeds]
    assert Averaging.run_many(scenario, seeds) == alone


def test_all_weighted_links_can_fail():
    model = Averaging(network=Failing(of=WEIGHTED, p=1), rule="voter", rng=1).run()
    assert model.outcome()["messages"] == 0


@pytest.mark.parametrize(
    "network",
    [Delayed(of=nx.path_graph(3, nx.DiGraph)), "failing(of=erdos-renyi(n=9, p=0.5, directed=true))"],
)
def test_a_random_wrapper_shows_the_directions(network):
    assert str(Averaging(network=network, rng=1).scenario.weights) == "uniform"
    with pytest.raises(InputError, match="hear each other"):
        Averaging.Scenario(network=network, rule="deffuant", weights="uniform")


@pytest.mark.parametrize(
    "settings",
    [
        {"network": "delayed(of=complete(n=6))", "rule": "galam(shared=true)"},
        {"network": "failing(of=complete(n=6), p=0)", "rule": "galam(shared=true)"},
        {"network": Delayed(of=nx.DiGraph(nx.path_graph(3))), "rule": "pairwise-gossip"},
        {
            "network": Delayed(of=[("a", "b")]),
            "weights": "trust(values=[[0.8, 0.2], [0.3, 0.7]], nodes=[b, a])",
        },
    ],
)
def test_valid_calls_run_without_a_warning(settings):
    assert Averaging(**settings, max_steps=1, rng=1).run().outcome()["messages"] > 0


@pytest.mark.parametrize(
    ("network", "rule", "finding"),
    [
        ("failing(of=complete(n=6))", "galam(shared=true)", "failed or inactive links"),
        ("switching(of=delayed(of=complete(n=6)))", "galam(shared=true)", "failed or inactive links"),
        ("failing(of=delayed(of=delayed(of=ring(n=5))))", "linear", "inner delays"),
    ],
)
def test_ignored_properties_of_links_cause_a_warning(network, rule, finding):
    with pytest.warns(NoEffectWarning, match=finding):
        Averaging(network=network, rule=rule, max_steps=1, rng=1).run()


def test_a_rule_that_would_ignore_the_weights_of_delayed_links_is_refused():
    with pytest.raises(InputError, match="gives all neighbours the same probability, but the links"):
        Averaging(network=Delayed(of=WEIGHTED), rule="push-sum")
