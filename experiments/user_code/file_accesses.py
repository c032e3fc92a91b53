"""File accesses: the files that the user's code reads and writes during runs, whatever it calls them.

Python announces each file that it opens as an audit event. Compiled code that opens a file itself stays unseen, apart
from SQLite and pyarrow. So do other processes. The listing of a folder counts as a file; see `file_listings.py`.
"""

import os
import sys
import sysconfig
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from enum import Enum, auto
from functools import cache
from inspect import unwrap
from pathlib import Path
from time import time
from traceback import walk_stack
from types import CodeType
from typing import Any
from urllib.parse import unquote

from ...core.arrow_events import ARROW_OPEN, ARROW_READ, announce_arrow_paths
from ...core.calls import identify_call
from ...core.code_owners import find_installed_package, is_user_code
from ...core.permissions import READ_EVENT
from ...core.side_effects import PROGRAM_EVENTS, is_writable_database
from ...models.files import line_end_digests
from .file_listings import LISTING_EVENTS, find_listed_pattern, is_pattern, list_matches

__all__ = ["Access", "clear_file_caches", "hash_data_file", "make_absolute", "watch_files"]

_EVENTS = {
    "open",
    "os.remove",
    "os.rename",
    "sqlite3.connect",
    ARROW_OPEN,
    ARROW_READ,
    READ_EVENT,
    *LISTING_EVENTS,
    *PROGRAM_EVENTS,
}
_WRITE_FLAGS = os.O_WRONLY | os.O_CREAT | os.O_TRUNC
_NO_FOLDER_DESCRIPTOR = -1
_CLOCK_TICK = 0.02  # seconds by which the time of a file can lag behind the clock

_HOUSEKEEPERS = ("importlib._bootstrap", "linecache", "numba.", "matplotlib.font_manager", "accord.")
"""The modules that open files for their own purposes, such as caches and recorded answers."""
_SYSTEM_FOLDERS = (
    "/dev/fd",
    "/dev/stdin",
    "/etc",
    "/proc",
    "/sys",
    "/usr/share",
    sysconfig.get_path("stdlib"),
)


class Access(Enum):
    """What some runs have done with a file."""

    READ = auto()
    WRITTEN = auto()
    EDITED = auto()  # the runs have only read it, but something else has changed it since


@dataclass
class _File:
    """A file that the user's code has opened. `path` is absolute only if the code gave an absolute path."""

    path: str
    first_version: tuple[int, int] | None
    is_written: bool = False
    may_be_written: bool = False  # as a database, which is opened in the same way for reading and for writing


@dataclass(eq=False)
class _Watch:
    """The files of one block of runs, by their absolute paths."""

    working_folder: str = field(default_factory=os.getcwd)
    files: dict[Path, _File] = field(default_factory=dict)
    first_matches: dict[Path, list[Path]] = field(default_factory=dict)  # for the files that are listings
    program_start: float | None = None
    known_events: set[tuple[object, ...]] = field(default_factory=set)  # a run can open its log in every step

    def add_event(self, event: str, arguments: tuple[Any, ...]) -> None:
        """Note an audit event, if the user's code has caused it."""
        if event in PROGRAM_EVENTS:
            if _list_calling_user_code():
                self.program_start = self.program_start or time()
                self.known_events.clear()
            return

        for path, flags in _list_paths_and_flags(event, arguments):
            if not isinstance(path, str | bytes | os.PathLike):  # the descriptor of an open file
                continue
            name = os.fsdecode(path)
            key = os.getcwd(), name, flags  # noqa: PTH109  # `Path.cwd` takes several times as long
            if key in self.known_events:
                continue
            callers = _list_calling_user_code(through_accord=event == READ_EVENT)
            if not callers:
                continue

            self.known_events.add(key)
            is_data_set = event == ARROW_READ and os.path.isdir(name)  # noqa: PTH112  # it raises no error
            files = map(str, Path(name).rglob("*")) if is_data_set else [name]
            for file in filter(_is_user_file, files):
                self._add_file(file, flags)
                _calls_of_readers.update(dict.fromkeys(callers, identify_call()))

    def list_accesses(self) -> dict[str, Access]:
        """Return what has happened to each file, by its path."""
        accesses = {}
        for place, file in self.files.items():
            has_changed = _read_version(place) != file.first_version
            if place in self.first_matches:
                accesses[file.path] = self._judge_listing(place)
            elif file.is_written or (has_changed and file.may_be_written):
                accesses[file.path] = Access.WRITTEN
            else:
                accesses[file.path] = Access.EDITED if has_changed else Access.READ
        return accesses

    def _judge_listing(self, pattern: Path) -> Access:
        """Return what has happened to a listing. It is an output if the runs write what it lists."""
        before, after = self.first_matches[pattern], list_matches(pattern)
        written = [place for place, file in self.files.items() if file.is_written]
        written_with_folders = {path for place in written for path in (place, *place.parents)}
        if not written_with_folders.isdisjoint([*before, *after]):
            return Access.WRITTEN
        if before == after:
            return Access.READ

        has_unseen_writer = self.program_start is not None or any(
            self.files[place].may_be_written for place in after if place in self.files
        )
        return Access.WRITTEN if has_unseen_writer else Access.EDITED

    def _add_file(self, given_path: str, flags: int) -> None:
        """Note that a file is about to be opened with the flags of `os.open`."""
        place = make_absolute(given_path)
        if place not in self.files:
            path = (
                str(place) if Path(given_path).is_absolute() else os.path.relpath(place, self.working_folder)
            )
            self.files[place] = _File(path, _read_version(place))
            if is_pattern(place):
                self.first_matches[place] = list_matches(place)

        file = self.files[place]
        file.is_written |= bool(flags & _WRITE_FLAGS) or self._is_output_of_program(place)
        file.may_be_written |= bool(flags & os.O_RDWR)

    def _is_output_of_program(self, place: Path) -> bool:
        if self.program_start is None or not os.path.isfile(place):  # noqa: PTH113  # it raises no error
            return False
        return place.stat().st_mtime > self.program_start - _CLOCK_TICK


_watches: list[_Watch] = []
_calls_of_readers: dict[
    CodeType, str
] = {}  # for each function that has opened a file, the call in which it last did


@contextmanager
def watch_files() -> Iterator[dict[str, Access]]:
    """Yield a dict that has, after the block, each file that the user's code has opened or tried to open in any thread.

    The files of Python, of libraries and of the system do not count.
    """
    _install_hook()
    watch = _Watch()
    accesses: dict[str, Access] = {}
    _watches.append(watch)
    try:
        yield accesses
    finally:
        _watches.remove(watch)
        accesses.update(watch.list_accesses())


def clear_file_caches(cached_functions: Iterable[Any], *, keeps_recent: bool) -> None:
    """Clear those of the user's functions with `functools.cache` that have opened a file in an earlier run.

    The next runs then read the present files, and are seen to do so. With `keeps_recent`, a cache stays if the present
    call has filled it, such as an earlier sweep of the same search.
    """
    for function in cached_functions:
        call = _calls_of_readers.get(getattr(unwrap(function), "__code__", None))  # type: ignore[arg-type]
        if call is not None and not (keeps_recent and call == identify_call()):
            function.cache_clear()


def make_absolute(path: str | Path) -> Path:
    """Return an absolute path. It keeps its links, because a link that gets another target is a change."""
    return Path(os.path.abspath(path))  # noqa: PTH100


def hash_data_file(place: Path) -> str:
    """Return a checksum for which line ends do not count, because git can convert them."""
    return line_end_digests(place)[0][:16]


@cache  # an audit hook cannot be removed
def _install_hook() -> None:
    announce_arrow_paths()
    sys.addaudithook(_note_event)


def _note_event(event: str, arguments: tuple[Any, ...]) -> None:
    if event in _EVENTS:
        for watch in _watches.copy():
            watch.add_event(event, arguments)


def _list_paths_and_flags(event: str, arguments: tuple[Any, ...]) -> list[tuple[Any, int]]:
    """Return the paths that an audit event concerns, each with the flags of `os.open` that would have its effect."""
    if event in LISTING_EVENTS:
        pattern = find_listed_pattern(event, arguments)
        return [(pattern, os.O_RDONLY)] if pattern else []

    match event, arguments:
        case "open", (path, _, flags):
            return [(path, flags)]
        case "os.rename", (source, target, *_):
            return [(source, os.O_WRONLY), (target, os.O_WRONLY)]
        case "os.remove", (path, folder_descriptor):
            # with a descriptor, the path begins in an unknown folder
            return [(path, os.O_WRONLY)] if folder_descriptor == _NO_FOLDER_DESCRIPTOR else []
        case "sqlite3.connect", (str(address),) if address.startswith("file:"):
            path = unquote(address.removeprefix("file:").partition("?")[0])
            return [(path, os.O_RDWR if is_writable_database(address) else os.O_RDONLY)]
        case _:
            return [(arguments[0], os.O_RDONLY if event in (READ_EVENT, ARROW_READ) else os.O_RDWR)]


def _list_calling_user_code(*, through_accord: bool = False) -> list[CodeType]:
    """Return the user's functions that have caused the present audit event, themselves or through libraries.

    The event must also pass `through_accord` if accord reads a file for them, as in ``network("edges.csv")``.
    """
    callers: list[CodeType] = []
    for frame, _ in walk_stack(sys._getframe()):
        module_name = str(frame.f_globals.get("__name__"))
        if module_name in (__name__, announce_arrow_paths.__module__):
            continue
        if module_name.startswith(_HOUSEKEEPERS) and not through_accord:
            break
        # the user's code can give a library's reader to a pool, as in `pool.map(np.loadtxt, paths)`
        if is_user_code(module_name) or module_name == "concurrent.futures.thread":
            callers.append(frame.f_code)
    return callers


def _is_user_file(path: str) -> bool:
    """Return whether a path is that of a file, even a missing one, that belongs neither to a library nor the system."""
    if path in ("", ":memory:") or (os.path.exists(path) and not os.path.isfile(path)):  # noqa: PTH110, PTH113
        return False
    place = make_absolute(path)
    package = find_installed_package(str(place))
    if package:
        return package in sys.modules and is_user_code(package)

    # libraries keep their settings, credentials and caches in the hidden files of the home folder
    is_hidden = str(place).startswith(os.path.expanduser(f"~{os.sep}."))  # noqa: PTH111  # it raises no error
    is_foreign = is_hidden or any(map(place.is_relative_to, _SYSTEM_FOLDERS))
    is_in_project = place.is_relative_to(Path.cwd()) and Path.cwd() not in (Path.home(), *Path.home().parents)
    return is_in_project or not is_foreign


def _read_version(place: Path) -> tuple[int, int] | None:
    """Return the size of a file and the time of its last change; None if there is no such file."""
    try:
        status = place.stat()
    except OSError, ValueError:
        return None
    return status.st_size, status.st_mtime_ns
