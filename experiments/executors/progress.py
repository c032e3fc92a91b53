"""The progress of a sweep on standard error: the finished runs, the remaining time and the number of failures.

A terminal shows a progress bar. A notebook also shows one, and removes it at the end. Otherwise, for example in the log
of a cluster job, a line appears each minute.
"""

import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from html import escape
from importlib import import_module
from math import ceil
from threading import Event, Thread
from time import monotonic
from typing import Any

lazy from rich.console import Console
lazy from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeElapsedColumn

__all__ = ["Clock", "open_progress_bar"]

_MINUTE = 60.0
_REDRAW_SECONDS = 0.2  # seconds between two pictures of the bar in a notebook
# The warm-up ends after this share of the missing runs, or after these seconds if that is earlier.
_WARM_UP_SHARE = 0.05
_MAX_WARM_UP_SECONDS = 30.0
# A shorter measurement gives no reliable speed, because several workers can deliver their runs at almost the same time.
_MIN_MEASURED_SECONDS = 1.0
_STATUS_WORDS = {"timeout": "timed out"}  # the other statuses are shown as they are

_ShowProgress = Callable[[Mapping[str, int]], None]  # gets the number of finished runs by status


class Clock:
    """The time of the next line. All rounds of a sweep share it, because a round can be shorter than a minute."""

    def __init__(self) -> None:
        self.due = monotonic() + _MINUTE


class _Pace:
    """The speed of a sweep after its warm-up.

    The first runs are slow, because they wait for workers to start and for numba to compile. The measurement therefore
    begins after them, at the time `start`, when `done_at_start` runs had finished.
    """

    def __init__(self, total: int, done_before: int) -> None:
        self.start = monotonic()
        self.done_at_start = done_before
        self._total = total
        self._last_warm_up_run = done_before + _WARM_UP_SHARE * (total - done_before)
        self._warm_up_deadline = self.start + _MAX_WARM_UP_SECONDS

    def record_progress(self, done: int) -> None:
        """Begin the measurement again if the sweep is still warming up."""
        if done <= self._last_warm_up_run and monotonic() <= self._warm_up_deadline:
            self.start = monotonic()
            self.done_at_start = done

    def describe_time_left(self, done: int) -> str:
        """Return a text such as "about 3 min left", which is empty at the end and while the speed is unknown."""
        elapsed = monotonic() - self.start
        is_speed_known = elapsed >= _MIN_MEASURED_SECONDS and done > self.done_at_start
        if not is_speed_known or done >= self._total:
            return ""
        return _describe_time_left(_estimate_seconds_left(self._total, self.done_at_start, done, elapsed))


@contextmanager
def open_progress_bar(
    name: str, total: int, found: int, shown: bool | None, clock: Clock | None = None
) -> Iterator[Callable[[Mapping[str, int]], None]]:
    """Show the progress of a sweep inside a `with` block.

    The block gets a function that updates the progress with the number of finished runs by status. Earlier sessions
    have finished `found` of the `total` runs. The bar or line starts with `name`.

    If `shown` is None, a bar is shown if standard error is a terminal, and otherwise a line appears each minute. With
    True and without a terminal, the bar appears after these lines, at the end. With False, nothing is shown. `clock`
    has the time of the next line, by default in a minute.
    """
    if shown is False or sys.stderr is None:
        yield lambda counts: None
        return
    if _is_notebook():
        with _open_notebook_bar(name, total, found) as show_in_notebook:
            yield show_in_notebook
        return

    is_terminal = sys.stderr.isatty()
    no_display: AbstractContextManager[_ShowProgress] = nullcontext(lambda counts: None)
    # Without a terminal, lines are written. A bar that the user has asked for is then printed once, at the end.
    bar = _open_terminal_bar(name, total, found) if shown or is_terminal else no_display
    lines = no_display if is_terminal else _open_line_writer(name, total, found, clock or Clock())
    with bar as show_bar, lines as show_line:

        def show(counts: Mapping[str, int]) -> None:
            show_bar(counts)
            show_line(counts)

        yield show


def _is_notebook() -> bool:
    """Return whether this code runs in a notebook, which IPython then controls."""
    get_shell = getattr(sys.modules.get("IPython"), "get_ipython", None)  # does not import IPython
    if get_shell is None:
        return False
    return type(get_shell()).__name__ == "ZMQInteractiveShell"  # the shell of Jupyter's kernel


@contextmanager
def _open_notebook_bar(name: str, total: int, done_before: int) -> Iterator[_ShowProgress]:
    ipython: Any = import_module("IPython.display")

    def draw_bar(done: int, remark: str = "") -> Any:
        bar = f'<progress value="{done}" max="{total}"></progress>'
        return ipython.HTML(f"{escape(name)} {bar} {done:,}/{total:,} {escape(remark)}")

    display = ipython.display(draw_bar(done_before), display_id=True)
    pace = _Pace(total, done_before)
    drawn_at = monotonic()

    def show(counts: Mapping[str, int]) -> None:
        nonlocal drawn_at
        done = sum(counts.values())
        pace.record_progress(done)
        if monotonic() - drawn_at > _REDRAW_SECONDS:
            drawn_at = monotonic()
            remarks = [_describe_failures(counts), pace.describe_time_left(done)]
            display.update(draw_bar(done, ", ".join(filter(None, remarks))))

    try:
        yield show
    finally:
        display.update(ipython.HTML(""))


@contextmanager
def _open_terminal_bar(name: str, total: int, done_before: int) -> Iterator[_ShowProgress]:
    columns = (
        TextColumn("{task.description}", markup=False),
        BarColumn(),
        MofNCompleteColumn(),
        TextColumn("{task.fields[failures]}"),
        TimeElapsedColumn(),
        TextColumn("{task.fields[time_left]}"),
    )
    with Progress(*columns, console=Console(stderr=True)) as progress:
        task = progress.add_task(name, total=total, completed=done_before, failures="", time_left="")
        pace = _Pace(total, done_before)

        def show(counts: Mapping[str, int]) -> None:
            done = sum(counts.values())
            pace.record_progress(done)
            time_left = pace.describe_time_left(done)
            progress.update(task, completed=done, failures=_describe_failures(counts), time_left=time_left)

        yield show


@contextmanager
def _open_line_writer(name: str, total: int, done_before: int, clock: Clock) -> Iterator[_ShowProgress]:
    """Write a line each minute, in a thread. The yielded function only stores the counts for the next line."""
    start = monotonic()
    pace = _Pace(total, done_before)
    ended = Event()
    latest_counts = {"ok": done_before}

    def build_line() -> str:
        if sum(latest_counts.values()) > pace.done_at_start:
            return line(name, total, pace.done_at_start, latest_counts, monotonic() - pace.start)
        # no run has finished since the warm-up, so use the speed since the very start
        return line(name, total, done_before, latest_counts, monotonic() - start)

    def write_lines() -> None:
        # `wait` returns False when the next line is due, and True as soon as the sweep has ended
        while not ended.wait(max(clock.due - monotonic(), 0)):
            clock.due = monotonic() + _MINUTE
            with suppress(OSError, ValueError):  # somebody has closed the stream
                sys.stderr.write(f"{build_line()}\n")
                sys.stderr.flush()

    def show(counts: Mapping[str, int]) -> None:
        nonlocal latest_counts
        pace.record_progress(sum(counts.values()))
        latest_counts = dict(counts)

    thread = Thread(target=write_lines, daemon=True)  # a line also appears if no run finishes
    thread.start()
    try:
        yield show
    finally:
        ended.set()
        thread.join()


def line(name: str, total: int, found: int, counts: Mapping[str, int], seconds: float) -> str:
    """Return a line about the progress of a sweep.

    `counts` has the number of finished runs by status, `seconds` after the start. `open_progress_bar` explains the
    other arguments.

    Examples
    --------
    >>> line("walk", 4000, 0, {"ok": 997, "failed": 3}, 1800)
    'walk: 1,000 of 4,000 runs finished, 3 failed; about 1 h 30 min left'
    >>> line("walk", 4000, 100, {"ok": 100}, 60)
    'walk: 100 of 4,000 runs finished; no run has finished since the start'
    """
    done = sum(counts.values())
    failures = f", {_describe_failures(counts)}" if _describe_failures(counts) else ""
    time_left = "no run has finished since the start"
    if done > found:
        seconds_left = _estimate_seconds_left(total, found, done, seconds)
        time_left = _describe_time_left(max(seconds_left, 60))  # a line states at least one minute
    return f"{name}: {done:,} of {total:,} runs finished{failures}; {time_left}"


def _estimate_seconds_left(total: int, done_before: int, done: int, elapsed: float) -> float:
    return elapsed / (done - done_before) * (total - done)


def _describe_time_left(seconds: float) -> str:
    if seconds < 60:
        return f"about {ceil(seconds)} s left"
    hours, minutes = divmod(round(seconds / 60), 60)
    return f"about {hours:,} h {minutes} min left" if hours else f"about {minutes} min left"


def _describe_failures(counts: Mapping[str, int]) -> str:
    return ", ".join(
        f"{number} {_STATUS_WORDS.get(status, status)}" for status, number in counts.items() if status != "ok"
    )
