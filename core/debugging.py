"""Debugging: let pdb work in the user's code, although accord catches its errors and hides the output of trial runs."""

import sys
from bdb import BdbQuit
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from io import StringIO
from traceback import walk_stack, walk_tb
from types import FrameType

__all__ = ["DebuggerOutput", "DebuggerQuit", "interrupt_on_quit"]


class DebuggerQuit(KeyboardInterrupt):
    """The user has quit the debugger, or its input has ended."""


@contextmanager
def interrupt_on_quit() -> Iterator[None]:
    """Treat the debugger's `quit` like Ctrl-C, so that callers do not mistake it for an error of the user's code."""
    try:
        yield
    except BdbQuit as error:
        raise DebuggerQuit from error
    except SystemExit as error:
        if _includes_debugger(walk_tb(error.__traceback__)):  # `quit` calls sys.exit
            # pdb expects the process to end, and its interrupted debugger would ignore all later breakpoints
            sys.modules["pdb"].Pdb._last_pdb_instance = None
            raise DebuggerQuit from error
        raise


class DebuggerOutput(StringIO):
    """A replacement for the standard output that shows only what the debugger and its commands print."""

    def __init__(self) -> None:
        super().__init__()
        self._shown = sys.stdout

    def write(self, text: str) -> int:
        if _includes_debugger(walk_stack(sys._getframe())):
            self._shown.write(text)
            self._shown.flush()
        return len(text)


def _includes_debugger(frames: Iterable[tuple[FrameType, int]]) -> bool:
    return any(frame.f_globals.get("__name__") == "pdb" for frame, _ in frames)
