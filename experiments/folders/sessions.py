"""Sessions: the calls of `sweep`, `resume` or `Study.run` that wrote to a folder, and the runs that each call computed.

When a session ends, it adds the numbers of its runs to the manifest. A killed session cannot do this. However, only one
session writes to a folder at a time. All finished runs that the manifest does not list therefore belong to the killed
session.
"""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ...core.cautions import Caution, CautionKind
from .manifest_keys import Manifest, Session

__all__ = [
    "count_finished",
    "describe_differing_repeat",
    "has_same_first_session",
    "join_into_ranges",
    "list_sessions_with_their_runs",
    "now",
    "renumbered",
]


def list_sessions_with_their_runs(manifest: Manifest, runs: NDArray[np.int64]) -> list[Session]:
    """Return a manifest's sessions, each with the runs that it computed and the code that computed them.

    `runs` has the numbers of the folder's finished runs, in the order in which they were written. In the result, the
    `runs` of a session are a list of ranges. Each range is a pair of its first and its last run number.
    """
    # a session without `code` has that of the manifest's identity
    sessions: list[Session] = [
        {"code": manifest["identity"]["code"], **session} for session in manifest["sessions"]
    ]
    is_unlisted = np.ones(len(runs), dtype=bool)
    for session in sessions:
        if "runs" in session:
            is_listed = np.zeros(len(runs), dtype=bool)
            for first, last in session["runs"]:
                is_listed |= (first <= runs) & (runs <= last)
            session["runs"] = join_into_ranges(runs[is_listed])  # leaves out runs whose file was deleted
            is_unlisted &= ~is_listed

    # The sessions without a list computed the other runs, one after the other. The entry "found" is the number of
    # runs that the folder had when a session began. Counted from the first of these sessions, it is the position at
    # which the runs of a session start among the unlisted runs.
    without_list = [session for session in sessions if "runs" not in session]
    starts = [session["found"] - without_list[0]["found"] for session in without_list[1:]]
    runs_by_session = np.split(runs[is_unlisted], starts)
    for session, session_runs in zip(without_list, runs_by_session, strict=False):
        session["runs"] = join_into_ranges(session_runs)
    return sessions


def has_same_first_session(earlier: Mapping[str, Any], later: Mapping[str, Any]) -> bool:
    """Return whether two manifests have the same first session, as they do if a sweep has only continued or grown.

    The start of a session never changes, and its microseconds tell a sweep from the one that it has replaced.
    """
    earlier_session = earlier["sessions"][0] if earlier["sessions"] else {}
    later_session = later["sessions"][0] if later["sessions"] else {}
    return "started" not in earlier_session or earlier_session["started"] == later_session.get("started")


def count_finished(manifest: Manifest) -> int:
    """Return the number of finished runs that a manifest lists. Later runs can exist after a kill, but no fewer."""
    ranges = (pair for session in manifest["sessions"] for pair in session.get("runs", ()))
    listed_total = sum(int(last) - int(first) + 1 for first, last in ranges)
    # A session need not list its runs, so also use "counts", the number of runs with each status.
    counted_total = sum(map(int, manifest.get("counts", {}).values()))
    return max(listed_total, counted_total)


def describe_differing_repeat(manifest: Manifest) -> Caution | None:
    """Return a caution if the latest session, or one that added runs, doubted the earlier runs; else None.

    Only sessions of revision 0 continued a folder in spite of such doubts.
    """
    # A session with an empty list added no runs. A killed session has no list at all, and may have added some.
    adding_sessions = [session for session in manifest["sessions"] if session.get("runs") != []]
    if any(session.get("repeat_differed") for session in adding_sessions):
        finding = (
            "runs were added although a repeat of an earlier run gave different results, as it can after a change "
            "of a data file"
        )
        return _doubt_earlier_runs(
            finding,
            "repeat the sweep in another folder",
            consequence="earlier and later runs may not be comparable",
        )

    for session in [*adding_sessions, *manifest["sessions"][-1:]]:
        if inputs := session.get("changed_inputs"):
            fix = "if the runs read this input, repeat the sweep in another folder"
            return _doubt_earlier_runs(_describe_changed_inputs(inputs), fix)
        if session.get("repeat_differed"):
            finding = "a repeated run gave different results"
            return _doubt_earlier_runs(
                finding, "use another folder", consequence="the runs may be out of date"
            )
    return None


def _doubt_earlier_runs(finding: str, fix: str, consequence: str = "") -> Caution:
    plain = "the runs were made in several batches, which may not be comparable"
    return Caution(
        finding, CautionKind.DIFFERING_REPEAT, consequence=consequence, fix=fix, caption=plain, plain=plain
    )


def _describe_changed_inputs(names: Sequence[str]) -> str:
    """Return a clause such as "the file rates.csv has changed since the first runs"."""
    verb = "has" if len(names) == 1 else "have"
    return f"{' and '.join(names)} {verb} changed since the first runs"


def now(precision: str = "seconds") -> str:
    """Return the current time as text, in UTC."""
    return datetime.now(UTC).isoformat(timespec=precision)


def renumbered(ranges: Sequence[Sequence[int]], numbers: NDArray[np.int64]) -> list[list[int]]:
    """Return the ranges of some runs after each run got another number. Runs with negative numbers are left out.

    >>> renumbered([[0, 2]], np.array([0, 1, 4, 5]))
    [[0, 1], [4, 4]]
    """
    # `numbers` has the new number of each run, at the index of its old number
    numbers_by_range = [numbers[first : last + 1] for first, last in ranges]
    runs = np.concatenate(numbers_by_range) if numbers_by_range else np.zeros(0, np.int64)
    return join_into_ranges(runs[runs >= 0])


def join_into_ranges(runs: NDArray[np.int64]) -> list[list[int]]:
    """Return the first and the last number of each range of consecutive numbers.

    >>> join_into_ranges(np.array([7, 1, 2, 3]))
    [[1, 3], [7, 7]]
    """
    runs = np.sort(runs)
    starts_after_gaps = np.flatnonzero(np.diff(runs) > 1) + 1
    ranges = np.split(runs, starts_after_gaps)
    return [[int(numbers[0]), int(numbers[-1])] for numbers in ranges if len(numbers)]
