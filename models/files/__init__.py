"""Checks of users' input files: a file must be permitted, readable, in a known format and not too large.

`checked_path` checks every file that a scenario names. A file that `only_from` does not permit is never opened.
"""

import codecs
import hashlib
import json
import os
import re
import tomllib
import unicodedata
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import lru_cache
from logging import getLogger
from pathlib import Path
from time import time
from typing import Any, Final, NoReturn

from ...agents.errors import InputError, quoted, shortened
from ...agents.permissions import only_from, permitted, remember
from .unpacking import unpacked

__all__ = [
    "MOST_UNPACKED",
    "as_recorded",
    "at",
    "checked_path",
    "digest",
    "has_checksum",
    "json_values",
    "line_end_digests",
    "line_end_forms",
    "only_from",
    "point_at_byte",
    "text",
    "toml",
]

_MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
_SETTLED = 2.0  # seconds between two times of change on the coarsest file system, which is FAT
_LEVELS = 50  # maximum for the levels of a key in a TOML file

_LOG = getLogger(__name__)
_GZIP = b"\x1f\x8b"
MOST_UNPACKED: Final = 2 * 2**30
"""Largest size of the content of a compressed file, in bytes."""
_DECLARED = re.compile(rb"\s*<\?xml[^>]*\sencoding\s*=\s*[\"']([\w.:-]+)[\"']")


def checked_path(path: str, limits: Mapping[str, tuple[int, str]], suffix: str | None = None) -> Path:
    """Check that a file exists, can be read, has a known suffix and is not too large. Return its path.

    For each known suffix, `limits` has the maximal size in bytes, and what to use instead of a larger file. A `suffix`
    determines the format instead of that of the path. An InputError names the path and suggests a fix.
    """
    file, called = permitted(path), shortened(path)  # the text may be no path, but the content of a file
    suffix = file.suffix.lower() if suffix is None else suffix
    if suffix not in limits:
        raise InputError(
            f"{called}: unknown kind of file {quoted(file.suffix or '(no suffix)')}; known: "
            f"{', '.join(sorted(limits))}; convert the file, or correct its suffix"
        )
    try:
        if file.is_dir():
            raise InputError(f"{called}: this is a folder; name a file in it")
        if not file.exists():
            raise InputError(f"{called}: there is no such file; check the path, or give the absolute path")
        if not file.is_file():
            raise InputError(f"{called}: this is not a regular file; copy its content to a regular file")
        with file.open("rb") as stream:
            size = file.stat().st_size
            if stream.read(2) == _GZIP and size > 4:  # the last four bytes are the size of the content
                stream.seek(-4, os.SEEK_END)
                size = max(size, int.from_bytes(stream.read(4), "little"))
    except OSError as error:
        cause = "its permissions" if isinstance(error, PermissionError) else "the path"
        raise InputError(f"{called}: cannot be read ({error.strerror}); check {cause}") from None
    if size == 0:
        raise InputError(f"{path}: the file is empty; choose a file with content")
    limit, instead = limits[suffix]
    if size > limit:
        raise InputError(
            f"{path}: {size:.2g} bytes are more than the {limit:.2g} bytes allowed for this format; use {instead}"
        )
    remember(path)
    return file


def digest(file: Path) -> str:
    """Return the SHA-256 of a file's bytes, in hexadecimal digits."""
    return _digest(file, _version(file))


def _version(file: Path) -> object:
    """Return a key of a cache that changes with the content of a file.

    Size and time of modification are not enough, because copies and archives preserve this time. A file that has just
    changed can also change again before the clock of the file system advances. It gets a new key at every call.
    """
    state = file.stat()
    if any(abs(time() - moment) < _SETTLED for moment in (state.st_mtime, state.st_ctime)):
        return object()
    return file.absolute(), state.st_ino, state.st_mtime_ns, state.st_ctime_ns, state.st_size


def has_checksum(path: str, sha256: str) -> bool:
    """Return whether a file has this SHA-256 checksum. False if it is missing, unreadable or not permitted.

    A text may have other line ends, because git converts them, and because no reader depends on them.
    """
    try:
        file = permitted(path)
        return file.is_file() and (digest(file) == sha256 or sha256 in line_end_digests(file))
    except (InputError, OSError):
        return False


def line_end_forms(content: bytes) -> tuple[bytes, bytes]:
    r"""Return a text with the line ends of Unix, and with those of Windows. Binary content stays unchanged.

    >>> line_end_forms(b"a,b\r\n1,2\n")
    (b'a,b\n1,2\n', b'a,b\r\n1,2\r\n')
    """
    if b"\0" in content:  # git also recognises binary files by this byte
        return content, content
    unix = content.replace(b"\r\n", b"\n")
    return unix, unix.replace(b"\n", b"\r\n")


def line_end_digests(file: Path) -> tuple[str, str]:
    """Return the SHA-256 checksums of the two `line_end_forms` of a file."""
    return _line_end_digests(file, _version(file))


def as_recorded(content: bytes, sha256: str | None) -> bytes | None:
    """Return content with the line ends with which it has a SHA-256 checksum; None if it differs in more than these."""
    if hashlib.sha256(content).hexdigest() == sha256:
        return content
    return next(
        (each for each in line_end_forms(content) if hashlib.sha256(each).hexdigest() == sha256), None
    )


@lru_cache(maxsize=64)
def _line_end_digests(file: Path, _key: object) -> tuple[str, str]:
    unix, windows = hashlib.sha256(), hashlib.sha256()
    with file.open("rb") as stream:
        while part := stream.read(2**20):
            if part.endswith(b"\r"):  # a part must not end inside a line end
                part += stream.read(1)
            if b"\0" in part:
                return digest(file), digest(file)
            for checksum, form in zip((unix, windows), line_end_forms(part), strict=True):
                checksum.update(form)
    return unix.hexdigest(), windows.hexdigest()


@lru_cache(maxsize=64)
def _digest(file: Path, _key: object) -> str:
    with file.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()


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


@contextmanager
def at(where: str) -> Iterator[None]:
    """Add a location to the message of each error that occurs inside the `with` block."""
    try:
        yield
    except InputError as error:
        raise InputError(f"{where}: {error}") from None


def toml(file: Path) -> dict[str, Any]:
    """Return the content of a TOML file, or raise an InputError that names the file and the mistake."""
    content = text(file)
    for part in re.finditer(r"[^=,{}\[\]\n]+", content):  # Python needs much time for keys with many parts
        if part[0].count(".") >= _LEVELS and len(re.findall(r"[^\s.]\s*\.", part[0])) >= _LEVELS:
            line = content.count("\n", 0, part.start()) + 1
            raise InputError(
                f"{file}, line {line}: a key has more than {_LEVELS} parts between dots; use fewer levels"
            )
    try:
        return tomllib.loads(content)
    except tomllib.TOMLDecodeError as error:
        raise InputError(f"{file}: not valid TOML: {error}") from None
    except ValueError:  # Python reads whole numbers of at most 4300 digits
        raise InputError(f"{file}: a whole number has too many digits; use a smaller number") from None
    except RecursionError:
        raise InputError(f"{file}: brackets are nested too deeply; use fewer levels of brackets") from None


def json_values(file: Path, content: str) -> list[Any]:
    """Return the values in the text of a JSON file: usually one, or several, such as one in each line.

    An InputError names the file and the mistake if the text is not valid JSON, or an object has a key twice.
    """
    found: list[Any] = []
    end = 0
    try:
        while value := _VALUE.search(content, end):
            each, end = _DECODER.raw_decode(content, value.start())
            found.append(each)
    except json.JSONDecodeError as error:
        raise InputError(
            f"{file}, line {error.lineno}: not valid JSON ({error.msg}); correct the text at column {error.colno}"
        ) from None
    except InputError as error:
        raise InputError(f"{file}: {error}") from None
    except ValueError:  # Python reads whole numbers of at most 4300 digits
        raise InputError(f"{file}: a whole number has too many digits; use a smaller number") from None
    except RecursionError:
        raise InputError(f"{file}: brackets are nested too deeply; use fewer levels of brackets") from None
    return found


def _without_repeats(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    made = dict(pairs)
    if len(made) < len(pairs):
        ((twice, _),) = Counter(key for key, _ in pairs).most_common(1)
        raise InputError(f"an object has the key {quoted(twice)} twice; remove one of them")
    return made


_VALUE = re.compile(r"\S")  # the beginning of a value
_DECODER = json.JSONDecoder(object_pairs_hook=_without_repeats)
