"""Workload: the time that compiled loops can save in a whole sweep, so that a process decides before its first run."""

from collections.abc import Mapping
from dataclasses import dataclass

from ...core.compiled import expect_work, get_work_so_far
from ...core.loop_cache import Loops, is_cached

__all__ = ["Workload"]

_SAMPLE_SHARE = 0.05  # of the runs, from which the work of the others is extrapolated


@dataclass
class Workload:
    """One process's share of the missing runs of a sweep.

    `savings` has the microseconds that the scenarios expect to save. Other savings depend on the course of a run or
    on the user's code, so they are extrapolated from the first runs.
    """

    runs: float
    savings: Mapping[Loops, float]
    _begun_runs: int = 0
    _work_before: Mapping[Loops, float] | None = None

    def begin_block(self, runs: int) -> None:
        """Announce the remaining work, before a block with so many runs begins."""
        if not self._begun_runs:
            is_cached.cache_clear()  # the workers of an earlier sweep may have compiled loops
            self._work_before = get_work_so_far()
            for loops, microseconds in self.savings.items():
                expect_work(microseconds, loops)
        elif self._work_before is not None and self._begun_runs >= _SAMPLE_SHARE * self.runs:
            self._extrapolate_work(self._work_before)
            self._work_before = None
        self._begun_runs += runs

    def _extrapolate_work(self, before: Mapping[Loops, float]) -> None:
        for loops, microseconds in get_work_so_far().items():
            if loops not in self.savings:
                per_run = (microseconds - before[loops]) / self._begun_runs
                expect_work(per_run * (self.runs - self._begun_runs), loops)
