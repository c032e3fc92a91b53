"""The answers of language models in a sweep: where they are stored, which are missing, and what they may cost."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from logging import getLogger
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np

from ...agents.language.answer_files import AnswerFiles
from ...agents.language.meter import Meter
from ...agents.language.records import Answer
from ...agents.language.server import HaltError
from ...core.errors import InputError
from ..designs.parts import Part
from ..folders.links import refuse_symbolic_links
from ..maintenance.answers import find_lost_answers
from ..plans.plan import Plan
from ..recording.store import Store
from ..storage.manifest import read_manifest_and_layout
from ..storage.packet import RunStatus
from ..storage.shards import read_run_numbers_and_statuses
from .rehearsal import preview_requests, rehearse_requests

__all__ = [
    "find_shared_answer_folder",
    "open_request_meter",
    "preview_missing_requests",
    "raise_if_requests_halted",
    "rehearse_missing_runs",
]

_LOG = getLogger(__name__)


@contextmanager
def open_request_meter(folder: Path, plan: Plan, budget: Mapping[str, float] | None) -> Iterator[Meter]:
    """Yield the meter that counts the requests of a sweep in all its processes."""
    earlier = _list_answer_files(folder, plan)
    with TemporaryDirectory(prefix="accord-", ignore_cleanup_errors=True) as place:
        yield Meter(budget, earlier, Path(place) / "meter.json")


def preview_missing_requests(plan: Plan, out: Path | str | None) -> str:
    """Return the first question that the missing runs would send, and an estimate of all their requests."""
    if out is None:
        return preview_requests(plan, np.flatnonzero(plan.layout.wanted).tolist(), [])
    answer_files = _list_answer_files(Path(out), plan)
    runs, _ = _find_missing_runs_and_lost_answers(Path(out), plan, ())
    return preview_requests(plan, runs, answer_files)


def find_shared_answer_folder(folder: Path, plan: Plan) -> Path | None:
    """Return the folder through which a part of a sweep shares its answers."""
    return folder.parent if isinstance(plan.part, Part) and folder.name == plan.part.folder else None


def _list_answer_files(folder: Path, plan: Plan) -> list[AnswerFiles]:
    """Return the recorded answers of a folder, and those that it shares with other parts of the sweep."""
    return [AnswerFiles(path) for path in (folder, find_shared_answer_folder(folder, plan)) if path]


def rehearse_missing_runs(
    folder: Path, plan: Plan, retry: Collection[str]
) -> tuple[dict[str, Answer], Collection[str]]:
    """Rehearse the runs that a folder lacks. Return the answers to the test requests, and the statuses to repeat."""
    runs, lost = _find_missing_runs_and_lost_answers(folder, plan, retry)
    tested = rehearse_requests(plan, runs, _list_answer_files(folder, plan))
    if lost:
        return tested, [str(status) for status in RunStatus]
    return tested, retry


def _find_missing_runs_and_lost_answers(
    folder: Path, plan: Plan, retry: Collection[str]
) -> tuple[list[int], bool]:
    """Return the runs that a folder lacks, and whether it has lost answers."""
    is_missing = plan.layout.wanted
    lost = []
    refuse_symbolic_links(folder)
    with suppress(InputError):  # if the folder is new or damaged, any run can be missing
        manifest, layout = read_manifest_and_layout(folder)
        lost = find_lost_answers(folder, manifest)
        if not lost and (layout.design.levels, layout.total) == (plan.layout.design.levels, len(is_missing)):
            runs, statuses = read_run_numbers_and_statuses(folder, layout)
            is_missing[runs[~np.isin(statuses, [*retry])]] = False

    for name, problem, _ in lost:
        _LOG.warning(
            "%s is %s; all runs must be repeated, and those that need a new answer can end differently",
            *(folder / name, problem),
        )
    return np.flatnonzero(is_missing).tolist(), bool(lost)


def raise_if_requests_halted(store: Store, plan: Plan, meter: Meter | None) -> None:
    """Raise HaltError if the meter has stopped the requests before all runs were finished."""
    if not (meter and meter.halt):
        return
    wanted = plan.layout.wanted
    missing = int((wanted & ~store.done).sum())
    if missing:
        raise HaltError(
            f"{meter.halt}; the sweep stopped after {wanted.sum() - missing} of {wanted.sum()} runs, "
            f"and keeps its answers; the same call continues it in {store.folder}"
        ) from HaltError(meter.halt)
