"""The measure of locks: waiting times, and traffic for each turn."""

import pandas as pd
from accord.analysis.measures.locks import locks


def test_means_for_each_turn() -> None:
    runs = pd.DataFrame(
        {
            "model": "locks",
            "lock": ["test-and-set", "test-and-set", "check-then-set"],
            "threads": 2,
            "agreement": ["held", "held", "violated"],
            "turns": [10, 20, 10],
            "mean_wait": [2.0, 2.0, 1.0],
            "variance_wait": [1.0, 2.0, 0.0],
            "longest_wait": [5, 7, 2],
            "starved": 0,
            "transfers": [40, 40, 30],
            "invalidations": [10, 20, 0],
            "messages": 0,
        }
    )
    table = locks(runs)
    assert table["transfers"].tolist() == [3, 3]
    assert table["variance_wait"].tolist() == [1.5, 0]
    assert table["variance_theory"].tolist()[0] == 2
    assert table["safe"].tolist() == [1, 0]
