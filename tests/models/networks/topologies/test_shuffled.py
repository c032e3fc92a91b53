"""`shuffled` moves all that belongs to the links, and leaves names and attributes with the numbers."""

import accord
import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Averaging, Generals, Negotiation
from accord.models.networks import network
from accord.models.networks.topologies.shuffled import Shuffled


def test_a_bluffing_hub_deals_only_with_earlier_nodes():
    trade = {"domain": "trade(value=80, cost=30)", "deadline": 20}
    bluff = {"traitors": 1, "conduct": "bluff(share=0.6)", "placement": "highest-degree"}
    assert (
        Negotiation(network="star(n=11)", **trade, **bluff, rng=1).run().outcome()["realised_efficiency"] == 0
    )

    hubs = set()
    for seed in range(6):
        model = Negotiation(network="shuffled(of=star(n=11))", **trade, **bluff, rng=seed).run()
        hub = model.network.degrees.argmax()
        assert model.outcome()["realised_efficiency"] == pytest.approx(hub / 10)
        hubs.add(hub)
    assert len(hubs) > 2


def test_a_broadcast_from_a_leaf_takes_one_more_round():
    models = [Generals(network="shuffled(of=star(n=8))", f=0, rng=seed).run() for seed in (1, 2, 18)]
    assert {(model.network.degrees[0], model.outcome()["last_decision"]) for model in models} == {
        (7, 3),
        (1, 4),
    }


@pytest.mark.parametrize("kind", [nx.Graph, nx.DiGraph])
def test_links_move_with_their_data_but_names_and_attributes_stay(kind):
    graph = kind()
    graph.add_nodes_from((name, {"age": age}) for age, name in enumerate("abcde"))
    for weight, (source, target) in enumerate(["ab", "ac", "da", "ce", "bc"], start=2):
        graph.add_edge(source, target, weight=weight, toll=10 * weight)

    moved = Shuffled(of=graph).build(np.random.default_rng(1)).to_networkx()
    assert nx.is_isomorphic(graph, moved, edge_match=dict.__eq__)
    assert dict(moved.degree) != dict(graph.degree)
    assert list(moved.nodes(data="age")) == list(graph.nodes(data="age"))


def test_a_self_loop_moves_with_the_other_links():
    moved = network("shuffled", of=[(0, 0, 7), (0, 1, 1), (0, 2, 1), (0, 3, 1), (0, 4, 1)], rng=1)
    assert moved.attributes["self_weight"].index(7) == moved.degrees.argmax() != 0


def test_a_replicate_keeps_its_graph_and_its_layout():
    plain = network("random-geometric(n=12, radius=0.6)", rng=3)
    moved = network("shuffled(of=random-geometric(n=12, radius=0.6))", rng=3)
    assert nx.is_isomorphic(
        plain.to_networkx(), moved.to_networkx(), lambda one, other: one["pos"] == other["pos"]
    )


def test_a_directed_graph_keeps_its_default_weights():
    assert str(Averaging.Scenario(network=Shuffled(of=nx.path_graph(3, nx.DiGraph))).weights) == "uniform"


def test_delays_and_changes_go_on_the_outside():
    assert network("delayed(of=shuffled(of=star), n=6)").n == 6
    with pytest.raises(InputError, match="shuffle the nodes first"):
        Shuffled(of="failing")
    with pytest.raises(InputError, match="shuffle the nodes first"):
        Shuffled(of=network("delayed")).build()


class Village(accord.Society):
    def step(self):
        self.running = False


def test_a_society_and_its_folder_take_a_shuffled_graph():
    result = accord.sweep(Village, network={"name": "shuffled", "of": nx.star_graph(6)}, replicates=4, seed=1)
    assert len({result.replay(run).network.degrees.argmax() for run in range(4)}) > 1
    assert list((result.folder / "networks").iterdir())
