"""Predictions for two generals."""

import pandas as pd
import pytest
from accord.analysis.subjects.two_generals import attack


def test_copies_reduce_the_loss() -> None:
    runs = pd.DataFrame({"model": "two-generals", "rounds": 2, "loss": 0.5, "copies": [1, 2]})
    assert attack.of(runs).tolist() == [pytest.approx((0.25, 0.25)), pytest.approx((0.5625, 0.1875))]


def test_other_models_have_no_prediction() -> None:
    assert attack.of(pd.DataFrame({"model": ["averaging"]}))[0].both != 0
