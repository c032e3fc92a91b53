"""Eight typical sweeps of traitors by topology, as a program that times one of them in the accord that it imports.

    python _sweep_jobs.py NAME

For each seed that it reads from its input, the program prints the processor seconds of the sweep. The jobs state every
setting whose default differs between the compared versions.
"""

import logging
import os
import subprocess
import sys
import warnings
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

__all__ = ["JOBS"]


class Job(NamedTuple):
    """A sweep with one worker. If it has several placements, `tolerance()` follows."""

    model: str
    replicates: int
    factors: dict[str, Any]
    is_command: bool = False
    """Whether the sweep runs as a new process of `accord sweep`, whose imports count."""


BOULWARE = "time-dependent(beta=0.2, k=0, form=polynomial, floor=reservation, accept=next, trade_off=0)"
SPOTS = ["random", "cut", "around"]
NETWORKS = ["torus(rows=6, columns=6)", "barabasi-albert(n=36, m=3)", "watts-strogatz(n=36, k=6, p=0.2)"]

LEDGER = {
    "traitors": [0, 1, 2],
    "conduct": ["silent", "forging(beside=false)", "equivocating(reach=0)"],
    "placement": [*SPOTS, "witnesses"],
    "network": NETWORKS,
    "mechanism": ["averaging", "quorum(size=2)", "merkle"],
    "witnesses": 12,
    "pairs": 3,
    "head_start": True,
    "tactic": BOULWARE,
    "lies_use_channel": False,
}
AVERAGING = {
    "traitors": [0, 1],
    "conduct": [
        *("silent", "extreme(reach=1, side=high)", "equivocating(reach=0)"),
        *("colluding", "drift(rate=0.01, swing=0)"),
    ],
    "placement": SPOTS,
    "network": NETWORKS,
    "rule": "w-msr(f=1)",
    "weights": "metropolis(plus_one=true)",
    "max_steps": 1000,
}
RELAYED = {
    "traitors": [0, 1, 2],
    "conduct": ["silent", "colluding", "forging(beside=false)", "random(reach=0)"],
    "placement": [*SPOTS, "first"],
    "f": 2,
    "allow_below_bound": True,
    "relay": True,
    "max_steps": 1000,
    "max_events": 1_000_000,
}
GENERALS = RELAYED | {
    "protocol": "bracha",
    "initial": "bits(p=0.5)",
    "network": ["complete(n=10)", "petersen", "watts-strogatz(n=10, k=6, p=0.2)"],
}
SERVERS = RELAYED | {
    "protocol": "raft(patience=10, heartbeat=2, pre_vote=false)",
    "network": ["complete(n=5)", "ring(n=5)", "star(n=5)"],
}
DEALS = {
    "conduct": ["bluff(share=0.2)", "breach(p=1, start=1)", "equivocating(reach=0)"],
    "placement": "random",
}
NEGOTIATION = DEALS | {
    "domain": "trade(low=0, high=100, steps=100, value=80, cost=30, discount=1)",
    "tactic": BOULWARE,
    "rivals": BOULWARE,
}
MARKET = DEALS | {
    "traitors": [0, 2, 4],
    "network": ["complete(n=22)", "barabasi-albert(n=22, m=3)", "watts-strogatz(n=22, k=6, p=0.2)"],
    "valuation": "smith(buyers=11, sellers=11)",
    "institution": "continuous-double-auction(clear=true)",
    "shouts": 200,
}

JOBS = {
    "ledger": Job("price-ledger", 5, LEDGER),
    "averaging": Job("averaging", 20, AVERAGING),
    "generals-relay": Job("generals", 5, GENERALS),
    "servers-relay": Job("servers", 1, SERVERS),
    "negotiation": Job("negotiation", 2, NEGOTIATION | {"traitors": [0, 3, 9], "network": NETWORKS}),
    "negotiation-large": Job(
        "negotiation", 1, NEGOTIATION | {"traitors": [0, 10], "network": "watts-strogatz(n=360, k=6, p=0.2)"}
    ),
    "market-zip": Job("market", 1, MARKET | {"trader": "zip"}),
    "command": Job("market", 10, MARKET | {"trader": "zero-intelligence"}, is_command=True),
}


def _sweep_in_python(job: Job, seed: int, out: Path) -> None:
    import accord

    result = accord.sweep(
        job.model, job.factors, replicates=job.replicates, seed=seed, out=out, progress=False
    )
    assert result.runs["status"].eq("ok").all()
    if isinstance(job.factors["placement"], list):
        result.tolerance()


def _sweep_in_shell(job: Job, seed: int, out: Path) -> None:
    words = [job.model, f"--replicates={job.replicates}", f"--seed={seed}", f"--out={out}"]
    for factor, given in job.factors.items():
        levels = given if isinstance(given, list) else [given]
        words.append(f"{factor}={','.join(map(str, levels))}")
    subprocess.run([sys.executable, "-P", "-m", "accord", "sweep", *words], check=True, capture_output=True)


def _time_job(job: Job, seed: int) -> float:
    """Return the processor seconds of a job, including those of its child processes."""
    sweep = _sweep_in_shell if job.is_command else _sweep_in_python
    with TemporaryDirectory() as folder:
        start = sum(os.times()[:4])
        sweep(job, seed, Path(folder, "results"))
        return sum(os.times()[:4]) - start


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    logging.disable(logging.WARNING)
    for line in sys.stdin:
        print(_time_job(JOBS[sys.argv[1]], int(line)), flush=True)
