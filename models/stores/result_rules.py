"""How tables and figures treat the results of a replicated store."""

from collections.abc import Collection, Iterable

lazy import pandas as pd

from ...core.frame_types import BoolSeries
from ..declarations import AGREEMENT, Distortion, Event, ResultRules
from ..scenario import Scenario
from .first_election import find_election_distortion

__all__ = ["RESULT_RULES"]


class _StoreRules(ResultRules):
    def find_distortion(
        self, runs: pd.DataFrame, scenarios: Iterable[Scenario], names: Collection[str]
    ) -> Distortion | None:
        return find_election_distortion(runs, scenarios, names)

    def mark_dead_runs(self, runs: pd.DataFrame) -> BoolSeries | bool:
        """Mark the runs in which no answer came and none can come."""
        if not {"quorum_lost", "ended", "latency"} <= set(runs.columns):
            return False
        is_blocked = runs["quorum_lost"].isin([True]) | runs["ended"].isin(["blocked"])
        return is_blocked & runs["latency"].isna()


RESULT_RULES = _StoreRules(events=(Event.counted_by("answered", "an answer"), AGREEMENT))
