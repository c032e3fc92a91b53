"""Obstacles: the reasons why a result gets no further runs."""

from dataclasses import replace

from ...core.errors import InputError
from ..designs.labelled_levels import replace_values
from ..designs.plan_context import FolderHistory, Origin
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
    """Return the plan of a sweep, in which the folder's copies replace the files that have changed or moved.

    Raises ObstacleError if further runs would cost money, or not match those of the sweep.
    """
    _check_folder(result)
    try:
        plan = _read_plan(result)
    except InputError as error:
        raise ObstacleError(str(error)) from None
    if plan.points.speakers:
        raise ObstacleError("new runs would call a language model or a person")

    plan = replace(plan, history=FolderHistory())  # a plan skips the check of a folder that it has opened
    try:
        check_user_code_unchanged(result.folder, plan)
    except CannotContinueError as error:
        raise ObstacleError(error.sentence) from None
    if plan.read_values().edited:
        raise ObstacleError(_CHANGED_CODE)
    return plan


def _read_plan(result: Result) -> Plan:
    files = get_stored_files(result.folder, result.manifest)
    # this refuses a changed file that has no copy
    has_changed_files = any(files.replace_changed_files_by_copies(path) != path for path in files.checksums)
    plan = result._plan
    if plan is None:
        return restore_plan(result.folder, result.manifest, result._layout)
    if not has_changed_files:
        return plan

    levels = {
        factor: replace_values(values, map(files.replace_changed_files_by_copies, values))
        for factor, values in plan.design.levels.items()
    }
    design = replace(plan.design, levels=levels)
    rebuilt = Plan.of(plan.model, design, plan.replicates, plan.seed, plan.record)
    return replace(rebuilt, part=plan.part, listed_seeds=plan.listed_seeds, origin=Origin(is_restored=True))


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
