"""The search for a price: it finds the competitive equilibrium, and liars can move the price only by their units."""

from typing import Any

import numpy as np
import pytest
from accord.agents.conducts import conducts
from accord.agents.opinions.rules import rules
from accord.models.market.supply_demand import Schedules, equilibrium
from accord.models.market.valuations import valuations
from accord.models.networks.topologies import topologies
from accord.models.settlement.forwarding import Forwarding
from accord.models.settlement.price_search import PriceSearch, ignored, tolerated
from hypothesis import given, settings
from hypothesis import strategies as st

pytestmark = pytest.mark.quick

MARKETS = [
    "smith",
    *(f"gode-sunder(market={number})" for number in range(1, 6)),
    *(f"cliff(kind={kind})" for kind in ("symmetric", "flat-supply", "excess-demand", "excess-supply")),
    "uniform(units=3)",
    "private-values(buyers=9, units=3)",
    "shift(smith, demand=0.5)",
]


def search(
    schedules: Schedules,
    topology: str,
    traitors: Any = (),
    conduct: str = "honest",
    signed: bool = True,
    *,
    rule: str = "w-msr",
) -> PriceSearch:
    """Return a search whose traders have sent their bids. The traders sit on the nodes in their order."""
    rng = np.random.default_rng(0)
    network = topologies.choose(topology).build(rng).undirected()
    ends, nodes = (schedules.low, schedules.high), np.array(traitors, dtype=np.intp)
    found = PriceSearch(
        np.arange(schedules.n) < schedules.buyers,
        ends,
        rules.choose(rule).facing((schedules.n - 1) // 3),
        Forwarding(network, nodes, conducts.choose(conduct), ends, rng, signed),
        np.full(schedules.n, schedules.low),
    )
    found.collect((*schedules.values, *schedules.costs))
    return found


@pytest.mark.parametrize("market", MARKETS)
@pytest.mark.parametrize("topology", ["complete(n={})", "random-regular(n={}, d=6, seed=1)"])
@pytest.mark.slow
def test_every_market_of_the_catalogue_finds_its_equilibrium(market: str, topology: str) -> None:
    schedules = valuations.choose(market).build(np.random.default_rng(1))
    found = search(schedules, topology.format(schedules.n))
    for _ in range(3):  # the price also stays there in later periods
        found.run(())
        assert found.prices == pytest.approx(equilibrium(schedules).price)


def test_the_markets_above_are_all_that_need_no_input() -> None:
    others = {"file", "given", "common-values", "shocks"}  # settlement refuses the last two
    assert {market.partition("(")[0] for market in MARKETS} == set(valuations) - others


UNITS = st.lists(st.lists(st.integers(0, 100), min_size=1, max_size=4), min_size=1, max_size=6)


@settings(max_examples=25, deadline=None)
@given(UNITS, UNITS, st.sampled_from(["complete", "star", "path"]))
def test_any_market_finds_its_equilibrium(values: Any, costs: Any, topology: str) -> None:
    schedules = Schedules(tuple(map(tuple, values)), tuple(map(tuple, costs)), 0, 100)
    found = search(schedules, f"{topology}(n={schedules.n})")
    found.run(())
    assert found.prices == pytest.approx(equilibrium(schedules).price)


SMITH = valuations.choose("smith").build()


def test_a_trader_with_two_bids_for_a_unit_is_exposed_and_its_bids_can_be_excluded() -> None:
    found = search(SMITH, "complete(n=22)", [0, 15], "equivocating")
    found.run(())
    assert np.ptp(found.prices) > 0
    # honest traders heard prices from 0 to 4 in equal steps; trader 0, which heard the lowest, is a liar
    assert found.contradictions == dict.fromkeys((0, 15), (0, pytest.approx(4 / 21), 4.0))
    found.run([0, 15])
    assert (found.prices == 2.0).all()  # ten buyers and ten sellers are left


def test_silent_traders_sign_nothing() -> None:
    found = search(SMITH, "complete(n=22)", [3], "silent")
    assert (found.silent, found.contradictions, found.liars) == ([3], {}, 1)


def test_traders_send_their_bids_to_everybody_and_forward_them_only_if_they_must() -> None:
    sent = {}
    for topology, conduct in (("complete", "honest"), ("complete", "equivocating"), ("ring", "honest")):
        found = search(SMITH, f"{topology}(n=22)", [0], conduct)
        sent[topology, conduct] = found.sent
        before = found.sent
        found.run(())
        assert found.sent - before == 4 * 22 * (21 if topology == "complete" else 44)
    assert sent == {
        ("complete", "honest"): 22 * 21 + 22 * 21,  # bids, and hashes of all bids
        ("complete", "equivocating"): 22 * 21 + 22 * 21 + 22 * 22 * 21,
        ("ring", "honest"): 22 * 44,
    }


SMALL = Schedules(values=((9, 7), (4,)), costs=((1,), (3, 8)), low=1, high=13)  # bids clear from 4 to 7


@pytest.mark.parametrize(
    ("silent", "excluded", "price"),
    [
        ([0], [], (1 + 3) / 2),  # the bids are 1 1 1 3 4 8, and three units are wanted
        ([3], [], (7 + 9) / 2),  # 1 4 7 9 13 13
        ([], [1], (3 + 7) / 2),  # 1 3 7 8 9, and two units
        ([], [0, 1, 2], (1 + 3) / 2),  # from the lowest permitted price to the lowest cost
        ([], [2, 3], (9 + 13) / 2),
    ],
)
def test_missing_bids_count_as_the_worst_and_excluded_ones_not_at_all(
    silent: Any, excluded: Any, price: float
) -> None:
    found = search(SMALL, "complete(n=4)", silent, "silent")
    found.run(excluded)
    assert found.prices.tolist() == [price] * 4
    assert {bidder for bidder, *_ in found.heard} == {0, 1, 2, 3} - set(silent)


def test_a_period_has_four_rounds_of_averaging() -> None:
    found = search(SMALL, "complete(n=4)", [1], "drift(rate=2)", rule="linear")
    price = (6 + 7) / 2  # in round 1, buyer 1 bids 4 + 2
    for first in (2, 6):
        found.run(())
        for step in range(first, first + 4):
            quote = min(1 + 2 * step, 13)
            price = (3 * price + quote) / 4
        assert found.stated == pytest.approx([price, quote, price, price])


def test_only_traders_that_hear_each_other_can_compare_bids() -> None:
    # listeners 0 to 3 are told 1, 5, 9 and 13
    found = search(SMALL, "complete(n=4)", [0], "equivocating")
    honest = [(1, 0, 4, 4), (2, 0, 1, 1), (3, 0, 3, 3), (3, 1, 8, 8)]
    assert sorted(found.heard) == [(0, 0, 5, 13), (0, 1, 5, 13), *honest]
    assert (found.contradictions, found.connected, found.silent) == ({0: (0, 5, 13)}, True, [])
    for liar, contradiction in ((1, (0, 9, 13)), (2, (0, 1, 5))):
        found = search(SMALL, "path(n=4)", [liar], "equivocating")
        assert (found.contradictions, found.connected, found.silent) == ({liar: contradiction}, False, [])
    assert search(SMALL, "star(n=4)", [0], "equivocating").contradictions == {}


def test_how_many_liars_a_rule_tolerates() -> None:
    assert [tolerated(n) for n in (3, 4, 6, 7, 22)] == [0, 1, 1, 2, 7]
    assert [ignored(rules.choose(rule)) for rule in ("linear", "w-msr(f=0)", "w-msr(f=3)")] == [0, 0, 3]


def test_the_reports_include_all_groups_of_honest_traders() -> None:
    found = search(
        SMALL, "path(n=4)", [1], "equivocating"
    )  # trader 0 is told 1; traders 2 and 3 are told 9 and 13
    found.run(())
    assert [bid for bid in found.heard if bid[0] in (1, 2)] == [(1, 0, 1, 13), (2, 0, 1, 1)]
    assert found.stated[1] == pytest.approx((1 + 9 + 13) / 3)
