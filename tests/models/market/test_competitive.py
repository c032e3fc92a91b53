"""Competitive trades on a network: known answers, and the linear programs of the assignment game."""

import networkx as nx
import numpy as np
import pytest
from accord.models import Market, Schedules
from accord.models.market.competitive import competitive_trades, greatest_surplus, rank_orders
from scipy.optimize import linprog

pytestmark = pytest.mark.quick


def random_orders(seed, most=7):
    """Return bids, asks and links. Prices are small whole numbers in half of the markets, so there are many ties."""
    rng = np.random.default_rng(seed)
    buyers, sellers = rng.integers(1, most, 2)
    n, top = buyers + sellers, (6, 1000)[seed % 2]
    orders = [(float(rng.integers(top)), node) for node in range(n) for _ in range(rng.integers(1, 4))]
    buys = np.arange(n) < buyers
    links = np.triu(rng.random((n, n)) < rng.uniform(0.2, 0.9)) & (buys[:, None] != buys)
    reach = [np.flatnonzero(row).tolist() for row in links | links.T]
    return *rank_orders([orders[place] for place in rng.permutation(len(orders))], buys), reach


def core(bids, asks, reach):
    """Return the greatest surplus, and the gain of each ask at the lowest and at the highest competitive prices."""
    size = len(bids) + len(asks)
    pairs = [(i, j) for i, bid in enumerate(bids) for j, ask in enumerate(asks) if ask[1] in reach[bid[1]]]
    rows = np.zeros((len(pairs) + 1, size))
    for row, (i, j) in enumerate(pairs):
        rows[row, [i, len(bids) + j]] = -1
    losses = [*(asks[j][0] - bids[i][0] for i, j in pairs), 0]
    surplus = linprog(np.ones(size), rows, losses).fun
    sells = np.arange(size) >= len(bids)
    ends = [linprog(sign * sells, rows, losses, [np.ones(size)], [surplus]).x[sells] for sign in (1, -1)]
    return surplus, *ends


@pytest.mark.heavy_except("few")
@pytest.mark.parametrize(
    "seeds", [range(30), pytest.param(range(30, 250), marks=pytest.mark.slow)], ids=["few", "many"]
)
@pytest.mark.slow
def test_trades_and_prices_equal_those_of_linear_programs(seeds):
    for seed in seeds:
        bids, asks, reach = random_orders(seed)
        trades = competitive_trades(bids, asks, reach)
        surplus, lowest, highest = core(bids, asks, reach)
        assert all(trade.ask[1] in reach[trade.bid[1]] for trade in trades)
        assert sum(trade.bid[0] - trade.ask[0] for trade in trades) == pytest.approx(surplus)
        assert greatest_surplus(bids, asks, reach) == pytest.approx(surplus)
        for seller in {owner for _, owner in asks}:
            own = [trade for trade in trades if trade.ask[1] == seller]
            units = [owner == seller for _, owner in asks]
            assert len(own) <= sum(units)
            assert sum(trade.low - trade.ask[0] for trade in own) == pytest.approx(
                lowest[units].sum(), abs=1e-6
            )
            assert sum(trade.high - trade.ask[0] for trade in own) == pytest.approx(
                highest[units].sum(), abs=1e-6
            )


def test_all_links_give_the_trades_and_the_price_of_no_network():
    for seed in range(200):
        bids, asks, reach = random_orders(seed)
        buyers, sellers = ({owner for _, owner in side} for side in (bids, asks))
        complete = [sorted(sellers if node in buyers else buyers) for node in range(len(reach))]
        assert competitive_trades(bids, asks, complete) == competitive_trades(bids, asks, None)


def market(links, institution, values=((9,), (7,), (4,)), costs=((1,), (2,)), **more):
    labels = (*"abc"[: len(values)], *"xyz"[: len(costs)])
    network = nx.Graph([tuple(link) for link in links.split()])
    settings = {"trader": "truthful", "periods": 1, "tick": 0.1, "rng": 1, **more}
    schedules = Schedules(values, costs, 0, 10, labels=labels)
    return Market(valuation=schedules, network=network, institution=institution, **settings).run()


def deals(model):
    return {"".join(map(model.label, deal.parties)): deal.outcome for deal in model.deals}


COMPETITIVE = "call-auction(k=0.2, price_rule=competitive)"


@pytest.mark.parametrize(
    ("links", "expected"),
    [
        ("ax ay bx by cx cy", {"ax": 4.6, "by": 4.6}),  # from the losing bid 4 to the last winning bid 7
        ("ax bx cy bc", {"ax": 7.4, "cy": 2.4}),  # two separate markets: 7 to 9, and 2 to 4
        ("ax ay bx cb", {"ay": 3, "bx": 3}),  # a leaves x to b, although x is cheaper: 2 to 7
        ("ax bx by cy", {"ax": 5, "by": 4.6}),  # c's bid reaches x through b: 4 to 9, and 4 to 7
    ],
)
def test_each_price_lies_at_k_between_its_competitive_prices(links, expected):
    assert deals(market(links, COMPETITIVE)) == expected


def test_pairs_lose_surplus_that_the_network_permits():
    pairs, competitive = (
        market("ax ay bx cb", f"call-auction(k=0.2, price_rule={rule})").outcome()
        for rule in ("pairs", "competitive")
    )
    assert (pairs["surplus"], pairs["network_surplus"], pairs["network_efficiency"]) == (8, 13, 8 / 13)
    assert (competitive["surplus"], competitive["network_efficiency"]) == (13, 1)
    assert (competitive["buyer_surplus"], competitive["seller_surplus"]) == (6 + 4, 2 + 1)


def test_the_surplus_of_the_network_follows_shocks_and_ignores_interventions():
    first, second = (
        Schedules(((v,), (7,), (4,)), ((1,), (2,)), 0, 10, labels=tuple("abcxy")) for v in (9, 5)
    )
    model = Market(
        valuation=[first, second],
        network=[("a", "x"), ("b", "x"), ("c", "y"), ("b", "c")],
        institution=COMPETITIVE,
        trader="truthful",
        periods=3,
        tax=2.5,
        tick=0.1,
        rng=1,
    )
    row = model.run().outcome()
    assert row["network_surplus"] == (8 + 2) + 2 * (6 + 2)
    assert row["surplus"] == pytest.approx(8 + 2 * 6)
    assert row["buyer_surplus"] + row["seller_surplus"] == pytest.approx(row["surplus"] - 3 * 2.5)


@pytest.mark.parametrize("limit", [{"floor": 5.5}, {"ceiling": 3}, {"tax": 1.2}, {}])
@pytest.mark.parametrize(
    "institution", [COMPETITIVE, "call-auction(k=0.2, price_rule=pairs)", "uniform-price"]
)
def test_a_complete_network_changes_no_deal(institution, limit):
    linked = market("ab ac bc ax ay bx by cx cy xy", institution, **limit)
    free = Market(linked.scenario.but(network=None), rng=1).run()
    assert deals(linked) == deals(free) != {}


def test_a_ban_leaves_one_price_to_the_others():
    model = Market(
        network="complete(n=22)",
        institution=COMPETITIVE,
        trader="truthful",
        periods=8,
        escrow=False,
        reputation="accusers(q=3)",
        traitors=1,
        conduct="breach(lure=true)",
        rng=1,
    ).run()
    assert (model.outcome()["cheated"], model.outcome()["banned_traitors"]) == (3, 1)
    assert len({deal.outcome for deal in model.period(8)}) == 1
    assert not set(model.traitors) & {node for deal in model.period(8) for node in deal.parties}
    assert model.verdict.violated == ()


@pytest.mark.parametrize(
    ("links", "costs", "expected"),
    [
        ("ax bx cx", ((1, 2),), {"ax": 4, "bx": 4}),  # the highest losing bid
        ("bx cx ab", ((1,),), {"bx": 4}),  # a cannot bid, so its value does not count
        (
            "ax bx cy bc",
            ((1,), (2,)),
            {"ax": 4, "cy": 4},
        ),  # b's bid raises the price only as far as c still buys
        ("ax by cy ab", ((8,), (2,)), {"by": 4}),  # no price serves both sellers, and the lower one is taken
    ],
)
def test_a_uniform_price_auction_has_one_price_on_a_network(links, costs, expected):
    assert deals(market(links, "uniform-price", costs=costs)) == expected


def test_one_price_sells_as_many_units_as_any_price_can():
    auction = Market.Scenario(institution="uniform-price").institution
    for seed in range(100):
        bids, asks, reach = random_orders(seed)
        trades, most = auction.trades(bids, asks, reach), 0
        for price in {price for price, _ in asks}:
            graph = nx.Graph(
                (i, -1 - j)
                for i, bid in enumerate(bids)
                for j, ask in enumerate(asks)
                if ask[0] <= price <= bid[0] and ask[1] in reach[bid[1]]
            )
            most = max(most, len(nx.bipartite.maximum_matching(graph, [i for i in graph if i >= 0])) // 2)
        assert len(trades) == most
        assert len({trade.low for trade in trades}) <= 1
        assert all(trade.ask[0] <= trade.low <= trade.bid[0] for trade in trades)
