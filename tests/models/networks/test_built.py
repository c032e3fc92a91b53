"""The runs of a replicate share one draw of their random network."""

import networkx as nx
import numpy as np
import pytest
from accord.core.calls import enter_call, identify_call
from accord.models import Averaging, Generals, Market, Negotiation, PriceLedger
from accord.models.networks import built
from accord.models.networks.bounded_cache import BoundedCache
from accord.models.networks.topologies import topologies
from accord.models.networks.topologies.watts_strogatz import WattsStrogatz


@pytest.fixture(autouse=True)
def empty_cache(monkeypatch):
    monkeypatch.setattr(built, "_random_parts", BoundedCache(capacity=10**8))


@pytest.mark.parametrize(
    "text", ["erdos-renyi(n=12, p=0.3)", "shuffled(of=karate)", "delayed(of=barabasi-albert(n=9, m=2))"]
)
def test_a_known_network_and_its_generator_are_the_same_as_after_a_draw(text):
    topology = topologies.choose(text)
    for seed in (1, 2, 1):
        plain_rng, rng = np.random.default_rng(seed), np.random.default_rng(seed)
        plain = topology.build(plain_rng)
        network = built.build(topology, rng, changing=True)
        assert network == plain
        assert (network.name, network.notes, network.attributes) == (
            plain.name,
            plain.notes,
            plain.attributes,
        )
        assert rng.random() == plain_rng.random()


@pytest.mark.parametrize("model", [Averaging, Generals, Market, Negotiation, PriceLedger])
def test_a_replicate_draws_its_network_once(monkeypatch, model):
    states = []
    draw = WattsStrogatz.draw

    def record_draw(topology, rng):
        states.append(str(rng.bit_generator.state))
        return draw(topology, rng)

    monkeypatch.setattr(WattsStrogatz, "draw", record_draw)
    for traitors in (0, 1):
        model(network="watts-strogatz(n=22, k=6, p=0.2)", traitors=traitors, rng=1)
    assert len(states) == len(set(states)) > 0


def test_a_run_cannot_change_the_network_of_another():
    def draw_ring(seed):
        graph = nx.cycle_graph(4)
        nx.set_node_attributes(graph, {node: [] for node in graph}, "diary")
        return graph

    topology = topologies.choose(draw_ring)
    with enter_call(identify_call()):
        for _ in range(3):
            network = built.build(topology, np.random.default_rng(1))
            assert (network.indices[0], network.attributes["diary"][0]) == (1, [])
            network.indices[0] = 2
            network.attributes["diary"][0].append("changed")


def test_a_network_that_pickle_refuses_is_drawn_again():
    def draw_ring(seed):
        graph = nx.cycle_graph(4)
        graph.nodes[0]["rule"] = lambda: seed
        return graph

    topology = topologies.choose(draw_ring)
    with enter_call(identify_call()):
        first, second = (built.build(topology, np.random.default_rng(1)) for _ in range(2))
    assert first.attributes["rule"][0]() == second.attributes["rule"][0]()
