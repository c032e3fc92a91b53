"""Mending: remove the faulty parts of a results folder.

Before anything is rewritten, `mend` removes faulty shards and damaged entries of journals, so that their runs are
repeated. All other runs are kept.
"""

from collections.abc import Collection
from logging import getLogger
from pathlib import Path

from ...core.files_in_use import retry_while_in_use
from ...core.whole_files import write_file_atomically
from ..folders.file_names import journal_file, recorded_checksums, shard_files, shard_number
from ..folders.journal import entry
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..storage.rewriting import write_checksums
from .verifying import examine_journal, faults, report_stray_shard_files

__all__ = ["mend"]


_LOG = getLogger(__name__)


def mend(folder: Path, manifest: Manifest, layout: Layout) -> None:
    """Remove faulty shards and damaged entries of journals. Their runs then count as missing, and are repeated.

    The logger "accord" names them. The caller has the lock of the folder.
    """
    report_stray_shard_files(folder)
    problems = faults(folder, manifest, layout)
    for fault in problems:
        lost = fault.lost or "the runs of this shard"
        _LOG.warning("%s is %s; %s must be repeated", folder / fault.file, fault.problem, lost)

    for fault in problems:
        journal = folder / journal_file(fault.number)
        if fault.problem == "duplicated":
            # The journal is deleted even if its shard is the duplicate, because it would bring the same runs back.
            retry_while_in_use(journal.unlink, missing_ok=True)
        elif fault.problem == "damaged" and fault.file == journal.name:
            _remove_damaged_entries(journal)

    # A journal can lose single entries, but a shard with a faulty file is removed as a whole.
    faulty_shards = {fault.number for fault in problems if fault.file != journal_file(fault.number)}
    if faulty_shards:
        _remove(folder, faulty_shards)


def _remove_damaged_entries(journal: Path) -> None:
    """Write a journal again with only its intact entries."""
    payloads, _ = examine_journal(journal)
    content = b"".join(entry(payload) for payload in payloads)  # `entry` puts a header before the payload
    write_file_atomically(journal, lambda file: file.write(content))


def _remove(folder: Path, numbers: Collection[int]) -> None:
    """Delete the Parquet files of the shards with these numbers, and their checksums."""
    shards = [shard_names for number, shard_names in shard_files(folder).items() if number in numbers]
    names = [name for shard_names in shards for name in shard_names]
    # a shard without its file of runs is not valid, so delete this file first
    for name in sorted(names, key=lambda name: not name.startswith("runs-")):
        if name.endswith(".parquet"):  # if the journal still exists, it has the runs
            retry_while_in_use((folder / name).unlink)
    recorded = recorded_checksums(folder)
    remaining = {name: checksum for name, checksum in recorded.items() if shard_number(name) not in numbers}
    write_checksums(folder, remaining)
