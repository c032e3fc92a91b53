"""The measure of scaling: means and shares."""

import pandas as pd
from accord.analysis.measures.scaling import scaling


def test_means_and_shares() -> None:
    runs = pd.DataFrame(
        {
            "model": "ledgers",
            "ledger": ["pbft", "pbft", "raft"],
            "nodes": [4, 4, 4],
            "throughput": [10.0, 20.0, 30.0],
            "latency": 5.0,
            "stale": 0.0,
            "messages": 0.29,
            "safe": [True, True, False],
            "live": [True, False, False],
        }
    )
    table = scaling(runs)
    assert table["throughput"].tolist() == [15, 30]
    assert table["live"].tolist() == [0.5, 0]
    assert table["messages_theory"].tolist() == [0.29, 0.08]
    assert table["safe"].tolist() == [1, 0]
