"""Fits that must fail: errors that share a sign, and a panel that a constant predicts better."""

from typing import Any

import numpy as np
import pandas as pd
import pytest
from accord import fit
from accord.analysis.questions.fitting.diagnosis import FITS, UNBIASED, bias_of, p_value
from accord.analysis.questions.fitting.likelihood import Likelihood
from accord.analysis.questions.fitting.posterior import Posterior
from accord.analysis.questions.fitting.settings import settings_of
from accord.analysis.questions.fitting.waves import Explored


def rejected(line: Any, shared: float, shift: float, sets: int, steps: int = 8) -> float:
    """Return the share of rejected data sets. The steps of a run share a part of their variance."""
    rng, places, count = np.random.default_rng(0), np.zeros((20, 0)), 0
    (setting,) = settings_of(line, {}, (), {})
    for _ in range(sets):
        runs = rng.normal(0, shared**0.5, (101, 1)) + rng.normal(0, (1 - shared) ** 0.5, (101, steps))
        likelihood = Likelihood(places, runs[1:].reshape(20, 5, steps), runs[:1] + shift)
        found = Explored(setting, [], [likelihood], Posterior.of(likelihood.log, 0, 1, rng))
        p_bias, _ = bias_of(found, [f"y@{step}" for step in range(steps)])
        count += p_bias < UNBIASED or p_value(found) < FITS
    return count / sets


@pytest.mark.heavy
def test_a_true_model_with_correlated_steps_is_seldom_rejected(line: Any) -> None:
    assert 0.01 <= rejected(line, 0.7, 0, 150, steps=3) <= 0.09


@pytest.mark.parametrize("shift", [-1.2, 1.2])
def test_errors_with_one_sign_are_rejected(line: Any, shift: float) -> None:
    assert rejected(line, 0, shift, 10) >= 0.7


def panel(first: Any, second: Any, error: float | None = None) -> Any:
    rows = {"party": [f"p{node}" for node in range(20)] * 2, "step": np.repeat([0, 1], 20)}
    data = pd.DataFrame({**rows, "opinion": np.round([*first, *second], 2)})
    return fit(
        "averaging", {"rule": "friedkin-johnsen", "rule.susceptibility": 0.2}, data, runs=100, error=error
    )


@pytest.mark.heavy
def test_the_first_sentence_says_that_a_constant_is_better() -> None:
    first, noise = np.linspace(1, 7, 20), np.random.default_rng(0).normal(0, 0.5, 20)
    assert panel(first, 0.3 * first + 2.8 + noise, error=1).answer.startswith(
        "The model predicts the answers worse than one constant"
    )
    assert panel(first, 0.8 * first + 0.8 + noise).answer.startswith("The model reproduces the data.")


def test_a_panel_that_drifts_does_not_fit() -> None:
    first = np.linspace(1, 7, 20)
    found = panel(first, 0.8 * first + 1.5)
    assert not found.fits
    assert "The errors of opinion share a sign: 20 of 20 observed means are above" in found.warnings[0]
