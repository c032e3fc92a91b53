"""The likelihood has the covariance that theory gives for means of groups."""

import tracemalloc

import numpy as np
import pytest
from accord.analysis.questions.fitting.likelihood import Likelihood
from scipy.stats import multivariate_t

NOWHERE, HERE = np.zeros((50, 0)), np.zeros((1, 0))
RUNS = np.random.default_rng(0).multivariate_normal([0, 0], [[1, 0.8], [0.8, 1]], (50, 100))


def test_empty_cells_count_for_no_mean() -> None:
    groups = np.array([[0.1, 0.2], [0.3, np.nan], [0.2, np.nan], [0.2, 0.4]])
    likelihood = Likelihood(NOWHERE, RUNS, groups)
    (mean,), (covariance,) = likelihood.predict(HERE)
    assert covariance == pytest.approx(np.array([[1 / 4, 0.8 * 2 / 8], [0.8 * 2 / 8, 1 / 2]]), rel=0.08)
    assert likelihood.log(HERE)[0] == pytest.approx(
        multivariate_t(mean, covariance, df=10).logpdf([0.2, 0.3])
    )


def test_many_groups_do_not_remove_the_error_of_the_surface() -> None:
    covariance = Likelihood(NOWHERE[:20], RUNS[:20, :5], np.zeros((10_000, 2))).predict(HERE).covariance
    assert 1 / 200 < covariance[0, 0, 0] < 1 / 20  # 100 runs


def test_groups_that_differ_more_than_runs_widen_the_likelihood() -> None:
    likelihood = Likelihood(NOWHERE, RUNS, 10 * RUNS[0])
    assert likelihood.excess(HERE) == pytest.approx([9, 9], rel=0.2)
    assert likelihood.predict(HERE).covariance[0, 0, 0] == pytest.approx(0.8, rel=0.3)
    assert (Likelihood(NOWHERE, RUNS, RUNS[0]).excess(HERE) < 1).all()


def test_a_certain_whole_number_has_about_the_probability_one() -> None:
    assert np.exp(Likelihood(NOWHERE, np.ones((50, 5, 1)), np.ones((1, 1))).log(HERE)) == pytest.approx(
        1, abs=0.05
    )


def test_equal_statistics_have_a_likelihood() -> None:
    assert np.isfinite(Likelihood(NOWHERE, RUNS[..., [0, 0]], RUNS[0, :3][:, [0, 0]]).log(HERE)).all()


def test_places_whose_runs_lack_the_statistic_are_unlikely() -> None:
    places, values = np.linspace(0, 1, 50)[:, None], RUNS[:, :5, :1].copy()
    values[25:] = np.nan
    present, absent = Likelihood(places, values, np.zeros((1, 1))).log(np.array([[0.2], [0.9]]))
    assert present - absent > 10


@pytest.mark.heavy
def test_a_long_series_needs_no_matrix_for_each_place() -> None:
    rng = np.random.default_rng(1)
    places, runs = rng.random((8, 1)), rng.standard_normal((8, 5, 60)).cumsum(axis=2)
    likelihood, at = Likelihood(places, runs, 3 * runs[0]), rng.random((1000, 1))
    tracemalloc.start()
    try:
        logs, _ = likelihood.log(at), likelihood.draws(at, rng)
        assert tracemalloc.get_traced_memory()[1] < 8 * 1000 * 60**2
    finally:
        tracemalloc.stop()
    (mean,), (covariance,) = likelihood.predict(at[-1:])
    assert logs[-1] == pytest.approx(multivariate_t(mean, covariance, df=10).logpdf(likelihood.observed))
    assert likelihood.marginals(at)[1][-1] == pytest.approx(np.diag(covariance))
