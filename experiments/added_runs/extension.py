"""The extension of a sweep: compute chosen runs of its variants, unless they are stored.

The runs go to the subfolder `added-runs`. They go to a temporary folder instead if this subfolder cannot be written or
belongs to another sweep, or if the runs read the folder's copies of the user's files.
"""

import os
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from logging import getLogger
from pathlib import Path
from shutil import rmtree
from tempfile import mkdtemp
from weakref import finalize

import numpy as np
import pandas as pd
from numpy.typing import NDArray

from ...core.errors import InputError
from ...models.shares import SHARE
from ..designs.parts import Needed
from ..designs.plan_context import Variants
from ..executors.progress import Clock
from ..executors.running import add_runs_quietly
from ..folders.file_names import ADDED_RUNS, list_added_sweeps
from ..folders.layout import Layout
from ..maintenance.foreign_runs import describe_foreign_runs
from ..plans.plan import Plan
from ..result import Result
from ..storage.manifest import get_stored_files
from ..storage.revisions import has_other_revision
from ..stored_code.class_loading import share_named_files
from .joined_result import JoinedResult, open_joined_result
from .obstacles import ObstacleError, require_unchanged_plan
from .variants import MIN_REPLICATES, number_series, plan_variants

__all__ = ["Extension"]


class Extension:
    """The variants of a result or a selection, with the standard levels of some open factors.

    The constructor and `complete_runs` raise ObstacleError if they need runs that must not be added.

    Attributes
    ----------
    runs : DataFrame
        One row for each run of each variant of the result's points, with its number `run`, its number of `traitors`,
        and a number for its `series`, whose runs differ only in their traitors and replicates.
    """

    def __init__(self, result: Result, factors: Sequence[str]) -> None:
        self._original = result._find_whole()
        self._factors = factors
        self._clock = Clock()

        self._folder = self._original._temporary_search or _find_subfolder(self._original)
        self._joined = open_joined_result(self._original, self._folder, factors) if self._folder else None
        if self._joined is None:
            layout, variants = self._plan.layout, self._plan.origin.variants
        else:
            layout, variants = self._joined._layout, self._joined.manifest["variants"]
        assert variants is not None
        self._unchanged = variants["unchanged"]
        self.runs = _tabulate_runs(result, layout, variants)

    @cached_property
    def _plan(self) -> Plan:
        return plan_variants(require_unchanged_plan(self._original), self._original, self._factors)

    def list_stored_runs(self) -> NDArray[np.int64]:
        """Return the numbers of the variants' runs that need not be computed."""
        return np.zeros(0, dtype=np.int64) if self._joined is None else self._joined.runs["run"].to_numpy()

    def select_runs(self, numbers: NDArray[np.int64]) -> Result:
        """Return a result with these stored runs of the variants."""
        assert self._joined is not None
        return self._joined.only(numbers)

    def complete_runs(self, numbers: NDArray[np.int64], title: str) -> None:
        """Compute those of these runs that are missing, under a progress bar."""
        plan = self._plan_runs(numbers)
        if self._original._temporary_search is None and not self._try_subfolder(plan, title):
            self._folder = _make_temporary_folder(self._original)
        assert self._folder is not None
        if self._original._temporary_search is not None:
            add_runs_quietly(self._folder, plan, self._original, title, self._clock)
        self._original._plan_of_added_runs = self._plan
        self._joined = JoinedResult(self._original, self._folder)
        if not np.isin(numbers, self.list_stored_runs()).all():
            raise ObstacleError(f"{self._folder} no longer fits the sweep, and must be deleted")

    def _try_subfolder(self, plan: Plan, title: str) -> bool:
        """Store the runs in the folder of the sweep, and return whether this was possible."""
        folder = self._original.folder
        files = get_stored_files(folder, self._original.manifest)
        reads_copies = any(files.replace_changed_files_by_copies(path) != path for path in files.checksums)
        if self._folder is None or reads_copies or not os.access(folder, os.W_OK):
            return False
        # an error that does not concern this folder occurs again in the temporary one
        with suppress(InputError):
            add_runs_quietly(self._folder, plan, self._original, title, self._clock)
            return True
        return False

    def keep_plan_for_replays(self) -> None:
        """Let the original result repeat added runs with its own classes, which a folder may be unable to restore."""
        if self._original._plan is not None and self._original._plan_of_added_runs is None:
            with suppress(InputError):  # a file can have gone; the folder then restores the run from its copy
                self._original._plan_of_added_runs = plan_variants(
                    self._original._plan, self._original, self._factors
                )

    def _plan_runs(self, numbers: NDArray[np.int64]) -> Plan:
        """Return the plan that needs these runs and the stored ones, apart from those of the original sweep."""
        points, replicates = np.divmod(np.union1d(numbers, self.list_stored_runs()), self._plan.replicates)
        needed = np.zeros(len(self._plan.design), dtype=np.int64)
        np.maximum.at(needed, points, replicates + 1)
        needed[self._unchanged] = 0
        return replace(self._plan, part=Needed(tuple(needed.tolist())))


def _find_subfolder(original: Result) -> Path | None:
    """Return the subfolder for the added runs; None if it holds those of another sweep."""
    folder: Path = original.folder / ADDED_RUNS
    foreign = list_added_sweeps(original.folder) and describe_foreign_runs(original.folder, original.manifest)
    if not foreign:
        return folder
    getLogger(__name__).warning("%s holds %s, and is ignored; delete it", folder, foreign)
    return None


def _make_temporary_folder(original: Result) -> Path:
    """Return a folder for the added runs that is deleted together with the result."""
    parent = Path(mkdtemp(prefix="accord-"))
    finalize(original, rmtree, parent, ignore_errors=True)
    original._temporary_search = parent / ADDED_RUNS
    share_named_files(original.folder, original._temporary_search)
    return original._temporary_search


def _tabulate_runs(result: Result, layout: Layout, variants: Variants) -> pd.DataFrame:
    """Return the attribute `runs` of an extension."""
    points = np.arange(len(layout.design) - len(variants["of"]), len(layout.design))
    by_point = pd.DataFrame({"point": points, "original": variants["of"]})
    by_point["series"] = number_series(layout.design)[points]
    settings = layout.settings_of(points * layout.replicates)
    counts = [settings[name].to_pylist() for name in ("traitors", SHARE) if name in settings]
    is_attacked = np.array([any(values) for values in zip(*counts, strict=True)])

    own = result.runs[["replicate", "traitors"]].assign(original=result.runs["run"] // result.replicates)
    traitors = own.groupby("original")["traitors"].max().fillna(0)
    by_point["traitors"] = by_point["original"].map(traitors).where(is_attacked, 0)

    # a selection that leaves out the runs without traitors still begins with them
    original_series = pd.Series(number_series(result._layout.design))
    is_selected = by_point["original"].isin(traitors.index)
    is_start = ~is_attacked & by_point["original"].map(original_series).isin(original_series[traitors.index])

    least = 0 if has_other_revision(result.manifest) else MIN_REPLICATES  # see `needs_search`
    first = by_point[is_selected | is_start].merge(pd.DataFrame({"replicate": range(least)}), how="cross")
    runs = pd.concat([first, by_point.merge(own[["original", "replicate"]], on="original")])
    runs["run"] = (runs["point"] * layout.replicates + runs["replicate"]).astype(np.int64)
    return runs[["run", "traitors", "series"]].drop_duplicates("run").sort_values("run", ignore_index=True)
