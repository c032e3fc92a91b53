"""The seats of the traders."""

import numpy as np
import pandas as pd
import pytest
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.scenario import MarketScenario
from accord.models.market.setup import everybody, seat_traders_and_name_nodes
from accord.models.market.supply_demand import Schedules
from accord.models.networks import network

pytestmark = pytest.mark.quick

NAMED = Schedules(((8,), (6,)), ((3,),), 0, 10, labels=("ann", "bob", "cid"))


def test_each_node_gets_the_name_of_its_trader() -> None:
    made, seats = seat_traders_and_name_nodes(
        network("ring(n=3)"), NAMED, MarketScenario(), np.random.default_rng(4)
    )
    assert [made.node_labels[node] for node in seats] == [*everybody(NAMED).node_labels] == [*NAMED.labels]


def test_a_network_needs_a_node_for_each_trader() -> None:
    with pytest.raises(InputError, match="choose a network with 3 nodes"):
        seat_traders_and_name_nodes(network("ring(n=4)"), NAMED, MarketScenario(), np.random.default_rng(4))


def test_a_table_gives_numbered_traders_their_nodes_and_strategies() -> None:
    names = ["seller 1", "buyer 2", "buyer 1"]
    parties = pd.DataFrame({"name": names, "plays": ["zip", "shaded", "truthful"]})
    settings = {"parties": parties, "trader": "attribute(name=plays)", "traders": {"buyer 2": "zip"}}
    for links in (None, [names[:2], names[1:]]):
        model = Market(valuation="uniform(buyers=2, sellers=1)", network=links, **settings, rng=3)
        found = dict(
            zip(model.network.node_labels, zip(model.types, model.session.buys, strict=True), strict=True)
        )
        assert found == {"buyer 1": ("truthful", True), "buyer 2": ("zip", True), "seller 1": ("zip", False)}
    with pytest.raises(InputError, match="cannot leave out parties"):
        MarketScenario(network=links, **settings, **{"parties.missing": "drop"})
