"""The measure of shards: means and theory."""

import pandas as pd
from accord.analysis.measures.shards import shards


def test_means_and_theory() -> None:
    runs = pd.DataFrame(
        {
            "model": "shards",
            "nodes": 8,
            "shards": 2,
            "traitors": [0, 2, 2, 2],
            "capacity": 3,
            "throughput": [4, 2, 3, 4],
            "unsafe": [0, 0.1, 0.2, 0.3],
            "any_unsafe": [0, 0.4, 0.4, 0.5],
        }
    )
    table = shards(runs)
    assert table["throughput"].tolist() == [4, 3]
    assert table["unsafe_theory"].round(4).tolist() == [0, 0.2143]
    assert table["within"].all()
