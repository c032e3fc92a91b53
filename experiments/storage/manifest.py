"""The manifest: a JSON file that describes the results in a folder and everything that determines them.

A folder contains the runs of one sweep of one model. The key `identity` has the model, factors, replicates, seed and
recorded details of the sweep, and identifies the code and versions of the first session. A session is a call that
writes to the folder. Later sessions can use other versions of accord and of packages. The manifest therefore lists the
versions and runs of each session.

The key `checksum` has the SHA-256 checksum of all other keys, and the folder has a copy of the manifest. accord can
therefore find and repair a damaged manifest.
"""

# The key `plan` describes the sweep for reading its results: the address of the model, the labels of the levels, and
# the columns of each frame. The runs themselves are in shards, which are groups of Parquet files.

import json
from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from hashlib import sha256
from logging import getLogger
from operator import index as require_integer
from pathlib import Path
from typing import Any

from ...core.columns import Column
from ...core.errors import InputError
from ...core.shell import format_shell_command
from ...core.whole_files import write_file_atomically
from ...models.agreement import AgreementModel
from ...models.networks.stored import has_node_attributes, search_in
from ..designs.design import Design
from ..designs.level_forms import has_doubtful_texts
from ..designs.parts import Needed, Part
from ..folders.file_names import MANIFEST, MANIFEST_COPY, shard_files
from ..folders.layout import Layout, read_design
from ..folders.locking import Lock
from ..folders.manifest_keys import Manifest
from ..folders.other_programs import protect
from ..folders.refusal import CannotContinueError
from ..folders.restored_levels import list_ambiguous_factors
from ..frames.columns import MODEL, RESULTS_FOLDER
from ..migration.manifests import migrate_manifest
from ..stored_code.stored_files import NO_FILES, StoredFiles
from ..user_code.file_paths import drop_absolute_defaults, with_absolute_paths, with_relative_paths
from ..user_code.loading import find_known_model, make_address_absolute, name_model_for_results, relative
from .rewriting import check_complete, complete, is_interrupted

__all__ = [
    "FORMAT",
    "MANIFEST",
    "NETWORKS",
    "copy_is_damaged",
    "files_in",
    "get_stored_files",
    "has_manifest",
    "has_means",
    "manifest_text",
    "migrate_and_build_layout",
    "peek_at_manifest",
    "read_manifest_and_layout",
    "recover_folder",
    "restore_manifest",
    "without_manifest",
    "write_manifest",
]

_LOG = getLogger(__name__)

NETWORKS = "networks"
"""The folder with the networks that were made in Python, in a folder of results."""
FORMAT = 1
"""The number of the format of manifests."""


def write_manifest(folder: Path, manifest: Manifest, draft: Path | None = None) -> None:
    """Replace the manifest. If this fails, the old manifest is unchanged.

    With a `draft`, the manifest is written to this folder, from which it is later moved.
    """
    plan = {**manifest["plan"], "model": relative(manifest["plan"]["model"], folder)}
    movable_manifest = with_relative_paths({**manifest, "plan": plan}, folder)
    movable_manifest["plan"] = drop_absolute_defaults(movable_manifest["plan"])
    content = manifest_text(movable_manifest).encode()
    destination = draft or folder
    write_file_atomically(destination / MANIFEST, lambda file: file.write(content))
    with suppress(OSError):  # the copy is needed only if the manifest is lost
        write_file_atomically(destination / MANIFEST_COPY, lambda file: file.write(content), synced=False)
    protect(folder)  # keeps git from converting line ends


def manifest_text(manifest: Manifest) -> str:
    """Return the text of a manifest, with its checksum."""
    # compute the checksum of the values as they will be read again, with texts in place of other objects
    plain = json.loads(json.dumps(manifest, default=str))
    return json.dumps({**plain, "checksum": _compute_checksum(plain)}, indent=1)


def _compute_checksum(manifest: Mapping[str, Any]) -> str:
    """Return the SHA-256 checksum of a manifest. Line breaks and blanks between its values do not matter."""
    content = {name: value for name, value in manifest.items() if name != "checksum"}
    return sha256(json.dumps(content).encode()).hexdigest()


def _try_parse_manifest(path: Path) -> dict[str, Any]:
    """Return the content of a manifest; empty if it is missing or cannot be read."""
    try:
        content = json.loads(path.read_bytes())
    except OSError, ValueError, RecursionError:
        return {}
    return content if isinstance(content, dict) else {}


def copy_is_damaged(folder: Path) -> bool:
    """Return whether the copy of the manifest is damaged. A folder need not have a copy."""
    copy = _try_parse_manifest(folder / MANIFEST_COPY)
    return (folder / MANIFEST_COPY).exists() and copy.get("checksum") != _compute_checksum(copy)


def _is_damaged(folder: Path) -> bool:
    """Return whether a folder has lost its manifest, or has a damaged one, and an intact copy can replace it."""
    path = folder / MANIFEST
    copy = folder / MANIFEST_COPY
    if not copy.exists() or copy_is_damaged(folder):
        return False
    manifest = _try_parse_manifest(path)
    if not manifest:
        return True
    if manifest.get("checksum") == _compute_checksum(manifest):
        return False
    # The manifest has changed. An edit by the user is no damage, and usually changes the length; a disk fault does not.
    return path.stat().st_size == copy.stat().st_size


def restore_manifest(folder: Path) -> None:
    """Replace a lost or damaged manifest by its copy. The caller has the lock of the folder."""
    if _is_damaged(folder):
        content = (folder / MANIFEST_COPY).read_bytes()
        write_file_atomically(folder / MANIFEST, lambda file: file.write(content))
        _LOG.warning("%s was lost or damaged; its copy has replaced it", folder / MANIFEST)


def recover_folder(folder: Path) -> None:
    """Complete an interrupted replacement of shards, and restore a lost or damaged manifest."""
    if is_interrupted(folder) or _is_damaged(folder):
        with Lock(folder):
            complete(folder)
            restore_manifest(folder)


@lru_cache(maxsize=64)  # one message is enough
def _report_edit(path: Path, _cache_key: str) -> None:
    """Warn of an edited manifest. The second argument is its checksum, so that a further edit gets a new warning."""
    _LOG.warning("%s is not as accord wrote it; if you did not edit it, restore it from a backup", path)


def has_manifest(folder: Path) -> bool:
    """Return whether accord has written a manifest to a folder, in any format. Other programs use this name too."""
    manifests = (_try_parse_manifest(folder / name) for name in (MANIFEST, MANIFEST_COPY))
    return any(manifest.keys() >= {"format", "identity", "plan"} for manifest in manifests)


def peek_at_manifest(folder: Path) -> dict[str, Any]:
    """Return a manifest as it is stored, or its copy if it is damaged; empty if accord cannot read either."""
    manifest = _try_parse_manifest(folder / (MANIFEST_COPY if _is_damaged(folder) else MANIFEST))
    return manifest if manifest.get("format") == FORMAT and manifest.keys() >= {"identity", "plan"} else {}


def without_manifest(folder: Path) -> InputError:
    """Return the error for a folder that has no manifest."""
    if _is_damaged(folder):
        return InputError(
            f"{folder} has lost its {MANIFEST}",
            f"restore it from its copy with {format_shell_command('accord', 'resume', folder)}",
        )
    if Part.in_folder(folder):
        remedy = f"combine them first: {format_shell_command('accord', 'merge', folder)}"
        return CannotContinueError(f"{folder} contains parts of a sweep", remedy, folder)
    if shard_files(folder):
        return CannotContinueError(
            f"{folder} has runs, but has lost its {MANIFEST}, which describes them",
            "restore this file from a backup, or read the runs with pandas.read_parquet",
            folder,
        )
    return InputError(
        f"{folder} holds no results, because it has no {MANIFEST}", "give the folder of a sweep"
    )


def read_manifest_and_layout(folder: Path) -> tuple[Manifest, Layout]:
    """Return a folder's manifest and the layout of its frames.

    Raises InputError if the folder does not contain the results of a sweep.
    """
    path = folder / MANIFEST
    check_complete(folder)
    search_in(folder.absolute() / NETWORKS)  # from now on, stored networks are looked up in this folder first
    try:
        manifest = with_absolute_paths(_read_checked_manifest(folder), folder)
        plan = manifest["plan"]
        format_number = manifest["format"]
        if format_number == FORMAT:
            plan["model"] = make_address_absolute(str(plan["model"]), folder)
            plan["model_name"] = name_model_for_results(plan["model"], plan.get("model_name"))
            return migrate_and_build_layout(folder, manifest, find_known_model(plan["model"]))
    except FileNotFoundError:
        missing_error = without_manifest(folder)
        if path.exists():  # another process has just written it
            return read_manifest_and_layout(folder)
        raise missing_error from None
    except (OSError, ValueError, LookupError, TypeError, AttributeError, RecursionError) as error:
        reason = f"{path} cannot be read ({type(error).__name__}: {error})"
        if _is_damaged(folder):
            resume = format_shell_command("accord", "resume", folder)
            raise InputError(f"{reason}", f"restore it from its copy with {resume}") from error
        # An error with a folder allows the advice to start this folder afresh. A fault of the disk or the network can
        # be temporary, so its error gets no folder.
        refused_folder = None if isinstance(error, OSError) else folder
        raise CannotContinueError(reason, "check that a sweep wrote this file", refused_folder) from error
    raise CannotContinueError(
        f"{path} has format {format_number}, and this version of accord reads format {FORMAT}",
        "use the version that wrote it",
        folder,
    )


def _read_checked_manifest(folder: Path) -> Any:
    """Return the stored manifest without its checksum. Raise ValueError if it is damaged, and warn if it is edited."""
    path = folder / MANIFEST
    manifest = json.loads(path.read_text(encoding="utf-8"))
    checksum = manifest.pop("checksum", None)
    if checksum is not None and checksum != _compute_checksum(manifest):
        if _is_damaged(folder):
            raise ValueError("damaged")
        _report_edit(path, _compute_checksum(manifest))
    return manifest


def migrate_and_build_layout(
    folder: Path, manifest: Manifest, model: type[AgreementModel] | None
) -> tuple[Manifest, Layout]:
    """Return a manifest that states the former defaults of its model, and its layout.

    A user's model can be loaded after its folder was read. The caller then calls this function again.
    """
    migrate_manifest(manifest, model, get_stored_files(folder, manifest))
    return manifest, _build_layout(folder, manifest)


def _build_layout(folder: Path, manifest: Manifest) -> Layout:
    """Return the layout that a manifest describes. The caller reports the errors that an invalid one causes."""
    plan = manifest["plan"]
    columns = {
        frame: {name: Column(*fields) for name, fields in frame_columns.items()}
        for frame, frame_columns in plan["columns"].items()
    }
    design = read_design(plan)
    levels = design.levels
    replicates = require_integer(plan["replicates"])
    seed = require_integer(plan["seed"])
    if replicates < 1 or not all(levels.values()) or not set(levels).issubset(columns["runs"]):
        raise ValueError("the number of replicates, the levels of a factor or its column is missing")

    # not every manifest declares the column `model`
    columns["runs"] = {"run": columns["runs"]["run"], "model": MODEL, **columns["runs"]}
    if _do_rows_need_folder(folder, manifest, design):
        columns["runs"].setdefault("results_folder", RESULTS_FOLDER)

    # A folder can hold only some runs of its sweep: a `Part`, such as 3 of 40, or the replicates that each point
    # has `Needed`. None stands for all runs.
    part: Part | Needed | None = Part.of(manifest["part"]) if manifest.get("part") else None
    if manifest.get("needed"):
        part = Needed(tuple(map(require_integer, manifest["needed"])))
    listed_seeds = tuple(map(require_integer, plan.get("listed_seeds", ())))
    if len(listed_seeds) not in (0, replicates):
        raise ValueError("the number of seeds differs from that of the replicates")
    return Layout(
        design, replicates, seed, columns, plan["model"], part, plan["model_name"], listed_seeds=listed_seeds
    )


def _do_rows_need_folder(folder: Path, manifest: Manifest, design: Design) -> bool:
    """Return whether the cells of a run's row are not enough to rebuild it, so that the row must name its folder.

    This is so if the runs read files of the user, or if the text in a cell does not determine its level. For example,
    the label of a graph identifies its links, but not the attributes of its nodes.
    """
    files = get_stored_files(folder, manifest)
    return bool(
        files.checksums
        or files.name_other_paths(design)  # reports shorten these paths
        or has_doubtful_texts(manifest["identity"]["factors"])
        or "former_settings" in manifest["plan"]
        or list_ambiguous_factors(manifest)
        or has_node_attributes(folder.absolute() / NETWORKS)
    )


def has_means(manifest: Manifest) -> bool:
    """Return whether all runs have the means of their agents' reporters. Those of revision 0 can lack them."""
    return bool(manifest.get("revision", 0)) or "agent-means" in manifest.get("corrections", ())


def get_stored_files(folder: Path, manifest: Manifest) -> StoredFiles:
    """Return the user's files that the runs in a folder read."""
    # without the key `files`, the identity has the checksums
    return StoredFiles.of(folder.absolute(), manifest["identity"]["factors"], manifest.get("files"))


@lru_cache(maxsize=16)
def _read_stored_files(folder: str, _modified_at: int) -> StoredFiles:
    """Return the user's files. The second argument makes the cache read a changed manifest again."""
    manifest, _ = read_manifest_and_layout(Path(folder))
    return get_stored_files(Path(folder), manifest)


def files_in(folder: str) -> StoredFiles:
    """Return the user's files that the runs in a folder read. If the folder is missing, the result names no files."""
    try:
        return _read_stored_files(folder, (Path(folder) / MANIFEST).stat().st_mtime_ns)
    except OSError:
        return NO_FILES
