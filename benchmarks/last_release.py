"""The main study, a report and a figure, compared with the previous release. This needs Git, and Linux or macOS.

Each job runs in new processes, which alternate between the versions. The time is that of the processor, including the
imports and any child processes. The first turn of each version fills its caches, and is not measured.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from shutil import rmtree
from statistics import median

from ._releases import RELEASE, check_out_both_versions
from ._turns import TURNS

SWEEP = (
    "sweep price-ledger traitors=0,3,6,9 mechanism=averaging,quorum,merkle pairs=3 --replicates 10 --seed 1 "
    "--out ledgers"
)
PLOTTING = """
import accord
result = accord.Result.open("ledgers")
for _ in range(10):
    grid = result.plot("true_share")
"""
SAVING = """
    grid.savefig("figure.pdf")
    grid.savefig("figure.png")
"""
JOBS = {
    "accord run mechanisms --small": ["-m", "accord", "run", "mechanisms", "--small", "--out", "study"],
    "accord plot": ["-m", "accord", "plot", "ledgers"],
    "a script that calls result.plot() ten times": ["-c", PLOTTING],
    "the same, saving each figure as PDF and PNG": ["-c", PLOTTING + SAVING],
}


def _time_python(folder: Path, arguments: list[str]) -> float:
    """Run Python in a folder, from which it imports accord. Return the processor time."""
    rmtree(folder / "study", ignore_errors=True)  # otherwise, the study would reuse its runs
    before = os.times()
    subprocess.run([sys.executable, *arguments], cwd=folder, check=True, capture_output=True)
    after = os.times()
    return after.children_user + after.children_system - before.children_user - before.children_system


def measure() -> Iterator[str]:
    with check_out_both_versions() as (present, earlier):
        for folder in (present, earlier):
            _time_python(folder, ["-m", "accord", *SWEEP.split()])

        for job, arguments in JOBS.items():
            turns = [
                (_time_python(present, arguments), _time_python(earlier, arguments)) for _ in range(1 + TURNS)
            ]
            pairs = turns[1:]
            ratios = [own / other for own, other in pairs]
            seconds = median(other for _, other in pairs)
            yield f"{job}: {min(ratios):.2f} to {max(ratios):.2f} times as long as in {RELEASE} ({seconds:.1f} s)"
