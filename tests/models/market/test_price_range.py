"""The price range and the tick size: warnings whose fixes work, and shocks that change no earlier period."""

import re
from itertools import product

import numpy as np
import pandas as pd
import pytest
from accord import environment, sweep
from accord.agents import InputError, SettingWarning
from accord.models import Market, Schedules
from accord.models.market.valuations import valuations

pytestmark = pytest.mark.quick


def table(values, costs, **columns):
    rows = [
        (f"{side}{i}", side, v)
        for side, units in (("buyer", values), ("seller", costs))
        for i, v in enumerate(units)
    ]
    return pd.DataFrame(rows, columns=["trader", "side", "value"]).assign(**columns)


def fixed(sentence):
    """Return the settings that the end of a warning names."""
    return {
        name: float(number)
        for name, number in re.findall(r"([\w.]+)=([\d.e-]+)", sentence.rpartition(";")[2])
    }


@pytest.mark.parametrize(
    ("valuation", "fix"),
    [
        (table([9, 8, 7], [2, 3, 4, 200]), {"floor": 2, "ceiling": 9}),
        ("shift(uniform(buyers=200, sellers=200), demand=900, supply=900)", None),
        ("uniform(high=0.1)", {"tick": 0.0001}),
        (table([0.09, 0.08], [0.02, 0.035]), {"tick": 0.0001}),
    ],
)
def test_the_fix_of_a_warning_ends_it_and_restores_trade(valuation, fix):
    settings = {
        "valuation": valuation,
        "trader": "shaded(share=0.05)",
        "institution": "call-auction",
        "periods": 1,
    }
    with pytest.warns(SettingWarning) as caught:
        Market(**settings, rng=1)
    (named,) = (fixed(str(warning.message)) for warning in caught)
    assert named == (fix or pytest.approx({"floor": 900, "ceiling": 1000}, abs=2))
    assert Market(**settings, **named, rng=1).run().outcome()["efficiency"] > 0.95


def test_a_warning_states_the_share_and_the_range():
    (sentence,) = Market.Scenario(valuation=Schedules(((9,),), ((2,),), 0, 40)).cautions()
    assert "(2 to 9) fill only 18 % of the price range from 0 to 40" in sentence
    assert sentence.endswith("use low=2 and high=9 in Schedules")
    assert Market.Scenario(valuation=Schedules(((9,),), ((2,),), 0, 35)).cautions() == []


@pytest.mark.parametrize(
    ("settings", "count"),
    [
        ({"valuation": table([9], [2, 200]), "trader": "truthful"}, 0),
        ({"valuation": table([9], [2, 200]), "trader": "truthful", "traitors": 1, "conduct": "bluff"}, 1),
        ({"valuation": table([9], [2, 200]), "trader": "truthful", "sellers": "shaded"}, 1),
        ({"valuation": table([0.09], [0.02]), "trader": "truthful"}, 0),
        ({"valuation": table([0.09], [0.025]), "trader": "truthful"}, 1),
        ({"valuation": table([2], [9])}, 0),
        ({"valuation": "uniform(buyers=1, sellers=1)"}, 0),
        ({"valuation": "uniform(high=1)"}, 0),
        ({"valuation": "uniform(high=10)", "tick": 1}, 0),
        ({"valuation": "smith", "tick": 1}, 1),
        ({"valuation": "smith", "floor": 3.2}, 0),
        ({"valuation": "shocks([smith, shift(smith, demand=20, supply=20)])"}, 1),
    ],
)
def test_only_markets_in_which_range_or_tick_matter_warn(settings, count):
    assert len(Market.Scenario(**settings).cautions()) == count


def test_no_valuation_of_the_catalogue_warns():
    kinds = "symmetric", "flat-supply", "excess-demand", "excess-supply"
    texts = [
        *(f"gode-sunder(market={number})" for number in range(1, 6)),
        *(f"cliff(kind={kind})" for kind in kinds),
    ]
    for text in (*texts, *(name for name in valuations if name not in ("file", "frame", "given"))):
        assert Market.Scenario(valuation=text, trader="zero-intelligence").cautions() == [], text


def test_a_sweep_warns_once():
    with pytest.warns(SettingWarning, match="span only") as caught:
        sweep(
            "market", {"valuation": "uniform", "valuation.high": [0.1, 0.2, 100], "periods": 1, "shouts": 5}
        )
    assert len(caught) == 1


def test_the_ranges_of_a_market_have_its_limits_and_shocks():
    scenario = Market.Scenario(
        valuation="shocks([smith, shift(smith, demand=1)], starts=[1, 4])", floor=0.3, tick=0.1
    )
    assert scenario.price_ranges() == [
        "prices from 0.3 to 4 in steps of 0.1",
        "prices from 0.3 to 5 in steps of 0.1 from period 4 on",
    ]


CALM = Schedules(((9, 6), (7,)), ((3,), (4, 8)), 2, 10)
WIDE = Schedules(((19, 16), (17,)), ((11,), (12, 18)), 0, 25)
TRADERS = ["zero-intelligence", "shaded", "zip", "gjerstad-dickhaut", "q-learning", "roth-erev"]
SLOW_TO_COMPILE = ("gjerstad-dickhaut", "continuous-double-auction")


@pytest.mark.parametrize(
    ("trader", "institution"),
    [
        pytest.param(*pair, marks=pytest.mark.slow) if pair == SLOW_TO_COMPILE else pair
        for pair in product(TRADERS, ["continuous-double-auction", "dutch", "call-auction"])
    ],
)
@pytest.mark.filterwarnings("ignore:zip traders", "ignore:gjerstad-dickhaut traders")
def test_a_shock_changes_no_earlier_period_and_permits_its_prices(trader, institution):
    settings = {"trader": trader, "institution": institution, "tick": 0.25, "rng": 2}
    calm = Market(valuation=CALM, periods=2, **settings).run()
    shocked = Market(valuation=CALM.with_shocks({3: WIDE}), periods=4, **settings).run()
    assert shocked.deals[: shocked.closes[1]] == calm.deals
    assert (shocked.session.low, shocked.session.high) == (0, 100)
    assert all(deal.outcome >= 11 for deal in shocked.deals[shocked.closes[1] :])
    assert (
        shocked.deals[shocked.closes[1] :]
        or institution != "continuous-double-auction"
        or trader in TRADERS[4:]
    )
    assert shocked.verdict.violated == ()


def test_each_period_has_the_range_of_the_valuations_that_have_begun():
    narrow = Schedules(((6,), (5,)), ((3,), (4,)), 1, 7)
    market = CALM.with_shocks({4: WIDE, 2: narrow})
    assert [(stage.low, stage.high) for stage in map(market.at, range(1, 6))] == [
        (2, 10),
        *[(1, 10)] * 2,
        *[(0, 25)] * 2,
    ]
    frame = pd.concat([table([9], [2], period=1), table([30], [2], period=3), table([18], [2], period=4)])
    assert [stage.high for stage in Market(valuation=frame, rng=1).schedules.stages] == [18, 60, 60]
    drawn = Market(
        valuation="shocks([uniform(redraw=true), uniform(high=150, redraw=true)], starts=[1, 4])", rng=1
    )
    assert [drawn.schedules.at(period).high for period in (1, 3, 4, 5)] == [100, 100, 150, 150]


@pytest.mark.parametrize("trader", ["truthful", "zip", "gjerstad-dickhaut"])
@pytest.mark.parametrize(
    "limit", [{"floor": 13}, {"institution": "second-price(reserve=13)"}, {"ceiling": 1.5}]
)
@pytest.mark.filterwarnings("ignore:zip traders", "ignore:gjerstad-dickhaut traders")
def test_a_limit_can_lie_beyond_the_range_of_the_first_period(limit, trader):
    model = Market(valuation=[CALM, WIDE], periods=2, trader=trader, tick=0.25, rng=1, **limit).run()
    assert model.period(1) == []
    assert all(deal.outcome >= 13 for deal in model.deals)
    assert model.deals or "ceiling" in limit or trader != "truthful"
    assert model.verdict.violated == ()


@pytest.mark.slow  # needs PettingZoo
def test_orders_from_outside_can_use_the_widest_range_in_all_periods():
    settings = {
        "valuation": [CALM, WIDE],
        "periods": 2,
        "institution": "first-price",
        "trader": "truthful",
        "tick": 1,
    }
    env = environment("market", seats=[1], **settings)
    env.reset(seed=1)
    assert env.action_space("party_1").nvec.tolist() == [27, 27]
    for _ in range(2):
        env.step({"party_1": np.array([23, 0])})
    assert [deal.outcome for deal in env.model.deals if 1 in deal.parties] == [10, 22]
    with pytest.raises(InputError, match="from 0 to 25"):
        Market(**settings).submit_sealed({1: 26})
