"""The placement `cut` finds the nodes at which silent traitors stall a quorum, and otherwise keeps its nodes."""

import networkx as nx
import pytest
from accord.models import PriceLedger
from accord.models.networks.bounded_cache import BoundedCache
from accord.models.price_ledger import stalls as searches
from accord.models.price_ledger.stalls import can_try_all_sets


def join_cliques(*sizes, links):
    graph = nx.disjoint_union_all([nx.complete_graph(size) for size in sizes])
    graph.add_edges_from(links)
    return graph


SITES = join_cliques(7, 7, links=[(0, 7), (1, 8)])


def build_model(mechanism, **settings):
    usual = {"conduct": "silent", "placement": "cut", "traitors": 1, "pairs": 1, "rng": 1}
    return PriceLedger(mechanism=mechanism, **usual | settings)


def stalls(mechanism, **settings):
    return build_model(mechanism, **settings).run().outcome()["missing_share"] > 0


def keeps_nodes(mechanism, **settings):
    """Compare with `merkle`, under which the placement sees only the network and the witnesses."""
    return (
        build_model(mechanism, **settings).traitors.tolist()
        == build_model("merkle", **settings).traitors.tolist()
    )


@pytest.mark.parametrize("placement", ["cut", "spare-witnesses(of=cut)", "worst(draws=2, of=cut)"])
@pytest.mark.parametrize("traitors", [2, 3])
def test_two_traitors_hide_half_of_the_witnesses(placement, traitors):
    settings = {"network": SITES, "witnesses": [2, 3, 4, 5, 9, 10, 11, 12], "placement": placement}
    assert all(stalls("signed-quorum", traitors=traitors, rng=seed, **settings) for seed in range(3))


@pytest.mark.parametrize("placement", ["worst(draws=1)", "spare-witnesses(of=worst(draws=1))"])
def test_the_worst_placement_finds_a_stall_that_is_no_smallest_cut(placement):
    graph = join_cliques(7, 7, 1, links=[(0, 7), (1, 8), (6, 14)])
    settings = {"network": graph, "witnesses": [2, 3, 4, 9, 10, 11, 14], "placement": placement}
    assert all(stalls("signed-quorum", traitors=2, rng=seed, **settings) for seed in range(3))


@pytest.mark.parametrize(("size", "can_stall"), [("", True), ("(size=5)", True), ("(size=2)", False)])
def test_two_traitors_hide_the_votes_that_a_median_needs(size, can_stall):
    settings = {"network": SITES, "witnesses": [2, 3, 4, 5, 9, 10, 11, 12], "traitors": 2}
    assert all(stalls(f"signed-median{size}", rng=seed, **settings) == can_stall for seed in range(3))


def test_a_witness_with_one_link_does_not_mask_the_larger_cut():
    graph = join_cliques(7, 7, 1, links=[(0, 7), (1, 8), (6, 14)])
    settings = {"network": graph, "witnesses": [2, 3, 4, 9, 10, 11, 14], "traitors": 2}
    assert all(stalls("signed-quorum", rng=seed, **settings) for seed in range(3))


def test_spare_traitors_take_witnesses_on_the_side_of_the_victim():
    # The small site has only witnesses. The large one still hears five of eight, unless one of these is silent.
    graph = join_cliques(9, 3, links=[(0, 9)])
    settings = {"network": graph, "witnesses": [1, 2, 3, 4, 5, 9, 10, 11]}
    assert keeps_nodes("signed-quorum", traitors=1, **settings)
    assert all(stalls("signed-quorum", traitors=2, rng=seed, **settings) for seed in range(3))


def test_the_cut_follows_arcs():
    graph = nx.DiGraph(join_cliques(7, 7, links=[]))
    graph.add_edges_from([(0, 7), (0, 8), *((node, node - 7) for node in range(7, 14))])
    settings = {"network": graph, "witnesses": [2, 3, 4, 5, 9, 10, 11]}
    assert build_model("signed-quorum", **settings).traitors.tolist() == [0]
    assert keeps_nodes("signed-quorum", **settings | {"network": graph.reverse()})


@pytest.mark.parametrize("directed", [False, True])
@pytest.mark.parametrize("size", [2, 3])
def test_a_single_traitor_stalls_a_quorum_if_any_node_can(size, directed):
    mechanism = f"quorum(size={size})"
    moved = 0
    for seed in (3, 13):
        graph = nx.gnp_random_graph(10, 0.25 + 0.15 * size, seed=seed, directed=directed)
        network = {"name": "given", "network": graph, "connected": "any"}
        settings = {"network": network, "witnesses": [*range(size + 1)]}
        can_stall = any(stalls(mechanism, placement=f"given([{node}])", **settings) for node in graph)
        assert stalls(mechanism, **settings) == can_stall
        if not keeps_nodes(mechanism, **settings):
            moved += 1
            assert can_stall
            assert not stalls(mechanism, traitors=0, **settings)
    assert moved


@pytest.mark.parametrize(("nodes", "is_tried"), [(300, True), (301, False)])
def test_all_nodes_are_tried_on_networks_of_up_to_300(nodes, is_tried):
    # Nodes 0 and 1 are the only witnesses with a common neighbour, so the votes cannot start without them.
    settings = {"network": f"circulant(n={nodes}, offsets=[1, 2])", "witnesses": [0, 1, *range(10, 290, 10)]}
    assert (build_model("quorum", **settings).traitors[0] in (0, 1)) == is_tried


@pytest.mark.parametrize("placement", ["cut", "spare-witnesses(of=cut)", "worst(draws=2, of=cut)"])
@pytest.mark.parametrize(("size", "needed"), [(2, 3), (3, 2)])
def test_several_traitors_leave_too_few_votes_at_a_bridge(size, needed, placement):
    # Of the second site, nodes 14 to 16 hear nodes 0 to 3, and each other node hears a single witness.
    bridge = [(speaker, listener) for speaker in range(4) for listener in (14, 15, 16)]
    graph = join_cliques(14, 12, links=[*bridge, *((node - 13, node) for node in range(17, 26))])
    settings = {"network": graph, "witnesses": [*range(4, 14)], "placement": placement}
    mechanism = f"quorum(size={size})"
    assert not stalls(mechanism, traitors=needed - 1, **settings)
    assert all(stalls(mechanism, traitors=needed, rng=seed, **settings) for seed in range(3))


def test_a_blocking_pair_spares_the_witnesses_on_request():
    settings = {"network": nx.complete_bipartite_graph(9, 12), "witnesses": [0, 1, 2, 3], "traitors": 2}
    assert stalls("quorum(size=3)", **settings)
    assert keeps_nodes("quorum(size=3)", placement="spare-witnesses(of=cut)", **settings)


@pytest.mark.parametrize(("traitors", "nodes"), [(1, 300), (2, 126), (3, 50), (4, 31)])
def test_the_largest_networks_on_which_all_sets_are_tried(traitors, nodes):
    assert can_try_all_sets(nodes, traitors)
    assert not can_try_all_sets(nodes + 1, traitors)


@pytest.mark.parametrize(
    ("mechanism", "traitors"), [("quorum", 2), ("signed-quorum", 1), ("signed-median", 2), ("averaging", 1)]
)
def test_other_settings_keep_their_nodes(mechanism, traitors):
    assert all(keeps_nodes(mechanism, network=SITES, traitors=traitors, rng=seed) for seed in range(3))


def test_the_aim_at_a_stall_keeps_all_traitors_if_they_fill_every_node_but_the_witnesses():
    settings = {"network": "ring(n=8)", "witnesses": 3, "traitors": 5, "placement": "spare-witnesses(of=cut)"}
    model = PriceLedger(mechanism="signed-quorum", rng=0, **settings)
    assert set(model.traitors.tolist()) == set(range(8)) - model.witness_nodes


def test_runs_share_a_search_only_if_it_would_find_the_same_nodes(monkeypatch):
    cases = [
        {
            "mechanism": mechanism,
            "placement": placement,
            "witnesses": witnesses,
            "traitors": traitors,
            "rng": seed,
        }
        for mechanism in ("quorum(size=2)", "quorum(size=3)", "signed-quorum")
        for placement, traitors in (("cut", 2), ("cut", 3), ("spare-witnesses(of=cut)", 2))
        for witnesses, seed in (([2, 3, 4, 9, 10, 11], 1), ([2, 3, 4, 9, 10, 11], 2), ([2, 3, 4], 1))
    ]

    def place_all(**settings):
        return [build_model(network=SITES, **case, **settings).traitors.tolist() for case in cases]

    with monkeypatch.context() as patch:
        patch.setattr(BoundedCache, "get", lambda cache, key: None)
        plain = place_all()
    assert place_all() == plain
    monkeypatch.delattr(searches, "_Search")
    assert place_all(conduct="colluding") == plain
