"""The placement `local` bounds the number of traitors that each honest node hears."""

import accord
import networkx as nx
import numpy as np
import pytest
from accord.experiments.frames.failures import lacks_placement
from accord.models import PriceLedger, models
from accord.models.networks import network
from accord.models.placements import placements
from accord.models.placements._base import NoRoomError

pytestmark = pytest.mark.quick


def list_candidates(placement, graph, traitors, seed):
    return placement.candidates(
        network(graph, connected="any"), traitors, np.random.default_rng(seed)
    ).tolist()


def count_most_heard(graph, traitors):
    honest = set(graph) - set(traitors)
    return max(len(set(graph.predecessors(node)).intersection(traitors)) for node in honest)


@pytest.mark.parametrize("name", ["{}", "worst(draws=3, of={})", "spare-witnesses(of={})"])
@pytest.mark.parametrize(("most", "traitors"), [(1, 5), (2, 11)])
def test_no_honest_node_hears_too_many(name, most, traitors):
    placement = placements.choose(name.format(f"local(most={most})")).with_witnesses(range(10))
    for seed in range(10):
        graph = nx.gnp_random_graph(30, 0.1, seed=seed, directed=True)
        for nodes in list_candidates(placement, graph, traitors, seed):
            assert len(set(nodes)) == traitors
            assert count_most_heard(graph, nodes) <= most
            assert min(nodes) >= 10 or not placement.spares_sender


def test_only_listeners_count_and_traitors_may_hear_more():
    hub_speaks = nx.DiGraph([(0, leaf) for leaf in range(1, 7)])
    placement = placements.choose("local")
    assert any(0 not in list_candidates(placement, hub_speaks, 3, seed)[0] for seed in range(10))
    assert all(0 in list_candidates(placement, hub_speaks.reverse(), 6, seed)[0] for seed in range(10))


def test_a_further_traitor_moves_no_other_while_there_is_room():
    placement, graph = placements.choose("local"), nx.cycle_graph(40)
    assert list_candidates(placement, graph, 6, 3)[0][:4] == list_candidates(placement, graph, 4, 3)[0]


@pytest.mark.parametrize("name", ["{}", "worst(draws=2, of={})", "spare-witnesses(of={})"])
def test_only_the_runs_fail_whose_traitors_find_no_room(name):
    factors = {"network": "complete(n=7)", "traitors": [2, 4], "placement": name.format("local(most=2)")}
    runs = accord.sweep("price-ledger", factors, replicates=1, seed=1, workers=1).runs
    assert runs["status"].tolist() == ["ok", "failed"]
    assert "only 2 of 4 traitors fitted" in runs["error"][1]
    assert lacks_placement(runs).tolist() == [False, True]


@pytest.mark.parametrize(
    ("name", "count"),
    [
        ("averaging", "traitors"),
        ("optimisation", "traitors"),
        ("biased-averaging", "biased"),
        ("generals", "traitors"),
    ],
)
def test_a_lack_of_room_does_not_make_a_scenario_invalid(name, count):
    scenario = models[name].Scenario(network="complete(n=7)", placement="local", **{count: 2})
    with pytest.raises(NoRoomError, match="only 1 of 2"):
        models[name](scenario, rng=1).run()


def measure_false_share(conduct, traitors, most, seed):
    settings = {"conduct": conduct, "traitors": traitors, "placement": f"local(most={most})"}
    model = PriceLedger(mechanism="quorum(size=2)", pairs=1, rng=seed, **settings)
    return model.run().outcome()["false_share"]


@pytest.mark.slow
@pytest.mark.parametrize("conduct", ["forging", "equivocating", "colluding", "random"])
def test_a_quorum_of_two_records_no_false_price_if_nobody_hears_two_traitors(conduct):
    """Pelc and Peleg (2005)."""
    shares = [measure_false_share(conduct, traitors, 1, seed) for traitors in (2, 4, 6) for seed in range(4)]
    assert shares == [0] * 12


def test_two_traitors_in_a_neighbourhood_can_deceive_a_quorum_of_two():
    assert measure_false_share("forging", traitors=6, most=2, seed=1) > 0
