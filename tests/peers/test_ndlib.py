"""Quorums and opinion rules against the models of NDlib, doi:10.1007/s41060-017-0086-6.

The deterministic models must agree run by run. The random ones use other random numbers, so their means must agree.
NDlib's model of Hegselmann and Krause moves one random node at a time, so it is another model than accord's.
"""

import random as global_random
from random import Random

import accord
import numpy as np
import pytest
from accord.models import Averaging, PriceLedger
from ndlib.models import ModelConfig, epidemics, opinions

from .graphs import draw_connected_graph

REPLICATES = 1500
NODES = 8
STEPS = 2


def start_peer(peer, initial, by_node=None, **parameters):
    """Give a model of NDlib its parameters and the initial state of each node."""
    settings = ModelConfig.Configuration()
    settings.add_model_initial_configuration(
        "Infected", [next(iter(initial))]
    )  # required, but replaced below
    for name, value in parameters.items():
        settings.add_model_parameter(name, value)
    for name, values in (by_node or {}).items():
        settings.add_node_set_configuration(name, values)
    peer.set_initial_status(settings)

    peer.status = dict(initial)
    peer.initial_status = dict(initial)
    peer.iteration()  # the first iteration changes nothing
    return peer


@pytest.mark.parametrize("directed", [False, True])
@pytest.mark.parametrize("size", [1, 2, 3])
def test_a_quorum_spreads_like_the_threshold_model_in_every_round(size, directed):
    for seed in range(10):
        random = Random(seed)
        graph = draw_connected_graph(random, 14, directed)
        silent, *witnesses = random.sample(range(14), 5)
        honest = [node for node in graph if node != silent]
        # NDlib's thresholds are shares of the neighbours, so a threshold above 1 keeps a node silent.
        thresholds = {node: size / degree for node, degree in graph.to_directed().in_degree} | {silent: 2}
        initial = {node: int(node in witnesses) for node in graph}
        peer = start_peer(epidemics.ThresholdModel(graph), initial, {"threshold": thresholds})
        model = PriceLedger(
            network=graph,
            mechanism=f"quorum(size={size})",
            witnesses=witnesses,
            pairs=1,
            head_start=False,
            traitors=1,
            conduct="silent",
            placement=f"given(nodes=[{silent}])",
            rng=seed,
        )

        for _ in graph:
            if model.running:
                model.step()
            informed = [node for node in honest if model.ledger(node)[0] is not None]
            assert informed == [node for node in honest if peer.status[node]]
            peer.iteration()


@pytest.mark.parametrize("directed", [False, True])
def test_friedkin_and_johnsens_opinions_are_equal_in_every_step(directed):
    for seed in range(20):
        random = Random(seed)
        graph = draw_connected_graph(random, 10, directed)
        initial = [random.random() for _ in graph]
        stubbornness = [random.random() for _ in graph]
        with_traitor = dict(enumerate(stubbornness)) | {0: 1}
        peer = start_peer(opinions.FJModel(graph), dict(enumerate(initial)), {"stubbornness": with_traitor})
        model = Averaging(
            network=graph,
            rule=f"friedkin-johnsen(stubbornness={stubbornness})",
            weights="trust",
            initial=initial,
            traitors=1,
            conduct="stubborn",
            placement="first",
            rng=seed,
        )

        for _ in range(5):
            model.step()
            peer.iteration()
            assert model.opinions[1:] == pytest.approx(
                [peer.status[node] for node in range(1, 10)], abs=1e-12
            )


@pytest.fixture
def global_seeds():
    """Restore the global generators, from which NDlib draws."""
    states = global_random.getstate(), np.random.get_state()
    yield
    global_random.setstate(states[0])
    np.random.set_state(states[1])


def check_mean_opinions(peer, iterations_per_step, **settings):
    """Compare the mean final opinion of each node but the first, which can be a traitor.

    Correct code misses by four standard errors, for one of seven nodes, with a probability of 0.05 %.
    """
    initial = dict(peer.status)
    global_random.seed(1)
    np.random.seed(1)
    theirs = []
    for _ in range(REPLICATES):
        peer.status = dict(initial)
        for _ in range(STEPS * iterations_per_step):
            peer.iteration()
        theirs.append([peer.status[node] for node in range(NODES)])

    settings |= {"initial": f"given(values={list(initial.values())})", "max_steps": STEPS}
    result = accord.sweep("averaging", settings, replicates=REPLICATES, seed=1, workers=1, record=["parties"])
    ours = result.parties.groupby(["run", "party"])["opinion"].last().unstack().to_numpy()

    gaps = (ours - theirs)[:, 1:]
    standard_errors = gaps.std(axis=0) / REPLICATES**0.5
    assert (abs(gaps.mean(axis=0)) <= 4 * standard_errors + 1e-12).all()


@pytest.mark.usefixtures("global_seeds")
class TestMeans:
    """An iteration of NDlib is one meeting of voters, but a whole step of Deffuant's model."""

    def test_voters_with_a_zealot(self):
        graph = draw_connected_graph(Random(3), NODES, directed=True)
        zealots = {node: node == 0 for node in graph}
        peer = start_peer(
            opinions.VoterZealotModel(graph), {node: node % 2 for node in graph}, {"zealot": zealots}
        )
        check_mean_opinions(peer, NODES, network=graph, rule="voter", traitors=1, placement="first")

    def test_voters_who_follow_two_neighbours(self):
        graph = draw_connected_graph(Random(3), NODES, directed=True)
        peer = start_peer(opinions.QVoterModel(graph), {node: node % 2 for node in graph}, q=2)
        check_mean_opinions(peer, NODES, network=graph, rule="q-voter(q=2)")

    def test_deffuants_model(self):
        graph = draw_connected_graph(Random(3), NODES, directed=False)
        initial = {node: node / (NODES - 1) for node in graph}
        peer = start_peer(
            opinions.AlgorithmicBiasModel(graph), initial, epsilon=0.35, gamma=0
        )  # without a bias
        check_mean_opinions(peer, 1, network=graph, rule="deffuant(epsilon=0.35)")
