"""Check the path of an input file, and name it in errors."""

import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from ...core.errors import InputError, quote_value, shorten_text
from ...core.permissions import permitted, remember

__all__ = ["at", "checked_path"]


_GZIP = b"\x1f\x8b"


def checked_path(path: str, limits: Mapping[str, tuple[int, str]], suffix: str | None = None) -> Path:
    """Check that a file exists, can be read, has a known suffix and is not too large. Return its path.

    For each known suffix, `limits` has the maximal size in bytes, and what to use instead of a larger file. A `suffix`
    determines the format instead of that of the path. An InputError names the path and suggests a fix.
    """
    file, called = permitted(path), shorten_text(path)  # the text may be no path, but the content of a file
    suffix = file.suffix.lower() if suffix is None else suffix
    if suffix not in limits:
        raise InputError(
            f"{called}: unknown kind of file {quote_value(file.suffix or '(no suffix)')}; known: "
            f"{', '.join(sorted(limits))}",
            "convert the file, or correct its suffix",
        )
    try:
        if file.is_dir():
            raise InputError(f"{called}: this is a folder", "name a file in it")
        if not file.exists():
            raise InputError(f"{called}: there is no such file", "check the path, or give the absolute path")
        if not file.is_file():
            raise InputError(f"{called}: this is not a regular file", "copy its content to a regular file")
        with file.open("rb") as stream:
            size = file.stat().st_size
            if stream.read(2) == _GZIP and size > 4:  # the last four bytes are the size of the content
                stream.seek(-4, os.SEEK_END)
                size = max(size, int.from_bytes(stream.read(4), "little"))
    except OSError as error:
        cause = "its permissions" if isinstance(error, PermissionError) else "the path"
        raise InputError(f"{called}: cannot be read ({error.strerror})", f"check {cause}") from None
    if size == 0:
        raise InputError(f"{path}: the file is empty", "choose a file with content")
    limit, instead = limits[suffix]
    if size > limit:
        raise InputError(
            f"{path}: {size:.2g} bytes are more than the {limit:.2g} bytes allowed for this format",
            f"use {instead}",
        )
    remember(path)
    return file


@contextmanager
def at(where: str) -> Iterator[None]:
    """Add a location to the message of each error that occurs inside the `with` block."""
    try:
        yield
    except InputError as error:
        raise InputError(f"{where}: {error}") from None
