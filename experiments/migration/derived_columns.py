"""Keep the derived columns of old folders as their versions showed them, because papers may quote these frames."""

lazy import pandas as pd

from ..frames.outcomes import has_lost_quorum, is_cut

__all__ = ["restore_derived_columns"]

_LAST_REVISION_WITH_OPEN_ANSWERS = 2


def restore_derived_columns(runs: pd.DataFrame, revision: int) -> pd.DataFrame:
    """Return the runs, with `all_answered` missing where the folder's version left it open.

    That version did so in every cut run with open commands. Summaries and figures derive the column again, so they
    count a run that has lost its quorum as a failure.
    """
    if revision > _LAST_REVISION_WITH_OPEN_ANSWERS or not {"all_answered", "quorum_lost"} <= {*runs.columns}:
        return runs
    was_open = is_cut(runs) & has_lost_quorum(runs) & (runs["all_answered"] == 0)
    return runs.assign(all_answered=runs["all_answered"].mask(was_open))
