"""Writing a file so that an interruption never leaves half of it."""

import os
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from secrets import token_hex
from typing import Any

from .files_in_use import retry_while_in_use

__all__ = ["replace_file", "store_copy", "write_file_atomically"]


def replace_file(
    path: Path, write: Callable[[Any], object], *, draft: Path | None = None, synced: bool = True
) -> None:
    """Replace a file in one step. At any time, the path has the complete old file or the complete new file.

    After a power cut, this holds only if the content is `synced`, which takes some milliseconds. The content is first
    written to `draft`. By default, this has a random name, so that it is no file of the user.
    """
    draft = draft or path.with_name(f".accord-{token_hex(8)}.tmp")
    try:
        with draft.open("wb") as file:
            write(file)
            file.flush()
            if synced:
                os.fsync(file.fileno())
        retry_while_in_use(draft.replace, path)
    except BaseException:
        with suppress(OSError):
            draft.unlink()
        raise


def write_file_atomically(path: Path, write: Callable[[Any], object], *, synced: bool = True) -> None:
    """Replace a file of a results folder with `replace_file`. A draft that a killed process left is removed."""
    draft = path.with_name(f"{path.name}.tmp")
    retry_while_in_use(draft.unlink, missing_ok=True)  # in a folder of unknown origin, it can be a link
    replace_file(path, write, draft=draft, synced=synced)


def store_copy(path: Path, content: bytes) -> None:
    """Write the copy of an input, such as a user's file or a network, and create its folder if necessary."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_file_atomically(path, lambda file: file.write(content))
