"""Links in results folders.

A folder of unknown origin can contain links, which lead to any file or folder of this machine. If accord wrote a report
through such a link, it would replace this file. Every function that writes to a results folder, or packs it, therefore
first checks that it contains no links. The results folder itself can be a link, for example to another disk.
"""

from collections.abc import Iterator
from pathlib import Path

from ...core.errors import InputError
from .file_names import MANIFEST
from .other_programs import paths_in
from .questions import QUESTION

__all__ = ["check_destination", "links", "refuse_symbolic_links"]


def links(folder: Path) -> Iterator[Path]:
    """Yield all links in a folder and its subfolders, except those in the data of git, where accord writes nothing."""
    return (path for path in paths_in(folder) if path.is_symlink())


def refuse_symbolic_links(folder: Path) -> None:
    """Raise InputError if a results folder contains a link."""
    _refuse_link(next(links(folder), None))


def check_destination(path: Path) -> None:
    """Raise InputError if a results folder has a link on the way to a new file or folder, or inside this folder."""
    path = path.absolute()
    upwards = [path, *path.parents]
    for depth, folder in enumerate(upwards):
        if _has_results(folder):
            inside_results = upwards[:depth]  # the results folder itself may be a link
            _refuse_link(next(filter(Path.is_symlink, inside_results), None))
            refuse_symbolic_links(path)
            return


def _has_results(folder: Path) -> bool:
    return (folder / MANIFEST).is_file() or (folder / QUESTION).is_file()


def _refuse_link(link: Path | None) -> None:
    if link is not None:
        raise InputError(
            f"{link} is a link, and accord does not follow links in a results folder, because they can lead to any "
            "file",
            "delete it, or replace it by a copy of the file or folder",
        )
