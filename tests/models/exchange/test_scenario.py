"""Debt and tax must suit the exchange rule."""

from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models.exchange.scenario import ExchangeScenario


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"debt": 1}, "debt=1 needs money"),
        ({"tax": 0.1}, "tax=0.1 needs money"),
        ({"exchange": "coin", "tax": 0.1}, "cannot be distributed equally"),
        ({"exchange": "split", "debt": 0.5}, "use a whole number"),
        ({"exchange": "split", "debt": 1e15}, "borrow too much"),
        ({"exchange": "savings", "debt": 1e30}, "too large compared with"),
    ],
)
def test_options_that_do_not_fit_together_are_refused(settings: dict[str, Any], message: str) -> None:
    with pytest.raises(InputError, match=message):
        ExchangeScenario(**settings)


@pytest.mark.parametrize("rule", ["barter", "coin", "split", "savings", "yard-sale"])
def test_a_tolerance_needs_prices(rule: str) -> None:
    assert ExchangeScenario(exchange=rule).idle_settings() == []
    said = ExchangeScenario(exchange=rule, tolerance=0.1).idle_settings()
    assert [each.startswith("tolerance has no effect") for each in said] == (
        [] if rule == "barter" else [True]
    )
