"""Interrupting: a time limit for runs in the current process."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from threading import current_thread, main_thread

from ...core.errors import InputError

__all__ = ["interrupted_after"]


class _TooSlow(BaseException):
    """Interrupts a run. The run would record an ordinary exception as its own failure."""


@contextmanager
def interrupted_after(seconds: float, message: str) -> Iterator[None]:
    """End the block with an InputError after some time. This needs the main thread, and is impossible on Windows."""

    def stop(*_: object) -> None:
        raise _TooSlow

    if not hasattr(signal, "setitimer") or current_thread() is not main_thread():
        yield
        return
    handler, timer = signal.signal(signal.SIGALRM, stop), signal.setitimer(signal.ITIMER_REAL, seconds)
    try:
        yield
    except _TooSlow:
        raise InputError(message) from None
    finally:
        signal.setitimer(signal.ITIMER_REAL, *timer)
        signal.signal(signal.SIGALRM, handler or signal.SIG_DFL)
