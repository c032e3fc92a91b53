"""Comparisons with expected values: Holm's correction."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.statistics.comparisons import mark_significant_rows
from scipy.stats import norm

pytestmark = pytest.mark.quick


def summary(means: np.ndarray, confidence: float) -> pd.DataFrame:
    low, high = norm.interval(confidence, loc=means)
    return pd.DataFrame({"mean_low": low, "mean_high": high})


def test_it_is_holms_procedure() -> None:
    # Holm rejects the smallest p-value if p <= 0.05 / 4, the next if p <= 0.05 / 3, and so on, until one is too large
    p = np.array([0.04, 0.012, 0.016, 0.9])
    means = norm.isf(p / 2) * [1, -1, 1, 1]
    assert mark_significant_rows(lambda level: summary(means, level), "mean", 0, 0).tolist() == [
        False,
        True,
        True,
        False,
    ]


def test_a_range_and_missing_intervals() -> None:
    means = np.array([9.0, 9.0, np.nan])
    found = mark_significant_rows(lambda level: summary(means, level), "mean", [0, 0, 0], [1, 10, 0])
    assert found.tolist() == [True, False, False]
    unknown = mark_significant_rows(lambda level: summary(means, level), "mean", np.full(3, np.nan), 0)
    assert not unknown.any()


@pytest.mark.slow
def test_chance_misleads_in_at_most_5_percent_of_tables() -> None:
    drawn = np.random.default_rng(1).normal(size=(150, 20))
    wrong = [
        mark_significant_rows(lambda level, row=row: summary(row, level), "mean", 0, 0).any() for row in drawn
    ]
    assert np.mean(wrong) < 0.1  # without the correction, 0.64
