"""Moments: the times of a run that have a row in the frame `steps`, and their numbers in the column `step`.

If a model collects data only in its steps, each step is a moment, and has its own number. The number 0 belongs to the
state after the constructor, so the steps of a warm-up in the constructor count up to 0.

If a model collects data in events, the moments are the times with data. The first one after the constructor has the
number 1. Of several collections at one time, the last counts, as in Mesa.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Sequence, Set
from typing import NamedTuple

__all__ = ["Moments", "find_step", "number_collections", "number_steps"]

_TIME_TOLERANCE = 1e-9
"""Times that differ by less are equal. Mesa adds up intervals, and ten times 0.1 is then 0.9999999999999999."""


class Moments(NamedTuple):
    """The time of each moment, the number of the first one, and the position of the moment of each known time."""

    times: Sequence[float]
    first_number: int
    row_of_time: dict[float, int]
    are_steps: bool


def number_steps(step_ends: Sequence[float], report_times: Set[float]) -> Moments | None:
    """Return a moment for each step; None if data were collected between steps. `step_ends` begins with the start.

    >>> moments = number_steps([2.0, 3.0, 4.0], {1.0, 4.0})
    >>> moments.times, moments.first_number
    ([1.0, 2.0, 3.0, 4.0], -1)
    """
    start = step_ends[0]
    warm_up_steps = max(0, round(start - min(report_times, default=start)))
    times = [start - steps for steps in range(warm_up_steps, 0, -1)]
    times += dict.fromkeys(step_ends)
    row_of_time = {time: row for row, time in enumerate(times)}
    if not row_of_time.keys() >= report_times:
        return None
    return Moments(times, -warm_up_steps, row_of_time, are_steps=True)


def number_collections(start: float, report_times: Collection[float]) -> Moments:
    """Return a moment for each time with data. Without any, the start is the only moment.

    >>> moments = number_collections(0.0, {0.5, 0.9999999999999999, 1.0})
    >>> moments.times, moments.first_number
    ([0.5, 1.0], 1)
    """
    times: list[float] = []
    row_of_time = {}
    for time in sorted(report_times) or [start]:
        if times and time - times[-1] < _TIME_TOLERANCE:
            times[-1] = time
        else:
            times.append(time)
        row_of_time[time] = len(times) - 1
    moments_in_constructor = bisect_right(times, start + _TIME_TOLERANCE)
    return Moments(times, 1 - moments_in_constructor, row_of_time, are_steps=False)


def find_step(step_ends: Sequence[float], time: float) -> int:
    """Return the first step that ends at or after a time; the last step if there is none."""
    return min(bisect_left(step_ends, time - _TIME_TOLERANCE), len(step_ends) - 1)
