"""A sweep of negotiations on networks, with and without the cache of random domains.

Each link has its own domain, and each replicate uses the same domains at every setting. The complete network needs
45 domains in each of 30 replicates. Both sweeps begin with an empty cache, and must give the same table.
"""

from collections.abc import Iterator
from time import process_time
from unittest.mock import patch

import accord
import pandas as pd
import psutil
from accord.models.networks import built
from accord.models.networks.bounded_cache import BoundedCache

FACTORS = {
    "traitors": range(5),
    "network": ["ring(n=10)", "star(n=10)", "watts-strogatz(n=10, k=4, p=0.2)", "complete(n=10)"],
    "conduct": "bluff",
}


def measure() -> Iterator[str]:
    """Yield the ratio of the processor times, and the growth of the memory."""
    accord.sweep("negotiation", {"deadline": 10}, replicates=2, seed=0)  # imports all that a sweep needs
    memory = psutil.Process().memory_info().rss
    runs, seconds = _time_sweep()
    growth = psutil.Process().memory_info().rss - memory

    with patch.object(built, "_random_parts", BoundedCache(capacity=0)):
        plain_runs, plain_seconds = _time_sweep()

    pd.testing.assert_frame_equal(runs, plain_runs)
    yield (
        f"{len(runs)} runs: {seconds:.1f} s, {plain_seconds / seconds:.1f} times as fast as the {plain_seconds:.1f} s "
        f"without a cache, with {growth / 1e6:.0f} MB more (target 300)"
    )


def _time_sweep() -> tuple[pd.DataFrame, float]:
    start = process_time()
    result = accord.sweep("negotiation", FACTORS, replicates=30, seed=1, workers=1, progress=False)
    seconds = process_time() - start
    return result.runs.drop(columns="seconds"), seconds
