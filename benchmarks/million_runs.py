"""A sweep with up to 1,000,000 runs in one folder: memory of the main process, and the time to read the folder."""

import time
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

from accord.experiments import Result, resume, verify

from ._processes import output_of

SWEEP = """
import sys
import accord
runs, out = int(sys.argv[1]), sys.argv[2]
factors = {"network": "complete(n=4)", "weights": "metropolis", "max_steps": 2, "traitors": [0, 1]}
accord.sweep("averaging", factors, replicates=runs // 2, record=(), out=out, workers=2)
print(peak())
"""


def measure() -> Iterator[str]:
    with TemporaryDirectory() as folder:
        for runs in (1_000, 10_000, 1_000_000):
            out = Path(folder) / str(runs)
            start = time.perf_counter()
            memory = float(output_of(SWEEP, runs, out))
            took = time.perf_counter() - start
            yield f"{runs:,} runs with two workers: {took:.0f} s, the main process used {memory:.0f} MB"
        for name, work in (
            ("accord verify", lambda: verify(out)),
            ("accord resume of the finished sweep", lambda: resume(out)),
            ("the frame of runs", lambda: Result.open(out).runs),
        ):
            start = time.perf_counter()
            work()
            yield f"{name}, {runs:,} runs: {time.perf_counter() - start:.1f} s"
