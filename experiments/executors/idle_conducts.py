"""The refusal of a sweep whose traitors were asked, but could lie about nothing.

Only the runs show what a society asks, so the refusal follows the last run. Each level of `conduct` is judged by all
its runs, because it may act only in some settings.
"""

from collections.abc import Mapping
from contextlib import AbstractContextManager
from contextvars import ContextVar
from copy import copy

import numpy as np

from ...core.cautions import Caution
from ...core.errors import InputError
from ...models.mesa_model.acts import reports_nothing_to_lie_about
from ...models.records import OBSERVERS_COLUMN
from ..designs.idle_levels import find_idle_conduct
from ..frames.outcomes import is_ok
from ..result import Result
from ..storage.shards import read_table

__all__ = ["allow_idle_conducts", "refuse_idle_conducts"]

_are_allowed: ContextVar[bool] = ContextVar("are_allowed", default=False)


def allow_idle_conducts() -> AbstractContextManager[object]:
    """Refuse no sweep in a block. A search needs this, because each of its sweeps has only some of the runs."""
    return _are_allowed.set(True)


def refuse_idle_conducts(result: Result) -> None:
    """Raise InputError if a conduct could lie about nothing in some runs, and has acted in no other run."""
    runs_by_caution = result._read_run_cautions()
    unable = sorted(filter(reports_nothing_to_lie_about, runs_by_caution))
    if not unable or _are_allowed.get():
        return

    # another call can still change the folder, so the result must not keep this frame
    runs = copy(result).runs
    numbers = runs["run"].to_numpy()
    indices = result._layout.design.merge_equal_levels().find_level_indices(numbers // result.replicates)
    levels = indices.get("conduct", np.zeros_like(numbers))
    has_traitors = runs["traitor_nodes"].fillna("").ne("").to_numpy(dtype=bool)
    has_observers = np.isin(numbers, _list_runs_with_observers(result))
    has_failed = ~is_ok(runs).to_numpy()

    for caution in unable:
        is_unable = np.isin(numbers, [*runs_by_caution[caution]])
        is_idle = np.isin(numbers, _list_idle_runs(runs_by_caution, caution.value))
        are_on_nodes = has_traitors[is_unable].all()
        may_have_traitors = has_traitors if are_on_nodes else has_traitors | has_observers
        may_have_acted = has_failed | (may_have_traitors & ~is_idle)
        if np.setdiff1d(levels[is_unable], levels[may_have_acted]).size:
            raise InputError(f"{caution.finding}, because {caution.reason}", caution.fix)


def _list_runs_with_observers(result: Result) -> list[int]:
    table = read_table(result._require_folder(), "runs", result._layout, columns=("run", OBSERVERS_COLUMN))
    return [row["run"] for row in table.to_pylist() if row.get(OBSERVERS_COLUMN)]


def _list_idle_runs(runs_by_caution: Mapping[Caution, set[int]], name: str) -> list[int]:
    """Return the runs in which the single conduct with a name did not act."""
    idle: list[int] = []
    for caution, runs in runs_by_caution.items():
        if find_idle_conduct(caution) and caution.value == name:
            idle += runs
    return idle
