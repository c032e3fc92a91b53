"""The lock of a results folder: only one process at a time writes to it."""

import os
import platform
from contextlib import suppress
from pathlib import Path
from typing import Self

from ...core.errors import InputError
from ...core.file_locks import LockHeldError, lock_file
from ...core.files_in_use import retry_while_in_use
from .links import refuse_symbolic_links
from .sessions import now

__all__ = ["LOCK_FILES", "Lock"]

LOCK_FILES = (".lock", ".writer")


class Lock:
    """The right to write to a folder. The file `.writer` names the process that has it.

    Raises
    ------
    InputError
        If another process is writing to the folder, if the folder cannot be locked, or if it contains links.
    """

    def __init__(self, folder: Path) -> None:
        refuse_symbolic_links(folder)
        self._writer = folder / ".writer"
        try:
            self._unlock = lock_file(folder / ".lock")
        except LockHeldError as error:
            raise InputError(
                f"another process is writing to {folder}{self._describe_writer()}",
                f"wait until it ends, or give another folder for the argument `out`{error.advice}",
            ) from None
        with suppress(OSError):  # the name of the process is only needed for messages
            self._writer.write_text(
                f"process {os.getpid()} on {platform.node()}, since {now()}", encoding="utf-8", newline="\n"
            )

    def _describe_writer(self) -> str:
        """Return a colon and the process that has the lock; an empty text if this process is unknown."""
        try:
            writer = self._writer.read_text(encoding="utf-8", errors="replace")
        except OSError:
            return ""
        return f": {writer:.200}"

    def release(self) -> None:
        """Let other processes write to the folder."""
        with suppress(OSError):
            retry_while_in_use(self._writer.unlink, missing_ok=True)
        self._unlock()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.release()
