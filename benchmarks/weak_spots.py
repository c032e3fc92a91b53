"""Weak spots: how often `tolerance()` with `weak-spots` agrees with a search through all sets of silent traitors.

Each network has two to four dense clusters with a few links between them. For each of ten replicates, the search takes
the run's own witnesses, and decides on the graph whether a set of traitors leaves an honest server without the price.
"""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import combinations, pairwise

import accord
import networkx as nx
import numpy as np

NETWORKS = 20
REPLICATES = 10
MOST_TRAITORS = 4

Neighbours = dict[int, set[int]]
Rule = Callable[[Neighbours, set[int], set[int]], bool]


def measure() -> Iterator[str]:
    """Yield each cell in which the two differ, and then the number of equal cells."""
    rules: dict[str, Rule] = {
        "quorum(size=2)": partial(_stalls_quorum, size=2),
        "quorum(size=3)": partial(_stalls_quorum, size=3),
        "signed-quorum": _stalls_signed_quorum,
    }
    equal_cells = 0
    for seed in range(NETWORKS):
        graph = _draw_clusters(np.random.default_rng(seed))
        neighbours = {node: set(graph[node]) for node in graph}
        for mechanism, stalls in rules.items():
            settings = {"network": graph, "mechanism": mechanism, "conduct": "silent"}
            factors = settings | {"traitors": range(MOST_TRAITORS + 1), "placement": "weak-spots"}
            result = accord.sweep("price-ledger", factors, replicates=REPLICATES, seed=seed, workers=1)
            claimed = result.tolerance().to_pandas()["tolerated"].fillna(-1)[0]

            witnesses = [set(result.replay(run).witness_nodes) for run in range(REPLICATES)]
            exact = _count_tolerated(neighbours, witnesses, stalls)
            if claimed == exact:
                equal_cells += 1
            else:
                yield f"network {seed}, {mechanism}: the table says {claimed}, and the search {exact}"
    yield f"{equal_cells} of {NETWORKS * len(rules)} cells are equal"


def _draw_clusters(rng: np.random.Generator) -> nx.Graph[int]:
    """Return a connected network of at most 30 nodes, in which each cluster has 1 to 8 links to the next."""
    count = int(rng.integers(2, 5))
    sizes = rng.integers(6, 30 // count + 1, size=count).tolist()
    while True:
        graph = nx.random_partition_graph(sizes, rng.uniform(0.7, 1), 0, seed=int(rng.integers(2**31)))
        clusters = [sorted(cluster) for cluster in graph.graph["partition"]]
        for one, other in pairwise([*clusters, clusters[0]]):
            for _ in range(rng.integers(1, 9)):
                graph.add_edge(int(rng.choice(one)), int(rng.choice(other)))
        if nx.is_connected(graph):
            return nx.compose(nx.empty_graph(len(graph)), nx.Graph(graph.edges))


def _count_tolerated(neighbours: Neighbours, witness_sets: list[set[int]], stalls: Rule) -> int:
    """Return the largest number up to which no set of traitors stalls a run; -1 if a run stalls without any."""
    for count in range(MOST_TRAITORS + 1):
        for silent in map(set, combinations(neighbours, count)):
            if any(stalls(neighbours, witnesses, silent) for witnesses in witness_sets):
                return count - 1
    return MOST_TRAITORS


def _stalls_quorum(neighbours: Neighbours, witnesses: set[int], silent: set[int], size: int) -> bool:
    voters = witnesses - silent
    waiting = neighbours.keys() - voters - silent
    while convinced := {node for node in waiting if len(neighbours[node] & voters) >= size}:
        voters |= convinced
        waiting -= convinced
    return bool(waiting)


def _stalls_signed_quorum(neighbours: Neighbours, witnesses: set[int], silent: set[int]) -> bool:
    unvisited = neighbours.keys() - silent
    while unvisited:
        component = {unvisited.pop()}
        front = set(component)
        while front:
            front = {other for node in front for other in neighbours[node] & unvisited}
            unvisited -= front
            component |= front
        if component - witnesses and 2 * len(component & witnesses) <= len(witnesses):
            return True
    return False
