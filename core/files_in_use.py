"""Files that another program holds open. Windows refuses to rename or delete them, and often to overwrite them.

A virus scanner holds a new file only for a moment, so accord waits for it. A spreadsheet or a PDF viewer holds a file
until the user closes it, so accord then names the file.
"""

import errno
import os
import sys
from collections.abc import Callable
from pathlib import Path
from time import sleep

__all__ = ["FileInUseError", "find_file_in_use", "retry_while_in_use", "write_text_file"]

_PAUSES = (0.05, 0.15, 0.3, 0.5, 1.0, 1.0)  # in seconds
_WINDOWS_CODES = (5, 32, 33)  # access denied, sharing violation, lock violation


class FileInUseError(PermissionError):
    """Another program holds a file open. Windows gives the same error for a protected file, so the text names both."""

    @classmethod
    def of(cls, path: str) -> FileInUseError:
        """Return the error for a file, or for a folder that contains it."""
        subject = "this folder, or a file in it," if Path(path).is_dir() else "this file"
        reason = f"{subject} is open in another program, or protected; close it there, and try again"
        return cls(errno.EACCES, reason, path)

    def __str__(self) -> str:
        return f"{self.filename}: {self.strerror}"


def find_file_in_use(error: OSError) -> str | None:
    """Return the path in an error if another program may hold it open; None if the error has another cause."""
    if isinstance(error, FileInUseError):
        return str(error.filename)

    # a renaming names two paths; if its target exists, a user is more likely to have opened that one
    paths = [str(path) for path in (error.filename2, error.filename) if path is not None]
    existing = next(filter(os.path.exists, paths), None)
    if existing is None or getattr(error, "winerror", None) in _WINDOWS_CODES:
        return existing

    # `open` does not report the code of Windows
    is_refused = sys.platform == "win32" and error.errno == errno.EACCES
    return existing if is_refused and Path(existing).is_file() else None


def retry_while_in_use[**Arguments, Returned](
    action: Callable[Arguments, Returned], *arguments: Arguments.args, **options: Arguments.kwargs
) -> Returned:
    """Call a function that opens, renames or deletes a file, and wait up to three seconds if the file is in use.

    Raises FileInUseError if the file stays in use.
    """
    pauses = list(_PAUSES)
    while True:
        try:
            return action(*arguments, **options)
        except OSError as error:
            path = find_file_in_use(error)
            if path is None:
                raise
            if not pauses:
                raise FileInUseError.of(path) from error
        sleep(pauses.pop(0))


def write_text_file(path: Path, text: str) -> None:
    """Write a text as UTF-8, with the same line ends on all systems. Wait briefly if the file is in use."""
    retry_while_in_use(path.write_text, text, encoding="utf-8", newline="\n")
