"""Growth: processor time and peak memory of each model and command at ten times the size.

Each line compares this growth with that of the work, such as the number of messages. A protocol with a quadratic number
of messages may thus take a hundred times as long. A line says so if time or memory grows more than twice as fast as the
work, and gives the reason if one is known.

Memory is the peak above that of the idle process, which needs Linux. Less than 5 MB count as 5 MB in the ratio, because
such amounts often fit in memory that the process already has.

The sizes are in `_growth_models.py` and `_growth_commands.py`. To measure only some lines, name them:

python -m benchmarks.growth market compare
"""

import ctypes
import gc
import multiprocessing
import re
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import chdir
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from accord.__main__ import app
from accord.core.compiled import is_fast
from accord.models import models

from ._growth_commands import COMMANDS, Command
from ._growth_models import MODELS, Run

FACTOR = 10
ALLOWED = 2  # larger data leave the caches of the processor, and sorting adds a logarithm
LEAST = 5.0  # MB
IMPORTED = ("accord.experiments.sweeps", "matplotlib.pyplot", "pandas", "pyarrow.parquet", "scipy.stats")


class Cost(NamedTuple):
    work: float
    seconds: float
    megabytes: float


def measure(names: Sequence[str] = ()) -> Iterator[str]:
    _check("model", [*models], MODELS)
    _check("command", [each.name for each in app.registered_commands], COMMANDS)
    entries = MODELS | COMMANDS
    if unknown := [name for name in names if name not in entries]:
        sys.exit(f"no model or command has the name {unknown[0]}; use one of: {', '.join(entries)}")
    is_fast()  # otherwise, accord would import numba in the middle of a measurement
    for module in IMPORTED:
        import_module(module)
    gc.freeze()
    for name in names or entries:
        title = name if name in MODELS else f"accord {name}"
        if isinstance(entries[name], str):
            yield f"{title}: not measured, because {entries[name]}"
            continue
        for case in entries[name]:
            # each case has its own copy of this process, so that it inherits no cache and no free memory
            with ProcessPoolExecutor(1, multiprocessing.get_context("fork")) as process:
                small, large = process.submit(_costs, name, entries[name].index(case)).result()
            yield f"{title}, {_described(case, small, large)}"


def _check(kind: str, names: Sequence[str], table: Mapping[str, object]) -> None:
    """Stop unless the table has exactly these names, each with sizes or with the reason why it has none."""
    file = f"benchmarks/_growth_{kind}s.py"
    if missing := [name for name in names if not table.get(name)]:
        sys.exit(
            f"{file} lacks the {kind} {', '.join(missing)}; add its sizes, or the reason why it has none"
        )
    if unknown := [name for name in table if name not in names]:
        sys.exit(f"{file} has the unknown {kind} {', '.join(unknown)}; remove it")


def _costs(name: str, place: int) -> tuple[Cost, Cost]:
    """Return the costs of a case at its size and at ten times this size."""
    case = (MODELS | COMMANDS)[name][place]
    # The first call imports modules and loads compiled loops. With another size, it shares no cached results.
    _cost(name, case, case.n * 9 // 10)
    return _cost(name, case, case.n), _cost(name, case, FACTOR * case.n)


def _cost(name: str, case: Run | Command, n: int) -> Cost:
    with TemporaryDirectory() as folder, chdir(folder):
        task = case.prepared(name, n)
        gc.collect()
        ctypes.CDLL(None).malloc_trim(0)  # returns free memory to the system
        Path("/proc/self/clear_refs").write_text("5")  # sets the peak to the present memory
        before, start = _peak(), time.process_time()
        work = task()
        return Cost(work, time.process_time() - start, max(_peak() - before, 0))


def _peak() -> float:
    """Return the peak memory in MB, without the libraries that the process has read from files."""
    kilobytes = dict(re.findall(r"(\w+):\s*(\d+) kB", Path("/proc/self/status").read_text()))
    return (int(kilobytes["VmHWM"]) - int(kilobytes["RssFile"])) / 1024


def _described(case: Run | Command, small: Cost, large: Cost) -> str:
    work, seconds = large.work / small.work, large.seconds / small.seconds
    memory = max(large.megabytes, LEAST) / max(small.megabytes, LEAST)
    text = (
        f"{case.n:,} to {FACTOR * case.n:,} {case.size}: {case.work} x{work:.1f}; "
        f"time x{seconds:.1f} ({small.seconds:.2f} to {large.seconds:.2f} s); "
        f"memory x{memory:.1f} ({small.megabytes:,.0f} to {large.megabytes:,.0f} MB)"
    )
    if max(seconds, memory) <= ALLOWED * work:
        return text
    return (
        f"{text}; faster than the work, {f'because {case.reason}' if case.reason else 'FOR NO KNOWN REASON'}"
    )


if __name__ == "__main__":
    for line in measure(sys.argv[1:]):
        print(f"- {line}", flush=True)
