"""Obstacles: the reasons why a result gets no further runs."""

import os
from dataclasses import replace

from ...core.errors import InputError
from ...models.files import has_checksum
from ..designs.plan_context import FolderHistory
from ..folders.refusal import CannotContinueError
from ..plans.plan import Plan
from ..recording.code_changes import check_user_code_unchanged
from ..result import Result
from ..sharing.stored_design import restore_plan
from ..storage.manifest import get_stored_files, read_manifest_and_layout
from ..storage.revisions import has_other_revision

__all__ = ["ObstacleError", "require_unchanged_plan"]

_CHANGED_CODE = "your code or its data have changed since the sweep"


class ObstacleError(Exception):
    """No runs may be added. The message is a clause with the reason."""


def require_unchanged_plan(result: Result) -> Plan:
    """Return the plan of a sweep, or raise ObstacleError if further runs would cost money or not match its own."""
    _check_folder(result)
    try:
        plan = result._plan or restore_plan(result.folder, result.manifest, result._layout)
    except InputError as error:
        raise ObstacleError(str(error)) from None
    if plan.points.speakers:
        raise ObstacleError("new runs would call a language model or a person")

    plan = replace(plan, history=FolderHistory())  # a plan skips the check of a folder that it has opened
    try:
        check_user_code_unchanged(result.folder, plan)
    except CannotContinueError:
        raise ObstacleError(_CHANGED_CODE) from None
    if plan.read_values().edited:
        raise ObstacleError(_CHANGED_CODE)
    return plan


def _check_folder(result: Result) -> None:
    try:
        folder = result._require_folder(reads_runs=False)
    except InputError:
        raise ObstacleError("the results folder has been moved or replaced") from None

    manifest, layout = read_manifest_and_layout(folder)
    if has_other_revision(manifest):
        raise ObstacleError("the folder has runs of another revision")
    if layout.total != result._layout.total:
        raise ObstacleError("a later sweep has extended the folder; open it again")
    if not os.access(folder, os.W_OK):
        raise ObstacleError("the folder is not writable")

    stored = get_stored_files(folder, manifest)
    for path, checksum in stored.checksums.items():
        if not has_checksum(path, checksum):
            raise ObstacleError(f"{stored.names.get(path, path)} has changed since the sweep")
