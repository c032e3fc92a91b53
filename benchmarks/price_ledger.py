"""The model price-ledger: its fast path against its agents and against sparse matrix products, and its memory.

The networks are random regular with degree 4, and a tenth of the servers lie. Times leave out the compilation. Single
runs also leave out the set-up, which includes the creation of the agents, but they include the negotiations.
"""

import subprocess
import sys
from collections.abc import Iterator
from functools import partial
from typing import Any
from unittest.mock import patch

import numpy as np
from accord import sweep
from accord.experiments.studies.mechanisms import mechanisms as study
from accord.models import PriceLedger

from ._timing import fastest

SERVERS, MANY_SERVERS = 1_000, 100_000
REPEATS = 3
SPEEDUPS = {"averaging": 100, "trimmed-averaging": 100, "signed-quorum": 100, "quorum": 10, "merkle": 10}
PRODUCTS = {"averaging": 3, "trimmed-averaging": 15}
# the peak of `resource.getrusage` would include the memory of the parent process
_PEAK = """
import accord, pathlib
accord.models.PriceLedger(**{}).run().recorded()
print(pathlib.Path("/proc/self/status").read_text().partition("VmHWM:")[2].split()[0])
"""


def measure() -> Iterator[str]:
    """Yield one line for each target."""
    yield from compare_with_agents()
    yield from compare_with_products()
    if sys.platform == "linux":
        yield from measure_memory()
    yield time_study()


def compare_with_agents() -> Iterator[str]:
    """Yield the speed-up of whole runs, with few witnesses and with the default number."""
    for mechanism, target in SPEEDUPS.items():
        for witnesses in (13, SERVERS // 3 + 1):
            settings = _choose_settings(mechanism, SERVERS, witnesses)
            fast = [PriceLedger(**settings) for _ in range(3 * REPEATS)]
            (arrays,) = fastest(len(fast), partial(_run_next, iter(fast)))
            slow = [PriceLedger(**settings) for _ in range(REPEATS if fast[0].clock < 500 else 1)]
            for model in slow:
                model.party(0)  # a model whose agents exist lets them act
            (agents,) = fastest(len(slow), partial(_run_next, iter(slow)))

            assert fast[0].recorded() == slow[0].recorded()
            yield (
                f"{mechanism}, {witnesses} witnesses: {1000 * arrays:.1f} ms, and {agents / arrays:.0f} times as "
                f"fast as the agents with {agents:.2f} s (target: {target})"
            )


def compare_with_products() -> Iterator[str]:
    """Yield the time of a whole run divided by its rounds, beside a product with one column for each deal."""
    for mechanism, target in PRODUCTS.items():
        settings = _choose_settings(mechanism, MANY_SERVERS, 100)
        models = [PriceLedger(**settings, max_steps=200) for _ in range(REPEATS)]
        (run,) = fastest(REPEATS, partial(_run_next, iter(models)))
        opinions = np.ascontiguousarray(models[0].guesses)
        (product,) = fastest(100, partial(models[0].network.adjacency.dot, opinions))
        yield (
            f"{mechanism}, {MANY_SERVERS:,} servers: a round takes {run / models[0].clock / product:.1f} times as "
            f"long as a product with {1000 * product:.2f} ms (target: {target})"
        )


def measure_memory() -> Iterator[str]:
    """Yield the peak memory of a process that makes one large run."""
    for mechanism in SPEEDUPS:
        program = _PEAK.format(_choose_settings(mechanism, MANY_SERVERS, 100))
        kilobytes = int(subprocess.check_output([sys.executable, "-c", program]))
        yield f"{mechanism}, {MANY_SERVERS:,} servers: {kilobytes / 1024:.0f} MB (target: 1,000)"


def time_study() -> str:
    """Return the speed-up of all runs of the study mechanisms, including their set-up and storage."""
    options = {"where": study.where, "replicates": study.replicates, "seed": study.seed, "record": ()}
    run_study = partial(sweep, study.model, study.factors, **options, progress=False)
    (arrays,) = fastest(1, run_study)
    with patch.object(PriceLedger, "can_skip_steps", new=False):
        (agents,) = fastest(1, run_study)
    return (
        f"study mechanisms: {arrays:.1f} s, and {agents / arrays:.1f} times as fast as the agents (target: 5)"
    )


def _choose_settings(mechanism: str, servers: int, witnesses: int) -> dict[str, Any]:
    network = f"random-regular(n={servers}, d=4)"
    return {
        "mechanism": mechanism,
        "network": network,
        "witnesses": witnesses,
        "traitors": servers // 10,
        "rng": 1,
    }


def _run_next(models: Iterator[PriceLedger]) -> None:
    next(models).run()
