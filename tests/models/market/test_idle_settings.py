"""Settings without effect: a market warns of them, and of no others. Warnings are errors in tests."""

from typing import Any

import accord
import pandas as pd
import pytest
from accord.agents import NoEffectWarning
from accord.models import Market
from accord.models.market.institutions import institutions

pytestmark = pytest.mark.quick

AUCTION = {"valuation": "private-values(buyers=4)", "institution": "second-price"}
OTHERS = [each for each in institutions if each != "continuous-double-auction"]


@pytest.mark.parametrize(
    ("settings", "idle"),
    [
        *(({"institution": each, "trader": "zero-intelligence"}, {"shouts": 1}) for each in OTHERS),
        ({"institution": "call-auction"}, {"tolerance": 0}),
        (AUCTION, {"tolerance": 0}),
        ({}, {"mix_side": "buyers"}),
        ({}, {"ceiling": 4.5}),
        ({}, {"floor": -1}),
        ({"institution": "dutch", "trader": "zero-intelligence"}, {"institution.reserve": -1}),
        ({"mix": {"zip": 1}}, {"sellers": "shaded"}),
        ({"mix": {"zip": 0.99}}, {"trader": "shaded"}),
        ({"mix": {"zip": 1}, "mix_side": "buyers", "sellers": "truthful"}, {"trader": "shaded"}),
        ({**AUCTION, "traders": {"seller 1": "zip"}}, {"sellers": "truthful"}),
        ({**AUCTION, "mix": {"zip": 0.5}, "mix_side": "sellers"}, {"sellers": "truthful"}),
        ({}, {"mix": {"zip": 0.01}}),
    ],
)
def test_a_setting_that_changes_nothing_is_named(settings: dict[str, Any], idle: dict[str, Any]) -> None:
    usual = Market(**settings, periods=2, rng=1).run()
    with pytest.warns(NoEffectWarning, match=f"{next(iter(idle)).split('.')[-1]} has no effect") as said:
        other = Market(**settings, **idle, periods=2, rng=1).run()
    assert len(said) == 1
    assert (other.deals, other.types, other.verdict) == (usual.deals, usual.types, usual.verdict)


@pytest.mark.parametrize(
    ("valuation", "side"), [("private-values", "seller"), ("uniform(buyers=1)", "buyer")]
)
@pytest.mark.filterwarnings("ignore:zip sellers with a cost of 0")
def test_a_mix_does_not_replace_an_only_trader_silently(valuation: str, side: str) -> None:
    with pytest.warns(NoEffectWarning, match=f"the only {side}"):
        Market(valuation=valuation, trader="truthful", mix={"zip": 0.5})


@pytest.mark.parametrize(
    "settings",
    [
        {"shouts": 5, "tolerance": 0, "ceiling": 4, "floor": 0},
        {"institution": "call-auction", "shouts": 200, "tolerance": 0, "network": "ring(n=22)"},
        {
            "valuation": "gode-sunder",
            "floor": 0,
            "institution": "english(reserve=0)",
            "trader": "zero-intelligence",
        },
        {"trader": "shaded", "sellers": "truthful", "mix": {"zip": 0.9, "gjerstad-dickhaut": 0}},
        {"trader": "shaded", "network": "ring(n=22)", "traders": {0: "zip"}},
        {**AUCTION, "trader": "truthful", "mix": {"zip": 0.5}, "mix_side": "buyers"},
        {**AUCTION, "trader": "truthful", "mix": {"zip": 0.5}, "traders": {"seller 1": "zip"}},
    ],
)
def test_settings_with_an_effect_are_not_named(settings: dict[str, Any]) -> None:
    assert Market.Scenario(**settings).idle_settings() == []


@pytest.mark.slow
def test_a_sweep_accepts_a_fixed_setting_that_some_point_uses() -> None:
    both = {
        "institution": ["call-auction", "continuous-double-auction"],
        "trader": "zero-intelligence",
        "periods": 1,
    }
    accord.sweep("market", {**both, "shouts": 20})
    accord.sweep("market", {"trader": "truthful", "mix.shaded": [0, 0.5, 1], "periods": 1})
    for factors in (
        {**both, "shouts": [20, 200]},
        {**both, "institution": ["dutch", "english"], "shouts": 20},
    ):
        with pytest.warns(NoEffectWarning, match="shouts has no effect") as said:
            accord.sweep("market", factors)
        assert len(said) == 1


NAMES = [f"{side} {number}" for side in ("buyer", "seller") for number in (1, 2)]
FOUR = {"valuation": "uniform(buyers=2, sellers=2, low=5)"}


@pytest.mark.parametrize(
    ("settings", "idle"),
    [
        ({**FOUR, "tolerance": 0, "floor": 5, "ceiling": 100}, []),
        ({**FOUR, "floor": 4.5}, ["floor"]),
        ({"valuation": "uniform(buyers=1)", "tolerance": 0}, ["tolerance"]),
        ({**FOUR, "trader": "shaded", "traders": dict.fromkeys(NAMES[:3], "zip")}, []),
        ({**FOUR, "trader": "shaded", "traders": dict.fromkeys(NAMES, "zip")}, ["trader"]),
        ({**FOUR, "trader": "shaded", "mix": {"zip": 0.8}, "traders": {"buyer 1": "shaded"}}, []),
        ({**FOUR, "mix": {"zip": 0.2}, "traders": {"buyer 1": "zip"}}, []),
        ({**FOUR, "mix": {"zip": 0.4}, "mix_side": "sellers"}, []),
        ({"valuation": "uniform(buyers=1)", "trader": "shaded", "mix": {"zip": 0.3}}, []),
    ],
)
def test_the_limits_of_idle_settings(settings: dict[str, Any], idle: list[str]) -> None:
    assert [sentence.split()[0] for sentence in Market.Scenario(**settings).idle_settings()] == idle


def test_a_table_of_parties_can_have_the_names_of_a_network() -> None:
    parties = pd.DataFrame({"name": list("abcd"), "age": [30, 40, 50, 60]})
    path = [("a", "b"), ("b", "c"), ("c", "d")]
    scenario = Market.Scenario(**FOUR, network=path, parties=parties, mix={"zip": 0.1})
    assert any(sentence.startswith("a share of mix") for sentence in scenario.idle_settings())
