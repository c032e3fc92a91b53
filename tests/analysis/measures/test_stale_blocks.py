"""The measure of stale blocks: means and theory."""

import pandas as pd
from accord.analysis.measures.stale_blocks import stale_blocks


def test_means_and_theory() -> None:
    runs = pd.DataFrame(
        {
            "model": "chain",
            "interval": [9, 9, 99],
            "lag": 1.0,
            "stale": [0.1, 0.2, 0.01],
            "longest_branch": [1, 2, 1],
        }
    )
    table = stale_blocks(runs)
    assert table["stale"].round(6).tolist() == [0.15, 0.01]
    assert table["stale_theory"].round(6).tolist() == [0.1, 0.01]
