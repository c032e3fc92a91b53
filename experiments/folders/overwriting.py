"""Overwriting: rename a results folder that cannot be continued, and start afresh. Nothing is deleted.

The new name is beside the old one, so the relative paths in the manifest still lead to the user's files. Reports,
figures and recorded answers move with the runs that they belong to. A folder of another revision also passes
copies of its answers on, because the same sweep would otherwise pay for them again.
"""

import os
import re
import sys
from collections.abc import Callable, Iterable
from itertools import count
from logging import getLogger
from pathlib import Path
from shutil import rmtree
from types import ModuleType
from typing import TypeVar

from ...agents.language.answer_files import ANSWERS, AnswerFiles
from ...core.errors import InputError
from ...core.files_in_use import FileInUseError, retry_while_in_use
from ..designs.parts import Part
from ..executors.dry import is_dry
from ..maintenance.contents import besides_results
from .file_names import shard_files
from .locking import Lock
from .manifest import has_manifest
from .other_programs import ATTRIBUTES, paths_in
from .questions import QUESTION, sweeps_in
from .refusal import ANOTHER_FOLDER, CannotContinueError
from .revisions import OtherRevisionError

__all__ = ["continue_or_restart_folder"]

_LOG = getLogger(__name__)
_OPTION = "use overwrite=True (--overwrite) to rename the old folder and start afresh"
# Searches of revision 0 add these words to the names of some sweeps.
_STAGE_SUFFIX = re.compile(r"-(decided|ties|deadlocks)")

Found = TypeVar("Found")


def continue_or_restart_folder(
    attempt: Callable[[], Found], folder: Path, overwrite: bool, inputs: Callable[[], Iterable[str]] = tuple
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
            error.args = InputError(_refusal(error, obstacle, overwrite)).args
            raise
        reason = error.reason
        sweeps_to_reuse = error.sweeps if isinstance(error, OtherRevisionError) else ()

    old = _move_folder_aside(folder)
    copies: set[Path] = set()
    try:
        _copy_answers(old, folder, sweeps_to_reuse)
        copies = set(folder.rglob("*"))
        _LOG.warning(
            "%s; accord has renamed the folder to %s, and starts afresh%s",
            *(reason, old, _describe_answers(old, are_copied=bool(copies))),
            extra={"stderr": True},
        )
        return attempt()
    except (InputError, OSError):
        if copies and copies == set(folder.rglob("*")):
            rmtree(folder)  # it has only copies
        if not os.path.lexists(folder):  # for example, the server of a language model does not answer
            retry_while_in_use(old.rename, folder)
            _LOG.warning("no run has started, so %s is again called %s", old, folder, extra={"stderr": True})
        raise


def _copy_answers(old: Path, new: Path, sweeps: Iterable[str]) -> None:
    """Copy the recorded answers of these sweeps to the places where their successors in a new folder will look."""
    parts = Part.in_folder(old).values()
    for name in sweeps:
        answers = AnswerFiles(old / name)
        if any(answers.intact()):
            successor = new if old / name in parts else new / _STAGE_SUFFIX.sub("", name)
            AnswerFiles(successor).pack([answers])


def _describe_answers(old: Path, *, are_copied: bool) -> str:
    """Return the end of the note on a renamed folder; empty if it has no recorded answers."""
    if are_copied:
        return " with a copy of the recorded answers, so only new requests are sent"
    if any(path.is_dir() for path in old.rglob(ANSWERS)):
        return "; the recorded answers stay there, so models are asked again"
    return ""


def _refusal(error: CannotContinueError, obstacle: str, overwrite: bool) -> str:
    """Return one sentence that says what has changed, and what the user can do."""
    if not obstacle:
        return f"{error.reason}; {error.remedy}, or {_OPTION}"
    remedy = error.remedy if "another folder" in error.remedy else f"{error.remedy}, or {ANOTHER_FOLDER}"
    if overwrite:
        return f"{error.reason}; accord does not rename the folder, because {obstacle}; {remedy}"
    return f"{error.reason}; {remedy}"


def _obstacle(folder: Path, inputs: Iterable[str]) -> str:
    """Return why a folder must keep its name; empty if it can be renamed."""
    place = folder.resolve()
    if not _has_only_results(folder):
        return "it is not a results folder, or has other files too"
    if Path.cwd().is_relative_to(place):
        return "it is or contains the working directory"
    if folder.is_symlink() or folder.name == "..":
        return f"this path is only a link to {place}"
    if folder in Part.in_folder(folder.parent).values():
        return f"the other parts in {folder.parent} would not fit the new one"
    modules = [module for module in list(sys.modules.values()) if type(module) is ModuleType]
    files = [*inputs, *(vars(module).get("__file__") for module in modules)]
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
