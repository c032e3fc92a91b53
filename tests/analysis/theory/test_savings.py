"""The distribution of wealth with savings, against the literature and against runs."""

import numpy as np
import pytest
from accord.analysis.theory.savings import gamma_gini, savings_shape, savings_variance
from accord.core.errors import InputError
from accord.models import Exchange
from accord.models.seeds import Seed
from scipy import stats


@pytest.mark.parametrize("n", [2, 7, 1000])
@pytest.mark.parametrize("s", [0, 0.2, 0.9])
def test_the_shape_of_patriarca_chakraborti_and_kaski(n: int, s: float) -> None:
    assert savings_shape(n, s) == pytest.approx(1 + 3 * s / (1 - s))


def test_two_parties_without_savings_have_uniform_wealth() -> None:
    assert savings_variance(2, 0) == pytest.approx(1 / 3)
    assert savings_variance(2, 0, tax=0.5) == pytest.approx(1 / 12)


def test_a_full_tax_leaves_no_inequality() -> None:
    assert gamma_gini(savings_shape(10, 0.5, tax=1)) == 0


def test_refuses_impossible_settings() -> None:
    with pytest.raises(InputError, match="propensity=1"):
        savings_variance(10, 1)


@pytest.mark.heavy_except("3-0.5-0")
@pytest.mark.parametrize(("n", "s", "tax"), [(3, 0.5, 0), (5, 0.2, 0.3), (40, 0.7, 0.05)])
def test_runs_have_the_exact_variance(n: int, s: float, tax: float) -> None:
    model = Exchange(
        exchange=f"savings({s})",
        tax=tax,
        network=f"complete(n={n})",
        endowment="equal(1)",
        max_steps=2050,
        rng=1,
    )
    variances = []
    while model.running:
        model.step()
        variances.append(model.wealth.var())
    means = np.reshape(variances[50:], (20, -1)).mean(axis=1)  # blocks of 100 steps are nearly independent
    assert stats.ttest_1samp(means, savings_variance(n, s, tax)).pvalue > 1e-3


@pytest.mark.parametrize("s", [0, 0.5, 0.8])
def test_wealth_is_close_to_the_gamma_distribution(s: float) -> None:
    # Patriarca, Chakraborti and Kaski (2004). A sample of this size has a distance above 0.015 with probability 2e-4.
    model = Exchange(
        exchange=f"savings({s})",
        network="complete(n=20000)",
        endowment="equal(1)",
        max_steps=50,
        record=(),
        rng=Seed(1),
    ).run()
    shape = 1 + 3 * s / (1 - s)
    assert stats.kstest(model.wealth, stats.gamma(shape, scale=1 / shape).cdf).statistic < 0.015
    assert model.outcome()["gini"] == pytest.approx(gamma_gini(shape), abs=0.008)
