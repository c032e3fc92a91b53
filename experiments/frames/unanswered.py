"""Negotiations that ended because a speaker made no decision. They have a separate status, and no results.

The model ends such a session and goes on, so the stored row has values. Its stored status can even be "ok".
The frames apply the rule when they are read, so it holds for all folders, and no stored run changes.
"""

from collections.abc import Collection, Mapping
from typing import Any

lazy import pandas as pd

from ...models.agreement import USAGE
from ...models.deals.deal import UNANSWERED

__all__ = ["has_llm_negotiation_columns", "status_by_ending", "without_unanswered"]

# These columns keep their values in a run that ended without a decision.
_KEPT_COLUMNS = ("ended", "nodes", "edges", *USAGE, "results_folder", "seconds", "error", "traceback")


def has_llm_negotiation_columns(columns: Collection[str]) -> bool:
    """Return whether the columns are those of negotiations with speakers."""
    return all(name in columns for name in ("ended", "tables", "invalid_answers"))


def status_by_ending(row: Mapping[Any, Any]) -> str | None:
    """Return "refused", "filtered" or "invalid" if a session of a run has this ending, and otherwise None.

    >>> status_by_ending({"ended": "agreed invalid", "tables": 2, "invalid_answers": 3})
    'invalid'
    """
    # A run can have several sessions. "ended" lists their endings, separated by spaces.
    endings = str(row["ended"]).split() if has_llm_negotiation_columns(row) else ()
    return next((ending.value for ending in UNANSWERED if ending in endings), None)


def without_unanswered(runs: pd.DataFrame) -> pd.DataFrame:
    """Return a frame of runs in which these runs have their status, an error, and no results apart from `ended`."""
    statuses = pd.Series([*map(status_by_ending, runs.to_dict("records"))], index=runs.index, dtype=object)
    is_unanswered = statuses.notna()
    if not is_unanswered.any():
        return runs

    # The columns before "status" have the settings of a run, and its results come after it.
    result_names = runs.loc[:, "status":].columns.difference(["status", *_KEPT_COLUMNS])
    emptied_results = {name: runs[name].mask(is_unanswered) for name in result_names}
    needs_error = is_unanswered & runs["error"].isna()
    return runs.assign(
        status=runs["status"].mask(is_unanswered, statuses),
        error=runs["error"].mask(needs_error, "InvalidAnswers: a party gave no valid answer"),
        **emptied_results,
    )
