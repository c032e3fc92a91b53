"""Condensation, and the stationary distribution with a tax, against the literature and against runs."""

import numpy as np
import pytest
from accord.analysis.theory.yard_sale import RATIOS, condensed_gini, taxed_distribution, taxed_gini
from accord.core.errors import InputError
from accord.models import Exchange
from scipy import stats


def test_wealth_condenses_without_a_tax() -> None:
    # Chakraborti (2002); Boghosian, Johnson and Marcq (2015)
    model = Exchange(exchange="yard-sale(stake=0.5)", network="complete(n=10)", max_steps=1500, rng=1).run()
    assert model.outcome()["gini"] == pytest.approx(condensed_gini(10), abs=1e-6)
    assert model.verdict.conservation == "held"


@pytest.mark.parametrize("ratio", [0.2, 0.5, 1.0])
def test_the_gini_coefficient_is_close_to_the_published_fit(ratio: float) -> None:
    # Boghosian et al., Physica A 476 (2017) 15-37, fit this curve to their numerical solutions.
    assert taxed_gini(ratio) == pytest.approx(1 / (1 + 2.3682 * ratio**0.5943), abs=0.015)


@pytest.mark.parametrize("ratio", [RATIOS[0], 1.0, RATIOS[1]])
def test_the_mean_wealth_is_one(ratio: float) -> None:
    wealth, above = taxed_distribution(ratio)
    assert wealth[0] + np.trapezoid(above, wealth) == pytest.approx(1, abs=1e-4)


def test_a_high_tax_gives_a_narrow_normal_distribution() -> None:
    # D is then nearly 1/2, so the variance is 1 / (2 ratio), and the Gini coefficient is its root divided by √π.
    assert taxed_gini(1000) == pytest.approx((2000 * np.pi) ** -0.5, rel=0.02)


@pytest.mark.heavy
@pytest.mark.parametrize(("stake", "tax"), [(0.1, 0.01), (0.2, 0.01)])
def test_runs_reach_the_stationary_distribution(stake: float, tax: float) -> None:
    # Boghosian (2014). A sample of this size has a distance above 0.03 with probability 2e-4.
    model = Exchange(
        exchange=f"yard-sale({stake})",
        tax=tax,
        network="complete(n=5000)",
        endowment="equal(1)",
        max_steps=500,
        rng=1,
    ).run()
    wealth, above = taxed_distribution(tax / stake**2)
    assert stats.kstest(model.wealth, lambda each: 1 - np.interp(each, wealth, above)).statistic < 0.03
    assert model.outcome()["gini"] == pytest.approx(taxed_gini(tax / stake**2), abs=0.015)


def test_refuses_a_ratio_that_it_cannot_solve() -> None:
    with pytest.raises(InputError, match="use one from"):
        taxed_distribution(0)
