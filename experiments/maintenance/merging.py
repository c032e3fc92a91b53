"""Merging: combine the folders with the parts of a sweep into one folder."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from logging import getLogger
from pathlib import Path
from typing import Any

import numpy as np
import pyarrow as pa
from numpy.typing import NDArray

from ...core.errors import InputError
from ...core.shell import format_shell_command
from ..designs.parts import Part
from ..folders.file_names import MANIFEST, MANIFEST_COPY, shard_files, shard_numbers
from ..folders.identities import describe_identity_difference, difference, with_former_defaults
from ..folders.layout import Layout
from ..folders.links import refuse_symbolic_links
from ..folders.locking import Lock
from ..folders.manifest import (
    NETWORKS,
    get_stored_files,
    read_manifest_and_layout,
    recover_folder,
    write_manifest,
)
from ..folders.other_programs import is_left_over
from ..folders.separators import unify_paths
from ..folders.sessions import list_sessions_with_their_runs, renumbered
from ..folders.shards import read_run_numbers_and_statuses, read_shards
from ..folders.writing import write_file_atomically
from ..result import Result
from ..user_code.given_classes import read_given_classes
from ..user_code.origins import (
    VALUE,
    have_comparable_code_checksums,
    list_changed_names,
    list_edited_user_code_names,
)
from .answers import check_same_answers, find_lost_answers, packed
from .retyped_levels import warn_of_retyped_part
from .rewriting import NewShards, rewritten
from .verifying import check_intact, mend

__all__ = ["merge"]

_LOG = getLogger(__name__)


def merge(folder: Path | str, parts: Iterable[Path | str] = ()) -> Result:
    """Combine the parts of a sweep into one folder.

    The folders of the parts do not change, and can be deleted afterwards. You can merge some parts while others are
    still running. A later call adds the runs that have finished since then. The logger "accord" reports missing runs.

    Parameters
    ----------
    folder
        The folder for the results of the whole sweep. It can be new, or contain some of the runs.
    parts
        The folders of the parts. By default, these are the folders that `sweep` created in `folder`, such as
        ``part-03-of-40``. Those without results are left out.

    Raises
    ------
    InputError
        If there are no parts, if they belong to different sweeps, or if one of them is damaged. Also if they have
        different answers of a language model to one request. Nothing has changed then.
    """
    folder = Path(folder)
    sources = [Path(part) for part in parts] or _started_parts(folder)
    if not sources:
        raise InputError(
            f"{folder} has no parts of a sweep, such as {Part(1, 2).folder}; name their folders, or run a part first"
        )

    recover_folder(folder)
    known = [folder] if (folder / MANIFEST).exists() or shard_files(folder) else []
    contents = {source: read_manifest_and_layout(source) for source in known + sources}
    (first, (manifest, layout)), *others = contents.items()
    for source, (other, _) in others:
        _check_same_sweep(first, manifest, source, other)
        warn_of_retyped_part(first, manifest, source, other)
    for source in sources:
        refuse_symbolic_links(source)  # their files are copied
        check_intact(source, *contents[source])

    lost = find_lost_answers(folder, manifest if known else {})
    if lost:
        name, problem, _ = lost[0]
        raise InputError(
            f"{folder / name} is {problem}; "
            f"restore it, or repair it with {format_shell_command('accord', 'resume', folder)}"
        )
    check_same_answers([folder, *sources])

    names = get_stored_files(first, manifest).name_levels_without_absolute_paths(layout.design)
    layout = replace(layout, names=names)
    folder.mkdir(parents=True, exist_ok=True)
    with Lock(folder):
        if known:
            mend(folder, manifest, layout)

        finished = np.zeros(layout.total, dtype=np.bool_)
        sessions: list[dict[str, Any]] = []
        counts: Counter[str] = Counter()
        with rewritten(folder, ()) as shards:
            for source, (other, _) in contents.items():
                numbers = np.where(finished, -1, np.arange(layout.total))
                if source == folder:
                    runs, statuses = read_run_numbers_and_statuses(source, layout)
                else:
                    runs, statuses = _add_runs(source, layout, finished, shards)
                    _add_files(source, folder)
                of_source = [
                    {**session, "runs": renumbered(session["runs"], numbers)}
                    for session in list_sessions_with_their_runs(other, runs)
                ]
                if source != first:
                    of_source = [session for session in of_source if session["runs"]]
                sessions += of_source
                counts.update(
                    status for status, is_new in zip(statuses, ~finished[runs], strict=True) if is_new
                )
                finished[runs] = True

            whole = {name: value for name, value in manifest.items() if name != "part"}
            whole |= packed(folder, sources)
            if classes := read_given_classes(manifest, first):
                whole["classes"] = [given.to_json(folder) for given in classes]
            whole["corrections"] = _list_shared_corrections([other for other, _ in contents.values()])
            write_manifest(folder, {**whole, "sessions": sessions, "counts": dict(counts)}, shards.folder)

    parts_of_sweep = [of_folder.part for _, of_folder in contents.values()]
    sizes = {part.of_how_many for part in parts_of_sweep if isinstance(part, Part)}
    _report_missing(layout, finished, sizes)
    return Result(folder)


def _list_shared_corrections(manifests: list[Any]) -> list[str]:
    """Return the corrections that all parts include, in the order of the first part."""
    shared = list(manifests[0].get("corrections", ()))
    for manifest in manifests[1:]:
        shared = [name for name in shared if name in manifest.get("corrections", ())]
    return shared


def _started_parts(folder: Path) -> list[Path]:
    """Return the folders with parts in the folder of a sweep. Parts without results are named and left out."""
    started = []
    parts = list(Part.in_folder(folder).values())
    for path in sorted(folder.glob("part-*-of-*")):
        if path not in parts:
            _LOG.warning("%s is not the folder of a part, and is ignored", path)
        elif (path / MANIFEST).exists() or (path / MANIFEST_COPY).exists() or shard_files(path):
            started.append(path)
        else:
            _LOG.warning("%s has no results yet, and is left out", path)
    return started


def _check_same_sweep(first: Path, manifest: Any, source: Path, other: Any) -> None:
    """Raise InputError if two folders have runs of different sweeps."""
    pairs = (first, manifest), (source, other)
    identities = [
        get_stored_files(folder, recorded).with_unix_checksums(recorded["identity"])
        for folder, recorded in pairs
    ]
    identities = unify_paths(identities)
    other_run = describe_identity_difference(*identities)
    levels = [identity["factors"] for identity in identities]
    can_derive = all("trade-range" in recorded.get("corrections", ()) for recorded in (manifest, other))
    if can_derive and not other_run and not difference(*with_former_defaults(levels)):
        other_run = difference(levels[0], levels[1], "factors")  # a given value differs from a derived one

    # without comparable checksums of the loaded code, the files decide
    files = [_list_code_checksums(manifest), _list_code_checksums(other)]
    is_script = manifest["plan"]["model"].startswith("__main__:")  # its other code can change
    are_files_edited = not (have_comparable_code_checksums(*identities) or is_script) and files[0] != files[1]
    if not other_run and (list_edited_user_code_names(identities) or are_files_edited):
        other_run = "the code of the model differs"
    if not other_run and (names := list_changed_names(identities, VALUE)):
        other_run = f"{names[0]} differs, and your code reads it"
    if other_run:
        raise InputError(
            f"{source} has runs of another sweep than {first}: {other_run}; merge the parts of one sweep"
        )


def _list_code_checksums(manifest: Any) -> list[Any]:
    """Return the checksums of the files with the user's model, and of those with the user's parts."""
    return [manifest.get("source"), *(part["source"] for part in manifest.get("parts", {}).values())]


def _add_runs(
    source: Path, layout: Layout, finished: NDArray[np.bool_], shards: NewShards
) -> tuple[NDArray[np.int64], list[str]]:
    """Add the runs of a folder that are not finished yet. Return the numbers and statuses of all its runs."""
    runs = [np.zeros(0, dtype=np.int64)]
    statuses: list[str] = []
    for tables in read_shards(source, shard_numbers(source), layout):
        if "runs" in tables:
            runs.append(tables["runs"]["run"].to_numpy())
            statuses += tables["runs"]["status"].to_pylist()
        chosen = {
            frame: table.filter(pa.array(~finished[table["run"].to_numpy()]))
            for frame, table in tables.items()
        }
        if "runs" in chosen:  # a part from another system can have other separators in its paths
            chosen["runs"] = layout.replace_levels(chosen["runs"])
        shards.add({frame: table for frame, table in chosen.items() if len(table)})
    return np.concatenate(runs), statuses


def _add_files(source: Path, folder: Path) -> None:
    """Copy the copies of the user's files and networks from one folder to another."""
    for path in sorted(file for name in ("files", NETWORKS) for file in (source / name).rglob("*")):
        if path.is_file() and not is_left_over(path.name):
            copy = folder / path.relative_to(source)
            content = path.read_bytes()
            if not copy.exists() or copy.read_bytes() != content:
                copy.parent.mkdir(parents=True, exist_ok=True)
                write_file_atomically(copy, lambda file, content=content: file.write(content))  # type: ignore[misc]


def _report_missing(layout: Layout, finished: NDArray[np.bool_], sizes: set[int]) -> None:
    """Name the parts whose runs are missing, if all parts are of the same division of the sweep."""
    if finished.all():
        return
    missing = f"{int((~finished).sum())} of {layout.total} runs are missing"
    if len(sizes) == 1:
        (total,) = sizes
        parts = [Part(number, total) for number in range(1, total + 1)]
        unfinished = [
            str(part)
            for part in parts
            if not finished[part.runs(len(layout.design), layout.replicates)].all()
        ]
        noun = "part" if len(unfinished) == 1 else "the parts"
        missing += f"; they belong to {noun} {', '.join(unfinished)}"
    _LOG.warning(missing)
