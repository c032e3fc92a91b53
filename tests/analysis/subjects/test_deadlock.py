"""Predictions for deadlocks."""

from math import inf

import pandas as pd
from accord.analysis.subjects.deadlock import end


def test_every_recovery_has_a_prediction() -> None:
    recoveries = ["random-back-off", "equal-back-off", "wait-die", "agreement(messages=1)"]
    runs = pd.DataFrame({"model": "deadlock", "recovery": recoveries, "processes": 2})
    assert end.of(runs).tolist() == [(2, 0), (inf, 0), (1, 0), (1, 0.1)]
