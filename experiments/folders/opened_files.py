"""Opened files: a folder's record of the files that the user's code has read in its runs, with their checksums.

The record has one line of JSON for each version of a file. A line is on the disk before the runs that have read the
file, so a kill cannot separate them. The record has no absolute paths: see `OpenedFiles._choose_paths`.
"""

import json
import os
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Final, NamedTuple

from ...models.files import line_end_digests
from ..user_code.file_accesses import Access
from ..user_code.file_paths import HERE
from .file_names import OPENED_FILES
from .writing import write_file_atomically

__all__ = ["OpenedFiles", "find_contradicting_file", "format_record_for_archive", "merge_opened_files"]

# These words take the place of a checksum.
_MISSING: Final = "missing"
_WRITTEN: Final = "written"
_EDITED: Final = "edited"


class _Entry(NamedTuple):
    """A file as some runs with a `status` have found it. It lies at the first of its `paths` that exists."""

    paths: tuple[str, ...]
    checksum: str
    status: str

    @property
    def name(self) -> str:
        """The path for messages."""
        return Path(self.paths[-1]).as_posix()

    def locate(self) -> Path:
        """Return the absolute path of the file."""
        path = next(filter(os.path.isfile, self.paths), self.paths[0])
        return _make_absolute(path)


class OpenedFiles:
    """The record of a folder.

    Attributes
    ----------
    read, written : set of Path
        The absolute paths of the files that runs have read, and of those that they have written. A file is an input
        only if no run has written it.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._entries = dict.fromkeys(_read_entries(folder))
        self.written = {entry.locate() for entry in self._entries if entry.checksum == _WRITTEN}
        self.read = {entry.locate() for entry in self._entries}

    def add_accesses(self, accesses: Mapping[str, Access], status: str) -> None:
        """Record what runs with a status have done. Call this before the runs themselves are stored."""
        entries = []
        for path, access in accesses.items():
            place = _make_absolute(path)
            if place in self.written:
                continue
            if access is Access.WRITTEN:
                self.written.add(place)
                if place in self.read:  # mere outputs need no line
                    entries.append(_Entry(self._choose_paths(path), _WRITTEN, "ok"))
                continue
            self.read.add(place)
            checksum = _EDITED if access is Access.EDITED else _compute_checksum(place)
            entries.append(_Entry(self._choose_paths(path), checksum, status))

        new_entries = [entry for entry in entries if entry not in self._entries]
        if new_entries:
            with (self._folder / OPENED_FILES).open("ab") as file:
                file.write(
                    b"\n" + _format_entries(new_entries, self._folder)
                )  # a kill can have torn the last line
                file.flush()
                os.fsync(file.fileno())
            self._entries.update(dict.fromkeys(new_entries))

    def keep_statuses(self, statuses: Collection[str]) -> None:
        """Forget the files of all runs with other statuses, because the folder no longer has such runs."""
        kept = [entry for entry in self._entries if entry.status in statuses or entry.checksum == _WRITTEN]
        if len(kept) < len(self._entries):
            _write_entries(kept, self._folder)
            self._entries = dict.fromkeys(kept)
            self.read = {entry.locate() for entry in kept}

    def list_inputs(self) -> list[str]:
        """Return the names of the files that runs have read."""
        return list(
            dict.fromkeys(entry.name for entry in self._list_input_entries() if entry.checksum != _MISSING)
        )

    def describe_changes(self, retry: Collection[str] = ()) -> list[str]:
        """Return a phrase such as "the file a.csv has changed" for each input that is not as the runs found it.

        Runs with a status in `retry` do not count.
        """
        compute_checksum = cache(_compute_checksum)
        changes = []
        for entry in self._list_input_entries():
            checksum = compute_checksum(entry.locate())
            if entry.status in retry or checksum == entry.checksum:
                continue
            if checksum == _MISSING:
                changes.append(f"the file {entry.name} has disappeared")
            elif entry.checksum == _MISSING:
                changes.append(f"the file {entry.name} has appeared")
            else:
                changes.append(f"the file {entry.name} has changed")
        return list(dict.fromkeys(changes))

    def list_edited_inputs(self) -> list[str]:
        """Return the names of the files that have changed between two runs, or during one."""
        checksums: dict[str, set[str]] = {}
        for entry in self._list_input_entries():
            checksums.setdefault(entry.name, set()).add(entry.checksum)
        return [name for name, found in checksums.items() if len(found) > 1 or _EDITED in found]

    def _list_input_entries(self) -> list[_Entry]:
        return [entry for entry in self._entries if entry.locate() not in self.written]

    def _choose_paths(self, path: str) -> tuple[str, ...]:
        """Return the paths at which a later call looks for a file.

        A relative path stays as it is. An absolute one is stored relative to the results folder, which suits a call
        from another working directory, and relative to the working directory, which suits a moved results folder.
        A form is left out if it would spell out the way to the project, because bundles publish the record.
        """
        place = Path(path)
        if not place.is_absolute():
            return (place.as_posix(),)
        if not place.is_relative_to(Path.cwd()):
            return (path,)
        from_working_folder = place.relative_to(Path.cwd()).as_posix()
        if self._folder.resolve().is_relative_to(Path.cwd()):
            return path, from_working_folder
        return (from_working_folder,)


def find_contradicting_file(folders: Iterable[Path]) -> str:
    """Return the name of a file that the runs in some folders have read with different contents; empty if none."""
    records = [OpenedFiles(folder) for folder in folders]
    written = set().union(*(record.written for record in records))
    checksums: dict[str, set[str]] = {}
    for record in records:
        present: dict[str, set[str]] = {}
        for entry in record._list_input_entries():
            if entry.locate() not in written:
                present.setdefault(entry.name, set()).add(entry.checksum)
        for name, found in present.items():
            if checksums.setdefault(name, found) != found:
                return name
    return ""


def merge_opened_files(sources: Iterable[Path], folder: Path) -> None:
    """Add the records of other folders to that of a folder."""
    entries = dict.fromkeys(entry for source in (folder, *sources) for entry in _read_entries(source))
    if entries:
        _write_entries(entries, folder)


def format_record_for_archive(folder: Path, code_folders: Mapping[Path, Path]) -> bytes:
    """Return a folder's record with the paths at which the readers of its archive can put the files; empty if none.

    `code_folders` has the place of the user's code in the archive, by its place here. A file that lies beside this
    code stays beside it. For any other absolute path, the readers use their working directory.
    """
    entries = []
    for entry in _read_entries(folder):
        last = Path(entry.paths[-1])
        place = entry.locate()
        paths = [last.name if last.is_absolute() else last.as_posix()]
        for original, copy in code_folders.items():
            if place.is_relative_to(original):
                paths.insert(0, HERE + (copy / place.relative_to(original)).as_posix())
        entries.append(entry._replace(paths=tuple(paths)))
    return _format_entries(entries, folder)


def _make_absolute(path: str) -> Path:
    return Path(os.path.abspath(path))  # noqa: PTH100  # a link that gets another target is a change


def _compute_checksum(place: Path) -> str:
    """Return a checksum for which line ends do not count, because git can convert them."""
    with suppress(OSError, ValueError):
        if place.is_file():
            return line_end_digests(place)[0][:16]
    return _MISSING


def _read_entries(folder: Path) -> list[_Entry]:
    """Return the entries of a record, in which the paths that begin at the folder become absolute."""
    record = folder / OPENED_FILES
    lines = record.read_bytes().splitlines() if record.is_file() else []
    start = f"{folder.resolve()}{os.sep}"
    entries = []
    for line in lines:
        with suppress(ValueError, LookupError, TypeError, AttributeError):  # an empty or torn line
            found = json.loads(line)
            first, *others = (os.path.normpath(path.replace(HERE, start, 1)) for path in found["paths"])
            entries.append(_Entry((first, *others), str(found["checksum"]), str(found["status"])))
    return entries


def _write_entries(entries: Iterable[_Entry], folder: Path) -> None:
    content = _format_entries(entries, folder)
    write_file_atomically(folder / OPENED_FILES, lambda file: file.write(content))


def _format_entries(entries: Iterable[_Entry], folder: Path) -> bytes:
    lines = []
    for entry in entries:
        paths = [_format_path(path, folder) for path in entry.paths]
        lines.append(json.dumps({**entry._asdict(), "paths": paths}))
    return "\n".join(lines).encode()


def _format_path(path: str, folder: Path) -> str:
    if Path(path).is_absolute():
        with suppress(ValueError):  # on Windows, the file and the folder can be on different drives
            return HERE + Path(os.path.relpath(path, folder.resolve())).as_posix()
    return Path(path).as_posix()
