"""Failures: whether each run withstood its traitors, and if not, why."""

import numpy as np
import pandas as pd

from ...experiments.frames.outcomes import has_lost_quorum, is_cut, is_ok
from ...experiments.frames.quantities import COMBINED
from ...models.agreement import AgreementModel
from ...models.verdict import Kind

__all__ = ["ERROR", "LIMIT", "UNFINISHED", "judge_runs"]

ERROR = "error"
LIMIT = "limit"
UNFINISHED = "unfinished"


def judge_runs(model: type[AgreementModel], runs: pd.DataFrame) -> pd.DataFrame:
    """Return for each run whether it was `tolerated` and `safe`, and its `failure` with a `rank`.

    Of several failures, the one with the lowest rank tells the most: a violation of safety, then an error, then a
    stall, and then a run that may only have needed more steps.
    """
    has_error = ~is_ok(runs)
    is_tolerated = _mark_successes(model, runs[~has_error]).reindex(runs.index, fill_value=False)
    is_violated = runs[_list_safety_properties(model)].isin(["violated"])
    is_safe = ~is_violated.any(axis=1) & ~has_error
    is_at_limit = is_cut(runs) & ~has_lost_quorum(runs)
    has_terminated = runs["termination"].isin(["held"])

    causes = [
        *is_violated.items(),
        (ERROR, has_error),
        (UNFINISHED, ~is_tolerated & ~has_terminated & ~is_at_limit),
        (LIMIT, ~is_tolerated & is_at_limit),
        (UNFINISHED, ~is_tolerated),  # nobody followed a faulty sender, or opinions came to rest apart
    ]
    names = [str(name) for name, _ in causes]
    conditions = [condition for _, condition in causes]
    return pd.DataFrame(
        {
            "tolerated": is_tolerated & is_safe,
            "safe": is_safe,
            "failure": np.select(conditions, names, default=""),
            "rank": np.select(conditions, range(len(causes)), default=len(causes)),
        }
    )


def _mark_successes(model: type[AgreementModel], finished: pd.DataFrame) -> "pd.Series[bool]":
    criterion = model.Scenario.tolerance_criterion
    if criterion.success:
        return COMBINED[criterion.success].of(finished).astype(bool)
    required = [claim.name for claim in model.properties if claim.name not in criterion.optional]
    return finished[required].isin(["held"]).all(axis=1)


def _list_safety_properties(model: type[AgreementModel]) -> list[str]:
    if declared := model.Scenario.tolerance_criterion.safety:
        return list(declared)
    return [claim.name for claim in model.properties if claim.kind is Kind.SAFETY]
