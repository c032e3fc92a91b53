"""Markets: known answers, what always holds, bad input, and what the verdict sees."""

from typing import Any

import networkx as nx
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Market
from accord.models.market.supply_demand import Schedules, dues, equilibrium
from accord.models.seeds import Seed
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick


def market(**parameters: Any) -> Market:
    return Market(**{"rng": 1, **parameters}).run()


# Known answers ----------------------------------------------------------------------------------------


def test_smiths_first_market_with_true_orders() -> None:
    # Smith 1962, chart 1: price 2.00, six units, of which five gain; 7.50 in all
    row = market(institution="call-auction", trader="truthful", periods=2).outcome()
    assert row["equilibrium_price"] == row["price"] == 2.0
    assert (row["trades"], row["surplus"], row["efficiency"]) == (12, 15.0, 1.0)
    assert row["alpha"] == row["profit_dispersion"] == 0.0
    assert row["honest_gain"] == row["honest_due"] == 15.0 / 22


def test_smiths_alpha_and_profit_dispersion_by_hand() -> None:
    # one deal at 9, where a price of 5 would be that of equilibrium: the seller gains 4 more and the buyer 4 less
    schedules = Schedules(((9.0,),), ((1.0,),), 0.0, 10.0)
    row = market(
        valuation=schedules, institution="first-price", trader="truthful", periods=3, rng=1
    ).outcome()
    assert row["alpha"] == pytest.approx(80.0)  # 100 sqrt(mean (p - P0)^2) / P0
    assert row["profit_dispersion"] == pytest.approx(4.0)  # Gode, Sunder 1993: sqrt(mean (gain - due)^2)
    assert (row["price"], row["efficiency"], row["trades"]) == (9.0, 1.0, 3)


def test_a_breached_deal_is_no_trade() -> None:
    row = market(institution="call-auction", trader="truthful", periods=1, traitors=22 - 1, conduct="breach")
    assert row.outcome()["breached"] == len(row.deals) > 0
    assert row.outcome()["trades"] == 0
    assert row.outcome()["caught_by"] == "settlement"


# Properties -------------------------------------------------------------------------------------------


@pytest.mark.slow
@settings(deadline=None, max_examples=20)
@given(st.integers(0, 1000), st.sampled_from([None, "ring(n=12)", "star(n=12)"]))
def test_gains_and_dues_are_those_of_the_seats(seed: int, network: str | None) -> None:
    model = market(valuation="uniform(buyers=5, sellers=7, units=2)", network=network, rng=seed, periods=2)
    worths = (*model.schedules.values, *model.schedules.costs)
    for trader, node in enumerate(model.seats.tolist()):
        assert tuple(model.session.worths[node]) == worths[trader]
        assert model.session.buys[node] == (trader < 5)
        assert np.isclose(model.dues()[node], 2 * dues(model.schedules)[trader])
    assert model.outcome()["surplus"] <= 2 * equilibrium(model.schedules).surplus + 1e-9
    assert model.verdict.violated == ()
    for period in (1, 2):
        for node in range(12):
            assert sum(node in deal.parties for deal in model.period(period)) <= 2


def test_liars_meet_the_same_parties_as_honest_ones() -> None:
    honest = market(valuation="uniform")
    for traitors in (1, 5):
        liars = market(valuation="uniform", traitors=traitors)
        assert liars.schedules == honest.schedules
        assert np.array_equal(liars.seats, honest.seats)


def test_rounds_are_numbers_of_shouts() -> None:
    model = market(trader="zero-intelligence", periods=3, shouts=200)
    rounds = [deal.round for deal in model.deals]
    assert rounds == sorted(rounds)
    assert rounds[-1] <= model.outcome()["shouts_made"] == 600
    assert all(
        (period - 1) * 200 < deal.round <= period * 200
        for period in (1, 2, 3)
        for deal in model.period(period)
    )


def test_steps_add_up_to_the_run() -> None:
    model = market()
    steps, row = model.step_columns(), model.outcome()
    assert steps["trades"].sum() == row["trades"]
    assert np.isclose(steps["efficiency"][1:].mean(), row["efficiency"])
    assert np.isclose(
        np.sqrt((steps["alpha"][1:] ** 2 * steps["trades"][1:]).sum() / row["trades"]), row["alpha"]
    )
    assert steps["disagreement"][0] == 0


def test_sellers_may_trade_otherwise() -> None:
    schedules = Schedules(((9.0,),), ((1.0,),), 0.0, 10.0)
    prices = {
        market(valuation=schedules, trader="truthful", sellers="shaded(share=0.5)", periods=1, rng=seed)
        .deals[0]
        .outcome
        for seed in range(20)
    }
    assert prices == {9.0, 5.5}


NAMED = Schedules(
    values=((9,), (8,)), costs=((1,), (5,)), low=0, high=10, labels=("cid", "dan", "ann", "bob")
)
ANN = {"valuation": NAMED, "traitors": 1, "placement": "given(nodes=[ann])"}


@pytest.mark.parametrize("seed", range(3))
def test_traders_are_matched_to_nodes_by_name(seed: int) -> None:
    model = market(network=[("ann", "dan"), ("dan", "bob"), ("bob", "cid")], rng=seed, **ANN)
    assert model.party_columns()["label"].tolist() == ["cid", "dan", "ann", "bob"]
    assert model.session.buys.tolist() == [True, True, False, False]
    assert [model.label(node) for node in model.neighbours(0)] == ["bob"]
    assert model.traitors.tolist() == [2]


@pytest.mark.parametrize("seed", range(3))
def test_nodes_without_names_get_those_of_their_traders(seed: int) -> None:
    model = market(network="ring(n=4)", rng=seed, **ANN)
    assert [model.label(node) for node in model.seats] == ["cid", "dan", "ann", "bob"]
    assert model.traitors.tolist() == [model.seats[2]]


def test_different_names_are_an_error() -> None:
    with pytest.raises(InputError, match="bob only in valuation, eve only in network"):
        Market(valuation=NAMED, network=[("ann", "dan"), ("dan", "eve"), ("eve", "cid")])


def test_roles_are_dealt_to_the_nodes_of_a_network() -> None:
    seats = [market(network="ring(n=22)", rng=seed, periods=1).seats.tolist() for seed in range(3)]
    assert len({tuple(each) for each in [range(22), *seats]}) == 4


def test_isolated_traders_trade_nothing() -> None:
    model = market(network="erdos-renyi(n=22, p=0.05, connected=any)", shouts=400)
    alone = model.network.degrees == 0
    assert alone.any()
    assert not model.gains()[alone].any()
    assert model.verdict.violated == ()


def test_buyers_and_sellers_can_be_looked_at() -> None:
    model = market()
    parties = list(model.agents)
    assert [type(each).__name__ for each in parties] == ["Buyer"] * 11 + ["Seller"] * 11
    assert parties[0].label == "buyer 1"
    assert sum(len(each.deals) for each in parties) == 2 * len(model.deals)
    assert parties[0].opinion == [deal.outcome for deal in model.deals if 0 in deal.parties][-1]


def test_placements_may_look_for_the_worst() -> None:
    worst = market(
        institution="call-auction", trader="truthful", traitors=3, placement="worst(draws=5)", conduct="bluff"
    )
    usual = market(institution="call-auction", trader="truthful", traitors=3, conduct="bluff")
    before = market(institution="call-auction", trader="truthful").gains()
    assert (before - worst.gains())[worst.honest].sum() >= (before - usual.gains())[usual.honest].sum()


def test_replicates_differ() -> None:
    one, other = (Market(valuation="uniform", rng=Seed(1, replicate)).run() for replicate in (0, 1))
    assert one.schedules != other.schedules


# Bad input --------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("parameters", "words"),
    [
        ({"tick": 5.0}, r"tick=5 allows fewer than two prices from 0 to 4; use tick <= 2"),
        ({"tick": 1e-20}, "tick=1e-20 is too small for exact sums of prices up to 4; use tick >= 2e-15"),
        ({"tick": 0}, "tick=0 must be greater than 0"),
        ({"tick": float("nan")}, "tick"),
        (
            {"network": "ring(n=20)", "valuation": "smith"},
            r"network=ring has 20 nodes for 11 buyers and 11 sellers; choose a network with 22",
        ),
        ({"network": "ring(n=30)", "valuation": "smith"}, "has 30 nodes"),
        ({"traitors": 23}, "only 22 nodes; use traitors <= 22"),
        ({"traitors": 1, "conduct": "forging"}, "makes no deals"),
        ({"trader": "zipp"}, "did you mean 'zip'"),
        ({"sellers": "zipp"}, "did you mean 'zip'"),
        ({"institution": "bazaar"}, "unknown institution 'bazaar'"),
        ({"shouts": 0}, "shouts=0 must be at least 1"),
        ({"periods": 0}, "periods=0 must be at least 1"),
    ],
)
def test_bad_input_is_told_in_a_line(parameters: dict[str, Any], words: str) -> None:
    with pytest.raises(InputError, match=words) as told:
        Market(rng=1, **parameters)
    assert "\n" not in str(told.value)


def test_a_random_network_of_another_size_is_refused() -> None:
    with pytest.raises(InputError, match="has 30 nodes"):
        Market(network="erdos-renyi(n=30, p=0.5)", valuation="smith", rng=1)


def test_none_can_be_written() -> None:
    scenario = Market.Scenario(network="none", sellers="None")
    assert scenario == Market.Scenario()
    assert scenario.canonical()["network"] is None
    assert str(Market.Scenario(sellers="zip").sellers) == "zip"


# Judgement --------------------------------------------------------------------------------------------


def test_verdict_of_a_market_that_clears() -> None:
    model = market(institution="call-auction", trader="truthful")
    assert {name: judgement.status for name, judgement in model.verdict.items()} == dict.fromkeys(
        (
            "agreement",
            "clearing",
            "validity",
            "budget",
            "rationality",
            "termination",
            "innocence",
            "containment",
        ),
        "held",
    )


def test_verdict_of_one_that_does_not() -> None:
    assert market().verdict.agreement == "inconclusive"
    model = market(shouts=5)
    assert model.verdict.clearing == "inconclusive"
    buyer, seller = model.verdict["clearing"].witnesses
    assert model.session.worths[buyer][0] > model.session.worths[seller][0]


def test_a_market_that_was_cut_off_says_so() -> None:
    model = market(max_steps=2)
    assert model.clock == 2
    assert model.verdict.termination == "inconclusive"


@pytest.mark.parametrize("tick", [1e-15, 1e-9, 0.3])
def test_money_is_counted_in_whole_ticks(tick: float) -> None:
    model = market(tick=tick)
    assert model.deals
    assert model.verdict.budget == "held"


def test_an_attribute_gives_the_roles() -> None:
    graph = nx.complete_graph(22)
    nx.set_node_attributes(graph, {node: "seller" if node < 11 else "buyer" for node in graph}, "side")
    model = Market(network=graph, roles="attribute(name=side)", rng=1)
    assert sorted(model.seats[:11]) == list(range(11, 22))  # the buyers come first
    nx.set_node_attributes(graph, {0: "buyer"}, "side")
    with pytest.raises(InputError, match="the market has 11 buyers and 11 sellers"):
        Market(network=graph, roles="side", valuation="smith")
    assert str(Market.Scenario(network=graph, roles="side").valuation) == "smith(buyers=12, sellers=10)"


def test_two_prices_are_enough_whatever_rounding_says() -> None:
    schedules = Schedules(values=((0.3,),), costs=((0.2,),), low=0.2, high=0.3)
    assert 0.3 / 0.1 < 3
    assert market(valuation=schedules, tick=0.1, trader="truthful").outcome()["trades"] > 0


# All columns, recomputed from the deals ---------------------------------------------------------------

CALM = Schedules(((9, 6), (8,), (3,)), ((1, 5), (2.5, 7.5)), 0.5, 12)  # demand 9 8 6 3, supply 1 2.5 5 7.5
BOOM = Schedules(((10, 7), (9.5,), (8.5,)), CALM.costs, 0.5, 12)  # demand 10 9.5 8.5 7
THEORY = {  # price, quantity and surplus, by valuation and tax; the tax raises supply to 2.5 4 6.5 9
    (CALM, 0): ((5 + 6) / 2, 3, 8 + 5.5 + 1),
    (BOOM, 0): ((7 + 7.5) / 2, 3, 9 + 7 + 3.5),
    (CALM, 1.5): ((6 + 6.5) / 2, 2, 8 + 5.5),
    (BOOM, 1.5): ((7 + 8.5) / 2, 3, 9 + 7 + 3.5),
}
THIEVES = {"traitors": 2, "placement": "given(nodes=[0, 4])", "conduct": "breach(p=0.4)", "accidents": 0.15}


def agree(columns: Any, expected: dict[str, Any]) -> None:
    for name, values in expected.items():
        assert np.asarray(columns[name]).tolist() == pytest.approx(np.asarray(values).tolist()), name


@pytest.mark.parametrize(
    ("later", "tax", "more"),
    [(CALM, 0, {}), (BOOM, 1.5, {}), (CALM, 1.5, THIEVES), (BOOM, 1.5, {**THIEVES, "escrow": False})],
)
def test_all_columns_follow_from_the_deals_and_the_schedules(later: Schedules, tax: float, more: Any) -> None:
    plan = [CALM] * 3 + [later] * 8
    model = market(
        valuation=CALM if later is CALM else plan, tax=tax, tick=0.25, periods=11, shouts=150, **more
    )
    frame, traitors = model.frame_columns("deals"), set(model.traitors.tolist())
    gains, due, money, units = np.zeros((11, 5)), np.zeros((11, 5)), np.zeros(5), np.zeros(5)
    paid: list[list[float]] = [[] for _ in plan]
    rows, stolen, cheated, mishaps = [], 0.0, 0, 0
    for period, schedules in enumerate(plan):
        fair = THEORY[schedules, tax][0]
        due[period, :3] = [sum(max(value - fair, 0) for value in own) for own in schedules.values]
        due[period, 3:] = [sum(max(fair - tax - cost, 0) for cost in own) for own in schedules.costs]
        left = [list(own) for own in (*schedules.values, *schedules.costs)]
        for (buyer, seller), price, *_ in model.period(period + 1):
            value, cost, fault = left[buyer].pop(0), left[seller].pop(0), frame["broken_by"][len(rows)]
            failing = {"": set(), "buyer": {buyer}, "seller": {seller}, "both": {buyer, seller}}[fault]
            moves = not failing or not more.get("escrow", True)
            payment, sent = price * (moves and buyer not in failing), int(moves and seller not in failing)
            received = payment if failing else price - tax
            rows.append((period + 1, value, cost, price, value * sent - payment, received - cost * sent))
            gains[period, [buyer, seller]] += rows[-1][4:]
            money[[buyer, seller]] += -payment, received
            units[[buyer, seller]] += sent
            paid[period] += [] if failing else [price]
            mishaps += len(failing - traitors)
            if failing & traitors and {buyer, seller} - traitors:
                cheated, stolen = cheated + 1, stolen + payment + cost * sent
    names = "period", "value", "cost", "price", "buyer_surplus", "seller_surplus"
    agree(frame, dict(zip(names, np.transpose(rows), strict=True)))
    agree(model.party_columns(), {"money": money, "units": units})
    assert model.gains() == pytest.approx(gains.sum(axis=0))
    assert model.dues() == pytest.approx(due.sum(axis=0))

    fair, quantity, best = np.transpose([THEORY[schedules, tax] for schedules in plan])
    greatest = np.array([THEORY[schedules, 0][2] for schedules in plan])
    trades = np.array([len(prices) for prices in paid])
    surplus, traded = gains.sum(axis=1) + tax * trades, np.flatnonzero(trades)
    errors = [(100 * (np.array(prices) / price - 1)) ** 2 for prices, price in zip(paid, fair, strict=True)]
    steps = model.step_columns()
    summed = {"trades": trades, "deadweight_loss": greatest - best, "realised_loss": greatest - surplus}
    theory = {"equilibrium_price": fair, "equilibrium_quantity": quantity, "equilibrium_surplus": best}
    agree(
        {name: column[1:] for name, column in steps.items()},
        {**summed, **theory, "efficiency": surplus / greatest},
    )
    assert steps["step"].tolist() == list(range(12))
    assert not any(steps[name][0] for name in (*summed, "equilibrium_quantity", "equilibrium_surplus"))
    for period in traded:
        expected = np.mean(paid[period]), np.ptp(paid[period]), np.sqrt(errors[period].mean())
        assert [steps[name][period + 1] for name in ("price", "disagreement", "alpha")] == pytest.approx(
            expected
        )
    run = {
        **{name: column.sum() for name, column in summed.items()},
        "surplus": surplus.sum(),
        "efficiency": surplus.sum() / greatest.sum(),
        "price": np.concatenate(paid).mean(),
        "price_at_end": np.mean(paid[9] + paid[10]),  # a tenth of 11 periods, rounded up
        "equilibrium_price": np.average(fair, weights=quantity),
        "alpha": np.sqrt(np.concatenate(errors).mean()),
        "profit_dispersion": np.sqrt(((gains - due) ** 2).mean(axis=1)).mean(),
        "revenue": money[3:].sum(),
        "tax_revenue": tax * trades.sum(),
        "breached": len(rows) - trades.sum(),
    }
    agree(model.outcome(), {**run, "stolen": stolen, "cheated": cheated, "mishaps": mishaps})
    assert (model.verdict.violated, len(set(frame["broken_by"]))) == ((), 4 if more else 1)


@pytest.mark.parametrize(
    ("values", "price", "alpha"),
    [((0.5, 0.75), 13 / 32, 100 * np.hypot(1 / 3, 5 / 7) / 2**0.5), ((0, 0), 0.25, None)],
)
def test_small_equilibrium_prices_that_change(values: tuple[float, float], price: float, alpha: Any) -> None:
    costs = (0.25, 0.125) if alpha else (0.25, 0.75)
    plan = [Schedules(((value,),), ((cost,),), 0, 1) for value, cost in zip(values, costs, strict=True)]
    row = market(
        valuation=plan, institution="first-price", trader="truthful", tick=0.125, periods=2
    ).outcome()
    # the equilibrium prices are 3/8 and 7/16, and the bids 1/3 and 5/7 higher; without trade, they are 1/8 and 3/8
    assert row["equilibrium_price"] == price
    assert row["alpha"] == pytest.approx(alpha or np.nan, nan_ok=True)


def test_steps_one_by_one_make_the_whole_run() -> None:
    model = Market(valuation=CALM, periods=3, rng=1)
    assert not model.dues().any()
    for running in (True, True, False):
        model.step()
        assert model.running == running
    assert model.recorded() == market(valuation=CALM, periods=3).recorded() == model.run().recorded()
    assert (model.has_names, Market(valuation=NAMED).has_names) == (False, True)
