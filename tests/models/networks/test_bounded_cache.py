"""The cache of random domains and networks stays useful in large sweeps."""

import gc
import tracemalloc

import pandas as pd
import pytest
from accord import sweep
from accord.models import Negotiation
from accord.models.bargaining.domains.random import Random
from accord.models.networks import built
from accord.models.networks.bounded_cache import BoundedCache


def count_hits(cache, keys):
    hits = 0
    for key in keys:
        if cache.get(key) is None:
            cache.add(key, "value", size=10)
        else:
            hits += 1
    return hits


def test_values_that_just_fit_all_stay():
    cache = BoundedCache(capacity=3000)
    assert [count_hits(cache, range(300)) for _ in range(3)] == [0, 300, 300]


def test_a_sweep_that_exceeds_the_cache_still_finds_a_part():
    """With room for the share c of a cycle, random eviction finds the share h = exp((h - 1) / c). Here c = 0.73."""
    cache = BoundedCache(capacity=3000)
    hits = [count_hits(cache, range(400)) for _ in range(12)]
    assert sum(hits[2:]) / 4000 == pytest.approx(0.52, abs=0.04)
    assert sum(cache.get(key) is not None for key in range(400)) <= 300


def test_a_full_cache_makes_room_for_the_next_sweep():
    cache = BoundedCache(capacity=3000)
    count_hits(cache, range(1000))
    hits = [count_hits(cache, range(2000, 2030)) for _ in range(4)]
    assert hits[-1] == 30


def test_a_value_above_the_capacity_is_the_only_entry():
    cache = BoundedCache(capacity=100)
    cache.add("small", 1, size=10)
    cache.add("large", 2, size=500)
    assert (cache.get("small"), cache.get("large")) == (None, 2)


@pytest.mark.heavy
def test_a_sweep_of_450_domains_draws_each_once(monkeypatch):
    monkeypatch.setattr(built, "_random_parts", BoundedCache(built._random_parts._capacity))
    states = []
    draw = Random.build

    def record_draw(domain, rng):
        states.append(str(rng.bit_generator.state))
        return draw(domain, rng)

    monkeypatch.setattr(Random, "build", record_draw)
    sweep(
        "negotiation", {"network": "complete(n=10)", "deadline": [10, 20]}, replicates=10, seed=1, workers=1
    )
    assert len(states) == len(set(states)) >= 450


@pytest.mark.heavy
def test_the_capacity_changes_no_result(monkeypatch):
    tables = []
    for capacity in (0, 1_000_000, 100_000_000):
        monkeypatch.setattr(built, "_random_parts", BoundedCache(capacity))
        factors = {"network": "ring(n=5)", "traitors": [1, 2], "conduct": "bluff"}
        tables.append(sweep("negotiation", factors, replicates=3, seed=1).runs.drop(columns="seconds"))
    pd.testing.assert_frame_equal(tables[0], tables[1])
    pd.testing.assert_frame_equal(tables[0], tables[2])


@pytest.mark.heavy
@pytest.mark.parametrize("domain", ["random", "random(issues=1, levels=3)", "trade"])
def test_a_full_cache_takes_no_more_memory_than_its_capacity(monkeypatch, domain):
    capacity = 400_000
    Negotiation(domain=domain, rng=0).run().outcome()  # imports would be slow to trace
    monkeypatch.setattr(built, "_random_parts", BoundedCache(capacity))
    tracemalloc.start()
    try:
        Negotiation(domain=domain, network="ring(n=41)", rng=1).run().outcome()
        gc.collect()
        with_cache, _ = tracemalloc.get_traced_memory()
        built._random_parts = BoundedCache(capacity)
        gc.collect()
        without_cache, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert capacity / 4 < with_cache - without_cache < capacity
