"""Claiming: a sweep gets a folder only if it is empty, or has runs of the same sweep."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ..designs.parts import Part
from ..designs.plan import Plan
from ..user_code.origins import with_current_code
from ..user_code.stored_files import StoredFiles
from .file_names import MANIFEST, shard_files
from .identities import describe_identity_difference, difference, fixed
from .locking import LOCK_FILES
from .manifest import FORMAT, get_stored_files, read_manifest_and_layout, without_manifest
from .other_programs import is_left_over
from .refusal import ANOTHER_FOLDER, CannotContinueError

__all__ = ["check_files", "claim_folder", "with_recorded_meanings"]


def claim_folder(folder: Path, plan: Plan) -> dict[str, Any]:
    """Return the manifest for a sweep in a folder. The folder must be empty or contain runs of the same sweep.

    The manifest gets the checksums of the present code, which `code_changes.check_user_code_unchanged`
    must have accepted.
    """
    identity = json.loads(json.dumps(plan.identity()))
    description = json.loads(json.dumps(plan.description(), default=str))
    files = plan.inputs.hash_files()
    if (folder / MANIFEST).exists():
        manifest, _ = read_manifest_and_layout(folder)
        recorded = manifest["plan"]
        stored = get_stored_files(folder, manifest)
        # the plan of a moved folder reads the copies
        identity, description, files = stored.original_text([identity, description, files])
        identity = stored.with_recorded_checksums(identity)
        files = {path: stored.recorded_checksum(path, checksum) for path, checksum in files.items()}
        check_files(folder, stored, files)

        before, after = (dict.fromkeys(sweep["factors"]) for sweep in (recorded, description))
        change = (
            describe_identity_difference(*map(fixed, (manifest["identity"], identity)))
            or difference(before, after, "factors")
            or describe_identity_difference(manifest["identity"], identity)
            or difference(recorded["factors"], description["factors"], "factors")
        )
        if change:
            raise CannotContinueError(f"{folder} contains another sweep: {change}", ANOTHER_FOLDER, folder)

        manifest["files"] = files
        recorded["model"] = description["model"]  # the file of the model can have moved
        if not plan.origin.is_restored:  # only the user's own call can complete an earlier manifest
            recorded.update(typed=description["typed"], ambiguous=description["ambiguous"])
        manifest["identity"]["code"] = with_current_code(manifest["identity"], identity)
        # another version of accord may have more frames; further columns come with the first new runs
        for frame, columns in with_recorded_meanings(description["columns"], recorded["columns"]).items():
            known = recorded["columns"].setdefault(frame, columns)
            known.update({name: column for name, column in columns.items() if name in known})
        return manifest

    if Part.in_folder(folder) or shard_files(folder):
        raise without_manifest(folder)
    names = [path.name for path in folder.iterdir() if not is_left_over(path.name)]
    strangers = [name for name in {*names}.difference(LOCK_FILES) if not name.endswith(".tmp")]
    if strangers:
        raise CannotContinueError(f"{folder} contains {min(strangers)}, but no sweep", ANOTHER_FOLDER, folder)
    return {
        "format": FORMAT,
        "identity": identity,
        "files": files,
        "plan": description,
        "sessions": [],
        "counts": {},
    }


def check_files(folder: Path, stored: StoredFiles, files: Mapping[str, str]) -> None:
    """Refuse a folder if a file of the user has changed. `files` has the present checksums, by path."""
    for path, checksum in sorted(files.items()):
        recorded = stored.find_recorded_path(path)
        if stored.recorded_checksum(path, checksum) != stored.checksums.get(recorded, checksum):
            copy = stored.copy(recorded)
            remedy = "restore the file" + (f" from {copy}" if copy.exists() else "")
            raise CannotContinueError(f"{path} has changed since the first runs in {folder}", remedy, folder)


def with_recorded_meanings(columns: Mapping[str, Any], recorded: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns of each frame, with the units and meanings that a manifest has recorded for them."""
    frames: dict[str, Any] = {}
    for frame, named in columns.items():
        frames[frame] = {}
        for name, column in named.items():
            earlier = recorded.get(frame, {}).get(name, column)
            frames[frame][name] = [column[0], *earlier[1:]]  # only the dtype is that of the present version
    return frames
