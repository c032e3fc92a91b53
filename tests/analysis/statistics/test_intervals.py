"""Intervals: published values, and coverage in small samples."""

import math

import numpy as np
import pytest
from accord.analysis.statistics.intervals import combine_strata, mean_interval, share_interval
from accord.core.errors import InputError
from hypothesis import given, settings
from hypothesis import strategies as st
from scipy.stats import binomtest, ttest_1samp

pytestmark = pytest.mark.quick

# Shares -------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("successes", "trials", "low", "high"),
    [
        # R. G. Newcombe, Statistics in Medicine 17 (1998) 857-872, table I, method 5
        (81, 263, 0.2527, 0.3676),
        (15, 148, 0.0578, 0.1617),
        (0, 20, 0.0000, 0.1684),
        (1, 29, 0.0009, 0.1776),
        (0, 0, 0.0, 1.0),
    ],
)
def test_share_intervals_have_published_values(successes: int, trials: int, low: float, high: float) -> None:
    assert np.round(share_interval(successes, trials), 4).tolist() == [low, high]


@pytest.mark.slow
@settings(deadline=None, max_examples=50)
@given(st.integers(0, 400), st.integers(1, 400), st.sampled_from([0.8, 0.95, 0.99]))
def test_share_intervals_agree_with_scipy(successes: int, trials: int, confidence: float) -> None:
    successes = min(successes, trials)
    other = binomtest(successes, trials).proportion_ci(confidence)
    assert np.allclose(share_interval(successes, trials, confidence), (other.low, other.high), atol=1e-9)


def test_share_intervals_have_the_shape_of_the_inputs() -> None:
    low, high = share_interval(np.arange(12).reshape(3, 4), 11)
    assert low.shape == high.shape == (3, 4)
    assert np.allclose(low, 1 - high[::-1, ::-1], atol=1e-12)
    assert (low[0, 0], high[2, 3]) == (0, 1)


@pytest.mark.parametrize(("successes", "trials"), [(3, 2), (-1, 2), ([1, 5], [2, 4]), (math.nan, 2)])
def test_more_successes_than_trials_are_refused(successes: object, trials: object) -> None:
    with pytest.raises(InputError, match=r"successes=.* of trials="):
        share_interval(successes, trials)


@pytest.mark.parametrize("confidence", [0, 1, 95, math.nan])
def test_a_confidence_is_between_0_and_1(confidence: float) -> None:
    with pytest.raises(InputError, match="confidence"):
        share_interval(1, 2, confidence)
    with pytest.raises(InputError, match="confidence"):
        mean_interval([1, 2], confidence=confidence)


# Means --------------------------------------------------------------------------------------------


@pytest.mark.parametrize("scale", [1e-300, 1e-9, 1, 1e12, 1e300])
def test_mean_intervals_agree_with_scipy(scale: float) -> None:
    sample = np.array([0.1, 0.2, 0.7, 0.9, 0.4])
    other = ttest_1samp(sample, 0).confidence_interval(0.9)
    assert np.array(mean_interval(sample * scale, confidence=0.9)) / scale == pytest.approx([*other])


def test_several_values_of_an_observation_are_not_independent() -> None:
    assert mean_interval([2, 4, 9], 2) == pytest.approx(mean_interval([1, 2, 4.5]))
    low, high = mean_interval([2, 4, 9], [1, 2, 3])
    assert (low + high) / 2 == pytest.approx(15 / 6)


@pytest.mark.parametrize(
    "sample", [[], [3.0], [3.0, 3.0, 3.0], [0.3, 0.1 + 0.2], [1.0, math.inf], [1.0, math.nan, 2.0]]
)
def test_a_sample_that_does_not_show_how_much_values_vary_has_no_interval(sample: list[float]) -> None:
    assert np.isnan(mean_interval(sample)).all()


@pytest.mark.heavy
@pytest.mark.slow
def test_intervals_cover_the_true_value_in_small_samples() -> None:
    # the standard error of each coverage is at most 0.005
    rng = np.random.default_rng(1)
    for n in (2, 3, 10):
        ends = np.array([mean_interval(sample) for sample in rng.normal(size=(2000, n))])
        assert np.mean((ends[:, 0] <= 0) & (ends[:, 1] >= 0)) == pytest.approx(0.95, abs=0.02)
        for share in (0.5, 0.9, 0.98):
            low, high = share_interval(rng.binomial(n, share, size=2000), n)
            assert np.mean((low <= share) & (high >= share)) >= 0.94


# Strata -------------------------------------------------------------------------------------------


def test_one_stratum_has_the_interval_of_its_share() -> None:
    alone = 15 / 148, *map(float, share_interval(15, 148))
    assert combine_strata([15, 3], [148, 9], [1, 0]) == pytest.approx(alone)
    assert combine_strata([15, 0], [148, 0], [1, 0]) == pytest.approx(alone)


def test_distances_add_as_variances_do() -> None:
    (low, lower), (high, higher) = share_interval([8, 81], [10, 263])
    share, below, above = combine_strata([8, 81], [10, 263], [0.25, 0.5])
    assert share == pytest.approx(0.25 * 0.8 + 0.5 * 81 / 263)
    assert share - below == pytest.approx(math.hypot(0.25 * (0.8 - low), 0.5 * (81 / 263 - lower)))
    assert above - share == pytest.approx(math.hypot(0.25 * (high - 0.8), 0.5 * (higher - 81 / 263)))


def test_a_stratum_without_trials_leaves_nothing_to_say() -> None:
    assert np.isnan(combine_strata([8, 0], [10, 0], [0.5, 0.5])).all()


@pytest.mark.slow
def test_stratified_intervals_cover_what_they_promise() -> None:
    rng = np.random.default_rng(1)
    shares, weights = np.array([0.98, 0.6, 0.1]), np.array([0.6, 0.3, 0.1])
    drawn = rng.binomial(30, shares, size=(2000, 3))
    ends = np.array([combine_strata(each, 30, weights) for each in drawn])
    covered = np.mean((ends[:, 1] <= shares @ weights) & (shares @ weights <= ends[:, 2]))
    assert covered >= 0.94
