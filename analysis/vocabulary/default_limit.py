"""The words for the runs of a Mesa model that have reached its default limit of steps."""

import pandas as pd

from ...experiments.result import Result
from ..labels import plural
from ..runs.default_limit import find_reached_default_limit

__all__ = ["write_default_limit_clause"]


def write_default_limit_clause(result: Result, runs: pd.DataFrame) -> str:
    """Return a clause such as "all runs reached the default limit of 1,000 steps"; empty if no run did."""
    limit = find_reached_default_limit(result, runs)
    if limit is None:
        return ""
    noun = "runs" if limit.finished == len(runs) else "finished runs"
    if limit.reached < limit.finished:
        subject = f"{limit.reached:,} of {limit.finished:,} {noun}"
    else:
        subject = f"all {noun}" if len(runs) > 1 else "the run"
    return f"{subject} reached the default limit of {plural(limit.steps, 'step')}"
