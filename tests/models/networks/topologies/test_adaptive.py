"""Ties that adapt to opinions."""

import numpy as np
from accord.models import Averaging
from accord.models.networks.topologies.adaptive import Adaptive


def test_only_ties_between_different_opinions_break_and_their_number_is_constant() -> None:
    topology = Adaptive(of="random-regular(n=30, d=4, seed=1)", p=1, epsilon=0.5)
    now = whole = topology.build()
    opinions = np.repeat([0.0, 1.0], 15)
    rng = np.random.default_rng(1)
    for clock in range(1, 40):
        before = now
        now = topology.step(before, whole, clock, opinions, rng)
        assert now.m == whole.m
        sources, targets, _ = before.edge_list
        same = opinions[sources] == opinions[targets]
        kept = now.heard[sources[same], targets[same]]
        assert (np.asarray(kept) == 1).all()
    sources, targets, _ = now.edge_list
    assert (opinions[sources] == opinions[targets]).all()  # two separate groups remain


def test_opinions_on_a_grid_that_are_exactly_epsilon_apart_are_close() -> None:
    topology = Adaptive(of="ring(n=8)", p=1, epsilon=0.2)
    network = topology.build()
    opinions = np.array([0.1, 0.3, 0.5, 0.7, 0.9, 0.7, 0.5, 0.3])  # 0.9 - 0.7 > 0.2 with rounding errors
    assert topology.step(network, network, 1, opinions, np.random.default_rng(1)) is network


def test_voters_can_split_into_groups_that_agree_internally() -> None:
    settings = {"rule": "voter", "initial": "halves", "max_steps": 300, "rng": 1}
    network = "random-regular(n=30, d=4, seed=1)"
    assert Averaging(network=network, **settings).run().verdict.agreement == "held"
    adaptive = Averaging(network=f"adaptive(of={network}, p=0.9)", **settings).run()
    assert set(adaptive.opinions.tolist()) == {0, 1}
