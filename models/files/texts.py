"""Read the text of a file in any of the usual encodings."""

import codecs
import re
import unicodedata
from contextlib import suppress
from functools import lru_cache
from logging import getLogger
from pathlib import Path
from typing import Final, NoReturn

from ...core.errors import InputError
from .unpacking import unpacked

__all__ = ["MOST_UNPACKED", "point_at_byte", "text"]


_MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}

_LOG = getLogger(__name__)
MOST_UNPACKED: Final = 2 * 2**30
"""Largest size of the content of a compressed file, in bytes."""
_DECLARED = re.compile(rb"\s*<\?xml[^>]*\sencoding\s*=\s*[\"']([\w.:-]+)[\"']")


def point_at_byte(file: Path) -> NoReturn:
    """Raise an InputError that names the first byte that is not UTF-8, and its line."""
    with file.open("rb") as stream:
        for number, line in enumerate(stream, 1):
            try:
                line.decode()
            except UnicodeDecodeError as error:
                raise InputError(
                    f"{file}, line {number}: byte {error.start + 1} is not UTF-8 text; save the file as UTF-8"
                ) from None
    raise InputError(f"{file}: not UTF-8 text; save the file as UTF-8")


def text(file: Path, most: int | None = None) -> str:
    """Return the text of a file in any of the usual encodings, with composed accents and the line breaks of Python.

    A byte-order mark determines the encoding. Without one, the text is UTF-8 if it is valid UTF-8. Otherwise it is
    Windows-1252, which spreadsheets on Windows write. But if most letters outside ASCII are valid UTF-8, the file is
    UTF-8 with damaged bytes, and is refused. XML can declare another encoding. A compressed file is unpacked.

    Raises InputError if the text has no such encoding, or the content of a compressed file is damaged or has more than
    `most` bytes (by default, 2 GiB).
    """
    raw = unpacked(file, most or MOST_UNPACKED)
    marked = next((name for mark, name in _MARKS.items() if raw.startswith(mark)), None)
    declared = _DECLARED.match(raw[:200])
    usual = ["utf-8", *([declared[1].decode()] if declared else []), "cp1252"]
    for encoding in [marked] if marked else usual:
        with suppress(UnicodeDecodeError, LookupError):
            decoded = raw.decode(encoding)
            if encoding == "cp1252":
                if _is_damaged_utf8(raw):
                    break
                _note_encoding(file)
            if "\r" in decoded:
                decoded = decoded.replace("\r\n", "\n").replace("\r", "\n")
            if "\0" not in decoded:
                return unicodedata.normalize("NFC", decoded)
    point_at_byte(file)


@lru_cache(maxsize=64)  # say it once for each file
def _note_encoding(file: Path) -> None:
    """Say that the encoding of a file was guessed. Other code pages have other letters for the same bytes."""
    _LOG.info("%s: Windows-1252, because it is not UTF-8; if letters are wrong, save the file as UTF-8", file)


def _is_damaged_utf8(raw: bytes | bytearray) -> bool:
    """Return whether more letters outside ASCII are valid UTF-8 than invalid."""
    letters = re.findall(r"[^\x00-\x7f]", raw.decode(errors="replace"))
    return 2 * letters.count("\ufffd") < len(letters)
