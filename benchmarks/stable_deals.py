"""Stable deals: processor time of deferred acceptance compared with haggling, and of the columns about stability.

1,000 random traders have 10 links each, 100 prices and one place. The times of the two procedures include the setup of
the model. The cost of the columns is their share of a whole run with haggling, including all other columns.
"""

import time
from collections.abc import Iterator
from typing import Any

import networkx as nx
from accord.models import Negotiation
from accord.models.bargaining.stability import stability

SIDE = 500
LINKS = nx.from_edgelist((buyer, SIDE + (buyer + k * k) % SIDE) for buyer in range(SIDE) for k in range(10))
LARGE = {
    "network": LINKS,
    "domain": "trade(steps=99)",
    "roles": dict.fromkeys(range(SIDE), "buyer") | {"*": "seller"},
}
SMALL = {"network": "complete-bipartite(a=3, b=5)", "roles": "{0: buyer, 1: buyer, 2: buyer, '*': seller}"}


def measure() -> Iterator[str]:
    """Yield the times of both procedures, and the cost of the columns."""
    haggling, columns, share = _seconds(LARGE, 1)
    clearing, *_ = _seconds({**LARGE, "procedure": "deferred-acceptance"}, 1)
    yield f"1,000 traders: {clearing:.2f} s, {haggling / clearing:.0f} times as fast as {haggling:.1f} s (target 5)"
    yield f"Columns for 1,000 traders: {columns:.2f} s, {share:.0%} of a run"
    for domain in ("trade", "trade(value=80, cost=30)", "trade(value=80, cost=30, steps=1000)"):
        _, columns, share = _seconds({**SMALL, "domain": domain}, 30)
        yield f"Columns for 8 traders, {domain}: {1000 * columns:.1f} ms, {share:.0%} of a run"


def _seconds(settings: dict[str, Any], runs: int) -> tuple[float, float, float]:
    """Return the mean seconds for a run without columns and for those of stability, and the share of the latter."""
    running = usual = columns = 0.0
    for seed in range(runs):
        start = time.process_time()
        model = Negotiation(**settings, capacity=1, rng=seed).run()
        ran = time.process_time()
        model.outcome()
        known = time.process_time()
        model.seating.stable_range = None
        stability(model)
        running, usual, columns = (
            running + ran - start,
            usual + known - ran,
            columns + time.process_time() - known,
        )
    return running / runs, columns / runs, columns / (running + usual)
