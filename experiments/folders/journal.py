"""The journal: one file to which finished runs are appended immediately.

Runs need a journal before they go to Parquet, because a Parquet file cannot be read until it is complete. Either a kill
would lose all runs since the last file, or each run would need files of its own. To write these takes more than a
hundred times as long as an entry, and longer than many runs.

An entry has a fixed mark, a length, a checksum and a payload, which contains finished runs. The process passes each
entry to the operating system immediately, so no finished run is lost if the process is killed later. A kill or a full
disk can leave an incomplete entry at the end of the file. The reader ignores this entry, and the writer removes it
before it appends another entry.

An entry can also be damaged later, for example by a faulty disk. The reader then finds the next entry by its mark, its
length and its checksum, so that all other entries are kept.
"""

import os
import re
import struct
from collections.abc import Iterator
from pathlib import Path
from typing import IO
from zlib import crc32

from ...core.errors import InputError
from ...core.files_in_use import retry_while_in_use
from ...core.shell import format_shell_command

__all__ = ["Journal", "entry", "examined", "read_journal"]

_HEAD = struct.Struct("<4sQI")  # the mark, the length of the payload, and its CRC-32 checksum
_MARK = b"acc1"


class Journal:
    """A journal that is open for writing.

    `size` is the number of bytes in the complete entries. A damaged journal raises InputError.
    """

    def __init__(self, path: Path) -> None:
        self.path = path
        self.size = sum(_HEAD.size + len(payload) for payload in read_journal(path))
        # only Windows has O_BINARY
        flags = os.O_WRONLY | os.O_CREAT | os.O_APPEND | getattr(os, "O_BINARY", 0)
        self._file = retry_while_in_use(os.open, path, flags, 0o644)  # a file descriptor; -1 after `close`
        os.ftruncate(self._file, self.size)  # removes an incomplete entry at the end

    def append(self, payload: bytes) -> None:
        """Append one entry. If this fails, the journal is unchanged."""
        content = memoryview(entry(payload))
        try:
            written = 0
            while written < len(content):
                written += os.write(self._file, content[written:])
        except OSError:
            os.ftruncate(self._file, self.size)
            raise
        self.size += len(content)

    def close(self) -> None:
        """Close the file if it is open."""
        if self._file >= 0:
            os.close(self._file)
            self._file = -1


def entry(payload: bytes) -> bytes:
    """Return the entry of a journal with the given payload."""
    return _HEAD.pack(_MARK, len(payload), crc32(payload)) + payload


def read_journal(path: Path) -> Iterator[bytes]:
    """Yield the payload of each entry. An incomplete entry at the end is left out, because a kill can leave one.

    A damaged entry raises InputError.
    """
    for payload, is_intact in examined(path):
        if not is_intact:
            raise InputError(
                f"{path} is damaged; {format_shell_command('accord', 'resume', path.parent)} keeps all other runs, and "
                "repeats those of the damaged entries"
            )
        yield payload


def examined(path: Path) -> Iterator[tuple[bytes, bool]]:
    """Yield the payload of each intact entry with True, and each damaged piece of the file with False."""
    # a running sweep can delete its journal at any moment, so only the open file is asked for its size
    try:
        file = path.open("rb")
    except FileNotFoundError:
        return
    with file:
        size = os.fstat(file.fileno()).st_size
        start = 0
        while start < size:
            payload = _read_payload(file, start)
            if payload is not None:
                yield payload, True
                start += _HEAD.size + len(payload)
                continue

            # the damaged piece ends at the next intact entry, or at the end of the file
            intact_starts = (
                offset for offset in _find_marks(file, start + 1) if _read_payload(file, offset) is not None
            )
            end = next(intact_starts, size)
            file.seek(start)
            piece = file.read(end - start)
            is_interrupted_write = end >= size and _is_incomplete(piece)
            if not is_interrupted_write:
                yield piece, False
            start = end


def _read_payload(file: IO[bytes], start: int) -> bytes | None:
    """Return the payload of the entry at the offset `start`; None if there is no intact entry."""
    file.seek(start)
    head = file.read(_HEAD.size)
    if len(head) < _HEAD.size:
        return None
    mark, length, checksum = _HEAD.unpack(head)
    if mark != _MARK or length > os.fstat(file.fileno()).st_size - start:
        return None
    payload = file.read(length)
    return payload if len(payload) == length and crc32(payload) == checksum else None


def _find_marks(file: IO[bytes], start: int) -> Iterator[int]:
    """Yield the offsets of all marks from the offset `start` on."""
    file.seek(start)
    yield from (start + match.start() for match in re.finditer(_MARK, file.read()))


def _is_incomplete(piece: bytes) -> bool:
    """Return whether the last piece of a journal is the beginning of an intact entry."""
    if len(piece) < _HEAD.size:
        return _MARK.startswith(piece[: len(_MARK)])
    mark, length, checksum = _HEAD.unpack_from(piece)
    if mark != _MARK or length <= len(piece) - _HEAD.size:
        return False

    # The head promises more bytes than there are. Either the write was interrupted, or the length in the head is
    # damaged. In the second case, the bytes up to a later mark, or up to the end, have the checksum in the head.
    body = piece[_HEAD.size :]
    mark_offsets = [match.start() for match in re.finditer(_MARK, body)]
    start = 0
    running_checksum = 0
    for end in [*mark_offsets, len(body)]:
        running_checksum = crc32(body[start:end], running_checksum)
        if running_checksum == checksum:
            return False
        start = end
    return True
