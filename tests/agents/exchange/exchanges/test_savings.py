"""Exchange with savings (Chakraborti and Chakrabarti 2000)."""

import numpy as np
import pytest
from accord.agents.exchange.exchanges import TradingPairs
from accord.agents.exchange.exchanges.savings import Savings
from accord.core.errors import InputError


def moved(propensity: float, first: int, second: int, luck: float) -> int:
    one = np.ones(1)
    pairs = TradingPairs(np.array([[float(first)]]), np.array([[float(second)]]), one, one, one, luck * one)
    return int(Savings(propensity).transfer(pairs).item())


@pytest.mark.parametrize(
    ("propensity", "luck", "left"), [(0, 0.5, 400), (0.75, 0.125, 475), (0.5, 0.875, 650)]
)
def test_a_party_keeps_its_savings_and_gets_a_share_of_the_pool(
    propensity: float, luck: float, left: int
) -> None:
    assert 600 - moved(propensity, 600, 200, luck) == left


def test_rounding_never_takes_more_than_a_party_has() -> None:
    held = 2**61 - 1  # its float is greater
    assert moved(0, held, 0, 0.0) <= held
    assert -moved(0, 0, held, np.nextafter(1, 0)) <= held


def test_parties_must_risk_something() -> None:
    with pytest.raises(InputError, match="propensity"):
        Savings(1)
