"""Interrupting: a time limit for runs in the current process."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from threading import current_thread, main_thread

__all__ = ["interrupted_after"]


class _TooSlow(BaseException):
    """Interrupts a run. The run would record an ordinary exception as its own failure."""


@contextmanager
def interrupted_after(seconds: float) -> Iterator[None]:
    """End the block quietly after some time. This needs the main thread, and is impossible on Windows."""

    def stop(*_: object) -> None:
        raise _TooSlow

    if not hasattr(signal, "setitimer") or current_thread() is not main_thread():
        yield
        return
    handler, timer = signal.signal(signal.SIGALRM, stop), signal.setitimer(signal.ITIMER_REAL, seconds)
    try:
        with suppress(_TooSlow):
            yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, *timer)
        signal.signal(signal.SIGALRM, handler or signal.SIG_DFL)
