"""Matchings on networks with 100,000 links: time and memory of a run with its verdict, each in its own process.

The baseline is networkx's function for matchings. It is measured with 20,000 links, because its time grows with the
square of the number of nodes.
"""

from collections.abc import Iterator

import networkx as nx
from accord.models import Matching
from accord.models.networks import network

from ._processes import output_of
from ._timing import fastest

NETWORKS = ("erdos-renyi(n=20000, p=0.0005, connected=any)", "barabasi-albert(n=33334, m=3)")
SMALL = "erdos-renyi(n=4000, p=0.0025, connected=any)"
PROGRAM = """
import sys, time
from accord.models import Matching
start = time.process_time()
model = Matching(network=sys.argv[1], matching=sys.argv[2], rng=1).run()
row = model.recorded().run
print(f"{row['edges']:,} links, {row['deals']:,} deals: {time.process_time() - start:.1f} s, {peak():.0f} MB")
"""


def measure() -> Iterator[str]:
    """Yield the times and the memory."""
    for choice in NETWORKS:
        for matching in ("leaving", "replacement"):
            yield f"{matching}, {choice}: {output_of(PROGRAM, choice, matching)} (target 20 s, 1,000 MB)"
    graph = network(SMALL, rng=1).to_networkx()
    _run(2)  # compiles
    # a second run would find the matching in a cache
    own, peer = fastest(1, lambda: _run(1), lambda: nx.max_weight_matching(graph))
    yield (
        f"{graph.number_of_edges():,} links: a run takes {own:.2f} s, and networkx's matching alone {peer:.1f} s, "
        f"{peer / own:.0f} times as long"
    )


def _run(seed: int) -> None:
    Matching(network=SMALL, matching="leaving", rng=seed).run().recorded()
