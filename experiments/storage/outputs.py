"""Outputs: reports, tables and run files, which can lie in a results folder or in any folder of the user.

`core/own_files.py` has the rule for replacing them. This module finds out which kind of folder it is. A report does not
know the names of its files in advance, so it is first written to a temporary folder, its *draft*. A report that fails
or is refused therefore changes nothing.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from logging import getLogger
from pathlib import Path
from tempfile import TemporaryDirectory

from ...core.errors import shorten_text
from ...core.file_record import RECORD, FileRecord, format_entries, hash_content
from ...core.own_files import OwnFiles
from ..folders.links import check_destination
from ..folders.questions import QUESTION, list_all_sweeps
from .manifest import has_manifest

__all__ = [
    "add_file_record",
    "check_outputs",
    "draft_outputs",
    "drop_foreign_exhibits",
    "open_own_files",
    "write_outputs",
]


def open_own_files(folder: Path) -> OwnFiles:
    """Return accord's own files in any folder."""
    place = folder.resolve()
    results = next(filter(_is_results_folder, [place, *place.parents]), None)
    if results is not None:
        check_destination(results / RECORD)
    return OwnFiles(folder, results)


def check_outputs(folder: Path, names: Iterable[str]) -> None:
    """Raise InputError if files with these names would be refused. Commands check this before any long work."""
    open_own_files(folder).check_files(dict.fromkeys(names))


def write_outputs(
    folder: Path, contents: Mapping[str, bytes], runs: str = "", *, is_beside_runs: bool = False
) -> None:
    """Write files to any folder, as `OwnFiles.write_files` does, but follow no link in a results folder."""
    for name in contents:
        check_destination(folder / name)
    open_own_files(folder).write_files(contents, runs, is_beside_runs=is_beside_runs)


@contextmanager
def draft_outputs(folder: Path, runs: str = "", *, is_beside_runs: bool = False) -> Iterator[Path]:
    """Yield an empty temporary folder. If the block succeeds, pass its files to `write_outputs`."""
    with TemporaryDirectory(prefix="accord-", ignore_cleanup_errors=True) as temporary:
        draft = Path(temporary)
        yield draft
        files = sorted(path for path in draft.rglob("*") if path.is_file())
        contents = {path.relative_to(draft).as_posix(): path.read_bytes() for path in files}
    write_outputs(folder, contents, runs, is_beside_runs=is_beside_runs)


def add_file_record(
    folder: Path, copies: Iterable[tuple[str, bytes | Path]]
) -> Iterator[tuple[str, bytes | Path]]:
    """Yield the names and the copies of a results folder's outputs for an archive, and then a record of them.

    A copy can differ from its file. It counts as accord's own if the file does.
    """
    record = FileRecord(folder)
    entries = []
    for name, copy in copies:
        entry = record.find_entry(name)
        if entry is not None:
            entries.append(entry if isinstance(copy, Path) else entry._replace(sha256=hash_content(copy)))
        yield name, copy
    if entries:
        yield RECORD, format_entries(entries)


def drop_foreign_exhibits(folder: Path, files: Mapping[str, Path]) -> dict[str, Path]:
    """Return the files for an archive without the tables and figures that the user has added, and name these."""
    recorded = {folder / name for name in FileRecord(folder).list_files()}
    exhibits = [name for name in files if name.startswith(("tables/", "figures/"))]
    foreign = [name for name in exhibits if files[name] not in recorded]
    if foreign:
        getLogger(__name__).warning(
            "the archive leaves out %s, which accord did not write", shorten_text(", ".join(foreign))
        )
    return {name: path for name, path in files.items() if name not in foreign}


def _is_results_folder(folder: Path) -> bool:
    """Return whether a folder has a sweep or a question. Other programs also write files with these names."""
    return has_manifest(folder) or ((folder / QUESTION).is_file() and bool(list_all_sweeps(folder)))
