"""Merging: combine the folders with the parts of a sweep into one folder."""

# Each folder has a manifest, which describes its sweep, and shards, which are the files with its runs. The manifest
# lists the sessions, which are the calls that computed runs.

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
from ...core.own_files import OwnFiles
from ...core.whole_files import store_copy
from ..designs.parts import Part
from ..folders.file_names import (
    CHECKSUMS,
    MANIFEST,
    MANIFEST_COPY,
    list_renamed_folders,
    shard_files,
    shard_numbers,
)
from ..folders.identities import describe_identity_difference
from ..folders.layout import Layout
from ..folders.links import refuse_symbolic_links
from ..folders.locking import Lock
from ..folders.manifest_keys import Manifest, Session
from ..folders.opened_files import find_contradicting_file, merge_opened_files
from ..folders.other_programs import is_left_over
from ..folders.sessions import list_sessions_with_their_runs, renumbered
from ..maintenance.answers import check_same_answers, find_lost_answers, packed
from ..maintenance.mending import mend
from ..maintenance.retyped_levels import warn_of_retyped_part
from ..maintenance.verifying import check_intact
from ..result import Result
from ..storage.manifest import (
    NETWORKS,
    get_stored_files,
    read_manifest_and_layout,
    recover_folder,
    write_manifest,
)
from ..storage.revisions import format_resume_advice, get_revision, name_first_version
from ..storage.rewriting import NewShards, rewritten
from ..storage.shards import read_run_numbers_and_statuses, read_shards
from ..stored_code.given_classes import read_given_classes
from ..user_code.origins import (
    FILE,
    INPUT,
    VALUE,
    have_comparable_code_checksums,
    list_changed_names,
    list_edited_user_code_names,
)
from ..user_code.separators import unify_paths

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
        If there are no parts, if they belong to different sweeps or revisions, or if one of them is damaged. Also if
        they have different answers of a language model to one request, or if the merge would replace a file that
        accord did not write. Nothing has changed then.
    """
    folder = Path(folder)
    sources = [Path(part) for part in parts] or _list_started_parts(folder)
    if not sources:
        raise InputError(
            f"{folder} has no parts of a sweep, such as {Part(1, 2).folder}",
            "name their folders, or run a part first",
        )

    recover_folder(folder)
    has_results = (folder / MANIFEST).exists() or bool(shard_files(folder))
    if not has_results:  # unlike a sweep, a merge can begin in a folder with other files
        OwnFiles(folder).check_files({CHECKSUMS: None})
    folders = [folder, *sources] if has_results else sources
    manifests: dict[Path, Manifest] = {}
    layouts: dict[Path, Layout] = {}
    for source in folders:
        manifests[source], layouts[source] = read_manifest_and_layout(source)

    # the manifest of the first folder becomes that of the whole sweep
    first, *others = manifests
    manifest, layout = manifests[first], layouts[first]
    for source in others:
        _check_same_revision(first, manifest, source, manifests[source])
        _check_same_sweep(first, manifest, source, manifests[source])
        warn_of_retyped_part(first, manifest, source, manifests[source])
        if has_results and manifests[source].get("replaces_part"):
            _check_no_replaced_runs(folder, manifest, layout, source, manifests[source])
    if file := find_contradicting_file(folders):
        raise InputError(
            f"the parts have read different versions of the file {file}",
            "compute the outdated parts again with overwrite=True (--overwrite)",
        )
    for source in sources:
        refuse_symbolic_links(source)  # their files are copied
        check_intact(source, manifests[source], layouts[source])

    _check_no_lost_answers(folder, manifest if has_results else None)
    check_same_answers([folder, *sources])

    level_names = get_stored_files(first, manifest).name_levels_without_absolute_paths(layout.design)
    layout = replace(layout, names=level_names)
    folder.mkdir(parents=True, exist_ok=True)
    with Lock(folder):
        if has_results:
            mend(folder, manifest, layout)  # removes faulty shards

        merge_opened_files(sources, folder)

        # the new shards and the manifest appear in the folder together, at the end of this block
        with rewritten(folder, replaced=()) as shards:
            finished, sessions, counts = _gather_runs(folder, manifests, layout, shards)

            merged = manifest.copy()
            merged.pop("part", None)
            merged.pop("replaces_part", None)
            # `packed` combines the recorded answers of language models, and returns the entry with their number
            if entry := packed(folder, sources):
                merged["answers"] = entry["answers"]
            # these are the user's classes that the sweep got as Python objects
            if classes := read_given_classes(manifest, first):
                merged["classes"] = [given_class.to_json(folder) for given_class in classes]
            if "corrections" in merged:  # `has_means` reads them
                merged["corrections"] = _list_shared_corrections(list(manifests.values()))
            write_manifest(folder, {**merged, "sessions": sessions, "counts": dict(counts)}, shards.folder)

    parts_of_sweep = [source_layout.part for source_layout in layouts.values()]
    part_counts = {part.of_how_many for part in parts_of_sweep if isinstance(part, Part)}
    _report_missing(layout, finished, part_counts)
    return Result(folder)


def _gather_runs(
    folder: Path, manifests: dict[Path, Manifest], layout: Layout, shards: NewShards
) -> tuple[NDArray[np.bool_], list[Session], Counter[str]]:
    """Add the runs of all folders in `manifests` to `folder`. If several have a run, the first of them supplies it.

    Return for each run of the sweep whether it is finished, the sessions that computed these runs, and their number
    by status.
    """
    finished = np.zeros(layout.total, dtype=np.bool_)
    sessions: list[Session] = []
    counts: Counter[str] = Counter()
    first = next(iter(manifests))
    for source, manifest in manifests.items():
        if source == folder:  # its runs are already in place
            runs, statuses = read_run_numbers_and_statuses(source, layout)
        else:
            runs, statuses = _add_runs(source, layout, finished, shards)
            _add_files(source, folder)

        source_sessions = _list_sessions_with_new_runs(manifest, runs, finished)
        if source != first:  # only the first folder keeps its sessions that add no runs
            source_sessions = [session for session in source_sessions if session["runs"]]
        sessions += source_sessions
        counts.update(status for status, is_new in zip(statuses, ~finished[runs], strict=True) if is_new)
        finished[runs] = True
    return finished, sessions, counts


def _check_no_lost_answers(folder: Path, manifest: Manifest | None) -> None:
    lost = find_lost_answers(folder, manifest)
    if lost:
        name, problem, _ = lost[0]
        raise InputError(
            f"{folder / name} is {problem}", f"restore it, or repair it with {format_resume_advice(folder)}"
        )


def _list_sessions_with_new_runs(
    manifest: Manifest, runs: NDArray[np.int64], finished: NDArray[np.bool_]
) -> list[Session]:
    """Return the sessions of a folder with these `runs`. Each lists only those that are not `finished` yet."""
    # each run keeps its number, except that a finished one gets -1, which `renumbered` leaves out
    numbers = np.where(finished, -1, np.arange(len(finished)))
    return [
        {**session, "runs": renumbered(session["runs"], numbers)}
        for session in list_sessions_with_their_runs(manifest, runs)
    ]


def _list_shared_corrections(manifests: list[Any]) -> list[str]:
    """Return the corrections that all parts include, in the order of the first part."""
    first, *others = (manifest.get("corrections", ()) for manifest in manifests)
    shared = set(first).intersection(*others)
    return [name for name in first if name in shared]


def _list_started_parts(folder: Path) -> list[Path]:
    """Return the folders with parts in the folder of a sweep. Parts without results are named and left out."""
    started = []
    parts = list(Part.in_folder(folder).values())
    renamed_parts = {old_part for part in parts for old_part in list_renamed_folders(part)}
    for path in sorted({*folder.glob("part-*-of-*")} - renamed_parts):
        if path not in parts:
            _LOG.warning("%s is not the folder of a part, and is ignored", path)
        elif (path / MANIFEST).exists() or (path / MANIFEST_COPY).exists() or shard_files(path):
            started.append(path)
        else:
            _LOG.warning("%s has no results yet, and is left out", path)
    return started


def _check_no_replaced_runs(
    folder: Path, manifest: Manifest, layout: Layout, part: Path, part_manifest: Manifest
) -> None:
    """Raise InputError if a folder has older runs of a part that has started afresh, because these would stay."""
    merged_starts = {session["started"] for session in manifest["sessions"]}
    is_merged = any(session["started"] in merged_starts for session in part_manifest["sessions"])
    merged_runs, _ = read_run_numbers_and_statuses(folder, layout)
    is_in_part = Part.of(part_manifest["part"]).runs(len(layout.design), layout.replicates)
    if not is_merged and is_in_part[merged_runs].any():
        raise InputError(
            f"{folder} has the runs that {part.name} has replaced", "merge the parts into a new folder"
        )


def _check_same_revision(first: Path, manifest: Manifest, source: Path, other_manifest: Manifest) -> None:
    """Raise InputError if two folders have runs of different revisions."""
    if get_revision(manifest) != get_revision(other_manifest):
        raise InputError(
            f"{first} has runs of revision {get_revision(manifest)}, from {name_first_version(manifest)}, and {source} "
            f"of revision {get_revision(other_manifest)}, from {name_first_version(other_manifest)}; these may compute "
            "some runs differently, so compute all parts with one version"
        )


def _check_same_sweep(first: Path, manifest: Manifest, source: Path, other_manifest: Manifest) -> None:
    """Raise InputError if two folders have runs of different sweeps."""
    # An identity has everything that determines the results. Line ends and separators in paths must not count.
    identities = [
        get_stored_files(first, manifest).with_unix_checksums(manifest["identity"]),
        get_stored_files(source, other_manifest).with_unix_checksums(other_manifest["identity"]),
    ]
    identities = unify_paths(identities)
    change = describe_identity_difference(*identities) or _describe_code_difference(
        identities, manifest, other_manifest
    )
    if change:
        raise InputError(
            f"{source} has runs of another sweep than {first}: {change}", "merge the parts of one sweep"
        )


def _describe_code_difference(
    identities: list[Any], manifest: Manifest, other_manifest: Manifest
) -> str | None:
    """Return how the user's code, or a value that it reads, differs between two folders; None if it is the same."""
    # If the checksums of the loaded code cannot be compared, those of its files decide. A script is an exception,
    # because the lines around its model may change.
    is_script = manifest["plan"]["model"].startswith("__main__:")
    files_decide = not have_comparable_code_checksums(*identities) and not is_script
    are_files_edited = files_decide and _list_code_checksums(manifest) != _list_code_checksums(other_manifest)
    if list_edited_user_code_names(identities) or are_files_edited:
        return "the code of the model differs"
    if names := list_changed_names(identities, VALUE, INPUT + FILE):
        return f"{names[0]} differs, and your code reads it"
    return None


def _list_code_checksums(manifest: Manifest) -> list[Any]:
    """Return the checksums of the files with the user's model, and with other classes, such as a rule."""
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
        new_rows = {
            frame: table.filter(pa.array(~finished[table["run"].to_numpy()]))
            for frame, table in tables.items()
        }
        if "runs" in new_rows:  # a part from another system can have other separators in its paths
            new_rows["runs"] = layout.replace_levels(new_rows["runs"])
        shards.add({frame: table for frame, table in new_rows.items() if len(table)})
    return np.concatenate(runs), statuses


def _add_files(source: Path, folder: Path) -> None:
    """Copy the input files and the networks that a folder of results has stored to another folder."""
    for path in sorted(file for name in ("files", NETWORKS) for file in (source / name).rglob("*")):
        if path.is_file() and not is_left_over(path.name):
            copy = folder / path.relative_to(source)
            content = path.read_bytes()
            if not copy.exists() or copy.read_bytes() != content:
                store_copy(copy, content)


def _report_missing(layout: Layout, finished: NDArray[np.bool_], part_counts: set[int]) -> None:
    """Log how many runs are missing, and name their parts if this is possible.

    `part_counts` has the 40 of each "part 3 of 40". The parts can be named only if all folders agree on this number.
    """
    if finished.all():
        return
    message = f"{int((~finished).sum())} of {layout.total} runs are missing"
    if len(part_counts) == 1:
        (part_count,) = part_counts
        parts = [Part(number, part_count) for number in range(1, part_count + 1)]
        unfinished = [
            str(part)
            for part in parts
            if not finished[part.runs(len(layout.design), layout.replicates)].all()
        ]
        noun = "part" if len(unfinished) == 1 else "the parts"
        message += f"; they belong to {noun} {', '.join(unfinished)}"
    _LOG.warning(message)
