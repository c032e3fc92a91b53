"""Panels whose opinions shrink by a known factor, so that theory gives the posterior."""

from typing import Any

import numpy as np
import pytest
from accord.analysis.questions.fitting.panel_likelihood import PanelLikelihood
from accord.analysis.questions.fitting.posterior import Posterior

PLACES = np.linspace(0, 1, 15)[:, None]


def shrinking(waves: int, first_error: float, error: float | None = None) -> tuple[PanelLikelihood, Any]:
    """Return the likelihood and the posterior draws of a factor, whose true value is 0.6. Some answers are missing."""
    rng, n = np.random.default_rng(1), 1000
    opinions = rng.normal(0, 1, n)
    first, answers = rng.normal(opinions, first_error), rng.normal(0.6 * opinions[:, None], 0.5, (n, waves))
    answers[::7, 1:] = np.nan
    filled = np.isfinite(answers)
    own = first[np.nonzero(filled)[0]]
    values = PLACES[..., None] * np.array([own, np.ones(len(own))])
    found = PanelLikelihood(PLACES, values, answers, filled.cumsum().reshape(n, waves) - 1, error)
    return found, Posterior.of(found.log, 1, 200, rng).draws(1000, rng)


@pytest.mark.parametrize("first_error", [0, 0.5])
def test_errors_of_the_first_wave_cause_no_bias(first_error: float) -> None:
    found, draws = shrinking(3, first_error)
    assert draws.mean() == pytest.approx(0.6, abs=0.035)  # least squares gives 0.48 with errors
    assert 0.008 < draws.std() < 0.02
    assert found.measurement == (pytest.approx(0.5, abs=0.02), ())


def test_two_waves_cannot_show_errors_of_the_first_one() -> None:
    found, draws = shrinking(1, 0.5)
    x, y = found.marginals(np.ones((1, 1)))[0][0], found.observed
    axis = np.linalg.svd(np.array([x, y]), full_matrices=False)[0][:, 0]
    # the slopes of ordinary and of total least squares
    assert np.quantile(draws, 0.025) < x @ y / (x @ x) < axis[1] / axis[0] < np.quantile(draws, 0.975)
    assert "cannot tell whether the first wave has errors" in found.measurement.warnings[0]


@pytest.mark.heavy
def test_a_given_error_sets_the_width_and_tests_the_model() -> None:
    assert shrinking(2, 0, error=1)[1].std() == pytest.approx(1 / np.sqrt(1857), rel=0.15)
    right, small = (shrinking(2, 0, error)[0].misfit(np.array([[0.6]]))[0] for error in (0.5, 0.25))
    assert right < 1857 + 100 < 1857 + 250 < small
