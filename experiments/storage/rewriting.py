"""Rewriting: replace shards of a folder by other shards in one step, so that no interruption loses a run.

The new shards are first written to a subfolder. When they are complete, the subfolder gets another name. From then on,
the replacement is certain: the next session completes it, even if this process is killed.
"""

# A shard has some runs of a sweep, in one Parquet file for each frame, such as "runs" or "steps". Until these files are
# written, its runs are in a journal with the same number. The file `CHECKSUMS` has the checksums of all shards' files.

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from hashlib import file_digest, sha256
from logging import getLogger
from pathlib import Path
from shutil import rmtree
from typing import Final

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from ...core.errors import InputError
from ...core.files_in_use import retry_while_in_use
from ...core.shell import format_shell_command
from ...core.whole_files import write_file_atomically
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
from .shard_tables import Tables, joined
from .shards import read_runs, read_shards, write_tables
lazy from ..folders.layout import Layout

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
# size in memory at which a shard is written; its files are much smaller
_FULL_SHARD_BYTES: Final = 64 * 2**20
_SMALL_SHARD_BYTES: Final = 2**20  # size on disk below which a shard counts as small
_MANY: Final = 50  # number of small shards at which they are combined
_DRAFT: Final = ".draft"  # the subfolder while the new shards are written
_READY: Final = ".ready"  # its name when they are complete
# The subfolder has a listing of the replacement: a line "CHECKSUM  NAME" for each new file, and then a line "NAME" for
# each file to delete. It is stored twice, in case one file is damaged. Each file begins with the listing's checksum.
_LISTING_FILES: Final = ("replaced.txt", "replaced-copy.txt")


class NewShards:
    """Shards that will replace others. Small ones are combined."""

    def __init__(self, folder: Path, number: int) -> None:
        self.folder = folder
        self._next_number = number
        self._unwritten: list[Tables] = []

    def add(self, tables: Tables) -> None:
        """Add some runs: one table for each frame."""
        if "runs" not in tables:
            return
        self._unwritten.append(tables)
        runs = sum(len(added["runs"]) for added in self._unwritten)
        size = sum(table.nbytes for added in self._unwritten for table in added.values())
        if runs >= SHARD_RUNS or size >= _FULL_SHARD_BYTES:
            self.write()

    def write(self) -> None:
        """Write a shard with the runs that were added since the last one."""
        if not self._unwritten:
            return
        tables = {}
        for frame in FRAMES:
            pieces = [added[frame] for added in self._unwritten if frame in added]
            if pieces:
                tables[frame] = joined(pieces)
        write_tables(self.folder, self._next_number, tables)
        self._next_number += 1
        self._unwritten = []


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
        first_free_number = max(shard_files(folder), default=-1) + 1
        shards = NewShards(draft, first_free_number)
        yield shards
        shards.write()

        replaced_names = [journal_file(number) for number in replaced]
        replaced_names += [shard_file(frame, number) for frame in FRAMES for number in replaced]
        recorded = recorded_checksums(folder)
        remaining = {name: checksum for name, checksum in recorded.items() if name not in replaced_names}
        write_checksums(draft, {**remaining, **recorded_checksums(draft)})

        _write_listing(draft, replaced_names)
        retry_while_in_use(draft.replace, folder / _READY)  # after this renaming, the replacement is certain
    except BaseException:
        rmtree(draft, ignore_errors=True)
        raise
    _replace(folder)


def _write_listing(draft: Path, replaced_names: list[str]) -> None:
    new_file_lines = [f"{_hash_file(path)}  {path.name}" for path in _list_new_files(draft)]
    listing = "\n".join([*new_file_lines, *replaced_names])
    text = f"{_hash_text(listing)}\n{listing}"
    for name in _LISTING_FILES:
        write_file_atomically(draft / name, lambda file: file.write(text.encode()))


def write_checksums(folder: Path, checksums: Mapping[str, str]) -> None:
    """Replace the recorded checksums of a folder."""
    text = "".join(f"{checksum}  {name}\n" for name, checksum in checksums.items())
    write_file_atomically(folder / CHECKSUMS, lambda file: file.write(text.encode()))


def compact(folder: Path, layout: Layout) -> None:
    """Combine small shards if there are many, and give the files of a frame the same columns.

    Programs such as DuckDB can then read all files of a frame at once. The caller has the lock of the folder.
    """
    metadata_by_frame: dict[str, dict[int, pq.FileMetaData]] = defaultdict(dict)
    shard_bytes: Counter[int] = Counter()
    files = shard_files(folder)
    if len(files) < 2:
        return
    for number, names in files.items():
        if shard_file("runs", number) in names:  # otherwise, the runs are still in a journal
            for name in names - {journal_file(number)}:
                frame, _, _ = name.partition("-")  # the name of a file begins with its frame
                metadata_by_frame[frame][number] = pq.read_metadata(folder / name)
                shard_bytes[number] += (folder / name).stat().st_size

    small = set()
    for number, metadata in metadata_by_frame["runs"].items():
        if shard_bytes[number] < _SMALL_SHARD_BYTES and metadata.num_rows < SHARD_RUNS // 2:
            small.add(number)
    to_rewrite = small if len(small) >= _MANY else set()

    # For each frame, make a table without rows that has the columns of all shards. A shard with other columns is
    # rewritten, and gets the missing ones by a join with this table.
    empty_tables = {}
    for frame, by_number in metadata_by_frame.items():
        schemas = {number: metadata.schema.to_arrow_schema() for number, metadata in by_number.items()}
        empty_tables[frame] = joined([schema.empty_table() for schema in schemas.values()])
        to_rewrite |= {number for number, schema in schemas.items() if schema != empty_tables[frame].schema}

    if to_rewrite:
        with rewritten(folder, to_rewrite) as shards:
            for tables in read_shards(folder, sorted(to_rewrite), layout):
                shards.add({frame: joined([empty_tables[frame], table]) for frame, table in tables.items()})


def forget_runs(folder: Path, statuses: Collection[str], layout: Layout) -> None:
    """Remove the runs with the given statuses, so that they are repeated. The caller has the lock of the folder."""
    numbers = []
    for number in shard_numbers(folder):
        _, shard_statuses = read_runs(folder, number, layout)
        if not set(statuses).isdisjoint(shard_statuses):
            numbers.append(number)
    if not numbers:
        return
    with rewritten(folder, numbers) as shards:
        for tables in read_shards(folder, numbers, layout):
            runs = tables["runs"]
            is_forgotten = pc.is_in(runs["status"], pa.array(sorted(statuses), pa.string()))
            forgotten = runs.filter(is_forgotten)["run"]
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
    # The file of checksums is the first to move. As long as it is in the subfolder, the old shards are untouched, and
    # a damaged replacement can be abandoned.
    has_begun_moving = not (ready / CHECKSUMS).exists()
    if not has_begun_moving and not _is_intact(ready):
        _LOG.warning("%s is damaged; the old files remain", ready)
        retry_while_in_use(rmtree, ready)
    else:
        _replace(folder)


def _replace(folder: Path) -> None:
    """Move the new shards to the folder, and delete those that they replace."""
    ready = folder / _READY
    # with a damaged listing, the new files are still moved, but no file is deleted
    checksums, replaced_names = _read_listing(ready) or ({}, [])
    for path in _list_new_files(ready):
        retry_while_in_use(path.replace, folder / path.name)
    # If the new manifest or its copy was lost before it moved, the old file is still there, and does not fit the new
    # shards. Delete it, so that accord uses the other one of the two files.
    for name in checksums.keys() & {MANIFEST, MANIFEST_COPY}:
        if (folder / name).exists() and not _is_unchanged(folder / name, checksums[name]):
            retry_while_in_use((folder / name).unlink)
    for name in replaced_names:
        retry_while_in_use((folder / name).unlink, missing_ok=True)
    retry_while_in_use(rmtree, ready)


def _list_new_files(draft: Path) -> list[Path]:
    """Return the files that replace others, with the checksums first. Files of other names are never moved."""
    paths = sorted(draft.iterdir(), key=lambda path: (path.name != CHECKSUMS, path.name))
    return [path for path in paths if _is_replaceable(path.name)]


def _is_replaceable(name: str) -> bool:
    return name in (CHECKSUMS, MANIFEST, MANIFEST_COPY) or shard_number(name) is not None


def _read_listing(ready: Path) -> tuple[dict[str, str], list[str]] | None:
    """Return the checksum of each new file, and the names of the replaced files; None if the listing is damaged."""
    texts = [
        (ready / name).read_text(encoding="utf-8", errors="replace")
        for name in _LISTING_FILES
        if (ready / name).is_file()
    ]
    listing = _find_intact_listing(texts)
    if listing is None:
        return None

    lines = listing.split("\n")
    pairs = (line.split("  ", 1) for line in lines if "  " in line)
    checksums = {name: checksum for checksum, name in pairs if _is_replaceable(name)}
    # the folder may be of unknown origin, so its listing may have only files of shards deleted
    replaced_names = [line for line in lines if shard_number(line) is not None]
    return checksums, replaced_names


def _find_intact_listing(texts: list[str]) -> str | None:
    """Return the listing from the first of its files that is intact; None if all are damaged."""
    for text in texts:
        first_line, _, listing = text.partition("\n")
        if first_line == _hash_text(listing):
            return listing
        # earlier versions wrote one file, whose first line is not a checksum
        checksum_length = len(_hash_text(""))
        if len(texts) == 1 and len(first_line) != checksum_length:
            return text
    return None


def _is_intact(ready: Path) -> bool:
    """Return whether all new files are complete and unchanged."""
    listing = _read_listing(ready)
    if listing is None:
        return False
    checksums, _ = listing
    return all(_is_unchanged(ready / name, checksum) for name, checksum in checksums.items())


def _is_unchanged(path: Path, checksum: str) -> bool:
    """Return whether a file exists and its content matches a checksum. Converted line ends do not count as a change."""
    return path.is_file() and as_recorded(path.read_bytes(), checksum) is not None


def _hash_text(text: str) -> str:
    return sha256(text.encode()).hexdigest()


def _hash_file(path: Path) -> str:
    with path.open("rb") as file:
        return file_digest(file, "sha256").hexdigest()


def is_interrupted(folder: Path) -> bool:
    """Return whether the shards of a folder are being replaced, or whether this was interrupted."""
    return (folder / _READY).exists()


def check_complete(folder: Path) -> None:
    """Raise InputError if the shards of a folder are being replaced, or if this was interrupted."""
    if is_interrupted(folder):
        raise InputError(
            f"{folder} is being rewritten, or this was interrupted",
            f"try again, or use {format_shell_command('accord', 'resume', folder)}",
        )
