"""Forks of the current process. They have its imports and its data at once.

A fork can hang if another thread holds a lock at the time of the fork. Forks are therefore made only on Linux, and only
if the process has no other Python threads. The native threads of OpenBLAS and Arrow are prepared for forks, and
those of SciPy's solver HiGHS are ended first. The libraries for graphics processors are not prepared, so a process that
has loaded one of them is not forked either.
"""

import gc
import os
import signal
import sys
import threading
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from multiprocessing import current_process, get_context
from weakref import WeakSet

__all__ = ["Fork", "can_fork", "postponed_interrupts"]


_UNPREPARED = {"cupy", "jax", "tensorflow", "torch"}


def can_fork() -> bool:
    """Return whether the current process can be forked. `multiprocessing` allows a daemon no children."""
    is_alone = threading.active_count() == 1 and not current_process().daemon
    return sys.platform == "linux" and is_alone and _UNPREPARED.isdisjoint(sys.modules)


@contextmanager
def postponed_interrupts() -> Iterator[None]:
    """Handle Ctrl-C and SIGTERM only after the block, which forks in the main thread.

    Python calls the hooks of libraries when it forks, and ignores a KeyboardInterrupt in such a hook. A mask of
    signals would not help, because a native thread can receive the signal.
    """
    arrived: list[int] = []
    handled = [number for number in (signal.SIGINT, signal.SIGTERM) if callable(signal.getsignal(number))]
    usual = {number: signal.signal(number, lambda sent, _: arrived.append(sent)) for number in handled}
    try:
        yield
    finally:
        for number, handler in usual.items():
            signal.signal(number, handler)
        for sent in arrived:
            signal.raise_signal(sent)


class Fork:
    """A forked process of `multiprocessing` that calls a function. It has the interface of `subprocess.Popen`.

    The standard input and output of `work` are pipes to this process. Other open files, such as logs, stay open.
    """

    def __init__(self, work: Callable[[], None]) -> None:
        _end_solver_threads()
        source, stdin = os.pipe()
        stdout, sink = os.pipe()
        self.stdin, self.stdout = os.fdopen(stdin, "wb"), os.fdopen(stdout, "rb")
        _forks.add(self)
        self._process = get_context("fork").Process(target=_live, args=(work, source, sink), daemon=True)
        # Python warns of native threads
        with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
            self._process.start()
        self.pid = self._process.pid or 0
        os.close(source)
        os.close(sink)

    def poll(self) -> int | None:
        """Return the exit code; None if the process has not ended."""
        return self._process.exitcode

    def wait(self) -> int:
        """Wait until the process has ended, and return its exit code."""
        self._process.join()
        return self._process.exitcode or 0


_forks: WeakSet[Fork] = WeakSet()


def _end_solver_threads() -> None:
    """End the threads that `scipy.optimize.milp` keeps. A fork would wait for them forever, but can start its own."""
    if solver := sys.modules.get("scipy.optimize._highspy._core"):
        solver._Highs.resetGlobalScheduler(True)  # True waits until they have ended


def _live(work: Callable[[], None], source: int, sink: int) -> None:
    os.setsid()  # Ctrl-C then stops only the parent, and a kill includes the children of the fork
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    current_process().daemon = False  # the user's code may start processes
    # a fork notices the end of its parent only if no other process keeps the parent's end of its pipe open
    null = os.open(os.devnull, os.O_RDWR)
    for pipe in (pipe for fork in _forks for pipe in (fork.stdin, fork.stdout) if not pipe.closed):
        os.dup2(null, pipe.fileno())
    os.dup2(source, 0)
    os.dup2(sink, 1)
    for descriptor in (null, source, sink):
        os.close(descriptor)
    gc.freeze()  # a search for garbage among the parent's objects would copy all their memory
    work()
