"""The processor time of `tolerance()`, compared with a sweep of the runs that it makes.

Merkle proofs on a complete network withstand every number of traitors, so the search climbs through all of them.
"""

from collections.abc import Iterator
from time import process_time

import accord

SETTINGS = {"network": "complete(n=64)", "mechanism": "merkle", "pairs": 1}
SHORTHANDS = {"conduct": "byzantine", "placement": "weak-spots"}


def measure() -> Iterator[str]:
    """Yield both times for 6 and for 60 numbers of traitors."""
    time_search_and_runs(3)  # loads the modules and the compiled loops
    for count in 6, 60:
        search, runs = time_search_and_runs(count)
        yield f"{count} numbers of traitors: the search takes {search:.1f} s, and its runs {runs:.1f} s"


def time_search_and_runs(count: int) -> tuple[float, float]:
    """Return the seconds of the search through some numbers of traitors, and those of a sweep with the same runs."""
    factors = SETTINGS | {"traitors": range(count)}
    result = accord.sweep("price-ledger", factors, workers=1, progress=False)
    start = process_time()
    result.tolerance()
    middle = process_time()
    accord.sweep("price-ledger", factors | SHORTHANDS, replicates=10, workers=1, progress=False)
    return middle - start, process_time() - middle
