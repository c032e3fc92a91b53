"""Side effects: stop the user's code before it changes a file, starts a program or reaches a server.

accord sometimes makes a run that the user has not asked for, to rebuild a stored run or to try out some code. Such a
run must not overwrite or post again what the real runs have written, so its log records are dropped too. It must not
start a daemon thread either: this could be a writer that the real runs need, and the guard would end it.

Python announces most of these operations as audit events before it performs them, and an exception in the audit hook
cancels the operation. The guard remembers the attempt, because the user's code may catch the exception. It protects
against accidents, and is not a sandbox: it cannot see files that were opened earlier, threads that were started
earlier, or compiled writers other than those of SQLite and pyarrow. Of the connections that were opened earlier, it
sees only those of `http.client`, on which `urllib` and `requests` build.

Caches of compiled code, the null device, databases in memory and the thread of tqdm are allowed. A non-daemon thread
may start, but ends when it opens a file for writing. Writes through `pyarrow.fs` go unnoticed. Two kinds of reading are
stopped because they look like writing: a connection to an SQLite file without ``mode=ro``, and a path that is passed
directly to a compiled function of pyarrow, such as `pyarrow.csv.read_csv`.
"""

import logging
import os
import sys
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass, field
from functools import cache, wraps
from pathlib import Path
from threading import Thread, current_thread
from time import monotonic
from traceback import walk_stack
from types import FrameType
from typing import Any
lazy from multiprocessing.process import BaseProcess

from .arrow_events import ARROW_OPEN, announce_arrow_files
from .code_owners import find_installed_package, is_user_code
from .debugging import interrupt_on_quit
from .errors import InputError, shorten_text
from .parameters import has_own_code, is_of_accord

__all__ = ["PROGRAM_EVENTS", "SideEffectError", "forbid_side_effects", "guard_repeat", "is_writable_database"]

_FILE_EVENTS = {
    "open": "write the file {}",
    "os.truncate": "write the file {}",
    "os.rename": "rename the file {}",
    "os.remove": "remove the file {}",
    "os.link": "link to the file {}",
    "os.symlink": "link to the file {}",
    "os.chmod": "change the file {}",
    "os.chown": "change the file {}",
    "os.utime": "change the file {}",
    "os.mkdir": "create the folder {}",
    "os.rmdir": "remove the folder {}",
    "shutil.rmtree": "remove the folder {}",
    "_winapi.CopyFile2": "copy the file {}",
    "sqlite3.connect": "open the database {}",
    ARROW_OPEN: "open the file {} with pyarrow",
}
"""What each audit event does. Its first argument is a path."""
PROGRAM_EVENTS = {
    "subprocess.Popen",
    "os.system",
    "os.exec",
    "os.spawn",
    "os.posix_spawn",
    "os.startfile",
    "os.fork",
    "os.forkpty",
    "_posixsubprocess.fork_exec",
    "_winapi.CreateProcess",
}
_SERVER_EVENTS = {
    "socket.getaddrinfo",
    "socket.connect",
    "socket.sendto",
    "socket.sendmsg",
    "http.client.send",
}
_DAEMON_EVENT = "accord.start_daemon"
_EVENTS = {*_FILE_EVENTS, *PROGRAM_EVENTS, *_SERVER_EVENTS, _DAEMON_EVENT}

_WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_DEVICES = {os.devnull, "/dev/stdout", "/dev/stderr"}
_CACHING_MODULES = {"numba.core.caching", "accord.core.compiled"}
_MAX_SECONDS_FOR_THREADS = 1.0  # the threads of a pool never end by themselves


class SideEffectError(InputError):
    """accord has stopped a run of its own before an `action` of the user's code, such as "write the file a.csv"."""

    action = ""


class _Stop(SystemExit):
    """Cancels an operation. It passes through `except Exception`, and ends a thread without a traceback."""


@dataclass(eq=False)
class _Guard:
    """One guarded block: its threads, the top-level code that contains it, and what it has stopped."""

    threads: list[Thread]
    top_level: FrameType | None
    actions: list[str] = field(default_factory=list)


_guards: list[_Guard] = []


@contextmanager
def forbid_side_effects() -> Iterator[None]:
    """End the block with a SideEffectError before it changes a file, starts a program or reaches a server.

    The block also ends before it starts a daemon thread, and its log records are dropped. This covers the current
    thread and the threads that it starts. Other threads are not affected.

    >>> try:
    ...     with forbid_side_effects():
    ...         os.remove("prices.csv")
    ... except SideEffectError as error:
    ...     error.action
    'remove the file prices.csv'
    """
    _install_hooks()
    guard = _Guard([current_thread()], _find_top_level())
    was_empty = {figure: not figure.axes for figure in _list_figures()}
    _guards.append(guard)
    try:
        with interrupt_on_quit():
            yield
    except KeyboardInterrupt:
        raise
    except BaseException:
        if not guard.actions:  # otherwise, this error is only a consequence
            raise
    finally:
        try:
            _wait_for_threads(guard.threads[1:])
        finally:
            _guards.remove(guard)

    if guard.actions:
        _discard_drawings(was_empty)
        error = SideEffectError(
            f"accord would have to repeat a run, but your code would then {guard.actions[0]}; move this out of your "
            "model and agents, or turn it off with a parameter"
        )
        error.action = guard.actions[0]
        raise error


def guard_repeat(model_class: type, scenario: object) -> AbstractContextManager[None]:
    """Return `forbid_side_effects` for a run with code of the user. Other runs need no guard."""
    if is_of_accord(model_class) and not has_own_code(scenario):
        return nullcontext()
    return forbid_side_effects()


def _list_figures() -> list[Any]:
    """Return the open figures of pyplot, without importing it or changing its current figure."""
    registry = getattr(sys.modules.get("matplotlib._pylab_helpers"), "Gcf", None)
    return [manager.canvas.figure for manager in registry.get_all_fig_managers()] if registry else []


def _discard_drawings(was_empty: dict[Any, bool]) -> None:
    """Close new figures, and clear those that were empty.

    A run that stops at `savefig` never closes its figure, so the next real run would draw on it and save both curves.
    """
    for figure in _list_figures():
        if figure not in was_empty:
            sys.modules["matplotlib.pyplot"].close(figure)
        elif was_empty[figure]:
            figure.clear()


@cache  # an audit hook cannot be removed
def _install_hooks() -> None:
    announce_arrow_files()
    _announce_spawns()
    _follow_threads()
    _drop_log_records()
    sys.addaudithook(_check_event)


def _announce_spawns() -> None:
    """Let the guard see each new process of `multiprocessing`, which raises an audit event only when it forks."""
    start = BaseProcess.start

    def start_process(process: BaseProcess) -> None:
        _check_event("os.spawn", ())
        start(process)

    BaseProcess.start = start_process  # type: ignore[method-assign, assignment]


def _follow_threads() -> None:
    """Let a new thread inherit the guards of the thread that starts it."""
    initialise = Thread.__init__
    start = Thread.start

    @wraps(initialise)
    def initialise_thread(thread: Thread, *arguments: Any, **options: Any) -> None:
        initialise(thread, *arguments, **options)
        # stop early, because code that has stored its writer would never start another one
        if options.get("daemon") and not _is_progress_monitor(thread):
            _check_event(_DAEMON_EVENT, ())

    def start_thread(thread: Thread) -> None:
        guards = [] if _is_progress_monitor(thread) else _find_guards()
        if guards and thread.daemon and not _is_pool_thread(thread):
            _check_event(_DAEMON_EVENT, ())
        for guard in guards:
            guard.threads.append(thread)
        start(thread)

    Thread.__init__ = initialise_thread  # type: ignore[method-assign, assignment]
    Thread.start = start_thread  # type: ignore[method-assign, assignment]


def _is_progress_monitor(thread: Thread) -> bool:
    return type(thread).__module__.partition(".")[0] == "tqdm"


def _is_pool_thread(thread: Thread) -> bool:
    """Return whether a thread serves a `ThreadPoolExecutor`. It may inherit the daemon flag, but survives a stop."""
    target = getattr(thread, "_target", None)
    return getattr(target, "__module__", None) == "concurrent.futures.thread"


def _drop_log_records() -> None:
    """Keep the records of guarded threads out of all logs, whose files may be open already. accord's own pass."""
    handle = logging.Logger.handle

    def handle_record(logger: logging.Logger, record: logging.LogRecord) -> None:
        if not _find_guards() or logger.name.partition(".")[0] == "accord":
            handle(logger, record)

    logging.Logger.handle = handle_record  # type: ignore[method-assign, assignment]


def _find_guards() -> list[_Guard]:
    """Return the guards of the current thread, with the innermost last."""
    return [guard for guard in _guards.copy() if current_thread() in guard.threads]


def _wait_for_threads(threads: list[Thread]) -> None:
    """Keep a guard in force for a moment, because a thread may save results in the background."""
    deadline = monotonic() + _MAX_SECONDS_FOR_THREADS
    for thread in threads:
        if thread.is_alive():
            thread.join(max(deadline - monotonic(), 0))


def _check_event(event: str, arguments: tuple[Any, ...]) -> None:
    """Cancel an operation of a guarded thread if it has a side effect."""
    if not _guards or event not in _EVENTS:
        return
    guards = _find_guards()
    if not guards:
        return

    action = _describe_action(event, arguments)
    if action and not _is_housekeeping(guards[-1]):
        guards[-1].actions.append(action)
        raise _Stop


def _describe_action(event: str, arguments: tuple[Any, ...]) -> str:
    """Return the side effect of an audit event; empty if it has none."""
    if event in PROGRAM_EVENTS:
        return "start a program"
    if event in _SERVER_EVENTS:
        return "connect to a server"
    if event == _DAEMON_EVENT:
        return "start a background thread"
    if not isinstance(arguments[0], str | bytes | os.PathLike):  # the descriptor of an open file
        return ""

    path = os.fsdecode(arguments[0])
    if path in _DEVICES or _is_bytecode(Path(path)):
        return ""
    if event == "open" and not arguments[2] & _WRITE_FLAGS:
        return ""
    if event == "os.mkdir" and Path(path).is_dir():
        return ""
    if event == "sqlite3.connect" and not is_writable_database(path):
        return ""
    return _FILE_EVENTS[event].format(shorten_text(Path(path).name))


def _is_bytecode(path: Path) -> bool:
    if sys.pycache_prefix and path.is_relative_to(sys.pycache_prefix):
        return True
    return "__pycache__" in path.parts


def is_writable_database(address: str) -> bool:
    """Return whether SQLite could write to a lasting file at an address, which is a path or a URI."""
    if not address.startswith("file:"):
        return address not in ("", ":memory:")
    name, _, query = address.removeprefix("file:").partition("?")
    harmless = {"mode=memory", "vfs=memdb", "mode=ro", "immutable=1"}
    return name not in ("", ":memory:") and harmless.isdisjoint(query.split("&"))


def _is_housekeeping(guard: _Guard) -> bool:
    """Return whether the caller stores compiled code, or is a library that prepares itself during its import.

    An interrupted import could leave the library unusable for the real runs.
    """
    modules = {frame.f_globals.get("__name__") for frame in _list_callers()}
    if modules & _CACHING_MODULES:
        return True
    # the garbage collector removes a temporary folder, such as a result's
    if {"weakref", "shutil"} <= modules:
        return True
    top_level = _find_top_level()
    if top_level is None or top_level is guard.top_level:
        return False
    is_installed = bool(find_installed_package(top_level.f_code.co_filename))
    return is_installed and not is_user_code(str(top_level.f_globals.get("__name__")))


def _find_top_level() -> FrameType | None:
    """Return the innermost caller that is the top-level code of a module."""
    return next((frame for frame in _list_callers() if frame.f_code.co_name == "<module>"), None)


def _list_callers() -> list[FrameType]:
    return [frame for frame, _ in walk_stack(sys._getframe())]
