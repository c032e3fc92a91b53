"""The processor time of sweeps of Mesa's own examples, compared with `mesa.batch_run`."""

from collections.abc import Iterator
from functools import partial

import accord
from mesa import examples

from ._batch_run import run_batch
from ._turns import Work, compare_times

MODELS, STEPS = {"BoltzmannWealth": 150, "VirusOnNetwork": 600}, 20  # with the number of runs


def theirs(model: type, runs: int) -> None:
    run_batch(lambda run: model(), runs, STEPS)


def ours(model: type, runs: int) -> None:
    result = accord.sweep(model, {"max_steps": STEPS}, replicates=runs, record=())
    assert result.counts == {"ok": runs}


def measure() -> Iterator[str]:
    for name, runs in MODELS.items():
        model = getattr(examples, name)
        sweep = Work(partial(ours, model, runs), units=runs)
        batch = Work(partial(theirs, model, runs), units=runs)
        yield compare_times(f"a run of {name} with {STEPS} steps", sweep, batch)
