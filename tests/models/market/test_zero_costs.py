"""ZIP sellers without costs get a caution wherever their asks hold prices down."""

import pandas as pd
import pytest
from accord import sweep
from accord.agents import SettingWarning
from accord.models import Market

pytestmark = pytest.mark.quick


def build_table(*costs):
    rows = [(f"town{value}", "buyer", value) for value in range(6, 11)]
    rows += [(f"wind{number}", "seller", cost) for number, cost in enumerate(costs)]
    return pd.DataFrame(rows, columns=["trader", "side", "value"])


POWER = {"valuation": build_table(0, 0, 0), "trader": "zip"}


@pytest.mark.parametrize(
    ("settings", "warns"),
    [
        ({"institution": "posted-prices"}, True),
        ({"institution": "call-auction(price_rule=pairs)"}, True),
        ({"valuation": build_table(0, 2, 3)}, True),
        ({"trader": "truthful", "mix": {"zip": 0.4}}, True),
        ({"trader": "truthful", "traders": {"wind1": "zip"}}, True),
        ({"trader": "truthful", "traders": {"town6": "zip"}}, False),
        ({"institution": "second-price"}, False),
        ({"institution": "call-auction"}, False),
        ({"valuation": build_table(1, 2, 3)}, False),
        ({"valuation": build_table(*[0] * 6)}, False),  # the equilibrium price is 0
        ({"tax": 1}, False),
    ],
)
def test_only_asks_that_matter_get_a_caution(settings, warns):
    cautions = Market.Scenario(**POWER | settings).cautions()
    assert [caution.subject for caution in cautions] == (["sellers"] if warns else [])


@pytest.mark.slow  # compiling gjerstad-dickhaut takes long
def test_the_advised_sellers_approach_the_equilibrium():
    """The equilibrium prices are 7 to 8. In five periods, prices approach them from below."""
    with pytest.warns(SettingWarning, match='use sellers="gjerstad-dickhaut"'):
        stuck = sweep("market", POWER, replicates=10, seed=1)
    advised = sweep("market", POWER, sellers="gjerstad-dickhaut", replicates=10, seed=1)
    assert stuck.runs["price"].mean() < 3.5
    assert 6 < advised.runs["price"].mean() < 8


@pytest.mark.parametrize("institution", ["posted-prices", "call-auction(price_rule=pairs)"])
def test_the_advice_for_other_institutions_causes_no_further_caution(institution):
    market = POWER | {"institution": institution}
    (caution,) = Market.Scenario(**market).cautions()
    assert caution.endswith('use sellers="shaded"')
    with pytest.warns(SettingWarning):
        stuck = Market(**market, rng=1).run()
    assert Market(**market, sellers="shaded", rng=1).run().outcome()["price"] > stuck.outcome()["price"] + 1
