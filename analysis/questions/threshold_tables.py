"""The tables of a finished search for thresholds: the shares that it found, and each threshold beside its theory."""

from collections.abc import Sequence
from logging import getLogger
from math import floor, inf, isnan, nan
from typing import Any

import numpy as np
import pandas as pd

from ...core.side_effects import SideEffectError
from ...experiments.designs.level_forms import level_to_label
from ...experiments.plans.plan import Plan
from ..subjects.guarantees import expected_share, is_outside_all_proofs
from .searches import Search

__all__ = ["tabulate_shares", "tabulate_thresholds"]


def _label_other_levels(plan: Plan, search: Search, factor: str) -> dict[str, Any]:
    """Return the levels of the other factors that vary."""
    point = plan.design.point(int(search.points[0]))
    varied = [name for name, levels in plan.design.levels.items() if len(levels) > 1]
    return {name: level_to_label(point[name]) for name in varied if name != factor}


def tabulate_shares(plan: Plan, searches: Sequence[Search], factor: str) -> pd.DataFrame:
    """Return `Threshold.shares`, with a row for each level that a search has tried."""
    rows = []
    for search in searches:
        crossing = search.crossing
        other_levels = _label_other_levels(plan, search, factor)
        for index in np.flatnonzero(crossing.runs + crossing.skipped):
            counts = {
                "runs": int(crossing.runs[index]),
                "successes": int(crossing.successes[index]),
                "undecided": int(crossing.skipped[index]),
            }
            rows.append({**other_levels, factor: search.levels[index], **counts})
    return _drop_zero_columns(pd.DataFrame(rows), "undecided")


def tabulate_thresholds(
    plan: Plan, searches: Sequence[Search], factor: str, response: str, target: float
) -> pd.DataFrame:
    """Return `Threshold.table`, with a row for each search."""
    is_whole = _is_whole(plan, factor)
    rows = [
        {
            **_label_other_levels(plan, search, factor),
            "runs": int(search.crossing.runs.sum()),
            "failed": search.failed,
            **{gap: search.tally[gap] for gap in ("untested", "inconclusive")},
            **_read_threshold(search, is_whole),
            "theory": _find_threshold_of_theory(plan, search, response, target, is_whole),
        }
        for search in searches
    ]
    return _drop_zero_columns(pd.DataFrame(rows), "untested", "inconclusive")


def _drop_zero_columns(table: pd.DataFrame, *columns: str) -> pd.DataFrame:
    """Return the table without each of the given columns that is 0 in all rows."""
    return table.drop(columns=[column for column in columns if not table[column].any()])


def _is_whole(plan: Plan, factor: str) -> bool:
    """Return whether a factor takes only whole numbers."""
    # The type is read from a scenario, which converts a level such as 1 to 1.0 if the parameter is a float.
    value: Any = plan.model.Scenario(**plan.design.point(0))
    for name in factor.split("."):
        value = getattr(value, name, None)
    return isinstance(value, int)


def _read_threshold(search: Search, is_whole: bool) -> dict[str, Any]:
    """Return the threshold, its interval, and how the share depends on the factor."""
    crossing = search.crossing
    levels = search.levels
    # These are the possible places of the crossing. Place c lies between the levels c - 1 and c, so the places 0 and
    # `len(levels)` mean that the share does not cross the target.
    places = crossing.places()
    if not len(places):  # the runs contradict a single crossing at every place
        return _build_empty_threshold("several crossings")
    first_place, last_place = places[0], places[-1]
    if last_place == 0:  # the only place, which means that all shares are below the target
        return _build_empty_threshold("below")
    if first_place == len(levels):
        return _build_empty_threshold("above")

    low = levels[first_place - 1] if first_place > 0 else -inf
    high = levels[last_place] if last_place < len(levels) else inf
    value = _convert_position_to_level(search, crossing.estimate(), is_whole)
    if is_whole:  # the threshold is the first number beyond the crossing
        low += 1
    trend = {True: "falls", False: "rises", None: "unclear"}[crossing.falls]
    if _is_undecided(search):
        value = nan
        trend = "undecided"
    return {"threshold": value, "threshold_low": low, "threshold_high": high, "trend": trend}


def _is_undecided(search: Search) -> bool:
    """Return whether some levels have no result, and the share may be on one side of the target at all others."""
    crossing = search.crossing
    has_level_without_result = crossing.skipped[crossing.runs == 0].any()
    if not has_level_without_result:
        return False
    places = crossing.places()
    decided = np.flatnonzero(crossing.runs)
    if not len(decided):
        return True
    shares = crossing.successes[decided] / crossing.runs[decided]
    is_one_sided = bool((shares > crossing.target).all() or (shares < crossing.target).all())
    # The places 0 and `len(levels)` stand for no crossing.
    return is_one_sided and bool(places[0] == 0 or places[-1] == len(search.levels))


def _convert_position_to_level(search: Search, position: float, is_whole: bool) -> float:
    """Return the factor's value at a position, such as 2.5 for the middle between the levels with the indices 2 and 3.

    If the factor takes only whole numbers, return the next greater one. A position of NaN gives NaN.
    """
    value = float(np.interp(position, np.arange(len(search.levels)), search.levels))
    return floor(value) + 1.0 if is_whole and not isnan(value) else value


def _find_threshold_of_theory(
    plan: Plan, search: Search, response: str, target: float, is_whole: bool
) -> float:
    """Return the threshold according to theory; NaN if it is unknown, or if its models must not be built."""
    try:
        return _bisect_theory(plan, search, response, target, is_whole)
    except SideEffectError as error:
        getLogger(__name__).warning("the table leaves out the threshold of theory; for it, %s", error)
        return nan


def _bisect_theory(plan: Plan, search: Search, response: str, target: float, is_whole: bool) -> float:
    """Return the threshold according to theory; NaN if it is unknown, or outside the levels."""
    has_traitors: dict[int, bool] = {}  # by level
    is_unproven: dict[int, bool] = {}

    def predict_share(index: int) -> float:
        """Return the theoretical share at a level. Theory reads it from a model that is built, but not run."""
        run = int(search.points[index]) * plan.replicates  # the first run at this level in the full grid
        with plan.guard_repeat(run):
            model = plan.start(run)
            is_unproven[index] = is_outside_all_proofs(model)
            has_traitors[index] = bool(getattr(model.scenario, "traitors", 0))
            return expected_share(model, response)

    first, last = 0, len(search.levels) - 1
    first_share, last_share = predict_share(first), predict_share(last)
    are_on_same_side = (first_share > target) == (last_share > target)
    if isnan(first_share) or isnan(last_share) or are_on_same_side:
        return nan

    # Bisection finds the two neighbouring levels around the target, and linear interpolation the position between them.
    while last - first > 1:
        middle = (first + last) // 2
        middle_share = predict_share(middle)
        if (middle_share > target) == (first_share > target):
            first, first_share = middle, middle_share
        else:
            last, last_share = middle, middle_share
    # a guarantee that holds only without any fault says nothing about a threshold
    adds_first_traitor = not has_traitors.get(first) and has_traitors.get(last)
    adds_first_fault = search.levels[first] == 0 or adds_first_traitor
    if adds_first_fault and is_unproven.get(last):
        return nan
    position = first + (target - first_share) / (last_share - first_share)
    return _convert_position_to_level(search, position, is_whole)


def _build_empty_threshold(trend: str) -> dict[str, Any]:
    return {"threshold": nan, "threshold_low": nan, "threshold_high": nan, "trend": trend}
