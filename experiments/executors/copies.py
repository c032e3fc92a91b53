"""Copies of the current process. They have its imports and its data at once.

A copy can hang if another thread holds a lock while the process is copied. Copies are therefore made only on Linux, and
only if the process has no other Python threads. The native threads of OpenBLAS and Arrow are prepared for copies. The
libraries for graphics processors are not, so a process that has loaded one of them is not copied either.
"""

import os
import signal
import sys
import threading
import traceback
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager

__all__ = ["Copy", "copyable", "postponed_interrupts"]


_UNPREPARED = {"cupy", "jax", "tensorflow", "torch"}


def copyable() -> bool:
    """Return whether the current process can be copied."""
    return sys.platform == "linux" and threading.active_count() == 1 and _UNPREPARED.isdisjoint(sys.modules)


@contextmanager
def postponed_interrupts() -> Iterator[None]:
    """Handle Ctrl-C and SIGTERM only after the block, which makes copies in the main thread.

    Python calls the hooks of libraries when it makes a copy, and ignores a KeyboardInterrupt in such a hook. A mask of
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


class Copy:
    """A copy of the current process, which calls a function and then ends. It has the interface of `subprocess.Popen`.

    The standard input and output of `work` are pipes to this process.
    """

    def __init__(self, work: Callable[[], None]) -> None:
        source, stdin = os.pipe()
        stdout, sink = os.pipe()
        for stream in (sys.stdout, sys.stderr):
            if stream is not None:
                stream.flush()  # otherwise, the copy could print the waiting text again
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", DeprecationWarning)  # Python 3.12 warns of native threads
            self.pid = os.fork()
        if self.pid == 0:
            _live(work, source, sink)
        os.close(source)
        os.close(sink)
        self.stdin, self.stdout = os.fdopen(stdin, "wb"), os.fdopen(stdout, "rb")
        self._code: int | None = None

    def poll(self) -> int | None:
        """Return the exit code as `Popen.poll` does; None if the copy has not ended."""
        return self._ended(os.WNOHANG)

    def wait(self) -> int:
        """Wait until the copy has ended, and return its exit code."""
        code = self._ended(0)
        assert code is not None
        return code

    def _ended(self, options: int) -> int | None:
        if self._code is None:
            pid, status = os.waitpid(self.pid, options)
            if pid:
                self._code = os.waitstatus_to_exitcode(status)
        return self._code


def _live(work: Callable[[], None], source: int, sink: int) -> None:
    """Do the work of a copy, and end it. It must never return to the code of the first process."""
    code = 1
    try:
        os.setsid()  # Ctrl-C then stops only the first process, and a kill includes the children of the copy
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        os.dup2(source, 0)
        os.dup2(sink, 1)
        os.closerange(3, os.sysconf("SC_OPEN_MAX"))  # other copies wait for the end of these pipes
        work()
        code = 0
    except SystemExit:
        pass
    except BaseException:
        traceback.print_exc()
    finally:
        os._exit(code)
