"""Predictions for locks."""

import pandas as pd
from accord.analysis.subjects.locks import variance


def test_only_known_locks_have_a_prediction() -> None:
    runs = pd.DataFrame({"model": "locks", "lock": ["test-and-set", "mcs", "check-then-set"], "threads": 8})
    assert variance.of(runs).astype(float).round().tolist()[:2] == [56, 0]
    assert variance.of(runs).isna().tolist() == [False, False, True]
