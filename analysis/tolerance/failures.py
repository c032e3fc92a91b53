"""Failures: whether each run withstood its traitors, and if not, why."""

import numpy as np
import pandas as pd

from ...experiments.frames.outcomes import is_ok
from ...models.agreement import AgreementModel
from ..runs.withstanding import judge_withstanding

__all__ = ["ERROR", "LIMIT", "UNFINISHED", "judge_runs"]

ERROR = "error"
LIMIT = "limit"
UNFINISHED = "unfinished"


def judge_runs(model: type[AgreementModel], runs: pd.DataFrame) -> pd.DataFrame:
    """Return for each run whether it was `tolerated` and `safe`, and its `failure` with a `rank`.

    Of several failures, the one with the lowest rank tells the most: a violation of safety, then an error, then a
    stall, then any other certain failure, and last a run that may only have needed more steps.
    """
    judged = judge_withstanding(model, runs)
    has_failed = ~judged.is_tolerated & ~judged.is_undecided
    has_terminated = runs["termination"].isin(["held"])

    causes = [
        *judged.violations.items(),
        (ERROR, ~is_ok(runs)),
        (UNFINISHED, has_failed & ~has_terminated),
        (UNFINISHED, has_failed),  # nobody followed a faulty sender, or opinions came to rest apart
        (LIMIT, judged.is_undecided),
    ]
    names = [str(name) for name, _ in causes]
    conditions = [condition for _, condition in causes]
    return pd.DataFrame(
        {
            "tolerated": judged.is_tolerated,
            "safe": judged.is_safe,
            "failure": np.select(conditions, names, default=""),
            "rank": np.select(conditions, range(len(causes)), default=len(causes)),
        }
    )
