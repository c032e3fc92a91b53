"""Overwriting: rename a results folder, and start afresh. Nothing is deleted.

The new name is beside the old one, so the relative paths in the manifest still lead to the user's files. Reports,
figures and recorded answers move with the runs that they belong to. The new folder gets copies of the answers, because
the user would otherwise pay for them again.
"""

import os
import sys
from collections.abc import Callable, Iterable
from itertools import count
from logging import getLogger
from pathlib import Path
from shutil import rmtree
from types import ModuleType

from ...core.errors import InputError
from ...core.files_in_use import FileInUseError, retry_while_in_use
from ..designs.parts import Part
from ..folders.file_names import MANIFEST, MANIFEST_COPY, shard_files
from ..folders.locking import Lock
from ..folders.opened_files import OpenedFiles
from ..folders.other_programs import ATTRIBUTES, paths_in
from ..folders.questions import QUESTION, list_all_sweeps, sweeps_in
from ..folders.refusal import ANOTHER_FOLDER, CannotContinueError
from ..maintenance.answers import copy_answers
from ..maintenance.contents import besides_results
from ..plans.dry import is_dry
from ..storage.manifest import has_manifest

__all__ = ["continue_or_restart_folder", "has_results", "refuse_earlier_results"]

_LOG = getLogger(__name__)
_OPTION = "use overwrite=True (--overwrite) to rename the old folder and start afresh"


def has_results(folder: Path) -> bool:
    """Return whether a sweep, its parts or a search have begun in a folder. Recorded answers alone do not count."""
    has_description = any((folder / name).exists() for name in (MANIFEST, MANIFEST_COPY, QUESTION))
    has_parts = any(map(has_results, Part.in_folder(folder).values()))
    return (
        has_description
        or has_parts
        or bool(list_all_sweeps(folder) or (folder.is_dir() and shard_files(folder)))
    )


def refuse_earlier_results(folder: Path) -> None:
    """Make `continue_or_restart_folder` start afresh. Call this with `overwrite`, after the input has been checked."""
    if has_results(folder):
        raise CannotContinueError(f"{folder} has earlier results", ANOTHER_FOLDER, folder)


def continue_or_restart_folder[Found](
    attempt: Callable[[], Found],
    folder: Path,
    overwrite: bool,
    inputs: Callable[[], Iterable[str]] = tuple,
    *,
    is_search: bool = False,
) -> Found:
    """Return the result of `attempt`, which writes to a folder, and handle its `CannotContinueError`.

    With `overwrite`, the folder is renamed, and the attempt is repeated. Without it, the error names this option,
    provided that the option would help. `inputs` returns the paths of the user's files that the attempt reads.
    """
    try:
        return attempt()
    except CannotContinueError as error:
        if error.path is None or not error.path.is_relative_to(folder) or (overwrite and is_dry()):
            raise
        obstacle = _obstacle(folder, inputs())
        if obstacle or not overwrite:
            raise error.but(fix=_complete_fix(error, obstacle, overwrite)) from error.__cause__
        reason = error.sentence

    old = _move_folder_aside(folder)
    copies: set[Path] = set()
    try:
        copy_answers(old, folder, is_search=is_search)
        copies = set(folder.rglob("*"))
        ending = " with a copy of the recorded answers, so only new requests are sent" if copies else ""
        _LOG.warning(
            "%s; accord has renamed the folder to %s, and starts afresh%s",
            *(reason, old, ending),
            extra={"stderr": True},
        )
        return attempt()
    except InputError, OSError:
        if copies and copies == set(folder.rglob("*")):
            rmtree(folder)  # it has only copies
        if not os.path.lexists(folder):  # for example, the server of a language model does not answer
            retry_while_in_use(old.rename, folder)
            _LOG.warning("no run has started, so %s is again called %s", old, folder, extra={"stderr": True})
        raise


def _complete_fix(error: CannotContinueError, obstacle: str, overwrite: bool) -> str:
    """Return what the user can do. Without an obstacle, this includes the option `overwrite`."""
    if not obstacle:
        return f"{error.basic_fix}, or {_OPTION}"
    fix = error.basic_fix if error.has_other_folder else f"{error.basic_fix}, or {ANOTHER_FOLDER}"
    if overwrite:
        return f"accord does not rename the folder, because {obstacle}; {fix}"
    return fix


def _obstacle(folder: Path, inputs: Iterable[str]) -> str:
    """Return why a folder must keep its name; empty if it can be renamed."""
    place = folder.resolve()
    if not _has_only_results(folder):
        return "it is not a results folder, or has other files too"
    if Path.cwd().is_relative_to(place):
        return "it is or contains the working directory"
    if folder.is_symlink() or folder.name == "..":
        return f"this path is only a link to {place}"
    modules = [module for module in list(sys.modules.values()) if type(module) is ModuleType]
    files = [
        *inputs,
        *OpenedFiles(folder).list_inputs(),
        *(vars(module).get("__file__") for module in modules),
    ]
    used = _find_file_inside(place, [file for file in files if isinstance(file, str)])
    return f"it contains {used}, which is in use" if used else ""


def _find_file_inside(place: Path, files: Iterable[str]) -> str:
    """Return the first file that lies in a resolved folder; empty if none does."""
    # thousands of modules share a few hundred folders, so each folder is resolved only once
    is_inside: dict[str, bool] = {}
    for file in files:
        path = os.path.expanduser(file)  # noqa: PTH111
        owner = path if os.path.islink(path) else os.path.dirname(path)  # noqa: PTH114, PTH120
        if owner not in is_inside:
            is_inside[owner] = Path(owner).resolve().is_relative_to(place)
        if is_inside[owner]:
            return file
    return ""


def _has_only_results(folder: Path) -> bool:
    """Return whether a folder belongs to accord.

    A sweep begins only in an empty folder, so its manifest is proof. A search or a part can begin in any folder, and
    anyone can copy a file of runs. Such folders must therefore have no other files.
    """
    if has_manifest(folder):
        return True
    inner = [*(folder / name for name in sweeps_in(folder)), *Part.in_folder(folder).values()]
    is_search = (folder / QUESTION).exists() and (folder / ATTRIBUTES).exists()
    has_runs = shard_files(folder) or any(has_manifest(sweep) or shard_files(sweep) for sweep in inner)
    # the subfolder `files` has the copies of the user's code
    others = [name for name in besides_results(folder) if "files" not in Path(name).parts[:-1]]
    return bool(is_search or has_runs) and not others


def _move_folder_aside(folder: Path) -> Path:
    """Give a folder a free name, and return it. Raise InputError if another process writes to the folder."""
    for path in paths_in(folder):
        if path.name == ".writer":  # the sweeps of a search and the parts of a sweep have their own locks
            Lock(path.parent).release()  # Windows cannot rename a folder with an open file
    names = (folder.with_name(f"{folder.name}.old-{number}") for number in count(1))
    old = next(name for name in names if not os.path.lexists(name))
    try:
        return retry_while_in_use(folder.rename, old)
    except FileInUseError as error:
        raise InputError(str(error)) from None
    except OSError as error:
        raise InputError(f"{folder} cannot be renamed ({error.strerror}); {ANOTHER_FOLDER}") from None
