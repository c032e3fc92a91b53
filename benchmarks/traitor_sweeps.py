"""Eight sweeps of traitors by topology, compared with the previous release. This needs Git, and Linux or macOS.

For each job in `_sweep_jobs.py`, each version has a process of its own, and the two take turns. The first turn imports
and compiles, and is not measured. Each turn has a new seed, so that no version gains from the networks of an
earlier one.
"""

import os
import sys
from collections.abc import Iterator
from pathlib import Path
from statistics import geometric_mean, median
from subprocess import PIPE, Popen

from . import _sweep_jobs
from ._releases import RELEASE, check_out_both_versions
from ._turns import TURNS


def _start_version(folder: Path, job: str) -> Popen[str]:
    variables = os.environ | {"PYTHONPATH": str(folder), "OPENBLAS_NUM_THREADS": "1"}
    command = [sys.executable, "-P", _sweep_jobs.__file__, job]
    return Popen(command, env=variables, text=True, stdin=PIPE, stdout=PIPE)


def _time_turn(version: Popen[str], seed: int) -> float:
    print(seed, file=version.stdin, flush=True)
    return float(version.stdout.readline())


def measure() -> Iterator[str]:
    medians = []
    with check_out_both_versions() as (present, earlier):
        for job in _sweep_jobs.JOBS:
            with _start_version(present, job) as ours, _start_version(earlier, job) as baseline:
                turns = [(_time_turn(ours, seed), _time_turn(baseline, seed)) for seed in range(1 + TURNS)]

            ratios = [own / other for own, other in turns[1:]]
            medians.append(median(ratios))
            seconds = median(other for _, other in turns[1:])
            yield f"{job}: {min(ratios):.2f} to {max(ratios):.2f} times as long as in {RELEASE} ({seconds:.1f} s)"
    yield f"geometric mean of the medians: {geometric_mean(medians):.2f}"
