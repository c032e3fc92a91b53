"""Joined files: the data files whose paths the user's code builds from parts, as in ``HERE / "data" / "rates.csv"``.

The search knows only which strings and paths the code states, and not how it combines them. It can therefore find a
file that no run reads, and it misses a name that the code computes.
"""

import os
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path

__all__ = ["find_joined_files"]

_MAX_JOINED_NAMES = 3
_MAX_BYTES = 20_000_000  # each process reads these files for their checksums


def find_joined_files(texts: Collection[str]) -> set[Path]:
    """Return the files whose paths begin with a folder among the texts, and continue with other texts."""
    names_by_start: dict[str, list[str]] = defaultdict(list)
    for text in texts:
        name = text.strip("/\\").removeprefix("./")
        if not name:
            continue
        names_by_start[name.replace("\\", "/").partition("/")[0]].append(name)

    # unlike the methods of Path, those of os.path accept any text, however long
    folders = {Path(text) for text in filter(os.path.isdir, texts) if text.strip("/\\")}
    files = set()
    for _ in range(_MAX_JOINED_NAMES):
        paths = {path for folder in folders for path in _join_names(folder, names_by_start)}
        files |= {path for path in filter(os.path.isfile, paths) if path.stat().st_size <= _MAX_BYTES}
        folders = set(filter(os.path.isdir, paths))
    return files


def _join_names(folder: Path, names_by_start: Mapping[str, list[str]]) -> Iterator[Path]:
    """Yield the paths in a folder that may exist. Listing the folder is faster than trying thousands of names."""
    with suppress(OSError):
        entries = [entry.name for entry in os.scandir(folder)]
        for start in (os.pardir, *entries):
            for name in names_by_start.get(start, ()):
                yield folder / name
