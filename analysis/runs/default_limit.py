"""The default limit of steps of a user's Mesa model.

Many such models never stop by themselves, so a run that reaches this limit is no reason for a caution. But the limit
decides the results, and the user has not typed it. Summaries and captions therefore state it.
"""

from typing import NamedTuple

import pandas as pd

from ...experiments.frames.outcomes import is_ok
from ...experiments.result import Result

__all__ = ["DefaultLimit", "find_reached_default_limit", "has_default_limit"]


class DefaultLimit(NamedTuple):
    """A limit of steps, and how many of the finished runs have reached it."""

    steps: int
    reached: int
    finished: int


def has_default_limit(runs: pd.DataFrame) -> bool:
    """Return whether these are runs of a Mesa model or a society for which the user has set no `max_steps`."""
    is_mesa_model = "model_seed" in runs.columns  # only these models record this column
    return is_mesa_model and "max_steps" not in runs.columns


def find_reached_default_limit(result: Result, runs: pd.DataFrame) -> DefaultLimit | None:
    """Return the default limit if some of these runs of a result have reached it; otherwise None."""
    if not has_default_limit(runs):
        return None
    # The folder has the default of its own time, and has it even if the class is not loaded.
    properties = result.manifest["plan"].get("scenario", {}).get("properties", {})
    limit = properties.get("max_steps", {}).get("default")
    if not isinstance(limit, int):
        return None
    steps = runs.loc[is_ok(runs), "steps"]
    reached = int(steps.eq(limit).sum())
    return DefaultLimit(limit, reached, len(steps)) if reached else None
