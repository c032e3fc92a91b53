"""Opened files: the files that the user's code has read in the runs of a folder, and whether they have changed since.

A file is recorded before the runs that have read it, so a kill cannot separate them. `file_readings.py` has the format.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import cache
from logging import getLogger
from pathlib import Path

from ..user_code.file_accesses import Access, hash_data_file, make_absolute
from ..user_code.file_listings import hash_listing, is_pattern, is_present, list_matches
from .file_readings import (
    EDITED,
    MISSING,
    WRITTEN,
    Reading,
    append_readings,
    build_reading,
    load_readings,
    write_readings,
)

__all__ = ["OpenedFiles", "find_contradicting_file", "merge_opened_files", "warn_of_changed_files"]


class OpenedFiles:
    """The record of a folder. `code_files` are those from which the user's code is loaded now.

    Attributes
    ----------
    places : set of Path
        The absolute paths of all recorded files.
    outputs : set of Path
        Those of the files that runs have written. Such a file is no input, even if runs read it.
    """

    def __init__(self, folder: Path, code_files: Collection[Path] = ()) -> None:
        self._folder = folder
        self._code_files = code_files
        self._readings = dict.fromkeys(load_readings(folder))
        self.places = {reading.locate() for reading in self._readings}
        self.outputs = {reading.locate() for reading in self._readings if reading.checksum == WRITTEN}

    def add_accesses(self, accesses: Mapping[str, Access], status: str) -> None:
        """Record what runs with a status have done. Call this before the runs themselves are stored."""
        readings = []
        for path, access in accesses.items():
            place = make_absolute(path)
            is_temporary = access is Access.WRITTEN and place not in self.places and not is_present(place)
            if place in self.outputs or is_temporary:
                continue

            self.places.add(place)
            if access is Access.WRITTEN:
                self.outputs.add(place)
                checksum = WRITTEN
            else:
                checksum = EDITED if access is Access.EDITED else _compute_checksum(place)
            readings.append(build_reading(path, checksum, status, self._folder, self._code_files))

        new_readings = [reading for reading in readings if reading not in self._readings]
        if new_readings:
            has_inputs = any(reading.checksum != WRITTEN for reading in new_readings)
            append_readings(new_readings, self._folder, synced=has_inputs)
            self._readings.update(dict.fromkeys(new_readings))

    def keep_statuses(self, statuses: Collection[str]) -> None:
        """Forget the inputs of all runs with other statuses, because the folder no longer has such runs."""

        def is_needed(reading: Reading) -> bool:
            return reading.status in statuses or reading.checksum == WRITTEN

        kept = list(filter(is_needed, self._readings))
        if len(kept) < len(self._readings):
            write_readings(kept, self._folder)
            self._readings = dict.fromkeys(kept)
            self.places = {reading.locate() for reading in kept}

    def list_inputs(self, retry: Collection[str] = ()) -> list[str]:
        """Return the paths of the files that runs have read. Runs with a status in `retry` do not count."""
        readings = [reading for reading in self._list_input_readings(retry) if reading.checksum != MISSING]
        return list(dict.fromkeys(reading.shown_path for reading in readings))

    def describe_changes(self, retry: Collection[str] = ()) -> list[str]:
        """Return a phrase such as "the file a.csv has changed" for each input that is not as the runs found it.

        Runs with a status in `retry` do not count.
        """
        compute_checksum = cache(_compute_checksum)
        changes = []
        for reading in self._list_input_readings(retry):
            for place in reading.list_candidates(self._code_files):
                checksum = compute_checksum(place)
                if checksum != reading.checksum:
                    path = reading.shown_path if place == reading.locate() else place
                    if is_pattern(place):
                        changes.append(f"the list of the files {path} has changed")
                    else:
                        changes.append(f"the file {path} has {_name_change(reading.checksum, checksum)}")
        return list(dict.fromkeys(changes))

    def collect_checksums(self) -> dict[str, set[str]]:
        """Return the checksums with which runs have found each input. Copies of a project have the same inputs."""
        checksums = defaultdict(set)
        for reading in self._list_input_readings():
            checksums[reading.portable_path].add(reading.checksum)
        return checksums

    def list_edited_inputs(self) -> list[str]:
        """Return the paths of the files that have changed between two runs, or during one."""
        paths = []
        for path, checksums in self.collect_checksums().items():
            if len(checksums) > 1 or EDITED in checksums:
                paths.append(path)
        return paths

    def _list_input_readings(self, retry: Collection[str] = ()) -> list[Reading]:
        kept = [reading for reading in self._readings if reading.status not in retry]
        return [reading for reading in kept if reading.locate() not in self.outputs]


def find_contradicting_file(folders: Collection[Path]) -> str:
    """Return the path of a file that the runs in some folders have read with different contents; empty if none."""
    readings = (reading for folder in folders for reading in load_readings(folder))
    outputs = {reading.portable_path for reading in readings if reading.checksum == WRITTEN}
    first_checksums: dict[str, set[str]] = {}
    for folder in folders:
        for path, checksums in OpenedFiles(folder).collect_checksums().items():
            if path not in outputs and first_checksums.setdefault(path, checksums) != checksums:
                return path
    return ""


def warn_of_changed_files(folder: Path) -> None:
    """Name a file that the runs in a folder have read, and that is now different."""
    if changes := OpenedFiles(folder).describe_changes():
        getLogger(__name__).warning("%s since the runs in %s", changes[0], folder)


def merge_opened_files(sources: Iterable[Path], folder: Path) -> None:
    """Add the records of other folders to that of a folder."""
    readings = dict.fromkeys(reading for source in (folder, *sources) for reading in load_readings(source))
    if readings:
        write_readings(readings, folder)


def _name_change(recorded: str, present: str) -> str:
    if present == MISSING:
        return "disappeared"
    return "appeared" if recorded == MISSING else "changed"


def _compute_checksum(place: Path) -> str:
    with suppress(OSError, ValueError):
        if place.is_file():
            return hash_data_file(place)
        if matches := list_matches(place):
            return hash_listing(matches)
    return MISSING
