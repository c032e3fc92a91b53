"""Averaging with numpy gives exactly the records of the agents, with faulty channels and changing lies."""

import pickle
from contextlib import contextmanager
from dataclasses import replace
from unittest.mock import patch
from warnings import catch_warnings

import accord
import networkx as nx
import numpy as np
import pytest
from accord.agents.conducts import Conduct
from accord.core.errors import SettingWarning
from accord.models import PriceLedger, Seed
from accord.models.dissemination.arrays import delays
from accord.models.dissemination.arrays.rounds import ArrayRounds
from accord.models.dissemination.lies import freeze_first_round_lies
from accord.models.dissemination.rounds import Rounds
from accord.models.messages.channels.loss import Loss
from accord.models.price_ledger.setup import build_dissemination_task
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick


class Flatterer(accord.Traitor):
    """Its quotes depend on the listener, the round and the order of the calls."""

    settles = True

    def quote(self, listener):
        if self.model.steps > 8:
            return 1.3 * self.opinion
        if self.random.random() < 0.3:
            return None
        return listener.opinion + self.model.steps + self.model.audit.is_true.sum()


class Centrist(Conduct):
    """Its quotes would differ if several traitors were asked at once."""

    def quote(self, view):
        return np.full_like(view.own, view.listener.mean())


class OwnLoss(Loss):
    pass


MECHANISMS = ["averaging", "averaging", *(f"trimmed-averaging(f={f})" for f in range(3))]
CONDUCTS = [
    *("misreport", "stubborn", "silent", "equivocating", "replaying", "forging", "honest"),
    *("random", "extreme + random", "random + misreport", "drift", "plausible", "colluding"),
    *("crash(at=0)", "crash(at=1, stagger=2)", "misreport + crash(at=3)", "random + crash(at=0, stagger=3)"),
]
CHANNELS = [
    *("constant", "constant(delay=2.0000000001)", "loss(p=0.2)", "loss(p=0.7)", "loss(p=1)"),
    *("uniform(low=1, high=3)", "exponential(mean=1.3)", "heavy-tailed(scale=0.7)"),
    *("uniform(high=4) + loss(p=0.3)", "loss(p=0.3) + uniform(high=4)", "duplication(p=0.4) + exponential"),
    *("reordering(p=0.3)", "partition(at=2, until=7)", "loss(p=0.6) + stabilisation(at=6)"),
]


def draw_parameters(random, conducts):
    size = random.randint(3, 10)
    graph = nx.gnp_random_graph(size, random.choice([0.15, 0.4, 0.7]), random, directed=random.random() < 0.5)
    graph.add_edge(0, 1)
    kinds = random.sample(conducts, random.randint(1, 3))
    traitors = random.sample(range(size), random.randint(1, size // 2))
    return {
        "mechanism": random.choice(MECHANISMS),
        "network": graph,
        "network.connected": "any",
        "witnesses": random.randint(1, size // 2),
        "conduct": {node: random.choice(kinds) for node in traitors},
        "channel": random.choice(CHANNELS),
        "lies_use_channel": "forging" not in kinds and random.random() < 0.5,
        "resends": random.choice([0, 0, 2, 25]),
        "head_start": random.random() < 0.5,
        "pairs": random.randint(2, 3),
        "guess_error": random.choice([0, 0.3, 0.3]),
        "relative_tolerance": random.choice([0.01, 0.5]),
        "patience": random.choice([3, 20]),
        "max_steps": random.choice([1, 3, 60, 60, 60]),
    }


@contextmanager
def use_numpy_with_small_stock():
    with (
        patch.object(PriceLedger, "_can_use_arrays", lambda _: False),
        patch.object(delays, "_MAX_ROUNDS_IN_STOCK", 3),
        catch_warnings(action="ignore", category=SettingWarning),  # some random settings have no effect
    ):
        yield


@use_numpy_with_small_stock()
def compare_paths(seed=1, record=("steps", "parties"), **parameters):
    """Return a model that has called `run`, after comparing it with one that has made single steps."""
    scenario = PriceLedger.Scenario(**parameters)
    fast, slow = (PriceLedger(scenario, rng=Seed(seed), record=record) for _ in range(2))
    while slow.running:
        slow.step()
    assert type(slow.rounds) is Rounds
    assert fast.run().recorded() == slow.recorded()
    assert str(fast.verdict) == str(slow.verdict)
    assert fast.rounds.entries == slow.rounds.entries
    assert accord.deals(fast).equals(accord.deals(slow))
    return fast


@pytest.mark.heavy
@settings(max_examples=100, deadline=None)
@given(random=st.randoms(use_true_random=True))
def test_arrays_and_agents_give_the_same_records(random):
    parameters = draw_parameters(random, [*CONDUCTS, Flatterer, Flatterer, Centrist])
    record = ["steps", random.choice(["parties", "parties", "trajectories"])]
    assert type(compare_paths(random.randrange(1000), record, **parameters).rounds) is ArrayRounds


@pytest.mark.heavy
@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(random=st.randoms(use_true_random=True))
def test_each_round_agrees_with_the_observations_and_fixed_lies_of_spread(random):
    with use_numpy_with_small_stock():
        model = PriceLedger(**draw_parameters(random, CONDUCTS), rng=random.randrange(1000))
    observations = {node: (random.uniform(20, 50),) for node in model.witness_nodes}

    def build_task():
        task = replace(
            build_dissemination_task(model, [37.0]), observations=observations, audits_followers=True
        )
        return freeze_first_round_lies(task, None)

    fast = ArrayRounds(build_task())
    slow = Rounds(build_task())
    for _ in range(40):
        fast.play_round()
        slow.play_round(slow.take_turn)
        assert np.array_equal(fast.history.ledgers, slow.history.ledgers, equal_nan=True)
        for name in ("messages", "is_tested", "ending"):
            assert getattr(fast.history, name) == getattr(slow.history, name)


@pytest.mark.parametrize("parameters", [{"channel": OwnLoss}, {"channel": "loss", "conduct": "forging"}])
def test_the_agents_play_with_an_own_channel_or_forgeries_that_can_be_lost(parameters):
    model = compare_paths(mechanism="averaging", traitors=3, lies_use_channel=True, max_steps=5, **parameters)
    assert type(model.rounds) is Rounds


def test_a_changed_server_is_not_skipped():
    model = PriceLedger(mechanism="averaging", conduct={0: Flatterer}, witnesses=[1], max_steps=4, rng=1)
    model.party(2).step = lambda: None
    assert model.run().ledger(2) == (None,)


def test_a_copy_continues_a_run_that_was_cut():
    parameters = {"mechanism": "averaging", "channel": "uniform(high=3)", "rng": 1}
    model = pickle.loads(pickle.dumps(PriceLedger(**parameters, max_steps=5).run()))
    assert type(model.rounds) is ArrayRounds
    model.running = True
    model.step()
    assert model.outcome() == PriceLedger(**parameters, max_steps=6).run().outcome()
