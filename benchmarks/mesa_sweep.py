"""The processor time of sweeps of Mesa's own examples, compared with `mesa.batch_run`."""

import time
from collections.abc import Iterator
from statistics import median

import accord
from mesa import examples

from ._batch_run import run_batch
from ._processes import output_of

MODELS, STEPS = {"BoltzmannWealth": 150, "VirusOnNetwork": 600}, 20  # with the number of runs
_PROGRAM = "import sys; from benchmarks.mesa_sweep import timed; print(timed(*sys.argv[1:]))"


def theirs(model: type, runs: int) -> None:
    run_batch(lambda run: model(), runs, STEPS)


def ours(model: type, runs: int) -> None:
    result = accord.sweep(model, {"max_steps": STEPS}, replicates=runs, record=())
    assert result.counts == {"ok": runs}


def measure() -> Iterator[str]:
    for model, runs in MODELS.items():
        pairs = []
        for turn in range(7):  # both take turns, because other work can disturb the machine
            works = ("theirs", "ours") if turn % 2 else ("ours", "theirs")
            # in processes of their own, because Mesa 3.3 keeps all models of `batch_run` in memory
            times = {work: float(output_of(_PROGRAM, work, model, runs)) for work in works}
            pairs.append((times["ours"] / times["theirs"], times["theirs"], times["ours"]))
        ratio, batch, sweep = (median(each) for each in zip(*pairs, strict=True))
        target = " (target ratio: 1)" if model == "BoltzmannWealth" else ""
        yield (
            f"{model}, {runs} runs of {STEPS} steps, one process: batch_run {batch:.1f} ms, sweep {sweep:.1f} ms "
            f"for each run, ratio {ratio:.2f}, or {sweep - batch:.1f} ms more{target}"
        )


def timed(work: str, name: str, runs: str) -> float:
    """Return the milliseconds for each run of an example. `work` is "theirs" or "ours"."""
    run, model = {"theirs": theirs, "ours": ours}[work], getattr(examples, name)
    run(model, 2)
    start = time.process_time()
    run(model, int(runs))
    return (time.process_time() - start) / int(runs) * 1e3
