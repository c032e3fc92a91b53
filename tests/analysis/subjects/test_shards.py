"""Predictions for shards read the settings of each run."""

import pandas as pd
import pytest
from accord.analysis.subjects.shards import division


def test_predictions_read_the_settings() -> None:
    runs = pd.DataFrame({"model": "shards", "nodes": 8, "shards": 2, "traitors": [0, 2], "capacity": 3})
    assert division.of(runs).tolist() == [(4, 0, 0), pytest.approx((4 * 11 / 14, 3 / 14, 3 / 7))]
