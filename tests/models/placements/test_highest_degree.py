"""Hubs first, equals by id or at random."""

import networkx as nx
import numpy as np
import pytest
from accord.models import PriceLedger, Settlement
from accord.models.networks.network import Network
from accord.models.networks.topologies import topologies
from accord.models.placements._ties import Same, draw_degrees
from accord.models.placements.highest_degree import HighestDegree

pytestmark = pytest.mark.quick


def test_hubs_first_equals_by_id() -> None:
    tail = Network.from_edges(5, [2, 2, 2, 3], [0, 1, 3, 4])  # degrees 1, 1, 3, 2, 1
    assert HighestDegree(ties="first").candidates(tail, 4, np.random.default_rng(1)).tolist() == [
        [2, 3, 0, 1]
    ]


@pytest.mark.parametrize("ties", ["first", "random"])
def test_on_arcs_the_hubs_are_the_nodes_that_most_others_hear(ties) -> None:
    arcs = nx.cycle_graph(6, create_using=nx.DiGraph)
    # Three nodes hear node 3. Node 1 has more arcs, but it mostly listens.
    arcs.add_edges_from([(3, 1), (3, 0), (2, 1), (4, 1), (5, 1)])
    model = PriceLedger(network=arcs, traitors=1, placement=HighestDegree(ties=ties), rng=1)
    assert [node for node in arcs if model.party(node).is_traitor] == [3]


def test_random_ties_are_uniform_and_a_further_traitor_moves_no_other() -> None:
    tail = Network.from_edges(5, [2, 2, 2, 3], [0, 1, 3, 4])
    placement = HighestDegree()
    three, four = (
        np.concatenate(
            [placement.candidates(tail, count, np.random.default_rng(seed)) for seed in range(300)]
        )
        for count in (3, 4)
    )
    assert (three == four[:, :3]).all()
    assert (three[:, :2] == [2, 3]).all()
    # correct code fails with a probability below 0.001
    assert np.bincount(three[:, 2], minlength=5)[[0, 1, 4]] == pytest.approx([100] * 3, abs=30)
    assert placement.fixed(tail, 3) is None
    assert [placement.fixed(tail, count) for count in (0, 2, 5)] == [[], [2, 3], [2, 3, 0, 1, 4]]
    assert HighestDegree(ties="first").fixed(tail, 3) == [2, 3, 0]


@pytest.mark.parametrize(
    ("network", "traitors", "placement", "warns"),
    [
        ("ring(n=9)", 2, "highest-degree(ties=first)", True),
        ("ring(n=9)", 2, "worst(of=highest-degree(ties=first))", True),
        ("ring(n=9)", 2, "highest-degree", False),
        ("ring(n=9)", 0, "highest-degree(ties=first)", False),
        ("complete(n=9)", 2, "highest-degree(ties=first)", False),
        ("ring(n=4)", 1, "highest-degree(ties=first)", True),
        ("star(n=9)", 2, "highest-degree(ties=first)", False),
        ("star(n=9)", 3, "highest-degree(ties=first)", True),
        ("watts-strogatz(n=36, k=4, p=0.01)", 6, "highest-degree(ties=first)", True),
        ("barabasi-albert(n=36, m=2)", 6, "highest-degree(ties=first)", False),
    ],
)
def test_it_warns_if_the_numbering_decides_most_places(network, traitors, placement, warns) -> None:
    scenario = PriceLedger.Scenario(network=network, traitors=traitors, placement=placement)
    assert ("ties=first" in " ".join(scenario.cautions())) == warns


@pytest.mark.parametrize(("size", "draws"), [(20, 9), (5000, 1)])
def test_ties_are_judged_by_several_draws_unless_the_network_is_large(size, draws) -> None:
    assert len(draw_degrees(Same(topologies.choose(f"barabasi-albert(n={size}, m=2)")))) == draws


def test_the_complete_network_of_a_settlements_servers_gets_no_warning() -> None:
    assert not Settlement.Scenario(faulty_servers=1, server_placement="highest-degree(ties=first)").cautions()
