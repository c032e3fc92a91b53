"""The note on a sweep that was interrupted, or is still running."""

from ...experiments.result import Result
from ..labels import plural

__all__ = ["describe_missing_runs"]


def describe_missing_runs(result: Result) -> str:
    """Return how many runs the whole sweep lacks, also for a selection; empty if it is finished."""
    counts = result._find_whole().counts
    if "missing" not in counts:
        return ""
    return f"The sweep is unfinished: it lacks {counts['missing']:,} of its {plural(sum(counts.values()), 'run')}."
