"""Predictions for ledgers read the settings of each run."""

import pandas as pd
from accord.analysis.subjects.ledgers import messages


def test_predictions_read_the_settings() -> None:
    runs = pd.DataFrame({"model": "ledgers", "ledger": ["pbft", "raft", "shards"], "nodes": 4, "block": 10})
    assert messages.of(runs).tolist()[:2] == [2.9, 0.8]
    assert messages.of(runs).isna().tolist() == [False, False, True]
