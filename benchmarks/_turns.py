"""Compare the processor times of accord and a baseline, in alternating turns.

The speed of a shared machine changes from second to second. Each side therefore repeats its work for at least a second,
and each pair of turns gives one ratio. The first call and the first turn of accord are not measured, because it imports
and compiles its loops only after some work. Neither is the first call of the baseline.
"""

import gc
from collections.abc import Callable
from statistics import median
from time import process_time
from typing import Any, NamedTuple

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


def compare_times(case: str, ours: Work, baseline: Work) -> str:
    """Return a line with the range of the ratios, and the median times for one unit of work."""
    _time_call(ours)
    _time_turn(ours)
    _time_call(baseline)
    gc.collect()
    gc.freeze()  # otherwise, a collection of all imported objects hits either side by chance

    pairs = [(_time_turn(ours), _time_turn(baseline)) for _ in range(TURNS)]
    ratios = [own / other for own, other in pairs]
    if max(ratios) < 1:
        finding = f"{1 / max(ratios):.2f} to {1 / min(ratios):.2f} times as fast"
    else:
        finding = f"{min(ratios):.2f} to {max(ratios):.2f} times as long"
    own, other = map(median, zip(*pairs, strict=True))
    return f"{case}: {finding} (accord {1000 * own:.3g} ms, baseline {1000 * other:.3g} ms)"


def _time_turn(work: Work) -> float:
    gc.collect()  # the other side's garbage must not count
    seconds, units = 0.0, 0
    while seconds < TURN_SECONDS:
        seconds += _time_call(work)
        units += work.units
    return seconds / units


def _time_call(work: Work) -> float:
    arguments = [work.prepare()] if work.prepare else []
    start = process_time()
    work.run(*arguments)
    return process_time() - start
