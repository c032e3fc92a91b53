"""Repeated sweeps: what all searches share that answer one question with many sweeps."""

import json
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial, wraps
from logging import WARNING, LogRecord
from pathlib import Path
from typing import Any, ParamSpec, TypeVar
from warnings import catch_warnings

import numpy as np

from ...core.cautions import CautionKind
from ...core.errors import SettingWarning
from ...core.notebook_errors import shorten_tracebacks
from ...experiments.designs.plan_notes import SWEEP_LOG
from ...experiments.executors.running import check_options
from ...experiments.folders.identities import common, difference
from ...experiments.folders.links import refuse_symbolic_links
from ...experiments.folders.manifest import MANIFEST
from ...experiments.folders.other_programs import protect
from ...experiments.folders.overwriting import continue_or_restart_folder
from ...experiments.folders.questions import QUESTION, read_search_file
from ...experiments.folders.refusal import ANOTHER_FOLDER, CannotContinueError
from ...experiments.folders.separators import unify_paths
from ...experiments.folders.writing import write_file_atomically
from ...experiments.user_code.stored_files import line_end_variants

__all__ = ["claim", "notes_once", "overwritable", "recorded", "resumable", "round_seed", "without_notes"]

recorded = read_search_file  # its name in a released version

Given = ParamSpec("Given")
Found = TypeVar("Found")


def overwritable(search: Callable[Given, Found]) -> Callable[Given, Found]:
    """Carry out the argument `overwrite` of a search that has the keywords `out` and `overwrite`.

    Each sweep of a search depends on the earlier ones. If one of them cannot be continued, the whole folder is
    therefore renamed, and the search is called again.
    """

    @wraps(search)
    def call(*arguments: Given.args, **named: Given.kwargs) -> Found:
        out: Any = named.get("out")
        overwrite = named.get("overwrite", False)
        check_options(named.get("workers", 1), named.get("time_limit"), overwrite)
        attempt = partial(search, *arguments, **named)
        return attempt() if out is None else continue_or_restart_folder(attempt, Path(out), bool(overwrite))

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
        if hasattr(record, "caution"):
            if record.caution.kind != CautionKind.FAILED_RUNS:
                return False
            note = CautionKind.FAILED_RUNS
            record.msg = "in one sweep of this search, %s"
            record.args = (record.caution,)

        before = len(seen)
        seen.add(note)
        return len(seen) > before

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
        way_out = (
            "give a folder to keep the runs" if folder is None else f"the same call continues in {folder}"
        )
        with shorten_tracebacks():
            raise KeyboardInterrupt(f"the {what} was stopped; {way_out}") from None


def round_seed(seed: int, number: int) -> int:
    """Return the seed of one sweep of a search, so that its runs are independent of those of the other sweeps."""
    return int(np.random.SeedSequence([seed, number]).generate_state(1)[0])


def _is_same(name: str, before: Any, now: Any) -> bool:
    """Return whether two questions have the same entry. The parts of an earlier version can lack a new parameter."""
    before, now = unify_paths([before, now])
    if name != "factors" or not isinstance(before, dict) or before.keys() != now.keys():
        return bool(before == now)
    return bool(common(before, now) == common(now, before))


def claim(folder: Path, question: Mapping[str, Any]) -> None:
    """Write the question of a search to its folder.

    Raises
    ------
    InputError
        If the folder contains a search for another question, or a sweep, or links.
    """
    refuse_symbolic_links(folder)
    path = folder / QUESTION
    asked = json.loads(json.dumps(question))
    if path.exists():
        before = read_search_file(path)
        for name, value in asked.items():
            if not any(_is_same(name, before.get(name), variant) for variant in line_end_variants(value)):
                change = difference(before.get(name), value, name) or f"{name} has changed"
                raise CannotContinueError(
                    f"{folder} contains another search: {change}", ANOTHER_FOLDER, folder
                )
    elif (folder / MANIFEST).exists():
        raise CannotContinueError(f"{folder} contains a sweep", ANOTHER_FOLDER, folder)
    else:
        folder.mkdir(parents=True, exist_ok=True)
        write_file_atomically(path, lambda file: file.write(json.dumps(asked, indent=2).encode()))
    protect(folder)
