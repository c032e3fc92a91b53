"""The record of the files that accord has written to a folder, with their checksums.

The record has one line of JSON for each version of a file. It only grows, and gets its lines before the files are
written. So the old and the new version of a file both count as accord's if a command is interrupted, and two commands
can write at the same time. A damaged line is ignored, and its file then counts as the user's.
"""

import json
from collections.abc import Iterable
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Final, NamedTuple

from .files_in_use import retry_while_in_use

__all__ = ["RECORD", "Entry", "FileRecord", "format_entries", "hash_content"]

RECORD: Final = ".accord-files.jsonl"


class Entry(NamedTuple):
    """One version of a file that accord has written."""

    file: str  # relative to the folder of the record
    sha256: str
    runs: str = ""  # in the report of a sweep, the checksum of its runs
    is_beside_runs: bool = False  # whether this report is in the folder of these runs


class FileRecord:
    """The record of a folder. It is empty if the folder has none."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        path = folder / RECORD
        self._content = retry_while_in_use(path.read_bytes) if path.is_file() else b""
        self._entries: dict[tuple[str, str], Entry] = {}
        for line in self._content.splitlines():
            with suppress(ValueError, TypeError, RecursionError):
                entry = Entry(**json.loads(line))
                self._entries[entry.file, entry.sha256] = entry

    def find_entry(self, name: str) -> Entry | None:
        """Return the entry of a file in the folder; None if accord has not written its present content."""
        checksum = self.hash_file(name)
        return None if checksum is None else self._entries.get((name, checksum))

    def list_files(self) -> set[str]:
        """Return the names of all files that accord has written, even if they have been edited since."""
        return {name for name, _ in self._entries}

    def hash_file(self, name: str) -> str | None:
        """Return the checksum of a file in the folder; None if it is missing, unreadable or a link."""
        path = self.folder / name
        with suppress(OSError):
            if path.is_file() and not path.is_symlink():
                return hash_content(retry_while_in_use(path.read_bytes))
        return None

    def add_entries(self, entries: Iterable[Entry]) -> None:
        """Append the entries that the record lacks."""
        new_entries = [entry for entry in entries if self._entries.get((entry.file, entry.sha256)) != entry]
        if not new_entries:
            return
        lines = format_entries(new_entries)
        if self._content and not self._content.endswith(b"\n"):  # the last line is incomplete
            lines = b"\n" + lines
        with retry_while_in_use((self.folder / RECORD).open, "ab") as file:
            file.write(lines)
        self._content += lines
        self._entries |= {(entry.file, entry.sha256): entry for entry in new_entries}


def format_entries(entries: Iterable[Entry]) -> bytes:
    """Return the lines of a record. They omit the fields that are empty or false."""
    lines = []
    for entry in entries:
        fields = {key: value for key, value in entry._asdict().items() if value}
        lines.append(f"{json.dumps(fields)}\n")
    return "".join(lines).encode()


def hash_content(content: bytes) -> str:
    """Return the checksum of a file's content. Line ends do not count, because git converts them."""
    return sha256(content.replace(b"\r\n", b"\n")).hexdigest()
