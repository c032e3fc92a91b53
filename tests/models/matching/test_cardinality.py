"""Compiled matchings are those of networkx, also if several matchings are equally good."""

import networkx as nx
import numpy as np
import pytest
from accord.core.compiled import is_fast
from accord.models.matching import balanced

pytestmark = pytest.mark.skipif(not is_fast(), reason="numba is not installed")


def pairs(graph: nx.Graph[int]) -> set[frozenset[int]]:
    return {frozenset(map(int, pair)) for pair in balanced._matching(graph, set(graph))}


# links for each node: trees, cycles, and nested blossoms
@pytest.mark.parametrize("density", [1.0, 1.3, 3.0])
def test_ties_are_broken_as_in_networkx(monkeypatch: pytest.MonkeyPatch, density: float) -> None:
    monkeypatch.setattr(balanced, "is_worthwhile", lambda *_: True)
    for seed in range(60):
        n = 4 + seed
        graph = nx.gnm_random_graph(n, int(density * n), seed=seed)
        names = np.random.default_rng(seed).permutation(n).tolist()  # the order of nodes matters
        graph = nx.relabel_nodes(graph, dict(enumerate(names)))
        nx.set_edge_attributes(graph, 0.7, "weight")
        assert pairs(graph) == {frozenset(pair) for pair in nx.max_weight_matching(graph)}


def test_links_of_different_value_are_matched_by_value(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(balanced, "is_worthwhile", lambda *_: True)
    graph = nx.path_graph(4)
    nx.set_edge_attributes(graph, {(0, 1): 1.0, (1, 2): 5.0, (2, 3): 1.0}, "weight")
    assert pairs(graph) == {frozenset((1, 2))}
