"""The measure of repeated sampling: shares and means."""

import pandas as pd
from accord.analysis.measures.sampling import sampling


def test_shares_and_means() -> None:
    runs = pd.DataFrame(
        {
            "model": "sampling",
            "voters": 100,
            "traitors": [0, 0, 10, 10],
            "termination": ["held", "held", "held", "inconclusive"],
            "agreement": ["held", "held", "violated", "held"],
            "decision_time": [20, 30, 50, None],
            "messages": [400, 600, 1000, 3000],
        }
    )
    table = sampling(runs)
    assert table["decided"].tolist() == [1, 0.5]
    assert table["disagreed"].tolist() == [0, 0.5]
    assert table["decision_time"].tolist() == [25, 50]
    assert table["decision_time_unfinished"].tolist() == [0, 1]
    assert table["messages"].tolist() == [5, 20]
