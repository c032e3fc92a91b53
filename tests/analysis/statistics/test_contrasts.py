"""Tests of effects, compared with SciPy, and their rate of false alarms."""

import numpy as np
import pandas as pd
import pytest
from accord.analysis.statistics.contrasts import contrast
from scipy import stats


def grid(*sizes: int) -> list[pd.Series]:
    return [pd.Series(each.ravel()) for each in np.indices(sizes)]


def test_two_paired_levels_are_the_paired_t_test() -> None:
    level, replicate = grid(2, 9)
    values = np.random.default_rng(1).normal(size=(2, 9))
    found, expected = (
        contrast(pd.Series(values.ravel()), [level], replicate, paired=True),
        stats.ttest_rel(*values[::-1]),
    )
    assert found.p == pytest.approx(expected.pvalue)
    assert found.interval(0, 1) == pytest.approx(tuple(expected.confidence_interval()))


def test_a_paired_interaction_is_the_t_test_of_the_double_difference() -> None:
    one, other, replicate = grid(2, 2, 7)
    y = np.random.default_rng(2).normal(size=(2, 2, 7))
    expected = stats.ttest_1samp(y[0, 0] - y[0, 1] - y[1, 0] + y[1, 1], 0).pvalue
    assert contrast(pd.Series(y.ravel()), [one, other], replicate, paired=True).p == pytest.approx(expected)


def test_independent_runs_get_the_analysis_of_variance() -> None:
    level, _ = grid(3, 6)
    values = np.random.default_rng(3).normal(size=(3, 6))
    found = contrast(pd.Series(values.ravel()), [level], pd.Series(range(18)), paired=False)
    assert found.p == pytest.approx(stats.f_oneway(*values).pvalue)


@pytest.mark.parametrize("paired", [True, False])
def test_effects_that_add_up_are_no_interaction_although_a_cell_is_empty(paired: bool) -> None:
    one, other, replicate = grid(3, 3, 4)
    noise = np.random.default_rng(4).normal(scale=0.01, size=36)
    values = (5.0 * one + other + noise).mask((one == 0) & (other == 2))
    observations = replicate if paired else pd.Series(range(36))
    assert contrast(values, [one, other], observations, paired=paired).p > 0.05
    assert contrast(values + one * other, [one, other], observations, paired=paired).p < 1e-4


def test_unequal_variances_give_few_false_alarms() -> None:
    level, replicate = grid(6, 10)
    rng, scales = np.random.default_rng(5), np.repeat([0, 0, 0, 0, 0.1, 5], 10)
    found = [
        contrast(pd.Series(rng.normal(size=60) * scales), [level], replicate, paired=True).p
        for _ in range(600)
    ]
    # 30 are expected, and more than 50 have a probability below 0.001; without the correction, there are about 80
    assert np.sum(np.array(found) < 0.05) <= 50
