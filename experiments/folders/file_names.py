"""Folder files: the names of the files in a results folder, and the recorded checksums of those with runs.

A file belongs to a shard or a journal only if it has exactly the name that accord would give it. Similar files are
foreign, for example the copy ``runs-00000 (copy).parquet``. accord names them and goes on without them.
"""

import re
from collections import defaultdict
from collections.abc import Mapping
from functools import lru_cache
from pathlib import Path
from typing import Final

from ...models.records import Detail
from .other_programs import is_left_over

__all__ = [
    "ADDED_RUNS",
    "CHECKSUMS",
    "FRAMES",
    "MANIFEST",
    "MANIFEST_COPY",
    "OPENED_FILES",
    "foreign_files",
    "journal_file",
    "list_added_sweeps",
    "list_renamed_folders",
    "recorded_checksums",
    "shard_file",
    "shard_files",
    "shard_number",
    "shard_numbers",
]

MANIFEST: Final = "manifest.json"
"""The file that describes the results, and everything that determines them."""

MANIFEST_COPY: Final = ".manifest.json"
"""A copy of the manifest. It replaces a manifest that is lost or damaged."""

OPENED_FILES: Final = "opened-files.jsonl"
"""The record of the files that the user's code has read in the runs."""

ADDED_RUNS: Final = "added-runs"
"""The results folder, inside that of a sweep, with the runs that `Result.tolerance` has added."""

FRAMES: Final = (*(str(detail) for detail in Detail if detail is not Detail.TRAJECTORIES), "runs")
"""The frames, in the order in which their files are written. A shard is valid as soon as its file of runs exists."""

CHECKSUMS: Final = "checksums.txt"
"""The file with the SHA-256 checksums of the shards, in the format of the program `sha256sum`."""

# such as "steps-00012.parquet" or "journal-00012"; the group is the number
_NUMBERED_NAME: Final = re.compile(r"(?:[a-z]+)-([0-9]{5,18})(?:\.parquet)?")
# the name of a frame or "journal", followed by a hyphen and a digit
_SIMILAR_NAME: Final = re.compile(rf"(?:{'|'.join(FRAMES)}|journal)-[0-9]")


def shard_file(frame: str, number: int) -> str:
    """Return the name of the file of a shard that has a frame.

    >>> shard_file("steps", 12)
    'steps-00012.parquet'
    """
    return f"{frame}-{number:05}.parquet"


def list_added_sweeps(folder: Path) -> list[str]:
    """Return the name of the subfolder with the runs that `Result.tolerance` has added, if a folder has one."""
    return [ADDED_RUNS] if (folder / ADDED_RUNS / MANIFEST).exists() else []


def list_renamed_folders(folder: Path) -> list[Path]:
    """Return the folders that had a folder's name before `overwrite` renamed them."""
    return [path for path in folder.parent.iterdir() if path.name.rpartition(".old-")[0] == folder.name]


def journal_file(number: int) -> str:
    """Return the name of the journal with the runs of the shard that will have this number."""
    return f"journal-{number:05}"


def shard_number(name: str) -> int | None:
    """Return the number of the shard to which a file belongs; None for a foreign file.

    >>> shard_number("steps-00012.parquet"), shard_number("steps-00012_1.parquet")
    (12, None)
    """
    match = _NUMBERED_NAME.fullmatch(name)
    if match is None:
        return None
    number = int(match[1])
    valid_names = (journal_file(number), *(shard_file(frame, number) for frame in FRAMES))
    return number if name in valid_names else None


def shard_files(folder: Path) -> dict[int, set[str]]:
    """Return the names of the files of each shard and journal in a folder, by the number of the shard."""
    names: dict[int, set[str]] = defaultdict(set)
    for path in folder.glob("*-*"):
        number = shard_number(path.name)
        if number is not None:
            names[number].add(path.name)
    return dict(sorted(names.items()))


def shard_numbers(folder: Path) -> list[int]:
    """Return the numbers of the shards and journals in a folder. A shard without its file of runs is not valid."""
    return [
        number
        for number, names in shard_files(folder).items()
        if shard_file("runs", number) in names or journal_file(number) in names
    ]


def foreign_files(folder: Path) -> list[str]:
    """Return the names of files that look like those of a shard or journal, but do not belong to one."""
    similar = [path.name for path in folder.glob("*-*") if _SIMILAR_NAME.search(path.name)]
    foreign = [name for name in similar if shard_number(name) is None]
    return sorted(name for name in foreign if not _is_temporary(name))


def _is_temporary(name: str) -> bool:
    return is_left_over(name) or name.endswith(".tmp")


def recorded_checksums(folder: Path) -> Mapping[str, str]:
    """Return the recorded checksum of each file of a shard. Incomplete lines are ignored."""
    path = folder / CHECKSUMS
    try:
        status = path.stat()
    except FileNotFoundError:
        return {}
    return _read_checksums(path, status.st_ino, status.st_mtime_ns, status.st_size)


@lru_cache(maxsize=16)  # a folder can have thousands of shards, and readers need the checksum of each of them
def _read_checksums(path: Path, *_cache_key: int) -> Mapping[str, str]:
    """Return the checksums by file name. The further arguments make the cache read a changed file again."""
    lines = path.read_text(encoding="utf-8", errors="replace").splitlines()
    checksums = {}
    for line in lines:
        fields = line.split("  ")
        if len(fields) == 2 and len(fields[0]) == 64:  # a SHA-256 checksum has 64 hexadecimal digits
            checksum, name = fields
            checksums[name] = checksum
    return {name: checksum for name, checksum in checksums.items() if shard_number(name) is not None}
