"""The defaults that depend on the rest of a market, and the settings that restore the runs of version 0.14.0."""

import pickle

import pytest
from accord import sweep
from accord.agents import InputError
from accord.analysis.subjects.market import auction_revenue
from accord.models import Market
from accord.models.market.supply_demand import Schedules

pytestmark = pytest.mark.quick

AUCTION = {"valuation": "private-values(buyers=4)", "institution": "first-price"}
SPEAKER = "language-model(model=any)"


@pytest.mark.parametrize(
    ("settings", "shouts"),
    [
        ({}, 1100),
        ({"valuation": "uniform(buyers=3, sellers=4, units=2)"}, 700),
        ({"valuation": Schedules(((9, 8), (7,)), ((1, 2),), 0, 10)}, 250),
        ({"valuation": "shift(shocks([uniform, uniform(units=3), uniform(units=2)]), demand=1)"}, 3000),
        ({"network": "ring(n=13)"}, 650),
        ({"shouts": 200}, 200),
        ({"shouts": None}, 1100),
        ({"sellers": SPEAKER}, 200),
        ({"traders": {"buyer 1": SPEAKER}}, 200),
        ({"conduct": SPEAKER, "traitors": 1}, 1100),
    ],
)
def test_each_unit_gets_50_shouts_unless_they_are_requests(settings, shouts):
    assert Market.Scenario(**settings).shouts == shouts


def test_a_copy_derives_its_defaults_again():
    assert Market.Scenario(shouts=None).but(valuation="uniform(buyers=1, sellers=2)").shouts == 150
    copy = Market.Scenario(**AUCTION).but(valuation="smith", institution="second-price")
    assert (str(copy.trader), copy.periods) == ("truthful", 5)


def test_a_subclass_keeps_its_own_defaults():
    class Own(Market.Scenario):
        periods: int = 5
        shouts: int = 70

    assert Own(**AUCTION).periods == 5
    assert Own().shouts == 70


@pytest.mark.parametrize(
    ("changes", "trader", "periods"),
    [
        ({}, "equilibrium", 1),
        ({"valuation": "common-values", "institution": "english"}, "equilibrium", 1),
        ({"valuation": "private-values(redraw=true)"}, "equilibrium", 5),
        ({"trader": "equilibrium"}, "equilibrium", 1),
        ({"traders": {"buyer 1": "truthful"}}, "equilibrium", 1),
        ({"periods": 5}, "equilibrium", 5),
        ({"trader": "zero-intelligence"}, "zero-intelligence", 5),
        ({"tax": 1, "mix": {"zip": 0.25, "shaded": 0.75}}, "zero-intelligence", 5),
    ],
)
def test_auctions_have_equilibrium_bids_for_one_period(changes, trader, periods):
    scenario = Market.Scenario(**AUCTION | changes)
    assert (str(scenario.trader), scenario.periods) == (trader, periods)


@pytest.mark.parametrize(
    ("changes", "told"),
    [
        ({"institution": "continuous-double-auction"}, "or use institution=first-price$"),
        ({"valuation": "private-values(units=2)"}, "or use institution=uniform-price$"),
        ({"valuation": "common-values", "institution": "dutch(reserve=50)"}, "or zero-intelligence$"),
        ({"valuation": "shift(private-values, demand=5)"}, "shifted or changing values"),
        ({"valuation": "common-values", "institution": "call-auction"}, "or use institution="),
        ({"tax": 1}, "the parameter tax"),
        ({"network": "star(n=5)", "mix": {"zip": 0.5}}, "the parameter network"),
    ],
)
def test_an_auction_without_a_known_equilibrium_needs_a_trader(changes, told):
    with pytest.raises(InputError, match=told):
        Market.Scenario(**AUCTION | changes)
    Market.Scenario(**AUCTION | changes, trader="truthful")


@pytest.mark.parametrize(
    ("settings", "trader"),
    [
        ({"institution": "continuous-double-auction"}, "zero-intelligence"),
        ({"institution": "call-auction(k=0.2)"}, "truthful"),
        ({"institution": "uniform-price"}, "truthful"),
        ({"institution": "second-price", "mix": {"zip": 0.3}}, "truthful"),
        ({"institution": "second-price", "valuation": "private-values"}, "equilibrium"),
        ({"institution": "second-price", "valuation": "private-values", "tax": 1}, "truthful"),
        ({"institution": "call-auction", "valuation": "private-values"}, "truthful"),
    ],
)
def test_the_trader_follows_the_institution(settings, trader):
    assert str(Market.Scenario(**settings).trader) == trader


@pytest.mark.parametrize("institution", ["first-price", "all-pay", "dutch", "english", "posted-prices"])
def test_other_institutions_with_one_quote_ask_for_a_trader(institution):
    for settings in ({}, {"sellers": "truthful"}, {"mix": {"zip": 0.7}}):
        with pytest.raises(InputError, match=r"has no default trader.*trader=truthful"):
            Market.Scenario(institution=institution, **settings)
    Market.Scenario(institution=institution, mix={"zip": 0.7, "shaded": 0.3})
    # addresses and run files must then state each trader
    assert Market.Scenario(institution=institution, trader="zero-intelligence").default_of("trader") is None


def test_a_default_call_auction_is_efficient():
    assert sweep("market", institution=["call-auction", "uniform-price"]).runs["efficiency"].eq(1).all()


def test_a_sweep_asks_for_the_trader_if_its_institutions_have_different_ones():
    institutions = ["continuous-double-auction", "call-auction"]
    everybody = {"zip": 0.7, "shaded": 0.3}
    for factors in ({}, {"mix": [{"zip": 0.7}, everybody]}):
        with pytest.raises(InputError, match="set trader, as in trader=truthful"):
            sweep("market", institution=institutions, **factors)
    for factors in ({"trader": "shaded"}, {"mix": [everybody]}):
        assert len(sweep("market", institution=institutions, periods=1, replicates=1, **factors).runs) == 2


def test_only_an_old_pickle_keeps_its_trader_in_copies():
    scenario = Market.Scenario(institution="call-auction")
    assert "trader" not in pickle.loads(pickle.dumps(scenario)).model_fields_set
    vars(scenario)["trader"] = Market.Scenario().trader
    del scenario._defaults["trader"]
    assert str(pickle.loads(pickle.dumps(scenario)).but(periods=2).trader) == "zero-intelligence"


def test_theory_knows_the_default_bidders():
    runs = sweep("market", AUCTION | {"institution": ["first-price", "second-price"]}).runs
    assert auction_revenue.of(runs).tolist() == pytest.approx([60, 60])


def test_a_network_does_not_change_the_pricing_rule():
    auction = {"institution": "call-auction(k=0.2)", "trader": "truthful", "network": "complete(n=22)"}
    assert {deal.outcome for deal in Market(**auction, rng=1).run().deals} == {2.0}


@pytest.mark.parametrize(("network", "rule"), [("complete(n=22)", "pairs"), (None, "competitive")])
def test_an_old_pickle_keeps_its_pricing_rule(network, rule):
    scenario = Market.Scenario(institution="call-auction(k=0.3)", network=network)
    vars(scenario)["institution"] = scenario.institution.model_copy(update={"price_rule": None})
    assert pickle.loads(pickle.dumps(scenario)).institution.price_rule == rule


@pytest.mark.parametrize(
    ("settings", "step", "revenue"),
    [
        ({"valuation": "uniform(buyers=9, sellers=14)"}, {"shouts": 200}, 1342.83),
        (AUCTION, {"trader": "zero-intelligence"}, 63.12),
        (
            {"valuation": "common-values", "institution": "dutch", "trader": "equilibrium"},
            {"periods": 5},
            992,
        ),
        (
            {"institution": "call-auction(k=0.2)", "network": "complete(n=22)"},
            {"institution.price_rule": "pairs", "trader": "zero-intelligence"},
            13.44,
        ),
    ],
)
def test_the_upgrade_steps_restore_the_runs_of_0_14_0(settings, step, revenue):
    assert Market(**settings, **step, rng=7).run().outcome()["revenue"] == pytest.approx(revenue)
    assert Market(**settings, rng=7).run().outcome()["revenue"] != pytest.approx(revenue)


def test_a_sweep_asks_for_the_periods_if_only_some_settings_would_have_one():
    auction = {"valuation": "private-values(buyers=4)", "institution": "second-price"}
    traders = ["equilibrium", "truthful"]
    for factor in ({"trader": traders}, {"trader": traders[::-1]}, {"valuation.redraw": [False, True]}):
        with pytest.raises(InputError, match="set periods, as in periods=1"):
            sweep("market", auction | factor)
    assert sweep("market", auction, periods=[1, 3]).runs["steps"].tolist() == [1, 3]
    revenues = sweep("market", auction, trader=traders, periods=1).runs["revenue"]
    assert revenues[0] == revenues[1]


def test_a_detail_of_the_trader_does_not_choose_another_trader():
    detail = {"trader.constrained": False}
    assert not Market.Scenario(**detail).trader.constrained
    with pytest.raises(InputError, match="truthful"):
        Market.Scenario(institution="call-auction", **detail)
    with pytest.raises(InputError, match="truthful"):
        sweep("market", {"institution": ["continuous-double-auction", "call-auction"]} | detail)
    assert not Market.Scenario(
        institution="call-auction", trader="zero-intelligence", **detail
    ).trader.constrained
