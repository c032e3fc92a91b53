"""A sweep of 10,000 short runs in one process, compared with a loop. Also the refusal of a sweep that is too long.

The loop creates each scenario, and simulates its replicates together, as the sweep does. It stores nothing.
"""

from collections.abc import Iterator
from functools import partial
from time import perf_counter

import accord
from accord.core.errors import InputError
from accord.models import Averaging
from accord.models.seeds import Seed

from ._processes import output_of
from ._timing import fastest

TINY = {"network": "complete(n=4)", "weights": "metropolis", "max_steps": 2}
_MEMORY = """
from benchmarks.sweep import swept
swept(1, 1)
before = peak()
swept(10_000, 1)
print(peak() - before)
"""
_COMMAND = """
import contextlib, io
from accord.__main__ import main
with contextlib.suppress(SystemExit), contextlib.redirect_stderr(io.StringIO()) as message:
    main(["sweep", "averaging", "traitors=0..999999", "--out", "never-written"])
assert "use traitors <= 32" in message.getvalue()
"""


def measure() -> Iterator[str]:
    for points, replicates in ((500, 20), (10_000, 1)):
        loop, sweep = fastest(3, partial(_looped, points, replicates), partial(swept, points, replicates))
        yield (
            f"{points:,} points with {replicates} replicates: loop {loop:.2f} s, sweep {sweep:.2f} s, "
            f"{sweep / loop:.2f} times as long{' (target 1.3)' * (replicates == 1)}, {(sweep - loop) / 10:.2f} ms more "
            "for each run (target 1)"
        )
    memory = float(output_of(_MEMORY))
    yield f"10,000 points need {memory:.0f} MB more than one run, with the import of numba (target 200)"
    for network in ("karate", "ring(n=100000)", "ring(n=1000000)"):
        [took] = fastest(1, partial(_refused, network), clock=perf_counter)
        yield f"refusal of traitors=0..999999 on {network}: {took:.2f} s (target 1)"
    command, mesa = fastest(
        5, partial(output_of, _COMMAND), partial(output_of, "import mesa"), clock=perf_counter
    )
    yield f"the refusal on karate as a command: {command:.2f} s, and only `import mesa` {mesa:.2f} s"


def _tolerances(points: int) -> list[float]:
    return [1e-6 * (1 + point) for point in range(points)]


def _looped(points: int, replicates: int) -> None:
    seeds = [Seed(1, replicate) for replicate in range(replicates)]
    for tolerance in _tolerances(points):
        Averaging.run_many(Averaging.Scenario(**TINY, tolerance=tolerance), seeds)


def swept(points: int, replicates: int) -> None:
    factors = {**TINY, "tolerance": _tolerances(points)}
    result = accord.sweep("averaging", factors, replicates=replicates, seed=1)
    assert result.counts == {"ok": points * replicates}


def _refused(network: str) -> None:
    try:
        accord.sweep("averaging", {"network": network, "traitors": "0..999999"})
    except InputError:
        return
    raise AssertionError("the sweep was accepted")
