"""Read the text of a file in any of the usual encodings."""

import codecs
import re
import unicodedata
from contextlib import AbstractContextManager, suppress
from contextvars import ContextVar
from functools import lru_cache
from logging import getLogger
from pathlib import Path
from typing import Annotated, Final, NoReturn

from pydantic import AfterValidator, Field

from ...core.context_variables import set_in_block
from ...core.errors import InputError, quote_value
from ...core.text_form import written
from .unpacking import unpack_file

__all__ = [
    "MOST_UNPACKED",
    "Encoding",
    "advise_encoding",
    "get_named_encoding",
    "point_at_byte",
    "text",
    "use_encoding",
]


_MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}

_LOG = getLogger(__name__)
MOST_UNPACKED: Final = 2 * 2**30
"""Largest size of the content of a compressed file, in bytes."""
_DECLARED = re.compile(rb"\s*<\?xml[^>]*\sencoding\s*=\s*[\"']([\w.:-]+)[\"']")
_CHOSEN: ContextVar[str | None] = ContextVar("encoding", default=None)
"""The user's encoding. It is empty if the user chose none, and None if the reader has no such parameter."""


def _check_encoding(name: str | None) -> str | None:
    try:
        if name is not None:
            "a".encode(name)
    except (LookupError, ValueError):
        raise InputError(
            f"{quote_value(name)} is not an encoding; use a name such as cp1251 or shift_jis"
        ) from None
    return name


Encoding = Annotated[
    str | None,
    AfterValidator(_check_encoding),
    Field(
        title="Text encoding",
        description="encoding of a text file, such as cp1251; none: UTF-8, UTF-16, or else Windows-1252",
    ),
]
"""Type of the parameter `encoding`."""


def use_encoding(encoding: str | None) -> AbstractContextManager[None]:
    """Read all texts in a ``with`` block in this encoding. With None, messages offer the parameter `encoding`."""
    return set_in_block(_CHOSEN, encoding or "")


def get_named_encoding() -> str | None:
    """Return the encoding that the user named with `use_encoding`, or None."""
    return _CHOSEN.get() or None


def advise_encoding(file: Path) -> str:
    """Return the end of a message that says what to do about a file in an unknown encoding."""
    if _CHOSEN.get() is None:
        return "save the file as UTF-8"
    example = f"file(path={written(file.as_posix())}, encoding=cp1251)"
    return f'save the file as UTF-8, or name its encoding, as in "{example}" for Cyrillic'


def point_at_byte(file: Path) -> NoReturn:
    """Raise an InputError that names the first byte that is not UTF-8, and its line."""
    with file.open("rb") as stream:
        for number, line in enumerate(stream, 1):
            try:
                line.decode()
            except UnicodeDecodeError as error:
                raise InputError(
                    f"{file}, line {number}: byte {error.start + 1} is not UTF-8 text; {advise_encoding(file)}"
                ) from None
    raise InputError(f"{file}: not UTF-8 text; {advise_encoding(file)}")


def text(file: Path, most: int | None = None) -> str:
    """Return the text of a file in any of the usual encodings, with composed accents and the line breaks of Python.

    A byte-order mark determines the encoding. Without one, the text is UTF-8 if it is valid UTF-8. Otherwise it is
    Windows-1252, which spreadsheets on Windows write. But if most letters outside ASCII are valid UTF-8, the file is
    UTF-8 with damaged bytes, and is refused. XML can declare another encoding. A compressed file is unpacked.
    `use_encoding` replaces these rules.

    Raises InputError if the text has no such encoding, or the content of a compressed file is damaged or has more than
    `most` bytes (by default, 2 GiB).
    """
    raw = unpack_file(file, most or MOST_UNPACKED)
    if chosen := _CHOSEN.get():
        with suppress(UnicodeError):
            decoded = raw.decode(chosen).removeprefix("\ufeff")
            if "\0" not in decoded:
                return _normalise_text(decoded)
        raise InputError(
            f"{file}: not a text in the encoding {chosen}; name another one, or leave out encoding"
        )

    marked = next((name for mark, name in _MARKS.items() if raw.startswith(mark)), None)
    declared = _DECLARED.match(raw[:200])
    usual = ["utf-8", *([declared[1].decode()] if declared else []), "cp1252"]
    for encoding in [marked] if marked else usual:
        with suppress(UnicodeDecodeError, LookupError):
            decoded = raw.decode(encoding)
            if "\0" in decoded:
                continue
            if encoding == "cp1252":
                if _is_damaged_utf8(raw):
                    break
                _note_encoding(file, _find_foreign_word(decoded), advise_encoding(file))
            return _normalise_text(decoded)
    point_at_byte(file)


def _normalise_text(decoded: str) -> str:
    if "\r" in decoded:
        decoded = decoded.replace("\r\n", "\n").replace("\r", "\n")
    return unicodedata.normalize("NFC", decoded)


def _find_foreign_word(decoded: str) -> str:
    """Return the first word with a character outside ASCII."""
    found = re.search(r"[A-Za-z]{0,20}+[^\x00-\x7f]\w{0,20}", decoded)
    return found[0] if found else ""


@lru_cache(maxsize=64)  # say it once for each file
def _note_encoding(file: Path, example: str, advice: str) -> None:
    """Say that the encoding of a file was guessed. Other code pages have other letters for the same bytes."""
    _LOG.warning(
        "%s is not UTF-8, so accord guessed the encoding Windows-1252; if %r is wrong, %s",
        file,
        example,
        advice,
    )


def _is_damaged_utf8(raw: bytes | bytearray) -> bool:
    """Return whether more letters outside ASCII are valid UTF-8 than invalid."""
    letters = re.findall(r"[^\x00-\x7f]", raw.decode(errors="replace"))
    return 2 * letters.count("\ufffd") < len(letters)
