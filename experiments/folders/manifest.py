"""The manifest: a JSON file that describes the results in a folder and everything that determines them.

A folder contains the runs of one sweep of one model. The key `identity` has the model, factors, replicates, seed and
recorded details of the sweep, and identifies the code and versions of the first session. A session is a call that
writes to the folder. Later sessions can use other versions of accord and of packages. The manifest therefore lists the
versions and runs of each session.

The key `checksum` has the SHA-256 checksum of all other keys, and the folder has a copy of the manifest. accord can
therefore find and repair a damaged manifest.
"""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from functools import lru_cache
from hashlib import sha256
from logging import getLogger
from operator import index
from pathlib import Path
from typing import Any

from ...core.catalogue import is_changed
from ...core.errors import InputError
from ...core.shell import command
from ...models.networks.stored import search_in
from ...models.records import Column
from ..designs.design import Design
from ..designs.levels import has_doubtful_texts, label, without_addresses
from ..designs.parts import Needed, Part
from ..designs.plan import Plan
from ..frames.columns import MODEL, RESULTS_FOLDER
from ..maintenance.rewriting import check_complete, complete, is_interrupted
from ..user_code.loading import located, relative, result_name
from ..user_code.model_source import ModelSource, copies
from ..user_code.origins import (
    CODE,
    INCOMPLETE,
    LEVEL,
    VALUE,
    changed,
    changed_levels,
    code_of_levels,
    has_values,
    model_sources,
)
from ..user_code.own_parts import origins
from ..user_code.stored_files import NO_FILES, StoredFiles, with_absolute_paths, with_relative_paths
from ..user_code.value_changes import warn_of_unchecked
from .file_names import MANIFEST, MANIFEST_COPY, shard_files
from .layout import Layout
from .locking import LOCK_FILES, Lock
from .other_programs import is_left_over, protect
from .refusal import ANOTHER_FOLDER, CannotContinueError
from .writing import atomically

__all__ = [
    "MANIFEST",
    "NETWORKS",
    "add_code_of_levels",
    "another_run",
    "check_code_of_levels",
    "check_files",
    "claimed",
    "common",
    "copy_is_damaged",
    "difference",
    "files_in",
    "files_of",
    "first_defaults",
    "fixed",
    "has_manifest",
    "level_text",
    "manifest_text",
    "read_manifest",
    "recover",
    "restore_manifest",
    "with_former_defaults",
    "with_recorded_meanings",
    "write_manifest",
]

_LOG = getLogger(__name__)

NETWORKS = "networks"
"""The folder with the networks that were made in Python, in a folder of results."""
_FORMAT = 1
_LONG = 120  # a message shows an old and a new value only if they have at most this many characters together
_ARCS_ARE_EDGES = ("undirected", "either")  # how versions without this parameter read the file of a network
_FORMER_DEFAULTS = {"trade": {"low": 0.0, "high": 100.0}, "chatterjee-samuelson": {"k": 0.5}}  # now None


def write_manifest(folder: Path, manifest: Mapping[str, Any], draft: Path | None = None) -> None:
    """Replace the manifest. If this fails, the old manifest is unchanged.

    With a `draft`, the manifest is written to this folder, from which it is later moved.
    """
    plan = {**manifest["plan"], "model": relative(manifest["plan"]["model"], folder)}
    content = manifest_text(with_relative_paths({**manifest, "plan": plan}, folder)).encode()
    atomically((draft or folder) / MANIFEST, lambda file: file.write(content))
    with suppress(OSError):  # the copy is needed only if the manifest is lost
        atomically((draft or folder) / MANIFEST_COPY, lambda file: file.write(content), synced=False)
    protect(folder)


def manifest_text(manifest: Mapping[str, Any]) -> str:
    """Return the text of a manifest, with its checksum."""
    plain = json.loads(json.dumps(manifest, default=str))
    return json.dumps({**plain, "checksum": _checksum(plain)}, indent=1)


def _checksum(manifest: Mapping[str, Any]) -> str:
    """Return the SHA-256 checksum of a manifest. Line breaks and blanks between its values do not matter."""
    others = {name: each for name, each in manifest.items() if name != "checksum"}
    return sha256(json.dumps(others).encode()).hexdigest()


def _parsed(path: Path) -> dict[str, Any]:
    """Return the content of a manifest; empty if it is missing or cannot be read."""
    try:
        content = json.loads(path.read_bytes())
    except (OSError, ValueError, RecursionError):
        return {}
    return content if isinstance(content, dict) else {}


def copy_is_damaged(folder: Path) -> bool:
    """Return whether the copy of the manifest is damaged. Folders of earlier versions have no copy."""
    copy = _parsed(folder / MANIFEST_COPY)
    return (folder / MANIFEST_COPY).exists() and copy.get("checksum") != _checksum(copy)


def _is_damaged(folder: Path) -> bool:
    """Return whether a folder has lost its manifest, or has a damaged one, and an intact copy can replace it."""
    path, copy = folder / MANIFEST, folder / MANIFEST_COPY
    if not copy.exists() or copy_is_damaged(folder):
        return False
    found = _parsed(path)
    if not found:
        return True
    # an edited manifest usually has another length, but damage to a disk does not change the length
    return found.get("checksum") != _checksum(found) and path.stat().st_size == copy.stat().st_size


def restore_manifest(folder: Path) -> None:
    """Replace a lost or damaged manifest by its copy. The caller has the lock of the folder."""
    if _is_damaged(folder):
        content = (folder / MANIFEST_COPY).read_bytes()
        atomically(folder / MANIFEST, lambda file: file.write(content))
        _LOG.warning("%s was lost or damaged; its copy has replaced it", folder / MANIFEST)


def recover(folder: Path) -> None:
    """Complete an interrupted replacement of shards, and restore a lost or damaged manifest."""
    if is_interrupted(folder) or _is_damaged(folder):
        with Lock(folder):
            complete(folder)
            restore_manifest(folder)


@lru_cache(maxsize=64)  # one message is enough
def _report_edit(path: Path, _checksum: str) -> None:
    _LOG.warning("%s is not as accord wrote it; if you did not edit it, restore it from a backup", path)


def has_manifest(folder: Path) -> bool:
    """Return whether accord has written a manifest to a folder, in any format. Other programs use this name too."""
    found = (_parsed(folder / name) for name in (MANIFEST, MANIFEST_COPY))
    return any(manifest.keys() >= {"format", "identity", "plan"} for manifest in found)


def _without_manifest(folder: Path) -> InputError:
    """Return the error for a folder that has no manifest."""
    if _is_damaged(folder):
        return InputError(
            f"{folder} has lost its {MANIFEST}; restore it from its copy with {command('accord', 'resume', folder)}"
        )
    if Part.in_folder(folder):
        remedy = f"combine them first: {command('accord', 'merge', folder)}"
        return CannotContinueError(f"{folder} contains parts of a sweep", remedy, folder)
    if shard_files(folder):
        return CannotContinueError(
            f"{folder} has runs, but has lost its {MANIFEST}, which describes them",
            "restore this file from a backup, or read the runs with pandas.read_parquet",
            folder,
        )
    return InputError(f"{folder} holds no results, because it has no {MANIFEST}; give the folder of a sweep")


def read_manifest(folder: Path) -> tuple[dict[str, Any], Layout]:
    """Return a folder's manifest and the layout of its frames.

    Raises InputError if the folder does not contain the results of a sweep.
    """
    path = folder / MANIFEST
    check_complete(folder)
    search_in(folder.absolute() / NETWORKS)
    try:
        recorded = json.loads(path.read_text(encoding="utf-8"))
        checksum = recorded.pop("checksum", None)
        if checksum is not None and checksum != _checksum(recorded):
            if _is_damaged(folder):
                raise ValueError("damaged")
            _report_edit(path, _checksum(recorded))
        manifest = with_absolute_paths(recorded, folder)
        plan = manifest["plan"]
        number = manifest["format"]
        if number == _FORMAT:
            plan["model"] = located(str(plan["model"]), folder)
            plan["model_name"] = result_name(plan["model"], plan.get("model_name"))
            columns = {
                frame: {name: Column(*each) for name, each in named.items()}
                for frame, named in plan["columns"].items()
            }
            levels = {factor: tuple(each) for factor, each in plan["factors"].items()}
            design = Design(
                levels,
                plan["side_by_side"],
                plan.get("where"),
                tuple(plan.get("control", ())),
                own_seeds=plan.get("seeds", "common") == "own",
            )
            replicates, seed = index(plan["replicates"]), index(plan["seed"])
            if replicates < 1 or not all(levels.values()) or not columns["runs"].keys() >= levels.keys():
                raise ValueError("the number of replicates, the levels of a factor or its column is missing")
            # folders of earlier versions do not declare the column `model`
            columns["runs"] = {"run": columns["runs"]["run"], "model": MODEL, **columns["runs"]}
            if files_of(folder, manifest).checksums or has_doubtful_texts(manifest["identity"]["factors"]):
                columns["runs"].setdefault("results_folder", RESULTS_FOLDER)
            part: Part | Needed | None = Part.of(manifest["part"]) if manifest.get("part") else None
            if manifest.get("needed"):
                part = Needed(tuple(map(index, manifest["needed"])))
            return manifest, Layout(
                design, replicates, seed, columns, plan["model"], part, plan["model_name"]
            )
    except FileNotFoundError:
        missing = _without_manifest(folder)
        if path.exists():  # another process has just written it
            return read_manifest(folder)
        raise missing from None
    except (OSError, ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        reason = f"{path} cannot be read ({type(error).__name__}: {error})"
        if _is_damaged(folder):
            resume = command("accord", "resume", folder)
            raise InputError(f"{reason}; restore it from its copy with {resume}") from error
        # a fault of the disk or the network can pass, and is no reason to start afresh
        refused = None if isinstance(error, OSError) else folder
        raise CannotContinueError(reason, "check that a sweep wrote this file", refused) from error
    raise CannotContinueError(
        f"{path} has format {number}, and this version of accord reads format {_FORMAT}",
        "use the version that wrote it",
        folder,
    )


def files_of(folder: Path, manifest: Mapping[str, Any]) -> StoredFiles:
    """Return the user's files that the runs in a folder read."""
    # folders of earlier versions have no key `files`, but their identity has the checksums
    return StoredFiles.of(folder.absolute(), manifest["identity"]["factors"], manifest.get("files"))


@lru_cache(maxsize=16)
def _files_in(folder: str, _changed: int) -> StoredFiles:
    return files_of(Path(folder), read_manifest(Path(folder))[0])


def files_in(folder: str) -> StoredFiles:
    """Return the user's files that the runs in a folder read. If the folder is missing, the result names no files."""
    try:
        return _files_in(folder, (Path(folder) / MANIFEST).stat().st_mtime_ns)
    except OSError:
        return NO_FILES


def claimed(folder: Path, plan: Plan) -> dict[str, Any]:
    """Return the manifest for a sweep in a folder. The folder must be empty or contain runs of the same sweep."""
    identity = json.loads(json.dumps(plan.identity()))
    description = json.loads(json.dumps(plan.description(), default=str))
    files = plan.files()
    if (folder / MANIFEST).exists():
        manifest, _ = read_manifest(folder)
        recorded = manifest["plan"]
        stored = files_of(folder, manifest)
        # the plan of a moved folder reads the copies
        identity, description, files = stored.original_text([identity, description, files])
        identity = stored.with_recorded_checksums(identity)
        files = {path: stored.recorded_checksum(path, each) for path, each in files.items()}
        check_files(folder, stored, files)
        is_same_code = len(set(model_sources([manifest["identity"], identity]))) == 1
        if not is_same_code:
            _check_code(folder, manifest, description["model"])
        before, after = (dict.fromkeys(each["factors"]) for each in (recorded, description))
        other = (
            another_run(*map(fixed, (manifest["identity"], identity)))
            or difference(before, after, "factors")
            or another_run(manifest["identity"], identity)
            or difference(recorded["factors"], description["factors"], "factors")
        )
        # a changed value also keeps a sweep from growing, so it comes before other differences
        for name in changed([manifest["identity"], identity], VALUE) if is_same_code else ():
            reason = f"{name} has changed since the first runs in {folder}, and your code reads it"
            raise CannotContinueError(reason, "restore it", folder)
        if other:
            raise CannotContinueError(f"{folder} contains another sweep: {other}", ANOTHER_FOLDER, folder)
        check_code_of_levels(folder, manifest["identity"], identity)
        if not is_same_code:
            edited = ", ".join(changed([manifest["identity"], identity], CODE)[:3])
            raise CannotContinueError(
                f"{folder} contains runs of another version of this model's source code",
                f"restore that code (including comments){edited and f' of {edited}'}",
                folder,
            )
        if str(folder) not in plan.opened:
            warn_of_unchecked(folder, manifest["identity"], identity)
        manifest["files"] = files
        recorded["model"] = description["model"]  # the file of the model can have moved
        add_code_of_levels(folder, manifest["identity"], identity)
        # another version of accord may have more frames; further columns come with the first new runs
        for frame, columns in with_recorded_meanings(description["columns"], recorded["columns"]).items():
            known = recorded["columns"].setdefault(frame, columns)
            known.update({name: each for name, each in columns.items() if name in known})
        return manifest
    if Part.in_folder(folder) or shard_files(folder):
        raise _without_manifest(folder)
    names = [each.name for each in folder.iterdir() if not is_left_over(each.name)]
    strangers = [each for each in names if each not in LOCK_FILES and not each.endswith(".tmp")]
    if strangers:
        raise CannotContinueError(f"{folder} contains {min(strangers)}, but no sweep", ANOTHER_FOLDER, folder)
    return {
        "format": _FORMAT,
        "identity": identity,
        "files": files,
        "plan": description,
        "sessions": [],
        "counts": {},
    }


def check_files(folder: Path, stored: StoredFiles, files: Mapping[str, str]) -> None:
    """Refuse a folder if a file of the user has changed. `files` has the present checksums, by path."""
    for path in sorted(files.keys() & stored.checksums.keys()):
        if stored.recorded_checksum(path, files[path]) != stored.checksums[path]:
            copy = stored.copy(path)
            remedy = "restore the file" + (f" from {copy}" if copy.exists() else "")
            raise CannotContinueError(f"{path} has changed since the first runs in {folder}", remedy, folder)


def check_code_of_levels(folder: Path, recorded: Mapping[str, Any], identity: Mapping[str, Any]) -> None:
    """Refuse a folder if the code of a class or function in a level has changed."""
    for name in changed_levels([recorded, identity]):
        raise CannotContinueError(
            f"{folder} contains runs of another version of the source code of {name}, which is in a level",
            "restore that code (including comments)",
            folder,
        )


def add_code_of_levels(folder: Path, recorded: dict[str, Any], identity: Mapping[str, Any]) -> None:
    """Add the fingerprints of the code in levels that a folder's identity lacks. Earlier versions recorded none."""
    now, then = code_of_levels(identity), code_of_levels(recorded)
    if now and not then and re.search("<(class|function) ", json.dumps(recorded["factors"])):
        _LOG.warning(
            "%s does not record the code of %s; if you have changed this code since the first runs, use another folder",
            *(folder, ", ".join(now)),
        )
    recorded["code"] |= {f"{LEVEL}{name}": each for name, each in now.items() if name not in then}
    if has_values(recorded) or not (recorded["code"].get("model") or then or now):
        for key, sums in identity["code"].items():
            known = recorded["code"].get(key, "")
            if key.startswith((CODE, VALUE)) and known not in (INCOMPLETE, None):
                recorded["code"][key] = " ".join(sorted({*known.split(), *sums.split()}))


def with_recorded_meanings(columns: Mapping[str, Any], recorded: Mapping[str, Any]) -> dict[str, Any]:
    """Return the columns of each frame, with the units and meanings that a manifest has recorded for them."""
    return {
        frame: {name: [each[0], *recorded.get(frame, {}).get(name, each)[1:]] for name, each in named.items()}
        for frame, named in columns.items()
    }


def _check_code(folder: Path, manifest: Mapping[str, Any], model: str) -> None:
    """Raise InputError if a file with the user's code has changed since the first runs in a folder."""
    parts = {name: each["source"] for name, each in manifest.get("parts", {}).items()}
    addresses = {name: located(each["address"], folder) for name, each in origins([*parts], folder).items()}
    if ":" in model and not model.startswith("__main__:"):  # in a script, other code can change
        parts["model"] = manifest.get("source", {})
        addresses["model"] = model
    for name, address in addresses.items():
        source = parts[name]
        now = ModelSource.of(address, loaded=True)
        if (file := now.changed_file(source)) is not None and file in now.files:
            copy = copies(folder, source) / file
            raise CannotContinueError(
                f"{file} has changed since the first runs in {folder}",
                "restore that code (including comments)" + (f" from {copy}" if copy.exists() else ""),
                folder,
            )


def first_defaults(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Return the defaults of the parameters `max_steps` and `f` when the sweep began.

    Later versions of accord can have other defaults. All runs of a folder, and their replays, use the first ones. The
    result omits parameters that are factors, or whose defaults are unknown or have not changed.
    """
    plan = manifest["plan"]
    fields = plan.get("scenario", {}).get("properties", {})
    first = {}
    if "default" in fields.get("max_steps", {}):
        first["max_steps"] = fields["max_steps"]["default"]
    if "clients" in fields and "warmup" not in fields:  # servers, before `f` had another default
        first["f"] = "traitors"
    return {name: value for name, value in first.items() if name not in plan["factors"]}


def another_run(there: Mapping[str, Any], here: Mapping[str, Any]) -> str:
    """Return a text with the first difference between two identities; empty if only code and versions differ.

    If the model's code has changed too, the text says so, because this can be the cause of the difference.
    """
    factors, others = there["factors"], here["factors"]
    apart = {"code": None, "versions": None}
    found = difference(
        {**there, "factors": common(factors, others), **apart},
        {**here, "factors": common(others, factors), **apart},
    )
    is_changed = there.get("model") == here.get("model") and len(set(model_sources([there, here]))) > 1
    if not (found and is_changed):
        return found
    if model_sources([there, here])[0] is None:
        return f"{found}, and accord cannot add your own classes to a sweep that began without any"
    return f"{found}, and the source code of the model has changed"


def fixed(identity: Mapping[str, Any]) -> dict[str, Any]:
    """Return what must not change if a sweep gets more levels or replicates, in the form of an identity."""
    changing = ("where", "side_by_side", "control", "replicates")
    kept = {name: each for name, each in identity.items() if name not in changing}
    return {**kept, "factors": {}}


def common(level: Any, other: Any) -> Any:
    """Return a level without the parameters that the other level lacks, if they have their defaults.

    If only one of two recorded levels has a parameter, the other level comes from a version of accord without this
    parameter. The parameter then had its default value there. The result has the former defaults, so only the labels
    of two levels show whether the user gave these values.
    """
    if isinstance(level, Mapping) and isinstance(other, Mapping):
        level = with_former_defaults(level)
        return {
            name: common(level[name], other.get(name))
            for name in sorted(level)
            if name in other or (is_changed(level, name) and (name, level[name]) != _ARCS_ARE_EDGES)
        }
    if isinstance(level, list) and isinstance(other, list) and len(level) == len(other):
        return [common(*each) for each in zip(level, other, strict=True)]
    return level


def with_former_defaults(level: Any) -> Any:
    """Return levels as released versions recorded them, with numbers for the parameters that are now derived."""
    if not isinstance(level, Mapping):
        return [*map(with_former_defaults, level)] if isinstance(level, list) else level
    former = _FORMER_DEFAULTS.get(str(level.get("name")), {})
    return {
        name: former.get(name) if value is None else with_former_defaults(value)
        for name, value in level.items()
    }


def difference(recorded: Any, current: Any, name: str = "") -> str:
    """Return a text with the first difference between two identities. The text is empty if they are equal."""
    if isinstance(recorded, Mapping) and isinstance(current, Mapping):
        for key in dict.fromkeys([*current, *recorded]):
            inner = f"{name}.{key}" if name else key
            if key not in recorded or key not in current:
                return (
                    f"{inner} is set now, but not in the recorded runs"
                    if key in current
                    else f"{inner} is set in the recorded runs, but not now"
                )
            if found := difference(recorded[key], current[key], inner):
                return found
        return (
            ""
            if list(recorded) == list(current) or not name.startswith("factors")
            else "the order of the factors differs"
        )
    if level_text(recorded) == level_text(current):
        return ""
    if name.startswith("code."):
        return (
            "the code of accord has changed" if name == "code.accord" else "the code of the model has changed"
        )
    before, now = _short(recorded), _short(current)
    if name.startswith("level ") and len(before + now) > _LONG:  # a list inside a level has no levels
        return f"{name} has changed"
    if (
        isinstance(recorded, list)
        and isinstance(current, list)
        and (before == now or " levels" in before + now or len(before + now) > _LONG)
    ):
        for place, (old, new) in enumerate(zip(recorded, current, strict=False)):
            if level_text(common(old, new)) != level_text(common(new, old)):
                sizes = "" if len(recorded) == len(current) else f" (of {len(recorded)}, now {len(current)})"
                return difference(old, new, f"level {place + 1}{sizes} of {name}")
    if before == now:
        before, now = level_text(recorded), level_text(current)
    if len(before + now) <= _LONG:
        return f"{name} was {before} and is now {now}"
    if isinstance(recorded, list) and isinstance(current, list) and len(recorded) != len(current):
        return f"{name} had {len(recorded)} levels and now has {len(current)}"
    return f"{name} has changed"


def level_text(level: Any) -> str:
    """Return a recorded level as a text for comparisons, in which 1 and 1.0 differ.

    Earlier versions recorded the places of functions in the memory. The text leaves them out.
    """
    return without_addresses(json.dumps(level, sort_keys=True))


def _short(value: Any) -> str:
    if isinstance(value, list):
        return f"[{', '.join(map(_short, value))}]" if len(value) <= 8 else f"{len(value)} levels"
    return str(label(value))
