"""Repeated sweeps: what all searches share that answer one question with many sweeps."""

import json
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import wraps
from logging import WARNING, LogRecord
from pathlib import Path
from typing import Any
from warnings import catch_warnings

import numpy as np

from ...core.cautions import CautionKind
from ...core.errors import SettingWarning
from ...core.notebook_errors import shorten_tracebacks
from ...core.whole_files import write_file_atomically
from ...experiments.executors.running import check_options
from ...experiments.folders.identities import common, difference
from ...experiments.folders.links import refuse_symbolic_links
from ...experiments.folders.other_programs import protect
from ...experiments.folders.questions import QUESTION, list_all_sweeps, read_search_file
from ...experiments.folders.refusal import ANOTHER_FOLDER, CannotContinueError
from ...experiments.plans.plan_notes import SWEEP_LOG
from ...experiments.recording.overwriting import continue_or_restart_folder, refuse_earlier_results
from ...experiments.storage.manifest import MANIFEST
from ...experiments.storage.revisions import refuse_other_revision
from ...experiments.user_code.file_checksums import line_end_variants
from ...experiments.user_code.separators import unify_paths

__all__ = ["claim", "notes_once", "overwritable", "resumable", "round_seed", "without_notes"]


def overwritable[**Given, Found](search: Callable[Given, Found]) -> Callable[Given, Found]:
    """Carry out the argument `overwrite` of a search that has the keywords `out` and `overwrite`.

    The search checks its input, and then passes `overwrite` to `claim`. If the folder has results, it is renamed as a
    whole, and the search is called again. A folder of another revision is refused before the search begins.
    """

    @wraps(search)
    def call(*arguments: Given.args, **keywords: Given.kwargs) -> Found:
        out: Any = keywords.get("out")
        overwrite = keywords.get("overwrite", False)
        check_options(keywords.get("workers", 1), keywords.get("time_limit"), overwrite)
        if out is None:
            return search(*arguments, **keywords)
        folder = Path(out)

        def attempt_search() -> Found:
            if not overwrite:
                refuse_other_revision(folder, list_all_sweeps(folder))
            return search(*arguments, **keywords)

        return continue_or_restart_folder(attempt_search, folder, bool(overwrite), is_search=True)

    return call


@contextmanager
def notes_once() -> Iterator[None]:
    """Let each note pass only once in this block, because every sweep reports the same files of the user.

    The sweeps do not warn of settings without effect, because each of them has only some points of the question. The
    caller warns once, before the block. Only the first sweep with failed runs reports them, because the answer counts
    such runs.
    """
    seen: set[str] = set()

    def is_new(record: LogRecord) -> bool:
        note = record.getMessage()
        # A record can carry a caution. Those about failed runs all count as the same note, and the others are dropped.
        if hasattr(record, "caution"):
            if record.caution.kind != CautionKind.FAILED_RUNS:
                return False
            note = CautionKind.FAILED_RUNS
            record.msg = "in one sweep of this search, %s"
            record.args = (record.caution,)

        if note in seen:
            return False
        seen.add(note)
        return True

    SWEEP_LOG.addFilter(is_new)
    try:
        with catch_warnings(action="ignore", category=SettingWarning):
            yield
    finally:
        SWEEP_LOG.removeFilter(is_new)


@contextmanager
def without_notes() -> Iterator[None]:
    """Hide the notes of sweeps in this block, because the ordinary runs give those that concern the user."""
    level = SWEEP_LOG.level
    SWEEP_LOG.setLevel(WARNING + 1)
    try:
        yield
    finally:
        SWEEP_LOG.setLevel(level)


@contextmanager
def resumable(what: str, folder: Path | None) -> Iterator[None]:
    """Tell the user how to continue if Ctrl-C stops this block. `what` is "search", for example."""
    try:
        yield
    except KeyboardInterrupt:
        advice = (
            "give a folder to keep the runs" if folder is None else f"the same call continues in {folder}"
        )
        with shorten_tracebacks():
            raise KeyboardInterrupt(f"the {what} was stopped; {advice}") from None


def round_seed(seed: int, number: int) -> int:
    """Return the seed of one sweep of a search, so that its runs are independent of those of the other sweeps."""
    return int(np.random.SeedSequence([seed, number]).generate_state(1)[0])


def _is_same_entry(name: str, stored: Any, current: Any) -> bool:
    """Return whether the stored and the current question agree in their entry with this name."""
    stored, current = unify_paths([stored, current])
    has_same_factors = name == "factors" and isinstance(stored, dict) and stored.keys() == current.keys()
    if has_same_factors:
        # A part can gain a parameter within a revision. `common` returns its first argument without the parameters
        # that the second one lacks, if they have their defaults.
        return bool(common(stored, current) == common(current, stored))
    return bool(stored == current)


def _refuse_other_question(folder: Path, stored: Mapping[str, Any], current: Mapping[str, Any]) -> None:
    """Raise CannotContinueError if the question that is stored in a folder differs from the current one."""
    for name, value in current.items():
        # The checksums of the user's files may differ by their line ends, which git can convert.
        variants = line_end_variants(value)
        if not any(_is_same_entry(name, stored.get(name), variant) for variant in variants):
            change = difference(stored.get(name), value, name) or f"{name} has changed"
            raise CannotContinueError(f"{folder} contains another search: {change}", ANOTHER_FOLDER, folder)


def claim(folder: Path, question: Mapping[str, Any], *, overwrite: bool = False) -> None:
    """Write the question of a search to its folder.

    Raises
    ------
    InputError
        If the folder contains a search for another question, or a sweep, or links. With `overwrite`, any results
        count, so that `overwritable` starts afresh.
    """
    if overwrite:
        refuse_earlier_results(folder)
    refuse_symbolic_links(folder)
    path = folder / QUESTION
    # Give the question the form that it would have in the file, with lists in place of tuples.
    current = json.loads(json.dumps(question))
    if path.exists():
        _refuse_other_question(folder, read_search_file(path), current)
    elif (folder / MANIFEST).exists():
        raise CannotContinueError(f"{folder} contains a sweep", ANOTHER_FOLDER, folder)
    else:
        folder.mkdir(parents=True, exist_ok=True)
        write_file_atomically(path, lambda file: file.write(json.dumps(current, indent=2).encode()))
    protect(folder)
