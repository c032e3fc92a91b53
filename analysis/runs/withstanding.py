"""Withstanding: whether each run withstood its traitors, for `Result.tolerance` and the figure `tolerance-map`."""

from collections.abc import Collection
from typing import NamedTuple

import pandas as pd

from ...core.frame_types import BoolSeries, TextSeries
from ...core.standard_attacks import WEAK_SPOTS
from ...experiments.frames.outcomes import decide_quantity, has_lost_quorum, is_cut, is_ok
from ...experiments.frames.quantities import COMBINED
from ...models.agreement import AgreementModel
from ...models.verdict import Kind

__all__ = ["can_judge_withstanding", "judge_withstanding", "list_success_columns", "name_pooled_spots"]


class Withstanding(NamedTuple):
    """The judgement of each run by its model's `tolerance_criterion`. A run with an error is not tolerated or safe."""

    is_tolerated: BoolSeries
    is_safe: BoolSeries
    is_undecided: BoolSeries
    """Whether the run is not tolerated, but may only have needed more steps."""
    violations: pd.DataFrame
    """Whether the run violated each safety property."""


def can_judge_withstanding(model: type[AgreementModel], columns: Collection[str]) -> bool:
    """Return whether a model has standard attacks, and its runs have the columns that the judgement reads."""
    needed = {"termination", *list_success_columns(model), *_list_safety_properties(model)}
    return bool(model.Scenario.standard_attacks) and needed <= set(columns)


def judge_withstanding(model: type[AgreementModel], runs: pd.DataFrame) -> Withstanding:
    """Judge the runs of a model with standard attacks."""
    has_finished = is_ok(runs)
    violations = runs[_list_safety_properties(model)].isin(["violated"])
    is_safe = has_finished & ~violations.any(axis=1)
    has_succeeded = _mark_successes(model, runs[has_finished]).reindex(runs.index, fill_value=False)

    is_refuted = runs[list_success_columns(model)].isin(["violated"]).any(axis=1)
    may_succeed_later = is_cut(runs) & ~has_lost_quorum(runs) & ~is_refuted
    return Withstanding(
        is_tolerated=is_safe & has_succeeded,
        is_safe=is_safe,
        is_undecided=is_safe & ~has_succeeded & may_succeed_later,
        violations=violations,
    )


def name_pooled_spots(model: type[AgreementModel], placements: TextSeries) -> str:
    """Return the name of a row or panel that pools some of the standard placements.

    >>> from accord.models import Averaging
    >>> placements = pd.Series(["random", "cut", "around"])
    >>> name_pooled_spots(Averaging, placements), name_pooled_spots(Averaging, placements[:2])
    ('weak-spots', 'random or cut')
    """
    names = placements.unique()
    return WEAK_SPOTS if len(names) == len(model.Scenario.standard_placements) else " or ".join(names)


def _mark_successes(model: type[AgreementModel], finished: pd.DataFrame) -> BoolSeries:
    if success := model.Scenario.tolerance_criterion.success:
        # a run that did not test success, because nobody followed a faulty sender, is no failure
        values, gaps = decide_quantity(finished, COMBINED[success])
        return values.eq(1) | gaps.get("untested", False)
    return finished[list_success_columns(model)].isin(["held"]).all(axis=1)


def list_success_columns(model: type[AgreementModel]) -> list[str]:
    """Return the columns that decide whether a run succeeded."""
    criterion = model.Scenario.tolerance_criterion
    if criterion.success:
        return list(COMBINED[criterion.success].needs)
    return [claim.name for claim in model.properties if claim.name not in criterion.optional]


def _list_safety_properties(model: type[AgreementModel]) -> list[str]:
    if declared := model.Scenario.tolerance_criterion.safety:
        return list(declared)
    return [claim.name for claim in model.properties if claim.kind is Kind.SAFETY]
