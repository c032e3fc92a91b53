"""Predictions for chains apply only to the attack and to the delays that they assume."""

import pandas as pd
import pytest
from accord.analysis.subjects.chains import double_spend, revenue, stale


def test_predictions_read_the_settings_of_each_run() -> None:
    runs = pd.DataFrame(
        {
            "model": "chain",
            "attack": ["double-spend", "double-spend", "selfish", "none"],
            "share": [0.1, 0.1, 0.4, 0.2],
            "confirmations": 1,
            "delay": [0, 1, 0, 0],
            "interval": 9,
            "lag": 1.0,
        }
    )
    assert double_spend.of(runs)[0] == pytest.approx((0.2, 0.2045873))
    assert [each.rosenfeld > 0 for each in double_spend.of(runs)] == [True, False, False, False]
    assert revenue.of(runs)[2:].tolist() == pytest.approx([0.4837, 0.2], abs=1e-4)
    assert stale.of(runs).tolist()[3] == pytest.approx(0.1)
    assert stale.of(runs).isna().tolist() == [True, True, True, False]
