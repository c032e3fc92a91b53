"""Writing files so that an interruption never leaves half of one."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from ...core.files_in_use import retry_while_in_use
from ...core.whole_files import replace_file

__all__ = ["store_copy", "write_file_atomically"]


def write_file_atomically(path: Path, write: Callable[[Any], object], *, synced: bool = True) -> None:
    """Replace a file of a results folder with `replace_file`. A draft that a killed process left is removed."""
    draft = path.with_name(f"{path.name}.tmp")
    retry_while_in_use(draft.unlink, missing_ok=True)  # in a folder of unknown origin, it can be a link
    replace_file(path, write, draft=draft, synced=synced)


def store_copy(path: Path, content: bytes) -> None:
    """Write the copy of an input, such as a user's file or a network, and create its folder if necessary."""
    path.parent.mkdir(parents=True, exist_ok=True)
    write_file_atomically(path, lambda file: file.write(content))
