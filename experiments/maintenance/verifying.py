"""Verifying: find files of a results folder that are damaged, missing or duplicated.

The file `checksums.txt` in a results folder has one line for each file of a shard, in the format of `sha256sum`. The
store writes the line before the file. If a file has several lines, the last one counts. If a file has no line,
accord can only check that it can read it.
"""

# A shard has some runs of a sweep, in one Parquet file for each frame, such as "runs" or "steps". Until these files are
# written, its runs are in a journal with the same number. A session is one call that writes runs to the folder.
# The manifest is the JSON file that describes the sweep and its sessions. The layout numbers the runs of the sweep.

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import pairwise
from logging import getLogger
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from ...core.array_types import Flags
from ...core.errors import InputError
from ...models.files import has_checksum
from ...models.networks.stored import is_network_file_intact
from ..folders.file_names import (
    FRAMES,
    MANIFEST,
    MANIFEST_COPY,
    foreign_files,
    journal_file,
    list_added_sweeps,
    recorded_checksums,
    shard_file,
    shard_files,
    shard_number,
)
from ..folders.journal import examined
from ..folders.layout import Layout
from ..folders.manifest_keys import Manifest
from ..folders.other_programs import is_left_over
from ..folders.questions import QUESTION, is_question, read_search_file, sweeps_in
from ..folders.sessions import count_finished
from ..storage.manifest import NETWORKS, copy_is_damaged, get_stored_files, read_manifest_and_layout
from ..storage.packet import count_runs
from ..storage.revisions import format_resume_advice
from ..storage.shards import (
    DamageError,
    check_file,
    has_rows,
    read_run_numbers_and_statuses,
    read_runs,
    runs_in,
)
from ..stored_code.stored_files import LIMIT
from ..user_code.model_source import locate_source_copies
from .answers import find_lost_answers
from .foreign_runs import describe_foreign_runs

__all__ = [
    "FOREIGN",
    "Fault",
    "check_intact",
    "check_question",
    "check_runs",
    "examine_journal",
    "faults",
    "report_lost_runs",
    "report_stray_shard_files",
    "unchecked_files",
    "verify",
]

FOREIGN = "foreign"

_LOG = getLogger(__name__)
# A question is a search that needs several sweeps: for an attack, a fit or a threshold. Its folder has a subfolder for
# each sweep. In an attack, their names begin with these stages, in this order. Only `incentives` has the last stage.
_STAGES = ("catalogue", "search", "selection", "check", "curve")
_NO_SHARD = -1  # the number of a fault in a file that belongs to no shard or journal


@dataclass(frozen=True)
class Fault:
    """A file with a problem.

    Parameters
    ----------
    number
        The number of the shard or journal to which the file belongs; -1 for other files.
    file
        The path of the file, relative to the folder.
    problem
        "damaged", "missing", "duplicated", or "foreign" for added runs that belong to another sweep.
    lost
        The runs that must be repeated, if only a part of the file is lost; or the origin of foreign runs.
    sweep
        The subfolder whose sweep `accord.experiments.resume` can repair, if there is one.
    """

    number: int
    file: str
    problem: str
    lost: str = ""
    sweep: str = ""

    def __str__(self) -> str:
        return f"{self.problem:<10}  {self.file}" + (f" ({self.lost})" if self.lost else "")


def verify(folder: Path | str) -> list[Fault]:
    """Return the files of a results folder that are damaged, missing or duplicated. This changes no file.

    The function checks the shards, the journal, the recorded answers, and the copies of the user's files and networks.
    `accord.experiments.resume` repairs them, and repeats lost runs. The logger "accord" names files that do not belong
    to the results, and says if a sweep is unfinished or files have no checksums.

    The runs that `Result.tolerance` has added must belong to this sweep and its code.
    In the folder of an attack, a fit or a threshold, the function checks the question and each of its sweeps.

    Raises
    ------
    InputError
        If the folder does not contain the results of a sweep, or no finished runs.
    """
    folder = Path(folder)
    has_question = is_question(folder)
    problems, has_runs = _verify_question(folder) if has_question else _verify_sweep(folder)
    for name in list_added_sweeps(folder):
        problems += _verify_added_runs(folder, name)
    if not problems and not has_runs:
        remedy = "the call that made this folder" if has_question else format_resume_advice(folder)
        raise InputError(
            f"{folder} has no finished runs, so there is nothing to verify", f"compute them with {remedy}"
        )

    if unchecked := unchecked_files(folder):
        more = f" and {len(unchecked) - 3} more files" if len(unchecked) > 3 else ""
        _LOG.warning(
            "%s: accord can read %s%s, but cannot check the values, because earlier versions wrote no checksums",
            folder,
            ", ".join(unchecked[:3]),
            more,
        )
    return problems


def _verify_added_runs(folder: Path, name: str) -> list[Fault]:
    """Return the faults of the subfolder with the runs that `Result.tolerance` has added."""
    added = read_manifest_and_layout(folder / name)
    if foreign := describe_foreign_runs(folder, read_manifest_and_layout(folder)[0]):
        return [Fault(_NO_SHARD, name, FOREIGN, foreign)]
    return _prefix_fault_paths(faults(folder / name, *added), name)


def _prefix_fault_paths(problems: Iterable[Fault], sweep: str) -> list[Fault]:
    """Return the faults of the sweep in a subfolder as those of the folder."""
    return [replace(fault, file=f"{sweep}/{fault.file}", sweep=sweep) for fault in problems]


def _verify_sweep(folder: Path) -> tuple[list[Fault], bool]:
    """Return the faults of a sweep, and whether it has finished runs. The runs are only read if there is no fault."""
    manifest, layout = read_manifest_and_layout(folder)
    problems = [
        *faults(folder, manifest, layout),
        *_find_faulty_answers(folder, manifest),
        *_find_faulty_copies(folder, manifest),
    ]
    report_stray_shard_files(folder)
    if problems:
        return problems, False
    runs, _ = read_run_numbers_and_statuses(folder, layout)
    if len(runs) == 0:
        return problems, False
    if missing := layout.count_missing_runs(runs):
        command = format_resume_advice(folder)
        _LOG.warning("%s is unfinished, and lacks %d of its runs; %s computes them", folder, missing, command)
    return problems, True


def _verify_question(folder: Path) -> tuple[list[Fault], bool]:
    """Return the faults of a question and of its sweeps, and whether one of them has finished runs."""
    problems = _find_question_faults(folder)
    has_runs = False
    for name in sweeps_in(folder):
        try:
            sweep_faults, sweep_has_runs = _verify_sweep(folder / name)
        except InputError as error:  # the other sweeps are still checked
            _LOG.warning("%s", error)
            sweep_has_runs = False
            if (folder / name / MANIFEST).exists():  # the empty file name stands for the whole sweep
                sweep_faults = [Fault(_NO_SHARD, "", "damaged")]
            else:
                sweep_faults = [Fault(_NO_SHARD, MANIFEST, "missing")]
        problems += _prefix_fault_paths(sweep_faults, name)
        has_runs |= sweep_has_runs
    return problems, has_runs


def _find_question_faults(folder: Path) -> list[Fault]:
    """Return the faulty JSON files of a question, and the sweeps that are missing before later ones."""
    # Each of these files has a batch of attacks that the search has proposed. The sweep of the same name runs them.
    # A name consists of two numbers with a hyphen between them, and can end in "-deadlocks".
    proposals = sorted(
        path for path in folder.glob("search/*.json") if re.fullmatch(r"\d+-\d+(-deadlocks)?", path.stem)
    )
    problems = [] if (folder / QUESTION).exists() else [Fault(_NO_SHARD, QUESTION, "missing")]
    for path in (*folder.glob(QUESTION), *proposals):
        expected_type = dict if path.name == QUESTION else list
        try:
            is_intact = isinstance(read_search_file(path), expected_type)
        except InputError:
            is_intact = False
        if not is_intact:
            problems.append(Fault(_NO_SHARD, path.relative_to(folder).as_posix(), "damaged"))

    missing = _list_missing_sweeps(sweeps_in(folder), proposals)
    return problems + [Fault(_NO_SHARD, name, "missing") for name in missing]


def _list_missing_sweeps(names: Collection[str], proposals: Iterable[Path]) -> list[str]:
    """Return the sweeps that must have existed, given the names of the present ones and the files with proposals."""
    # a search in rounds numbers them from 0, so the round before each present one must exist
    matches = (re.match(r"rounds/(\d+)", name) for name in names)
    rounds = {int(match[1]) for match in matches if match}
    previous = {number - 1 for number in rounds if number > 0}
    missing = [f"rounds/{number:03}*" for number in sorted(previous - rounds)]

    # An attack writes a batch of proposals before it simulates them. The last batch may therefore still lack its sweep,
    # unless the next stage has begun.
    batches = [f"search/{path.stem}" for path in proposals]
    stages = {re.split("[-/]", name)[0] for name in names}  # the first word of a name is its stage
    simulated = batches if "selection" in stages else batches[:-1]
    missing += [name for name in simulated if name not in names]

    for stage, later in pairwise(_STAGES):
        if later in stages and stage not in stages:
            missing.append(f"{stage}*")
    return missing


def check_question(folder: Path) -> None:
    """Raise InputError if the folder of a question has no sweeps, or has lost some, or if its own files are faulty."""
    fault = next(iter(_find_question_faults(folder)), None)
    if fault is not None:
        first_step = "delete it, and " if fault.problem == "damaged" else ""
        raise InputError(
            f"{folder / fault.file} is {fault.problem}; {first_step}repeat the call that made this folder"
        )
    if not sweeps_in(folder):
        raise InputError(f"{folder} has no finished runs", "compute them with the call that made this folder")


def unchecked_files(folder: Path) -> list[str]:
    """Return the files of shards that have no recorded checksum, also those in the sweeps of a question."""
    if is_question(folder):
        return [f"{name}/{file}" for name in sweeps_in(folder) for file in unchecked_files(folder / name)]
    files = (name for shard_names in shard_files(folder).values() for name in shard_names)
    names = {name for name in files if name.endswith(".parquet")}
    return sorted(names - recorded_checksums(folder).keys())


def check_runs(folder: Path, manifest: Manifest, layout: Layout) -> None:
    """Raise InputError if a shard, a journal or a recorded answer is damaged, missing or duplicated."""
    _refuse_faults(folder, [*faults(folder, manifest, layout), *_find_faulty_answers(folder, manifest)])


def check_intact(folder: Path, manifest: Manifest, layout: Layout) -> None:
    """Raise InputError if a shard or journal is faulty, or if a copy of a user's file is damaged."""
    check_runs(folder, manifest, layout)
    _refuse_faults(
        folder, [fault for fault in _find_faulty_copies(folder, manifest) if fault.problem == "damaged"]
    )


def _refuse_faults(folder: Path, problems: Sequence[Fault]) -> None:
    if problems:
        more = f", and {len(problems) - 1} more files are faulty" if len(problems) > 1 else ""
        raise InputError(
            f"{folder / problems[0].file} is {problems[0].problem}{more}",
            f"repair it with {format_resume_advice(folder)}",
        )


def examine_journal(journal: Path) -> tuple[list[bytes], list[bytes]]:
    """Return the payloads of a journal's intact entries, which contain the runs, and the damaged pieces of the file."""
    pieces = list(examined(journal))
    payloads = [piece for piece, is_intact in pieces if is_intact]
    damaged_pieces = [piece for piece, is_intact in pieces if not is_intact]
    return payloads, damaged_pieces


def faults(folder: Path, manifest: Manifest, layout: Layout) -> list[Fault]:
    """Return the faulty shards and journals of a folder."""
    checksums = recorded_checksums(folder)
    files_by_shard = shard_files(folder)
    # A file with a recorded checksum should exist, so it is checked even if it is not in the folder.
    for name in checksums:
        number = shard_number(name) or 0  # never None, because only files of shards have checksums
        files_by_shard.setdefault(number, set()).add(name)
    # trajectories have no frame of their own; their rows are in the frame "parties"
    frames = sorted({frame if frame in FRAMES else "parties" for frame in manifest["plan"]["record"]})

    # Shards with a checksum come first. If a user has copied a shard, the copy has none, and counts as the duplicate.
    numbers = sorted(files_by_shard, key=lambda number: (shard_file("runs", number) not in checksums, number))
    is_seen = np.zeros(layout.total, dtype=np.bool_)  # for each run, whether a shard or journal so far has it
    problems: list[Fault] = []
    for number in numbers:
        names = files_by_shard[number]
        # A journal counts only until the file with the runs of its shard has been written.
        if journal_file(number) in names and not (folder / shard_file("runs", number)).exists():
            new_problems, runs = _check_journal(folder, number, layout, is_seen)
        else:
            new_problems, runs = _check_shard(folder, number, names, frames, layout, is_seen)
        problems += new_problems
        is_seen[runs] = True

    if not problems:
        problems += _find_vanished_runs(folder, manifest, int(is_seen.sum()))
    return sorted(problems, key=lambda fault: fault.number)


def _check_journal(
    folder: Path, number: int, layout: Layout, is_seen: Flags
) -> tuple[list[Fault], NDArray[np.int64]]:
    """Return the faults of a journal, and the numbers of the runs in its intact entries."""
    name = journal_file(number)
    payloads, damaged_pieces = examine_journal(folder / name)
    problems = []
    if damaged_pieces:
        problems.append(Fault(number, name, "damaged", _describe_lost_runs(damaged_pieces)))
    runs, _ = runs_in(payloads, folder / name, layout)
    if is_seen[runs].any():
        problems.append(Fault(number, name, "duplicated"))
    return problems, runs


def _check_shard(
    folder: Path, number: int, names: Collection[str], frames: Iterable[str], layout: Layout, is_seen: Flags
) -> tuple[list[Fault], NDArray[np.int64]]:
    """Return the faults of a shard, and the numbers of its runs. A damaged or incomplete shard counts as empty."""
    no_runs = np.empty(0, dtype=np.int64)
    if fault := _find_faulty_shard_file(folder, number, names):
        return [fault], no_runs

    runs, _ = read_runs(folder, number, layout)
    missing_file = _find_missing_frame_file(folder, number, frames, layout)
    if is_seen[runs].any():  # a copy of another shard is reported as a duplicate, even if it lacks a file
        return [Fault(number, shard_file("runs", number), "duplicated")], runs
    if missing_file:
        return [Fault(number, missing_file, "missing")], no_runs
    return [], runs


def _find_missing_frame_file(folder: Path, number: int, frames: Iterable[str], layout: Layout) -> str | None:
    """Return the first file that a shard lacks although its runs have rows in this frame; None if there is none."""
    for frame in frames:
        name = shard_file(frame, number)
        if has_rows(folder, frame, number, layout) and not (folder / name).exists():
            return name
    return None


def _find_vanished_runs(folder: Path, manifest: Manifest, run_count: int) -> Iterator[Fault]:
    """Yield a fault if finished runs have disappeared without a trace. The folder now has `run_count` runs."""
    listed_count = count_finished(manifest)
    if listed_count > run_count:
        yield Fault(_NO_SHARD, "runs-*.parquet", "missing", f"{listed_count - run_count} finished runs")
    if not manifest["sessions"]:
        return

    # A session that ends normally records the time in "finished". The runs of a killed session are only known from its
    # journal, until the next session lists them in "runs". If neither has happened, the journal must exist.
    last_session = manifest["sessions"][-1]
    needs_journal = last_session.get("finished") is None and "runs" not in last_session
    has_journal = any(journal_file(shard) in names for shard, names in shard_files(folder).items())
    if needs_journal and not has_journal:
        yield Fault(_NO_SHARD, "journal-*", "missing", "an unknown number of runs")


def _find_faulty_shard_file(folder: Path, number: int, names: Collection[str]) -> Fault | None:
    """Return the first damaged or missing file of a shard. `names` has those that exist or have a checksum."""
    runs_file = shard_file("runs", number)
    other_frame_files = sorted(set(names) - {runs_file, journal_file(number)})
    for name in [runs_file, *other_frame_files]:
        try:
            check_file(folder / name)
        except DamageError:
            return Fault(number, name, "damaged" if (folder / name).exists() else "missing")
    return None


def _describe_lost_runs(pieces: Iterable[bytes]) -> str:
    """Return how many runs were in the damaged pieces of a journal, if their headers show it."""
    counts = [count_runs(piece) for piece in pieces]  # None for a piece with a damaged header
    known_count = sum(count or 0 for count in counts)
    if None in counts:
        return f"at least {known_count} runs" if known_count else "an unknown number of runs"
    return "1 run" if known_count == 1 else f"{known_count} runs"


def _find_faulty_answers(folder: Path, manifest: Manifest) -> Iterator[Fault]:
    """Yield a fault for each file that has lost recorded answers of a language model or a person."""
    for name, problem, count in find_lost_answers(folder, manifest):
        yield Fault(_NO_SHARD, name, problem, "1 answer" if count == 1 else f"{count} answers")


def _find_faulty_copies(folder: Path, manifest: Manifest) -> Iterator[Fault]:
    """Yield the faulty copies of the manifest, and of the user's files, code and networks."""
    if copy_is_damaged(folder):
        yield Fault(_NO_SHARD, MANIFEST_COPY, "damaged")
    stored = get_stored_files(folder, manifest)
    expected_checksums: dict[Path, str] = {}  # by the path of the copy
    if "files" in manifest:  # a folder without this key has no copies
        for path, checksum in stored.checksums.items():
            copy = stored.copy(path)
            if copy.exists() or _needs_copy(path, checksum):
                expected_checksums[copy] = checksum

    # The entry "source" of the model, and that of each other class of the user, maps its code files to their checksums.
    user_classes = [*manifest.get("parts", {}).values(), *manifest.get("classes", ())]
    sources = [manifest.get("source") or {}, *(user_class["source"] for user_class in user_classes)]
    for source in sources:
        for code_file, checksum in source.items():
            copy = locate_source_copies(folder.absolute(), source) / code_file
            expected_checksums[copy] = checksum

    for copy, checksum in sorted(expected_checksums.items()):
        if not has_checksum(str(copy), checksum):
            name = copy.relative_to(folder.absolute()).as_posix()
            yield Fault(_NO_SHARD, name, "damaged" if copy.exists() else "missing")
    for network in sorted((folder / NETWORKS).glob("*.npz")):
        if not is_left_over(network.name) and not is_network_file_intact(network):
            yield Fault(_NO_SHARD, f"{NETWORKS}/{network.name}", "damaged")


def _needs_copy(original: str, checksum: str) -> bool:
    """Return whether a results folder must have a copy of a user's file, which had this checksum during the runs."""
    is_unchanged = has_checksum(original, checksum)
    if not is_unchanged:  # only a copy can still have the content that the runs read
        return True
    return Path(original).expanduser().stat().st_size <= LIMIT  # accord does not copy larger files


def report_stray_shard_files(folder: Path) -> None:
    """Name the files that look like those of a shard, but do not belong to one."""
    for name in foreign_files(folder):
        _report(f"{folder / name} is not a file of these results, and is ignored")


def report_lost_runs(folder: Path, manifest: Manifest, number: int) -> None:
    """Say which finished runs have disappeared. `number` is the number of runs in the folder."""
    files = shard_files(folder)
    for name in recorded_checksums(folder):
        shard = shard_number(name) or 0  # never None, because only files of shards have checksums
        present_files = files.get(shard, set())
        is_lost = name not in present_files and journal_file(shard) not in present_files
        if name.startswith("runs-") and is_lost:
            _report(f"{folder / name} is missing; {format_resume_advice(folder)} repeats its runs")
    for fault in _find_vanished_runs(folder, manifest, number):
        _report(f"{folder} has lost {fault.lost}; {format_resume_advice(folder)} repeats them")


@lru_cache(maxsize=256)  # one message is enough, although several functions read a folder
def _report(message: str) -> None:
    _LOG.warning(message)
