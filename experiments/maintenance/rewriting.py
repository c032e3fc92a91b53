"""Rewriting: replace shards of a folder by other shards in one step, so that no interruption loses a run.

The new shards are first written to a subfolder. When they are complete, the subfolder gets another name. From then on,
the replacement is certain: the next session completes it, even if this process is killed.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from hashlib import file_digest, sha256
from logging import getLogger
from pathlib import Path
from shutil import rmtree
from typing import TYPE_CHECKING, Final

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from ...core.errors import InputError
from ...core.files_in_use import retry_while_in_use
from ...core.shell import format_shell_command
from ...models.files import as_recorded
from ..folders.file_names import (
    CHECKSUMS,
    FRAMES,
    MANIFEST,
    MANIFEST_COPY,
    journal_file,
    recorded_checksums,
    shard_file,
    shard_files,
    shard_number,
    shard_numbers,
)
from ..folders.shard_tables import joined
from ..folders.shards import read_runs, read_shards, write_tables
from ..folders.writing import write_file_atomically

if TYPE_CHECKING:
    from ..folders.layout import Layout
    from ..folders.shard_tables import Tables

__all__ = [
    "SHARD_RUNS",
    "NewShards",
    "check_complete",
    "compact",
    "complete",
    "forget_runs",
    "is_interrupted",
    "rewritten",
    "write_checksums",
]

_LOG = getLogger(__name__)

SHARD_RUNS: Final = 10_000
"""Largest number of runs in a shard."""
_SHARD_BYTES: Final = 64 * 2**20  # of the tables in memory; the files are much smaller
_SMALL: Final = 2**20  # bytes of a small shard
_MANY: Final = 50  # small shards, which are then combined
_DRAFT: Final = ".draft"
_READY: Final = ".ready"
_REPLACED: Final = ("replaced.txt", "replaced-copy.txt")  # the second file replaces a damaged first one


class NewShards:
    """Shards that will replace others. Small ones are combined."""

    def __init__(self, folder: Path, number: int) -> None:
        self.folder = folder
        self._number = number
        self._waiting: list[Tables] = []

    def add(self, tables: "Tables") -> None:
        """Add some runs: one table for each frame."""
        if "runs" not in tables:
            return
        self._waiting.append(tables)
        runs = sum(len(added["runs"]) for added in self._waiting)
        size = sum(table.nbytes for added in self._waiting for table in added.values())
        if runs >= SHARD_RUNS or size >= _SHARD_BYTES:
            self.write()

    def write(self) -> None:
        """Write a shard with the runs that were added since the last one."""
        if not self._waiting:
            return
        tables = {}
        for frame in FRAMES:
            pieces = [added[frame] for added in self._waiting if frame in added]
            if pieces:
                tables[frame] = joined(pieces)
        write_tables(self.folder, self._number, tables)
        self._number += 1
        self._waiting = []


@contextmanager
def rewritten(folder: Path, replaced: Collection[int]) -> Iterator[NewShards]:
    """Replace the shards with the given numbers by those that the block adds. The caller has the lock of the folder.

    Other files that the block writes to the folder of the new shards, such as a manifest, also replace their old
    versions. If the block raises an exception, nothing changes.
    """
    draft = folder / _DRAFT
    if draft.exists():
        retry_while_in_use(rmtree, draft)
    draft.mkdir()
    try:
        shards = NewShards(draft, max(shard_files(folder), default=-1) + 1)
        yield shards
        shards.write()

        names = [journal_file(number) for number in replaced]
        names += [shard_file(frame, number) for frame in FRAMES for number in replaced]
        recorded = recorded_checksums(folder)
        remaining = {name: checksum for name, checksum in recorded.items() if name not in names}
        write_checksums(draft, {**remaining, **recorded_checksums(draft)})

        new_files = [f"{_digest(path)}  {path.name}" for path in _new_files(draft)]
        order = "\n".join([*new_files, *names])
        text = f"{_checksum(order)}\n{order}"
        for name in _REPLACED:
            write_file_atomically(draft / name, lambda file: file.write(text.encode()))
        retry_while_in_use(draft.replace, folder / _READY)
    except BaseException:
        rmtree(draft, ignore_errors=True)
        raise
    _replace(folder)


def write_checksums(folder: Path, checksums: Mapping[str, str]) -> None:
    """Replace the recorded checksums of a folder."""
    text = "".join(f"{checksum}  {name}\n" for name, checksum in checksums.items())
    write_file_atomically(folder / CHECKSUMS, lambda file: file.write(text.encode()))


def compact(folder: Path, layout: "Layout") -> None:
    """Combine small shards if there are many, and give the files of a frame the same columns.

    Programs such as DuckDB can then read all files of a frame at once. The caller has the lock of the folder.
    """
    files: dict[str, dict[int, pq.FileMetaData]] = defaultdict(dict)
    sizes: Counter[int] = Counter()
    for number, names in shard_files(folder).items():
        if shard_file("runs", number) in names:
            for name in names - {journal_file(number)}:
                files[name.partition("-")[0]][number] = pq.read_metadata(folder / name)
                sizes[number] += (folder / name).stat().st_size

    small = set()
    for number, metadata in files["runs"].items():
        if sizes[number] < _SMALL and metadata.num_rows < SHARD_RUNS // 2:
            small.add(number)
    chosen = small if len(small) >= _MANY else set()
    empty = {}
    for frame, by_number in files.items():
        schemas = {number: metadata.schema.to_arrow_schema() for number, metadata in by_number.items()}
        empty[frame] = joined([schema.empty_table() for schema in schemas.values()])
        chosen |= {number for number, schema in schemas.items() if schema != empty[frame].schema}

    if chosen:
        with rewritten(folder, chosen) as shards:
            for tables in read_shards(folder, sorted(chosen), layout):
                shards.add({frame: joined([empty[frame], table]) for frame, table in tables.items()})


def forget_runs(folder: Path, statuses: Collection[str], layout: "Layout") -> None:
    """Remove the runs with the given statuses, so that they are repeated. The caller has the lock of the folder."""
    numbers = [
        number
        for number in shard_numbers(folder)
        if not set(statuses).isdisjoint(read_runs(folder, number, layout)[1])
    ]
    if not numbers:
        return
    with rewritten(folder, numbers) as shards:
        for tables in read_shards(folder, numbers, layout):
            runs = tables["runs"]
            forgotten = runs.filter(pc.is_in(runs["status"], pa.array(sorted(statuses), pa.string())))["run"]
            remaining = {
                frame: table.filter(pc.invert(pc.is_in(table["run"], forgotten)))
                for frame, table in tables.items()
            }
            shards.add({frame: table for frame, table in remaining.items() if len(table)})


def complete(folder: Path) -> None:
    """Complete a replacement of shards that was interrupted. The caller has the lock of the folder."""
    ready = folder / _READY
    if not ready.exists():
        return
    if (ready / CHECKSUMS).exists() and not _is_intact(ready):
        # the checksums are moved first, so the old shards are still complete
        _LOG.warning("%s is damaged; the old files remain", ready)
        retry_while_in_use(rmtree, ready)
    else:
        _replace(folder)


def _replace(folder: Path) -> None:
    """Move the new shards to the folder, and delete those that they replace."""
    ready = folder / _READY
    checksums, replaced = _order(ready) or ({}, [])
    for path in _new_files(ready):
        retry_while_in_use(path.replace, folder / path.name)
    for name in checksums.keys() & {MANIFEST, MANIFEST_COPY}:
        if (folder / name).exists() and not _is_unchanged(folder / name, checksums[name]):
            # an old manifest does not fit the new shards, and its copy can replace it
            retry_while_in_use((folder / name).unlink)
    for name in replaced:
        retry_while_in_use((folder / name).unlink, missing_ok=True)
    retry_while_in_use(rmtree, ready)


def _new_files(draft: Path) -> list[Path]:
    """Return the files that replace others, with the checksums first. Files of other names are never moved."""
    paths = sorted(draft.iterdir(), key=lambda path: (path.name != CHECKSUMS, path.name))
    return [path for path in paths if _is_replaceable(path.name)]


def _is_replaceable(name: str) -> bool:
    return name in (CHECKSUMS, MANIFEST, MANIFEST_COPY) or shard_number(name) is not None


def _order(ready: Path) -> tuple[dict[str, str], list[str]] | None:
    """Return the checksum of each new file, and the names of the files that they replace; None if they are damaged."""
    texts = [
        (ready / name).read_text(encoding="utf-8", errors="replace")
        for name in _REPLACED
        if (ready / name).is_file()
    ]
    parts = [text.partition("\n") for text in texts]
    order = next((rest for checksum, _, rest in parts if checksum == _checksum(rest)), None)
    if order is None:
        if len(texts) != 1 or len(parts[0][0]) == len(_checksum("")):
            return None
        order = texts[0]  # earlier versions wrote one file without a checksum

    lines = order.split("\n")
    pairs = (line.split("  ", 1) for line in lines if "  " in line)
    # the folder may be of unknown origin, so only names of shards are deleted
    replaced = [line for line in lines if shard_number(line) is not None]
    return {name: checksum for checksum, name in pairs if _is_replaceable(name)}, replaced


def _is_intact(ready: Path) -> bool:
    """Return whether all new files are complete and unchanged."""
    order = _order(ready)
    if order is None:
        return False
    checksums, _ = order
    return all(_is_unchanged(ready / name, checksum) for name, checksum in checksums.items())


def _is_unchanged(path: Path, checksum: str) -> bool:
    return path.is_file() and as_recorded(path.read_bytes(), checksum) is not None


def _checksum(text: str) -> str:
    return sha256(text.encode()).hexdigest()


def _digest(path: Path) -> str:
    with path.open("rb") as file:
        return file_digest(file, "sha256").hexdigest()


def is_interrupted(folder: Path) -> bool:
    """Return whether the shards of a folder are being replaced, or whether this was interrupted."""
    return (folder / _READY).exists()


def check_complete(folder: Path) -> None:
    """Raise InputError if the shards of a folder are being replaced, or if this was interrupted."""
    if is_interrupted(folder):
        raise InputError(
            f"{folder} is being rewritten, or this was interrupted; try again, or use "
            f"{format_shell_command('accord', 'resume', folder)}"
        )
