"""Compare the processor times of accord and a baseline, in alternating turns.

The speed of a shared machine changes from second to second. Each side therefore repeats its work for at least a second,
and each pair of turns gives one ratio. The first call and the first turn of accord are not measured, because it imports
and compiles its loops only after some work. Neither is the first call of the baseline.

The baseline has a process of its own, because accord changes global state, which could slow the baseline down. Its work
is sent there with cloudpickle.
"""

import gc
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from statistics import median
from time import process_time
from typing import Any, NamedTuple

import cloudpickle

__all__ = ["Work", "compare_times"]

TURNS = 5
TURN_SECONDS = 1.0


class Work(NamedTuple):
    """A function whose time is measured."""

    run: Callable[..., Any]
    prepare: Callable[[], Any] | None = None
    """Creates an argument for each call of `run`. Its time does not count."""
    units: int = 1
    """The number of steps, runs or messages in one call."""
    overhead: Callable[[], Any] | None = None
    """Has the fixed costs of `run`, but none of its units. Its time is subtracted."""


_baselines: list[Work] = []  # in the baseline's process


def compare_times(case: str, ours: Work, baseline: Work) -> str:
    """Return a line with the range of the ratios, and the median times for one unit of work."""
    _time_call(ours)
    _time_turn(ours)
    _freeze_objects()
    with ProcessPoolExecutor(1, get_context("spawn")) as peer:
        peer.submit(_load_baseline, cloudpickle.dumps(baseline)).result()
        pairs = [(_time_turn(ours), peer.submit(_time_baseline_turn).result()) for _ in range(TURNS)]

    ratios = [own / other for own, other in pairs]
    if max(ratios) < 1:
        finding = f"{1 / max(ratios):.2f} to {1 / min(ratios):.2f} times as fast"
    else:
        finding = f"{min(ratios):.2f} to {max(ratios):.2f} times as long"
    own, other = map(median, zip(*pairs, strict=True))
    return f"{case}: {finding} (accord {1000 * own:.3g} ms, baseline {1000 * other:.3g} ms)"


def _load_baseline(pickled: bytes) -> None:
    baseline = cloudpickle.loads(pickled)
    _baselines.append(baseline)
    _time_call(baseline)
    _freeze_objects()


def _time_baseline_turn() -> float:
    return _time_turn(_baselines[0])


def _freeze_objects() -> None:
    """Keep the imported objects from later collections, which would hit a turn by chance."""
    gc.collect()
    gc.freeze()


def _time_turn(work: Work) -> float:
    gc.collect()
    seconds, units = 0.0, 0
    while seconds < TURN_SECONDS:
        seconds += _time_call(work)
        units += work.units
    return seconds / units


def _time_call(work: Work) -> float:
    arguments = [work.prepare()] if work.prepare else []
    start = process_time()
    work.run(*arguments)
    seconds = process_time() - start
    if work.overhead:
        seconds -= _time_call(Work(work.overhead))
    return seconds
