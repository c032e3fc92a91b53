"""Cautions about learning traders in markets that do not suit them, and about values that a market ignores."""

import pandas as pd
import pytest
from accord.models import Market

pytestmark = pytest.mark.quick

GD = "gjerstad-dickhaut"


def list_subjects(**settings):
    return [getattr(caution, "subject", "") for caution in Market.Scenario(**settings).cautions()]


def measure_efficiency(**settings):
    return sum(Market(**settings, periods=3, rng=seed).run().outcome()["efficiency"] for seed in range(3)) / 3


@pytest.mark.parametrize(
    ("settings", "warns"),
    [
        ({"trader": GD}, False),
        ({"trader": GD, "institution": "continuous-double-auction(clear=false)"}, False),
        ({"trader": GD, "institution": "call-auction"}, True),
        ({"trader": "zero-intelligence", "sellers": GD, "institution": "posted-prices"}, True),
        ({"trader": "zero-intelligence", "mix": {GD: 0.5}, "institution": "english"}, True),
        ({"trader": "zero-intelligence", "mix": {GD: 0}, "institution": "english"}, False),
        ({"trader": GD, "mix": {"shaded": 1.0}, "institution": "english"}, False),
        ({"trader": GD, "mix": {"shaded": 1.0}, "mix_side": "buyers", "institution": "english"}, True),
        # Smith's values span 2.5
        ({"trader": "zip", "tick": 0.05}, True),
        ({"trader": "zip", "tick": 0.049}, False),
        ({"traders": {"buyer 1": "zip"}, "tick": 0.25}, True),
        ({"trader": "zip(nudge=5)", "tick": 0.05}, False),
        ({"trader": "zip", "tick": 0.05, "institution": "posted-prices"}, False),
        ({"trader": "zip", "tick": 0.05, "institution": "call-auction", "periods": 1}, False),
        ({"trader": "zip", "institution": "call-auction"}, True),
        ({"mix": {"zip": 1.0}, "institution": "uniform-price"}, True),
        ({"trader": "zip", "institution": "call-auction", "sellers": "truthful"}, False),
        ({"trader": "zip", "institution": "call-auction", "valuation": "uniform(redraw=true)"}, False),
        ({"trader": "zip", "institution": "uniform-price", "valuation": "private-values"}, False),
    ],
    ids=str,
)
def test_only_unsuitable_markets_get_a_caution(settings, warns):
    assert list_subjects(**settings) == (["trader"] if warns else [])


def test_the_caution_on_ticks_replaces_that_on_the_nudge():
    (caution,) = Market.Scenario(trader="zip", tick=1).cautions()
    assert "rounding can decide" in caution


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::accord.agents.SettingWarning")
@pytest.mark.parametrize(
    ("market", "trader", "advised"),
    [
        ({"institution": "call-auction"}, GD, "shaded"),
        ({"institution": "call-auction"}, "zip", "shaded"),
        ({"tick": 0.125}, "zip", "zip(nudge=5)"),
    ],
)
def test_the_advised_trader_makes_the_missed_trades(market, trader, advised):
    (caution,) = Market.Scenario(**market, trader=trader).cautions()
    assert advised in caution
    assert not list_subjects(**market, trader=advised)
    assert (
        measure_efficiency(**market, trader=trader) < 0.6 < 0.9 < measure_efficiency(**market, trader=advised)
    )


PEOPLE = pd.DataFrame({"name": [*"ABCD"], "role": ["buyer", "seller"] * 2, "Value": [9, 3, 7, 4]})
SEATED = {"network": "complete(n=4)", "roles": "role"}


def test_a_market_that_ignores_the_values_of_its_parties_names_the_valuation():
    (caution,) = [
        caution for caution in Market.Scenario(parties=PEOPLE, **SEATED).cautions() if "Value" in caution
    ]
    assert "valuation=TABLE, with the columns trader, side and value" in caution

    table = PEOPLE.set_axis(["trader", "side", "value"], axis=1)
    assert (
        Market(valuation=table, trader="truthful", institution="call-auction").run().outcome()["efficiency"]
        == 1
    )


def test_other_columns_and_chosen_valuations_get_only_a_note():
    for settings in (
        {"parties": PEOPLE.rename(columns={"Value": "wtp"})},
        {"parties": PEOPLE, "valuation": "uniform(buyers=2, sellers=2)"},
    ):
        scenario = Market.Scenario(**settings, **SEATED)
        assert not scenario.cautions()
        assert "valuation=TABLE" in " ".join(scenario.list_notes_on_inputs())
