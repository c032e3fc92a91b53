"""How tables and figures treat the results of the generals."""

lazy import pandas as pd

from ...core.frame_types import BoolSeries
from ..declarations import ResultRules

__all__ = ["GeneralsRules"]

_COLUMNS = ("protocol", "conduct", "nodes", "decided", "undecided")
_PERMANENT_FAULTS = ("crash", "silent")  # with parameters, they can begin late or end


class GeneralsRules(ResultRules):
    """The result rules of `Generals`."""

    def mark_dead_runs(self, runs: pd.DataFrame) -> BoolSeries | bool:
        """Mark the runs of Paxos that lost their majority before any decision. The survivors try again forever."""
        has_parameters = any(name.startswith(("protocol.", "conduct.")) for name in runs.columns)
        if has_parameters or not set(_COLUMNS) <= set(runs.columns):
            return False
        needs_survivors = runs["protocol"].isin(["paxos"]) & runs["conduct"].isin(_PERMANENT_FAULTS)
        lacks_majority = runs["decided"].eq(0) & (2 * runs["undecided"]).le(runs["nodes"])
        return needs_survivors & lacks_majority.isin([True])
