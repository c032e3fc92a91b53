"""Compressed files: gzip, bzip2, xz, and ZIP archives with one file. Their content shows the kind."""

import bz2
import gzip
import lzma
import re
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO, Final
from zipfile import BadZipFile, ZipFile

from ...core.errors import InputError

__all__ = ["SUFFIXES", "ZIP", "beginning", "unpack_file"]

SUFFIXES: Final = (".gz", ".bz2", ".xz", ".zip")
ZIP: Final = b"PK\x03\x04"
"""The first bytes of a ZIP archive."""

_OPENERS: Final = {rb"\x1f\x8b": gzip.open, rb"BZh[1-9]1AY&SY": bz2.open, rb"\xfd7zXZ\x00": lzma.open}
"""The function that opens each kind of compressed file, by a regular expression for its first bytes."""
_DAMAGE_ERRORS: Final = (EOFError, OSError, ValueError, RuntimeError, BadZipFile, zlib.error, lzma.LZMAError)


def unpack_file(file: Path, most: int) -> bytes | bytearray:
    """Return the bytes of a file, without its compression.

    Raises InputError if the compressed content is damaged, or has more than `most` bytes.
    """
    content = bytearray()
    with _open_compressed_file(file) as stream:
        if stream is None:
            with file.open("rb", buffering=0) as plain:  # a buffer would copy the whole content
                return plain.readall()
        while chunk := stream.read(2**20):
            content += chunk
            if len(content) > most:
                raise InputError(f"{file}: the content has more than {most:.2g} bytes", "use a part of it")
    return content


def beginning(file: Path, size: int) -> bytes:
    """Return the first bytes of a file without its compression, or with it if the file cannot be unpacked."""
    with suppress(InputError), _open_compressed_file(file) as stream:
        if stream is not None:
            return stream.read(size)
    with file.open("rb") as plain:
        return plain.read(size)


@contextmanager
def _open_compressed_file(file: Path) -> Iterator[IO[bytes] | None]:
    """Open the content of a compressed file. The result is None for other files."""
    with file.open("rb") as plain:
        start = plain.read(10)
    opener = next(
        (open_stream for pattern, open_stream in _OPENERS.items() if re.match(pattern, start)), None
    )
    # In a ZIP archive, the bytes at the offsets 4 and 5 are a small version number, so its high byte is 0.
    is_zip = start.startswith(ZIP) and start[5:6] == b"\0"
    if opener is None and not is_zip:
        yield None
        return

    try:
        unpacked = _open_only_member(file) if opener is None else opener(file)  # type: ignore[operator]
        with unpacked as stream:
            yield stream
    except InputError:  # it already has its own message
        raise
    except _DAMAGE_ERRORS as error:
        raise InputError(
            f"{file}: the compressed content is damaged ({error})", "compress the file again"
        ) from None


@contextmanager
def _open_only_member(file: Path) -> Iterator[IO[bytes]]:
    """Open the only file in a ZIP archive."""
    with ZipFile(file) as archive:
        files = [name for name in archive.namelist() if not name.endswith("/")]
        names = [name for name in files if "__MACOSX/" not in name]  # macOS adds this folder for metadata
        if len(names) != 1:
            raise InputError(
                f"{file}: this archive has {len(names)} files", "unpack it, and name one of them"
            )
        with archive.open(names[0]) as stream:
            yield stream
