"""Certain failures, and runs that may only have needed more steps."""

import pandas as pd
from accord.analysis.tolerance.failures import judge_runs
from accord.models import Averaging


def test_every_certain_failure_ranks_before_the_limit() -> None:
    verdicts = {
        "agreed": ("held", "held", "held"),
        "slow": ("inconclusive", "held", "inconclusive"),
        "at rest apart": ("violated", "held", "held"),
        "refuted at the limit": ("violated", "held", "inconclusive"),
        "invalid at the limit": ("inconclusive", "violated", "inconclusive"),
    }
    runs = pd.DataFrame.from_dict(verdicts, orient="index", columns=["agreement", "validity", "termination"])
    ranked = judge_runs(Averaging, runs).sort_values("rank")
    assert ranked.index.tolist() == list(reversed(verdicts))
    assert ranked["failure"].tolist() == ["validity", "unfinished", "unfinished", "limit", ""]
