"""First sweeps with a cold and a warm cache of compiled loops, compared with the same sweeps without numba.

Each sweep has a new process. Its processor time includes the import of numba, but not that of accord and Mesa.
"""

import os
from collections.abc import Iterator
from tempfile import TemporaryDirectory
from unittest.mock import patch

from ._processes import output_of

_PROGRAM = """
import time
from accord import sweep
from accord.models import Market, PriceLedger

networks = {{"torus": "torus(rows=6, columns=6)", "hubs": "barabasi-albert(n=36, m=2)"}}
factors = {{"network": networks, "traitors": [0, 3, 9], "mechanism": ["averaging", "quorum", "merkle"]}}
start = time.process_time()
sweep({}, seed=1, progress=False)
print(time.process_time() - start)
"""
_SWEEPS = {
    "The README's first sweep": "PriceLedger, factors, replicates=10",
    "100 default markets": "Market, replicates=100",
}
_REPEATS = 3


def measure() -> Iterator[str]:
    for name, arguments in _SWEEPS.items():
        program = _PROGRAM.format(arguments)
        plain, cold, warm = [], [], []
        with TemporaryDirectory() as filled:
            _time_program(f"import numba\n{program}", filled, "eager")
            for _ in range(_REPEATS):
                with TemporaryDirectory() as empty:
                    plain.append(_time_program(program, empty, "0"))
                    cold.append(_time_program(program, empty, "1"))
                warm.append(_time_program(program, filled, "1"))

        yield (
            f"{name}: {min(plain):.2f} s without numba; {min(cold) / min(plain):.2f} times as long with a cold cache "
            f"(target 1.2), and {min(warm) / min(plain):.2f} times with a warm one"
        )


def _time_program(program: str, cache: str, mode: str) -> float:
    with patch.dict(os.environ, NUMBA_CACHE_DIR=cache, ACCORD_COMPILE=mode):
        return float(output_of(program))
