"""The words for the runs that have reached the default limit of steps."""

import pandas as pd

from ...experiments.frames.solved_runs import mark_solved_runs
from ...experiments.result import Result
from ..labels import plural
from ..runs.default_limit import find_reached_default_limit

__all__ = ["state_solved_runs", "write_default_limit_clause"]


def state_solved_runs(runs: pd.DataFrame) -> str:
    """Return a sentence on the runs that were solved for their state of rest; empty if there are none."""
    count = int(mark_solved_runs(runs).sum())
    if not count:
        return ""
    scope = f"{count:,} of {len(runs):,} runs" if count < len(runs) else "each run"
    return f"In {scope}, convergence was so slow that the state of rest was computed directly."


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
