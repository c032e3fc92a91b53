"""Readings: the lines of a folder's record of opened files. Each says how some runs have found one file.

A line is a JSON object. The record has no absolute paths; `HERE` stands for the folder in them.
"""

import json
import os
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from ...core.whole_files import write_file_atomically
from ..user_code.file_accesses import make_absolute
from ..user_code.file_listings import is_present
from ..user_code.file_paths import HERE
from .file_names import OPENED_FILES

__all__ = [
    "EDITED",
    "MISSING",
    "WRITTEN",
    "Reading",
    "append_readings",
    "build_reading",
    "format_readings",
    "load_readings",
    "write_readings",
]

# These words take the place of a checksum.
MISSING: Final = "missing"
WRITTEN: Final = "written"  # by a run
EDITED: Final = "edited"  # by something else, during a run


class Reading(NamedTuple):
    """A file as some runs with a `status` have found it. It lies at the first of its `paths` that exists.

    Code can derive an absolute path from `__file__`, and a copy of this code then reads a copy of the file. For such a
    path, `beside` has the name of the nearest file of code, and the way from its folder: ("town.py", "data/a.csv").
    """

    paths: tuple[str, ...]
    checksum: str
    status: str
    beside: tuple[str, ...] = ()

    @property
    def shown_path(self) -> str:
        """The path for messages."""
        return Path(self.paths[-1]).as_posix()

    @property
    def portable_path(self) -> str:
        """A path that is the same in all copies of a project."""
        return self.beside[1] if self.beside else Path(self.paths[0]).as_posix()

    def locate(self) -> Path:
        """Return the absolute path of the file."""
        return make_absolute(next(filter(is_present, self.paths), self.paths[0]))

    def list_candidates(self, code_files: Iterable[Path]) -> list[Path]:
        """Return the files that the present code may read in place of this one. If none exists, return its old path."""
        code_name, way = self.beside or ("", "")
        beside_code = [make_absolute(code.parent / way) for code in code_files if code.name == code_name]
        existing = [place for place in (self.locate(), *beside_code) if is_present(place)]
        return list(dict.fromkeys(existing)) or [self.locate()]


def build_reading(path: str, checksum: str, status: str, folder: Path, code_files: Iterable[Path]) -> Reading:
    """Return the reading of a file that the code has opened under a path.

    A relative path stays as it is. An absolute one is stored relative to the results `folder`, which suits a call from
    another working directory. A second path begins at the working directory, which suits a moved results folder.
    """
    place = Path(path)
    if not place.is_absolute():
        return Reading((place.as_posix(),), checksum, status)

    # from an unrelated working directory, the way would spell out the folders of the project
    is_in_project = place.is_relative_to(Path.cwd()) or folder.resolve().is_relative_to(Path.cwd())
    from_working_folder = _find_way(place, Path.cwd()) if is_in_project else ""
    paths = (path, from_working_folder) if from_working_folder else (path,)
    return Reading(paths, checksum, status, _find_nearest_code(place, code_files))


def load_readings(folder: Path) -> list[Reading]:
    """Return the readings of a folder, in which the paths that begin at this folder become absolute."""
    record = folder / OPENED_FILES
    lines = record.read_bytes().splitlines() if record.is_file() else []
    start = f"{folder.resolve()}{os.sep}"
    readings = []
    for line in lines:
        with suppress(ValueError, LookupError, TypeError, AttributeError):  # an empty or torn line
            found = json.loads(line)
            first, *others = (os.path.normpath(path.replace(HERE, start, 1)) for path in found["paths"])
            code_name, way = found["beside"] or ("", "")
            beside = (str(code_name), str(way)) if way else ()
            readings.append(Reading((first, *others), str(found["checksum"]), str(found["status"]), beside))
    return readings


def append_readings(readings: Iterable[Reading], folder: Path, *, synced: bool) -> None:
    """Add lines to a folder's record. If they are `synced`, they survive a power cut."""
    with (folder / OPENED_FILES).open("ab") as file:
        # a kill can have torn the last line
        file.write(b"\n" + format_readings(readings, folder))
        file.flush()
        if synced:
            os.fsync(file.fileno())


def write_readings(readings: Iterable[Reading], folder: Path) -> None:
    """Replace a folder's record."""
    content = format_readings(readings, folder)
    write_file_atomically(folder / OPENED_FILES, lambda file: file.write(content))


def format_readings(readings: Iterable[Reading], folder: Path) -> bytes:
    """Return the lines for the record of a folder."""
    lines = []
    for reading in readings:
        paths = [_format_path(path, folder) for path in reading.paths]
        lines.append(json.dumps({**reading._asdict(), "paths": paths}))
    return "\n".join(lines).encode()


def _format_path(path: str, folder: Path) -> str:
    if Path(path).is_absolute():
        with suppress(ValueError):  # on Windows, the file and the folder can be on different drives
            return HERE + Path(os.path.relpath(path, folder.resolve())).as_posix()
    return Path(path).as_posix()


def _find_nearest_code(place: Path, code_files: Iterable[Path]) -> tuple[str, ...]:
    """Return the name of the file of code that is nearest to a file, and the way from there; empty if none is near."""
    names_and_ways = []
    for code in sorted(code_files):
        if way := _find_way(place, code.parent):
            names_and_ways.append((code.name, way))  # noqa: PERF401
    return min(names_and_ways, key=lambda name_and_way: name_and_way[1].count("/"), default=())


def _find_way(place: Path, start: Path) -> str:
    """Return the relative path of a file from a folder; empty if they share only the root."""
    is_near = any(map(start.is_relative_to, place.parents[:-1]))
    return Path(os.path.relpath(place, start)).as_posix() if is_near else ""
