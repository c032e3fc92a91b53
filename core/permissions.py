"""Permissions: the files of users that this process may read. By default, it may read all files."""

import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from .errors import InputError, quote_value, shorten_text

__all__ = ["READ_EVENT", "is_existing_permitted_file", "only_from", "permitted", "remember"]

READ_EVENT = "accord.read_file"
"""The audit event for a file that accord reads for the user, even if a cache supplies its content."""

_read_before: set[Path] = set()  # absolute paths, in which symbolic links are not resolved
_permitted_paths: tuple[Path, ...] | None = None  # folders and files that may be read; None permits all


@contextmanager
def only_from(*folders: Path | str) -> Iterator[None]:
    """Inside the block, let this process read only files in the given folders, and files that it has read before.

    The web server of the browser page needs this restriction, because the address of a page can name any file. The
    server does not even check whether other files exist, so its visitors cannot find out which files exist. The
    restriction applies to all threads.
    """
    global _permitted_paths
    previous = _permitted_paths
    _permitted_paths = (*map(_make_absolute, folders), *_read_before)
    try:
        yield
    finally:
        _permitted_paths = previous


def permitted(path: str) -> Path:
    """Return the path of a file, or raise an InputError if `only_from` does not permit it."""
    if "\0" in path:
        raise InputError(f"{quote_value(path)}: a path cannot contain null characters", "remove them")
    file = _expand_home(path)
    if _permitted_paths is not None:
        # check the path itself first, because resolving links reads the file system
        containing = [root for root in _permitted_paths if _make_absolute(path).is_relative_to(root)]
        try:
            is_permitted = any(file.resolve().is_relative_to(root.resolve()) for root in containing)
        except OSError:  # the links cannot be followed
            is_permitted = False
        if not is_permitted:
            raise InputError(
                f"{shorten_text(path)}: this server reads only files that were named on its command line",
                "start it with accord watch MODEL --set network=FILE",
            )
    return file


def remember(path: str) -> None:
    """Record that the user has named this file. A later `only_from` then permits it."""
    sys.audit(READ_EVENT, _expand_home(path))
    if _permitted_paths is None:
        _read_before.add(_make_absolute(path))


def is_existing_permitted_file(path: str) -> bool:
    """Return whether there is a file with this path. False if `only_from` does not permit it."""
    try:
        return permitted(path).is_file()
    except InputError, OSError:  # for example, the text is too long for a path
        return False


def _expand_home(path: Path | str) -> Path:
    try:
        return Path(path).expanduser()
    except RuntimeError:  # the path begins with ~USER, and there is no such user
        return Path(path)


def _make_absolute(path: Path | str) -> Path:
    """Return the absolute path, without access to the file system."""
    return Path(os.path.abspath(_expand_home(path)))  # noqa: PTH100  # resolve() reads the file system
