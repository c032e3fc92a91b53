"""Plain and trimmed averaging in price-ledger with the settings that the compiled loops do not cover, without numba.

The baseline is the agents, which play these runs in version 0.5.0. To compare with that version itself, set
``ACCORD_BASELINE`` to a folder that contains its package. Times include the set-up. Both sides stop after at most
200 rounds, and must have the same results. The slow baseline runs only once.
"""

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from itertools import product
from typing import Any

import accord
from accord.models import PriceLedger


class Doubler(accord.Traitor):
    settles = True

    def quote(self, listener: Any) -> Any:
        return 2 * self.opinion


MAX_STEPS = 200
SIZES: dict[int, dict[str, Any]] = {
    36: {"traitors": 6},
    1000: {"network": "barabasi-albert(n=1000, m=2)", "traitors": 100},
}
SETTINGS: dict[str, dict[str, Any]] = {
    "loss": {"channel": "loss(p=0.2)"},
    "random liars": {"conduct": "random"},
    "constant lies": {},
    "delays": {"channel": "uniform(low=1, high=3)"},
    "own traitor": {"conduct": Doubler},
}
CASES = list(product(("averaging", "trimmed-averaging"), SETTINGS, SIZES))


def measure() -> Iterator[str]:
    """Yield the speed-up in each case."""
    baselines = _time_in_new_process("agents", os.environ.get("ACCORD_BASELINE", ""))
    timings = _time_in_new_process("arrays", "")
    for (mechanism, setting, size), slow, fast in zip(CASES, baselines, timings, strict=True):
        assert fast["results"] == slow["results"]
        yield (
            f"{mechanism}, {setting}, {size:,} servers: {1000 * fast['seconds']:.0f} ms, and "
            f"{slow['seconds'] / fast['seconds']:.1f} times as fast as the agents with {slow['seconds']:.2f} s"
        )


def _time_in_new_process(side: str, package_folder: str) -> list[dict[str, Any]]:
    environment = os.environ | {"ACCORD_COMPILE": "0", "PYTHONPATH": package_folder}
    output = subprocess.check_output([sys.executable, "-P", "-Wignore", __file__, side], env=environment)
    return [json.loads(line) for line in output.splitlines()]


def _time_run(side: str, mechanism: str, setting: str, size: int) -> dict[str, Any]:
    start = time.process_time()
    model = PriceLedger(mechanism=mechanism, **SETTINGS[setting], **SIZES[size], max_steps=MAX_STEPS, rng=1)
    if side == "agents":
        model.step()
    outcome = model.run().outcome()
    seconds = time.process_time() - start
    return {"seconds": seconds, "results": [model.clock, outcome["messages"], model.audit.recorded.tolist()]}


def _print_timings(side: str) -> None:
    _time_run(side, "averaging", "own traitor", 36)  # the first run imports modules
    for case in CASES:
        timings = [_time_run(side, *case) for _ in range(1 if side == "agents" else 3)]
        print(json.dumps(min(timings, key=lambda timing: timing["seconds"])))


if __name__ == "__main__":
    _print_timings(sys.argv[1])
