"""The search for failures: try the standard attacks with more and more traitors, beginning with none.

Each round judges all runs so far. The rounds therefore double in length: they try the first number of traitors, the
second, the next two, the next four, and so on. The table leaves out the runs beyond the number that decides a row.
"""

from collections.abc import Sequence
from math import inf

import numpy as np
import pandas as pd

from ...core.frame_types import BoolSeries
from ...experiments.added_runs.extension import Extension
from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ..labels import plural
from .rows import Row, build_rows

__all__ = ["search_for_failures"]


def search_for_failures(
    model: type[AgreementModel], result: Result, factors: Sequence[str], criterion: str | None
) -> tuple[Result, list[Row]]:
    """Return the runs that decide the table of the sweep with all standard levels of these factors, and its rows.

    Raises ObstacleError if this needs runs that must not be added.
    """
    extension = Extension(result, factors)
    planned = extension.runs
    numbers = np.unique(planned["traitors"][planned["traitors"] > 0])

    def judge_runs(is_chosen: BoolSeries) -> tuple[Result, list[Row]]:
        tried = extension.select_runs(planned["run"][is_chosen].to_numpy())
        return tried, build_rows(model, tried, criterion)

    is_needed = planned["traitors"] <= _find_first_numbers(planned)
    while True:
        is_stored = planned["run"].isin(extension.list_stored_runs())
        if is_stored[planned["traitors"] <= numbers[0]].all():
            tried, rows = judge_runs(is_stored)
            is_needed = _mark_needed_runs(planned, tried, rows)
        is_missing = is_needed & ~is_stored
        if not is_missing.any():
            break

        finished_count = int(np.searchsorted(numbers, planned["traitors"][is_missing].min()))
        last = numbers[: max(2 * finished_count, 1)][-1]
        is_next = is_missing & (planned["traitors"] <= last)
        extension.complete_runs(planned["run"][is_next].to_numpy(), f"up to {plural(int(last), 'traitor')}")

    extension.keep_plan_for_replays()
    return (tried, rows) if is_needed.equals(is_stored) else judge_runs(is_needed)


def _find_first_numbers(planned: pd.DataFrame) -> pd.Series[float]:
    """Return for each run the smallest number of traitors that attacks in its series; 0 if none does."""
    attacking = planned["traitors"].where(planned["traitors"] > 0)
    return attacking.groupby(planned["series"]).transform("min").fillna(0).astype(float)


def _mark_needed_runs(planned: pd.DataFrame, tried: Result, rows: Sequence[Row]) -> BoolSeries:
    """Mark the runs of each series up to the number from which more traitors cannot change its rows."""
    judged = planned.set_index("run").loc[tried.runs["run"]].reset_index(drop=True)
    judged["placed"] = tried.runs["traitors"].fillna(0)  # a share can give other numbers than the planned one

    last_numbers: dict[int, float] = {}
    for row in rows:
        members = judged.loc[[*row.runs.index, *row.untried]]
        deciding = _find_deciding_number(row)
        last = inf if deciding is None else members["traitors"][members["placed"] <= deciding].max()
        for series in members["series"][members["traitors"] > 0].unique():
            last_numbers[series] = max(last, last_numbers.get(series, 0))

    last_of_run = planned["series"].map(last_numbers).fillna(0)
    return (planned["traitors"] <= last_of_run) | (planned["traitors"] <= _find_first_numbers(planned))


def _find_deciding_number(row: Row) -> int | None:
    """Return the number of traitors with which the last test of a row failed; None if one has not failed yet."""
    applicable = [bracket for bracket in (row.safe, row.proven) if bracket.passed is not None]
    failures = [bracket.failed for bracket in (row.tolerated, *applicable)]
    return None if None in failures else max(failure or 0 for failure in failures)
