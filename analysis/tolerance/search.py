"""The search for failures: try the standard attacks with one number of traitors after another."""

from collections.abc import Sequence
from typing import Any

import pandas as pd

from ...core.frame_types import IntSeries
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
    is_chosen = planned["traitors"].eq(0)
    is_pursued = pd.Series(True, index=planned.index)

    for number in sorted(planned["traitors"][~is_chosen].unique()):
        is_next = is_pursued & planned["traitors"].eq(number)
        if not is_next.any():
            continue
        is_chosen |= is_next
        title = f"up to {plural(int(number), 'traitor')}"
        tried = extension.complete_runs(planned["run"][is_chosen].to_numpy(), title)
        rows = build_rows(model, tried, criterion)

        is_undecided = planned["run"].isin(_list_undecided_runs(tried, rows))
        finished = set(planned["series"][is_next]) - set(planned["series"][is_next & is_undecided])
        is_pursued &= ~planned["series"].isin(finished)

    extension.keep_plan_for_replays()
    return tried, rows


def _list_undecided_runs(result: Result, rows: Sequence[Row]) -> IntSeries:
    """Return the numbers of the runs whose rows more traitors could still change."""
    undecided = filter(_can_row_change, rows)
    indices: list[Any] = [index for row in undecided for index in (*row.runs.index, *row.untried)]
    return result.runs["run"].loc[indices]


def _can_row_change(row: Row) -> bool:
    applicable = [bracket for bracket in (row.safe, row.proven) if bracket.passed is not None]
    return any(bracket.failed is None for bracket in (row.tolerated, *applicable))
