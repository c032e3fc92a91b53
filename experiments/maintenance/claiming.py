"""Claiming: a sweep gets a folder only if it is empty, or has runs of the same sweep."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ...agents.language.answer_files import ANSWERS, AnswerFiles
from ...core.former_defaults import REVISION
from ..designs.parts import Part
from ..folders.file_names import MANIFEST, shard_files
from ..folders.identities import describe_identity_difference, difference, fixed
from ..folders.locking import LOCK_FILES
from ..folders.manifest_keys import Manifest
from ..folders.other_programs import is_left_over
from ..folders.refusal import ANOTHER_FOLDER, CannotContinueError
from ..plans.plan import Plan
from ..storage.manifest import FORMAT, get_stored_files, read_manifest_and_layout, without_manifest
from ..stored_code.stored_files import StoredFiles
from ..user_code.origins import with_current_code

__all__ = ["check_files", "claim_folder"]


def claim_folder(folder: Path, plan: Plan) -> Manifest:
    """Return the manifest for a sweep in a folder. The folder must be empty or contain runs of the same sweep.

    The manifest gets the checksums of the present code, which `code_changes.check_user_code_unchanged`
    must have accepted.
    """
    # The identity has the exact settings that determine the runs, and the description has the labels of the levels and
    # the columns. The detour through JSON gives both the form that they have when they are read from a manifest.
    identity = json.loads(json.dumps(plan.identity()))
    description = json.loads(json.dumps(plan.description(), default=str))
    files = plan.inputs.hash_files()  # the checksums of the user's files, by path
    if (folder / MANIFEST).exists():
        return _continue_manifest(folder, plan, identity, description, files)

    _check_folder_is_empty(folder)
    # a version that reads no revision still compares identities, and so adds no runs
    identity["revision"] = REVISION
    return {
        "format": FORMAT,
        "revision": REVISION,
        "identity": identity,
        "files": files,
        "plan": description,
        "sessions": [],
        "counts": {},
    }


def _check_folder_is_empty(folder: Path) -> None:
    """Refuse a folder without a manifest if it has files.

    Recorded answers do not count, nor do locks, temporary files and those such as .DS_Store.
    """
    if Part.in_folder(folder) or shard_files(folder):
        raise without_manifest(folder)
    names = [path.name for path in folder.iterdir() if not is_left_over(path.name)]
    foreign_names = [name for name in names if name not in LOCK_FILES and not name.endswith(".tmp")]
    if ANSWERS in foreign_names and any(AnswerFiles(folder).intact()):
        foreign_names.remove(ANSWERS)
    if foreign_names:
        raise CannotContinueError(
            f"{folder} contains {min(foreign_names)}, but no sweep", ANOTHER_FOLDER, folder
        )


def _continue_manifest(
    folder: Path, plan: Plan, identity: dict[str, Any], description: dict[str, Any], files: dict[str, str]
) -> Manifest:
    """Return a folder's manifest with the present paths, code and dtypes. Refuse the folder if it has another sweep."""
    manifest, _ = read_manifest_and_layout(folder)
    recorded_plan = manifest["plan"]
    stored = get_stored_files(folder, manifest)

    # Two differences must not count as changes. The plan of a moved folder names the folder's copies of the user's
    # files, so restore the original paths. git can convert line ends, so restore the checksums of such files.
    identity, description, files = stored.original_text([identity, description, files])
    identity = stored.with_recorded_checksums(identity)
    files = {path: stored.recorded_checksum(path, checksum) for path, checksum in files.items()}
    check_files(folder, stored, files)

    _check_former_defaults_are_typed(folder, manifest, plan)
    change = _describe_first_change(manifest, identity, description)
    if change:
        remedy = ANOTHER_FOLDER
        if _differs_only_in_traitors(manifest, identity, description) and not plan.design.side_by_side:
            remedy = f"list both the old and the new levels of traitors to add runs, or {ANOTHER_FOLDER}"
        raise CannotContinueError(
            f"{folder} contains another sweep: {change}", remedy, folder, has_other_folder=True
        )

    manifest["files"] = files
    recorded_plan["model"] = description["model"]  # the file of the model can have moved
    # "typed" and "ambiguous" describe the levels that cannot be rebuilt from their labels; see `describe_typed_levels`.
    # Only the user's own call can supply them, not a plan restored from a folder.
    if not plan.origin.is_restored:
        recorded_plan.update({"typed": description["typed"], "ambiguous": description["ambiguous"]})
    manifest["identity"]["code"] = with_current_code(manifest["identity"], identity)
    _update_columns(recorded_plan["columns"], description["columns"])
    return manifest


def _check_former_defaults_are_typed(folder: Path, manifest: Manifest, plan: Plan) -> None:
    """Refuse a sweep that would give a parameter another default than the stored runs had."""
    recorded = manifest["plan"]
    untyped_then = recorded["settings"]["shared"] if "settings" in recorded else {}
    for name, levels in recorded["factors"].items():
        if name in untyped_then and name not in plan.design.levels:
            reason = f"the default of {name} has changed since the first runs in {folder}"
            raise CannotContinueError(reason, f"add {name}={levels[0]!r} to continue them", folder)


def _describe_first_change(
    manifest: Manifest, identity: Mapping[str, Any], description: Mapping[str, Any]
) -> str:
    """Return how a sweep differs from the one in a manifest; empty if it does not.

    The comparisons are, in this order: the settings that cannot grow, such as the model and the seed; the names of the
    factors; the whole identity with the exact levels; and the labels of the levels.
    """
    recorded_factors = manifest["plan"]["factors"]
    # `difference` names a missing key of a mapping, so the names of the factors become keys without values
    recorded_names = dict.fromkeys(recorded_factors)
    present_names = dict.fromkeys(description["factors"])
    return (
        describe_identity_difference(fixed(manifest["identity"]), fixed(identity))
        or difference(recorded_names, present_names, "factors")
        or describe_identity_difference(manifest["identity"], identity)
        or difference(recorded_factors, description["factors"], "factors")
    )


def _differs_only_in_traitors(
    manifest: Manifest, identity: dict[str, Any], description: dict[str, Any]
) -> bool:
    """Return whether the levels of `traitors` are the only setting of a sweep that differs from the recorded one."""
    recorded, present = manifest["plan"]["factors"], description["factors"]
    if list(recorded) != list(present):
        return False
    if describe_identity_difference(fixed(manifest["identity"]), fixed(identity)):
        return False
    return [factor for factor in present if difference(recorded[factor], present[factor])] == ["traitors"]


def _update_columns(recorded: dict[str, Any], present: Mapping[str, Any]) -> None:
    """Give the recorded columns their present dtypes and meanings, and add the frames that the manifest lacks.

    Both arguments have the columns by frame. New columns of a recorded frame are added later, with the first new runs.
    """
    for frame, columns in present.items():
        if frame not in recorded:
            recorded[frame] = columns
            continue
        for name, column in columns.items():
            if name in recorded[frame]:
                recorded[frame][name] = column


def check_files(folder: Path, stored: StoredFiles, files: Mapping[str, str]) -> None:
    """Refuse a folder if a file of the user has changed. `files` has the present checksums, by path."""
    for path, checksum in sorted(files.items()):
        recorded_path = stored.find_recorded_path(path)
        # If only the line ends of the file have changed, this is the recorded checksum, and otherwise the present one.
        comparable_checksum = stored.recorded_checksum(path, checksum)
        if recorded_path in stored.checksums and comparable_checksum != stored.checksums[recorded_path]:
            copy = stored.copy(recorded_path)
            remedy = "restore the file" + (f" from {copy}" if copy.exists() else "")
            raise CannotContinueError(f"{path} has changed since the first runs in {folder}", remedy, folder)
