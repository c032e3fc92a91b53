"""Continuing: find out what a sweep would do with an existing folder, without changing the folder."""

import warnings
from collections.abc import Collection
from dataclasses import replace
from pathlib import Path

import numpy as np

from ...agents.language.answer_files import AnswerFiles
from ...core.errors import InputError
from ..designs.parts import Part
from ..folders.file_names import MANIFEST
from ..folders.refusal import CannotContinueError
from ..maintenance.answers import list_answer_folders
from ..maintenance.claiming import claim_folder
from ..maintenance.growing import locate_points_in_larger_plan
from ..maintenance.retyped_levels import check_levels_mean_the_same
from ..plans.plan import Plan
from ..recording.code_changes import check_user_code_unchanged
from ..recording.overwriting import has_results
from ..storage.manifest import read_manifest_and_layout
from ..storage.revisions import OtherRevisionError, refuse_other_revision
from .answers import (
    find_shared_answer_folder,
    preview_missing_requests,
)
from .rehearsal import preview_requests

__all__ = [
    "check_folder_can_be_continued",
    "describe_continuation",
    "describe_fresh_start",
    "refuse_parts_of_other_revision",
    "refuse_sweep_of_other_revision",
]


def refuse_sweep_of_other_revision(folder: Path) -> None:
    """Raise OtherRevisionError if a folder, or a part in it, has runs of another revision."""
    refuse_other_revision(folder, [".", *(part.name for part in Part.in_folder(folder).values())])


def refuse_parts_of_other_revision(whole: Path) -> None:
    """Refuse a part beside those of another revision, with which it could not be merged."""
    try:
        refuse_sweep_of_other_revision(whole)
    except OtherRevisionError as error:
        raise InputError(
            f"{error}, or compute all parts again, in another folder or with overwrite=True (--overwrite)"
        ) from None


def describe_fresh_start(folder: Path, plan: Plan) -> str:
    """Return the text of a dry run with `overwrite`."""
    if not has_results(folder):
        return preview_missing_requests(plan, folder)
    places = [*list_answer_folders(folder), find_shared_answer_folder(folder, plan)]
    records = [AnswerFiles(place) for place in places if place]
    preview = preview_requests(plan, np.flatnonzero(plan.layout.wanted).tolist(), records)
    return f"The sweep would start afresh, and keep only the recorded answers in {folder}.\n{preview}"


def describe_continuation(folder: Path, plan: Plan, retry: Collection[str], time_limit: float | None) -> str:
    """Return the text of a dry run without `overwrite`, or raise the refusal that the sweep would raise."""
    try:
        check_folder_can_be_continued(folder, plan, retry, time_limit)
    except CannotContinueError:
        raise
    except InputError:  # the sweep would first repair the folder
        pass
    return preview_missing_requests(plan, folder)


def check_folder_can_be_continued(
    folder: Path, plan: Plan, retry: Collection[str], time_limit: float | None
) -> None:
    """Raise the CannotContinueError that the store would raise, but do not change the folder."""
    if not (folder / MANIFEST).exists():
        return
    if plan.until is not None:
        plan = replace(plan, replicates=max(plan.replicates, read_manifest_and_layout(folder)[1].replicates))
    with warnings.catch_warnings(action="ignore"):  # the store gives these warnings
        check_levels_mean_the_same(folder, plan)
    check_user_code_unchanged(folder, plan, retry, time_limit)
    if locate_points_in_larger_plan(folder, plan) is None:
        claim_folder(folder, plan)
