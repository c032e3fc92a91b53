"""Failures: whether each run withstood its traitors, and if not, why."""

from collections.abc import Sequence

import numpy as np
import pandas as pd

from ...core.frame_types import BoolSeries
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.failures import lacks_placement
from ...experiments.frames.outcomes import has_lost_quorum, is_ok, is_stopped
from ...experiments.result import Result
from ...models.agreement import AgreementModel
from ..questions.conditions import list_names, mark_confirmed_runs, mark_refuted_runs, success_of
from ..questions.response import with_steps
from ..runs.reporters import add_reporter_means
from ..runs.withstanding import judge_withstanding
from .criteria import resolve_criterion

__all__ = ["CRITERION", "ERROR", "LIMIT", "UNFINISHED", "judge_by_criterion", "judge_runs"]

CRITERION = "criterion"
ERROR = "error"
LIMIT = "limit"
UNFINISHED = "unfinished"


def judge_runs(model: type[AgreementModel], runs: pd.DataFrame) -> pd.DataFrame:
    """Return for each run whether it was `tolerated` and `safe`, and its `failure` with a `rank`.

    Of several failures, the one with the lowest rank tells the most: a violation of safety, then an error, then a
    stall, then any other certain failure, and last a run that may only have needed more steps.

    The column `untried` says why a run counts as not tried, and is empty for all other runs. `lacks_value` marks
    those whose reason is a missing value.
    """
    judged = judge_withstanding(model, runs)
    has_failed = ~judged.is_tolerated & ~judged.is_undecided
    has_terminated = runs["termination"].isin(["held"])

    causes = [
        *judged.violations.items(),
        (ERROR, ~is_ok(runs)),
        (UNFINISHED, has_failed & ~has_terminated),
        (UNFINISHED, has_failed),  # opinions came to rest apart
        (LIMIT, judged.is_undecided),
    ]
    verdicts = _tabulate_failures(runs, causes)
    return verdicts.assign(tolerated=judged.is_tolerated, safe=judged.is_safe)


def judge_by_criterion(result: Result, criterion: str) -> pd.DataFrame:
    """Return the frame of `judge_runs` for a user's criterion, which knows no safety.

    Raises InputError unless the criterion is a condition on the runs, or names a result that is true or false.
    """
    criterion = resolve_criterion(result, criterion)
    words = [] if criterion in result.runs.columns else list_names(criterion)
    names = list(dict.fromkeys([criterion, *words]))
    runs = with_steps(add_reporter_means(result, names), criterion)
    success = success_of(runs, criterion, noun="criterion")

    is_open = success.gaps.get("inconclusive", pd.Series(False, index=runs.index))
    is_dead = _mark_dead_runs(runs, names)
    has_succeeded = success.values.eq(1)
    if is_dead.any():  # a missing latency would satisfy "not latency > 12"
        has_succeeded &= ~is_dead | mark_confirmed_runs(runs, criterion)

    causes = [
        (CRITERION, success.values.eq(0)),
        (ERROR, ~is_ok(runs)),
        (LIMIT, is_open & is_stopped(runs) & ~has_lost_quorum(runs)),
        (UNFINISHED, is_open),
        (CRITERION, is_dead & ~has_succeeded),
    ]
    verdicts = _tabulate_failures(runs, causes).assign(tolerated=has_succeeded, safe=True)

    is_untested = is_ok(runs) & ~is_dead & ~is_open & success.values.isna()
    verdicts.loc[is_untested, "untried"] = "they did not test the criterion"
    if not is_ok(runs).any():  # the frame of a society then lacks the columns of the criterion
        return verdicts

    # A comparison with NaN is simply false, so the columns of a condition must be checked themselves.
    # A yes/no result that a limit left open can also be NaN, but remains a failure.
    may_have_succeeded = is_ok(runs) & ~is_dead & ~mark_refuted_runs(runs, criterion)
    for name in runs.columns.intersection(names):
        may_lack_value = is_untested if name == criterion else may_have_succeeded
        lacks_value = may_lack_value & runs[name].isna()
        verdicts.loc[lacks_value, "untried"] = f"`{name}` has no value"
        verdicts.loc[lacks_value, "lacks_value"] = True
    return verdicts


def _mark_dead_runs(runs: pd.DataFrame, names: Sequence[str]) -> BoolSeries:
    """Mark the runs that lack one of the named values, because they have achieved nothing and never will."""
    lacks_value = runs.filter(list(names)).isna().any(axis=1)
    return lacks_value & find_result_rules(runs).mark_dead_runs(runs)


def _tabulate_failures(runs: pd.DataFrame, causes: Sequence[tuple[object, BoolSeries]]) -> pd.DataFrame:
    """Return the first of the causes that applies to each run, and mark the runs whose traitors found no room."""
    names = [str(name) for name, _ in causes]
    conditions = [condition for _, condition in causes]
    return pd.DataFrame(
        {
            "failure": np.select(conditions, names, default=""),
            "rank": np.select(conditions, range(len(causes)), default=len(causes)),
            "untried": np.where(
                lacks_placement(runs), "the placement `local` found no room for the traitors", ""
            ),
            "lacks_value": False,
        },
        index=runs.index,
    )
