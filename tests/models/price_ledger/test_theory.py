"""The agents reach what independent theory predicts, on random graphs with random witnesses and traitors."""

from collections import Counter

import networkx as nx
import numpy as np
import pytest
from accord.models import PriceLedger

pytestmark = pytest.mark.quick

LIE = 1.3
SEEDS = range(12)


def random_run(seed, mechanism, *, connected=False, **settings):
    """Return a graph, its witnesses and traitors, and the finished model. Every third graph is directed."""
    rng = np.random.default_rng(seed)
    n = int(rng.integers(12, 25))
    graph = nx.gnp_random_graph(n, rng.uniform(0.12, 0.35), seed=seed, directed=seed % 3 == 0).to_directed()
    if connected:
        nx.add_cycle(graph, range(n))
    witnesses = set(rng.choice(n, rng.integers(2, 8), replace=False).tolist())
    traitors = set(rng.choice(n, rng.integers(1, 6), replace=False).tolist())
    model = PriceLedger(
        network={"name": "given", "network": graph, "connected": "any"},
        mechanism=mechanism,
        witnesses=sorted(witnesses),
        traitors=len(traitors),
        placement={"name": "given", "nodes": sorted(traitors)},
        pairs=2,
        rng=seed,
        **{"conduct": f"misreport(factor={LIE})", **settings},
    )
    return graph, witnesses, traitors, model.run()


def assert_ledgers(model, expected, **tolerance):
    """`expected` has the entry of each learner, as a multiple of the true price."""
    assert sorted(expected) == model.audit.learners
    for node, multiple in expected.items():
        prices = [None if multiple is None else multiple * price for price in model.prices]
        assert list(model.ledger(node)) == pytest.approx(prices, **tolerance), node


def harmonic(graph, fixed):
    """Return the function that has the fixed values, and is the mean of its predecessors everywhere else."""
    free = [node for node in graph if node not in fixed]
    hears = nx.to_numpy_array(graph, nodelist=[*free, *fixed]).T[: len(free)]
    matrix = np.diag(hears.sum(axis=1)) - hears[:, : len(free)]
    return dict(zip(free, np.linalg.solve(matrix, hears[:, len(free) :] @ [*fixed.values()]), strict=True))


@pytest.mark.parametrize("seed", SEEDS)
def test_averaging_solves_a_linear_system(seed):
    graph, witnesses, traitors, model = random_run(seed, "averaging", connected=True)
    fixed = dict.fromkeys(witnesses, 1.0) | dict.fromkeys(traitors, LIE)
    assert_ledgers(model, harmonic(graph, fixed), rel=3e-4)


def test_averaging_does_not_stop_early_on_a_network_that_mixes_slowly():
    """On a path between a witness and a traitor, the limit is a straight line."""
    settings = {"witnesses": [0], "traitors": 1, "placement": "last", "pairs": 1, "max_steps": 10_000}
    model = PriceLedger(network="path(n=41)", mechanism="averaging", **settings, rng=1).run()
    assert_ledgers(model, {node: 1 + 0.5 * node / 40 for node in range(1, 40)}, rel=2e-4)


def percolation(graph, active, size, learners):
    """Return the learners that bootstrap percolation activates."""
    active = set(active)
    while new := {node for node in learners - active if len(active.intersection(graph.pred[node])) >= size}:
        active |= new
    return active & learners


@pytest.mark.slow
@pytest.mark.parametrize("size", [1, 2, 3])
@pytest.mark.parametrize("seed", SEEDS)
def test_a_quorum_spreads_by_bootstrap_percolation(seed, size):
    graph, witnesses, traitors, model = random_run(seed, f"quorum(size={size})", conduct="silent")
    learners = set(graph) - witnesses - traitors
    reached = percolation(graph, witnesses - traitors, size, learners)
    assert_ledgers(model, {node: 1.0 if node in reached else None for node in learners})


@pytest.mark.slow
@pytest.mark.parametrize("head_start", [True, False])
@pytest.mark.parametrize("seed", SEEDS)
def test_the_true_and_the_false_price_percolate_in_competition(seed, head_start):
    graph, witnesses, traitors, model = random_run(seed, "quorum", head_start=head_start)
    learners = set(graph) - witnesses - traitors
    votes = dict.fromkeys(traitors, LIE)
    if head_start:
        votes |= {node: LIE for node in learners if len(traitors.intersection(graph.pred[node])) >= 2}
    votes |= dict.fromkeys(witnesses - traitors, 1.0)
    for _ in graph:
        heard = {node: Counter(map(votes.get, graph.pred[node])) for node in learners - votes.keys()}
        for node, tally in heard.items():
            if max(tally[1.0], tally[LIE]) >= 2 and tally[1.0] != tally[LIE]:
                votes[node] = 1.0 if tally[1.0] > tally[LIE] else LIE
    assert_ledgers(model, {node: votes.get(node) for node in learners})


def sources(graph, traitors, node):
    """Return the honest servers from which honest paths lead to a node: its component, if links are mutual."""
    return {node} | nx.ancestors(graph.subgraph(set(graph) - traitors), node)


@pytest.mark.parametrize("seed", range(40))
@pytest.mark.slow
def test_signed_votes_need_a_majority_within_the_honest_component(seed):
    graph, witnesses, traitors, model = random_run(seed, "signed-quorum")
    expected = {}
    for node in set(graph) - witnesses - traitors:
        component = sources(graph, traitors, node)
        hears_a_traitor = any(traitors.intersection(graph.pred[member]) for member in component)
        expected[node] = None
        if 2 * len(component & witnesses) > len(witnesses):
            expected[node] = 1.0
        elif hears_a_traitor and 2 * len(traitors & witnesses) > len(witnesses):
            expected[node] = LIE
    assert_ledgers(model, expected)


@pytest.mark.parametrize("conduct", ["misreport", "forging", "replaying"])
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.slow
def test_a_proof_needs_one_honest_witness_within_the_honest_component(seed, conduct):
    graph, witnesses, traitors, model = random_run(seed, "merkle", conduct=conduct)
    learners = set(graph) - witnesses - traitors
    assert_ledgers(
        model, {node: 1.0 if sources(graph, traitors, node) & witnesses else None for node in learners}
    )
