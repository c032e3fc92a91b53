"""The parameters of a market."""

from typing import Any

import pytest
from accord.core.errors import InputError
from accord.models.limits import PARTIES, UNITS
from accord.models.market import batch
from accord.models.market.scenario import MarketScenario

pytestmark = pytest.mark.quick

HALVES = {"zip": 0.5, "truthful": 0.5}
DISTURBING = {
    "network": "ring(n=22)",
    "ceiling": 3,
    "floor": 0,
    "tax": 0.5,
    "mix": {"zip": 0.5},
    "traders": {"buyer 1": "zip"},
}


@pytest.mark.parametrize(("name", "value"), DISTURBING.items())
def test_a_disturbed_market_names_its_cause_and_runs_alone(name: str, value: Any) -> None:
    scenario = MarketScenario(**{name: value})
    assert (scenario.disturbed, MarketScenario().disturbed) == (name, "")
    assert not batch.can_run_together(scenario, 10**6, ())


@pytest.mark.parametrize("valuation", ["smith", "uniform"])
def test_a_shock_after_the_last_period_is_refused(valuation: str) -> None:
    with pytest.raises(InputError, match="changes in period 3, but periods=2; use periods >= 3"):
        MarketScenario(valuation=[valuation] * 3, periods=2)


def test_roles_need_a_network() -> None:
    with pytest.raises(InputError, match="give a network"):
        MarketScenario(valuation="uniform", roles="role")


@pytest.mark.parametrize(
    ("settings", "is_brief"),
    [
        ({}, True),
        ({"shouts": 1200}, True),  # five periods
        ({"shouts": 858, "periods": 7}, False),
        ({"valuation": "uniform(buyers=30, sellers=70)", "shouts": 200}, True),
        ({"valuation": "uniform(buyers=100, sellers=67)", "shouts": 200, "periods": 3}, False),
        ({"institution": "call-auction"}, False),
    ],
)
def test_a_brief_run_has_at_most_6000_shouts_and_500_units(settings: Any, is_brief: bool) -> None:
    assert MarketScenario(**settings).is_brief == is_brief


def test_samples_of_money_are_multiples_of_a_valid_tick() -> None:
    assert {"tax", "ceiling", "floor"} < set(MarketScenario.sample_steps({"tick": 0.5}))
    assert not any(MarketScenario.sample_steps({"tick": tick}) for tick in (0, -0.5, float("inf"), "fine"))


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"tick": 4.5}, "tick <= 2"),
        ({"tick": 2**-51}, "too small"),  # 4 is 2**53 ticks
        ({"valuation": "uniform(low=2, high=5)", "tick": 3, "ceiling": 5}, "tick <= 1.5"),
        ({"network": "ring(n=21)", "valuation": "smith"}, "22 nodes"),
        ({"valuation": "uniform(low=-0.5)", "institution": "all-pay"}, "negative"),
        ({"trader": "shaded", "mix": HALVES}, "trader=shaded has no effect"),
        ({"trader": "shaded", "sellers": "zip", "mix": HALVES, "mix_side": "buyers"}, "omit trader"),
        ({"traitors": 1, "conduct": "language-model(scripted)", "institution": "dutch"}, "no rules in words"),
    ],
)
def test_a_scenario_is_refused_before_any_run(settings: Any, told: str) -> None:
    with pytest.raises(InputError, match=told):
        MarketScenario(**settings)


@pytest.mark.parametrize(
    "settings",
    [
        {"network": "complete(n=100000)"},
        {"network": "complete", "valuation": "uniform(buyers=60000, sellers=40000)"},
    ],
    ids=str,
)
def test_a_complete_network_whose_lists_would_fill_the_memory_is_refused(settings: Any) -> None:
    with pytest.raises(InputError, match=r"4,999,950,000 links of a market are above .* omit network"):
        MarketScenario(**settings)


def test_the_finest_tick_is_accepted_and_new_values_count_in_each_period() -> None:
    assert MarketScenario(tick=2**-50).tick
    for redraw, units in ((False, 14), (True, 14 * 3)):
        valuation = f"uniform(buyers=3, sellers=4, units=2, redraw={redraw})"
        sizes = MarketScenario(valuation=valuation, max_steps=3).limited_sizes()
        assert (sizes[PARTIES], sizes[UNITS]) == (7, units)


@pytest.mark.parametrize(
    ("conduct", "is_accepted"),
    [("breach", True), ("slander", True), ("language-model", True), ("replaying", False)],
)
def test_a_market_accepts_conducts_for_deals_slander_and_language_models(conduct, is_accepted) -> None:
    assert MarketScenario.accepts("conduct", conduct) == is_accepted
