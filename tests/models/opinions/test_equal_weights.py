"""Large complete networks need no list of their links, and give the same runs as with the list."""

import tracemalloc
from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord.agents.opinions.rules import rules
from accord.models import Averaging, Seed, Vectors
from accord.models.networks import everybody
from accord.models.opinions import averages, engine, neighbourhoods, random_contacts, setup

pytestmark = pytest.mark.filterwarnings("ignore::accord.core.errors.NoEffectWarning")


def same_with_and_without_list(kind: Any, monkeypatch: pytest.MonkeyPatch, **parameters: Any) -> None:
    monkeypatch.setattr(neighbourhoods, "_AT_ONCE", 100)
    monkeypatch.setattr(random_contacts, "_AT_ONCE", 30)
    found = []
    for most in (1, everybody._MOST_LISTED):
        monkeypatch.setattr(everybody, "_MOST_LISTED", most)
        setup._build_weighted_network.cache_clear()
        scenario = kind.Scenario(network="complete(n=13)", max_steps=25, **parameters)
        records = kind.run_many(scenario, [Seed.of(3, each) for each in range(2)], ("parties",))
        found.append([(each.run, each.parties) for each in records])
    if averages._is_fused() and scenario.rule.is_linear:  # SciPy rounds less often on such a processor
        np.testing.assert_allclose(found[0][0][1]["opinion"], found[1][0][1]["opinion"])
    else:
        np.testing.assert_equal(*found)


@pytest.mark.heavy_except("broadcast-gossip-0", "hegselmann-krause-0", "min-0", "quantised-0")
@pytest.mark.parametrize("traitors", [0, 2])
@pytest.mark.parametrize("rule", Averaging.Scenario.choices("rule"))
def test_all_rules(rule: str, traitors: int, monkeypatch: pytest.MonkeyPatch) -> None:
    conduct = "equivocating" if traitors else "stubborn"
    same_with_and_without_list(Averaging, monkeypatch, rule=rules[rule](), traitors=traitors, conduct=conduct)


@pytest.mark.parametrize(
    "weights", ["metropolis(plus_one=false)", "max-degree", "uniform", "constant(alpha=0.03)"]
)
def test_all_schemes(weights: str, monkeypatch: pytest.MonkeyPatch) -> None:
    same_with_and_without_list(Averaging, monkeypatch, weights=weights)


@pytest.mark.parametrize("rule", ["linear", "geometric-median", "voter"])
def test_vectors(rule: str, monkeypatch: pytest.MonkeyPatch) -> None:
    same_with_and_without_list(Vectors, monkeypatch, rule=rule, traitors=1)


@pytest.mark.parametrize("rule", ["deffuant(epsilon=0.2)", "voter(meetings=1)"])
@pytest.mark.parametrize("is_compiled", [False, True])
def test_runs_come_to_rest_at_the_same_step(
    rule: str, is_compiled: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(engine, "is_worthwhile", lambda *_: is_compiled)
    same_with_and_without_list(Averaging, monkeypatch, rule=rule, initial="bits")


@pytest.mark.heavy_except("friedkin-johnsen")
@pytest.mark.parametrize("rule", ["voter", "sznajd", "push-sum", "linear", "friedkin-johnsen"])
def test_people_without_a_network_need_less_memory_than_their_links(rule: str) -> None:
    n = 3_000
    people = pd.DataFrame({"name": [f"p{each}" for each in range(n)], "opinion": np.arange(n) % 2})
    tracemalloc.start()
    try:
        model = Averaging(
            parties=people, initial="attribute(name=opinion)", rule=rule, traitors=2, max_steps=1, rng=1
        )
        assert model.run().recorded().run["edges"] == n * (n - 1) // 2
        assert tracemalloc.get_traced_memory()[1] < 4 * n * (n - 1)
    finally:
        tracemalloc.stop()
