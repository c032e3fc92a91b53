"""Networks and tables change no institution without a word, and sweeps check random markets before they run."""

import networkx as nx
import pandas as pd
import pytest
from accord import sweep
from accord.agents import InputError, SettingWarning
from accord.models import Market

pytestmark = pytest.mark.quick

AUCTION = {
    "valuation": "private-values(buyers=4)",
    "institution": "second-price",
    "trader": "truthful",
    "periods": 1,
}


def people(*roles):
    return pd.DataFrame({"name": [f"p{row}" for row in range(len(roles))], "role": roles})


@pytest.mark.parametrize("institution", ["call-auction(k=0.2)", "uniform-price", "continuous-double-auction"])
def test_roles_from_a_table_make_no_network(institution):
    settings = {
        "valuation": "uniform(buyers=3, sellers=3)",
        "institution": institution,
        "trader": "truthful",
        "rng": 4,
    }
    model = Market(**settings, parties=people(*["seller", "buyer"] * 3), roles="role").run()
    assert model.session.public
    assert model.session.buys.tolist() == [False, True] * 3
    assert [model.label(node) for node in range(2)] == ["p0", "p1"]
    if institution != "continuous-double-auction":  # there, the nodes decide the order of the shouts
        assert [deal.outcome for deal in model.deals] == [
            deal.outcome for deal in Market(**settings).run().deals
        ]
    assert len(model.deals) >= 10


def test_reputation_links_the_people_of_a_table_and_keeps_the_price_rule():
    settings = {"valuation": "uniform(buyers=3, sellers=3, units=2)", "institution": "call-auction", "rng": 4}
    settings |= {
        "parties": people(*["seller", "buyer"] * 3),
        "roles": "role",
        "trader": "truthful",
        "accidents": 1e-9,
    }
    free, linked = (Market(**settings, reputation=rule).run() for rule in ("none", "own"))
    assert not linked.session.public
    assert linked.deals == free.deals != []


@pytest.mark.parametrize(
    ("settings", "told"),
    [
        ({"network": "star(n=5)"}, "the only seller gets a random node, with 1 to 4 neighbours"),
        ({"network": "path(n=5)", "valuation": "uniform(buyers=1, sellers=4)"}, "the only buyer"),
        (
            {"network": "complete-bipartite(a=2, b=3)", "valuation": "uniform(buyers=3, sellers=2)"},
            "one side",
        ),
        ({"network": "ring(n=5)"}, ""),
        ({"network": "complete(n=5)"}, ""),
        ({"network": "path(n=5)", "valuation": "uniform(buyers=3, sellers=2)"}, ""),
        ({"network": "star(n=5)", "parties": people("seller", *["buyer"] * 4), "roles": "role"}, ""),
    ],
)
def test_random_seats_warn_if_the_network_has_places_for_the_sides(settings, told):
    sentences = Market.Scenario(**AUCTION | settings).cautions()
    assert [told in sentence for sentence in sentences] == ([True] if told else [])


def test_named_traders_have_no_random_seats():
    frame = pd.DataFrame({"trader": [*"abx"], "side": ["buyer", "buyer", "seller"], "value": [9, 7, 2]})
    assert Market.Scenario(**AUCTION | {"valuation": frame, "network": nx.star_graph("xab")}).cautions() == []


@pytest.mark.parametrize(
    ("wrong", "told"),
    [
        ({"network": "complete(n=7)"}, "7 nodes for 3 buyers"),
        ({"network": "erdos-renyi(n=7, p=0.9)"}, "7 nodes for 3 buyers"),
        ({"traitors": 7}, "traitors <= 6"),
        ({"traitors": 7, "network": "erdos-renyi(n=6, p=0.9)"}, "traitors <= 6"),
        ({"traitors": 1, "placement": "given(nodes=[nobody])"}, "nobody"),
        ({"network": "complete(n=6)", "roles": "side"}, "side"),
        ({"tick": 200}, "fewer than two prices"),
    ],
)
@pytest.mark.slow
def test_a_sweep_of_random_values_is_refused_if_no_run_can_start(wrong, told):
    with pytest.raises(InputError, match=told):
        sweep("market", {"valuation": "uniform(buyers=3, sellers=3)", **wrong})


def test_a_file_of_buyers_and_sellers_keeps_its_sides_by_the_advice(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    rows = [(f"shop{shop}", f"farm{(shop + step) % 4}") for shop in range(7) for step in range(2)]
    links = pd.DataFrame(rows, columns=["buyer", "seller"])
    links.to_csv("links.csv", index=False)
    for network in ("links.csv", links):
        with pytest.warns(SettingWarning, match='use parties="roles.csv"'):
            Market(network=network)
    assert not sweep("market", network="links.csv", roles=None, shouts=50).cautions

    links.melt(var_name="role", value_name="name")[["name", "role"]].drop_duplicates().to_csv(
        "roles.csv", index=False
    )
    model = Market(network="links.csv", parties="roles.csv")
    assert model.session.buys.tolist() == [name.startswith("shop") for name in model.network.labels]


@pytest.mark.parametrize("network", ["ring(n=22)", "star(n=22)", "karate", nx.cycle_graph("abcde")])
def test_networks_without_meaningful_sides_need_no_roles(network):
    assert Market.Scenario(network=network).cautions() == []
