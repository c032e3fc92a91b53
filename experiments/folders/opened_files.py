"""Opened files: the files that the user's code has read in the runs of a folder, and whether they have changed since.

A file is recorded before the runs that have read it, so a kill cannot separate them. `file_readings.py` has the format.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path

from ..user_code.file_accesses import Access, hash_data_file, make_absolute
from .file_readings import (
    EDITED,
    MISSING,
    WRITTEN,
    Reading,
    append_readings,
    choose_paths,
    load_readings,
    write_readings,
)

__all__ = ["OpenedFiles", "find_contradicting_file", "merge_opened_files"]


class OpenedFiles:
    """The record of a folder.

    Attributes
    ----------
    places : set of Path
        The absolute paths of all recorded files.
    outputs : set of Path
        Those of the files that runs have written. Such a file is no input, even if runs read it.
    """

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._readings = dict.fromkeys(load_readings(folder))
        self.places = {reading.locate() for reading in self._readings}
        self.outputs = {reading.locate() for reading in self._readings if reading.checksum == WRITTEN}

    def add_accesses(self, accesses: Mapping[str, Access], status: str) -> None:
        """Record what runs with a status have done. Call this before the runs themselves are stored."""
        readings = []
        for path, access in accesses.items():
            place = make_absolute(path)
            is_temporary = access is Access.WRITTEN and place not in self.places and not place.exists()
            if place in self.outputs or is_temporary:
                continue

            self.places.add(place)
            if access is Access.WRITTEN:
                self.outputs.add(place)
                checksum = WRITTEN
            else:
                checksum = EDITED if access is Access.EDITED else _compute_checksum(place)
            readings.append(Reading(choose_paths(path), checksum, status))

        new_readings = [reading for reading in readings if reading not in self._readings]
        if new_readings:
            has_inputs = any(reading.checksum != WRITTEN for reading in new_readings)
            append_readings(new_readings, self._folder, synced=has_inputs)
            self._readings.update(dict.fromkeys(new_readings))

    def keep_statuses(self, statuses: Collection[str]) -> None:
        """Forget the inputs of all runs with other statuses, because the folder no longer has such runs."""
        kept = [
            reading for reading in self._readings if reading.status in statuses or reading.checksum == WRITTEN
        ]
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
            checksum = compute_checksum(reading.locate())
            if checksum == reading.checksum:
                continue
            if checksum == MISSING:
                changes.append(f"the file {reading.shown_path} has disappeared")
            elif reading.checksum == MISSING:
                changes.append(f"the file {reading.shown_path} has appeared")
            else:
                changes.append(f"the file {reading.shown_path} has changed")
        return list(dict.fromkeys(changes))

    def collect_checksums(self) -> dict[Path, set[str]]:
        """Return the checksums with which runs have found each input, by its absolute path."""
        checksums = defaultdict(set)
        for reading in self._list_input_readings():
            checksums[reading.locate()].add(reading.checksum)
        return checksums

    def list_edited_inputs(self) -> list[Path]:
        """Return the files that have changed between two runs, or during one."""
        return [
            place for place, found in self.collect_checksums().items() if len(found) > 1 or EDITED in found
        ]

    def _list_input_readings(self, retry: Collection[str] = ()) -> list[Reading]:
        kept = [reading for reading in self._readings if reading.status not in retry]
        return [reading for reading in kept if reading.locate() not in self.outputs]


def find_contradicting_file(folders: Iterable[Path]) -> Path | None:
    """Return a file that the runs in some folders have read with different contents, if there is one."""
    records = [OpenedFiles(folder) for folder in folders]
    outputs = set().union(*(record.outputs for record in records))
    first_checksums: dict[Path, set[str]] = {}
    for record in records:
        for place, checksums in record.collect_checksums().items():
            if place not in outputs and first_checksums.setdefault(place, checksums) != checksums:
                return place
    return None


def merge_opened_files(sources: Iterable[Path], folder: Path) -> None:
    """Add the records of other folders to that of a folder."""
    readings = dict.fromkeys(reading for source in (folder, *sources) for reading in load_readings(source))
    if readings:
        write_readings(readings, folder)


def _compute_checksum(place: Path) -> str:
    with suppress(OSError, ValueError):
        if place.is_file():
            return hash_data_file(place)
    return MISSING
