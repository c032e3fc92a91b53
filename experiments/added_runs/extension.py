"""The extension of a sweep: compute chosen runs of its variants, unless they are stored."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...models.shares import SHARE
from ..designs.parts import Needed
from ..designs.plan_context import Variants
from ..executors.progress import Clock
from ..executors.running import add_runs_quietly
from ..folders.file_names import ADDED_RUNS
from ..folders.layout import Layout
from ..folders.refusal import CannotContinueError
from ..plans.plan import Plan
from ..result import Result
from .joined_result import JoinedResult, open_joined_result
from .obstacles import ObstacleError, require_unchanged_plan
from .variants import plan_variants

__all__ = ["Extension"]


class Extension:
    """The variants of a result or a selection, with the standard levels of some open factors.

    The constructor and `complete_runs` raise ObstacleError if they need runs that must not be added.

    Attributes
    ----------
    runs : DataFrame
        One row for each variant of each run of the result, with its number `run`, its number of `traitors`, and a
        number for its `series`, whose runs differ only in their traitors and replicates.
    """

    def __init__(self, result: Result, factors: Sequence[str]) -> None:
        self._original = result._find_whole()
        self._factors = factors
        self._folder = result.folder / ADDED_RUNS
        self._clock = Clock()

        self._joined = open_joined_result(self._original, factors)
        if self._joined is None:
            layout, variants = self._plan.layout, self._plan.origin.variants
        else:
            layout, variants = self._joined._layout, self._joined.manifest["variants"]
        assert variants is not None
        self._unchanged = variants["unchanged"]
        self.runs = _tabulate_runs(result, layout, variants)

    @cached_property
    def _plan(self) -> Plan:
        return plan_variants(require_unchanged_plan(self._original), self._original.manifest, self._factors)

    def complete_runs(self, numbers: NDArray[np.int64], title: str) -> Result:
        """Return a result with these runs of the variants. The missing ones are computed under a progress bar."""
        if self._joined is None or not np.isin(numbers, self._joined.runs["run"]).all():
            try:
                add_runs_quietly(self._folder, self._plan_runs(numbers), self._original, title, self._clock)
            except CannotContinueError:
                raise ObstacleError(
                    f"the subfolder {ADDED_RUNS} no longer fits the sweep; delete it"
                ) from None
            self._original._plan_of_added_runs = self._plan
            self._joined = JoinedResult(self._original)
        return self._joined.only(numbers)

    def keep_plan_for_replays(self) -> None:
        """Let the original result repeat added runs with its own classes, which a folder may be unable to restore."""
        if self._original._plan is not None and self._original._plan_of_added_runs is None:
            self._original._plan_of_added_runs = plan_variants(
                self._original._plan, self._original.manifest, self._factors
            )

    def _plan_runs(self, numbers: NDArray[np.int64]) -> Plan:
        """Return the plan that needs these runs and the stored ones, apart from those of the original sweep."""
        if self._joined is not None:
            numbers = np.union1d(numbers, self._joined.runs["run"])
        points, replicates = np.divmod(numbers, self._plan.replicates)
        needed = np.zeros(len(self._plan.design), dtype=np.int64)
        np.maximum.at(needed, points, replicates + 1)
        needed[self._unchanged] = 0
        return replace(self._plan, part=Needed(tuple(needed.tolist())))


def _tabulate_runs(result: Result, layout: Layout, variants: Variants) -> pd.DataFrame:
    """Return the attribute `runs` of an extension."""
    points = np.arange(len(layout.design) - len(variants["of"]), len(layout.design))
    levels = pd.DataFrame(layout.design.merge_equal_levels().find_level_indices(points))
    others = [factor for factor in levels.columns if factor not in ("traitors", SHARE)]
    series = levels.groupby(others).ngroup()
    by_point = pd.DataFrame({"point": points, "original": variants["of"], "series": series})

    own = result.runs[["run", "replicate", "traitors"]]
    runs = by_point.merge(own.assign(original=own["run"] // layout.replicates), on="original")
    runs["run"] = runs["point"] * layout.replicates + runs["replicate"]
    runs["traitors"] = runs["traitors"].fillna(0)
    return runs[["run", "traitors", "series"]]
