"""`bargain`, `clear` and `deals` in plain Mesa models."""

import gc
import pickle
import time
import weakref
from copy import deepcopy
from math import ceil, floor

import accord
import mesa
import pytest
from accord import InputError, bargain, clear, deals
from accord.analysis.runs.reporter_names import find_reporters
from accord.core.errors import NoEffectWarning, SettingWarning
from accord.models import Market, Negotiation
from accord.models.mesa_bridge.versions import count_steps_begun
from pandas.testing import assert_frame_equal

pytestmark = pytest.mark.quick

PRICES = {"prices": (0, 100)}


class Person(mesa.Agent):
    def __init__(self, model, **attributes):
        super().__init__(model)
        self.remembered = []
        vars(self).update(attributes)

    def remember_deal(self, deal):
        self.remembered.append(deal)


class Conceder(Person):
    turns = 0

    def answer_offer(self, turn):
        self.turns += 1
        mine = turn.asking(turn.best * (1 - turn.time))
        return "accept" if turn.gain(turn.offer) >= turn.gain(mine) else mine


def people(number=2, kind=Person):
    model = mesa.Model(rng=1)
    return [kind(model) for _ in range(number)]


@pytest.mark.slow
@pytest.mark.parametrize("tactic", ["time-dependent", "time-dependent(beta=3)", "tit-for-tat", "micro"])
@pytest.mark.parametrize("conduct", [None, "bluff", "misreport", "stubborn", "breach"])
@pytest.mark.parametrize("liar", [0, 1])
def test_a_bargain_equals_a_negotiation(tactic, conduct, liar):
    pair = people()
    pair[0].tactic, pair[1].tactic, pair[liar].conduct = tactic, "time-dependent(beta=1)", conduct
    lying = {"traitors": 1, "placement": ("first", "last")[liar], "conduct": conduct} if conduct else {}
    domain = "trade(value=83, cost=26, low=10, high=110, steps=50)"
    (table,) = (
        Negotiation(domain=domain, tactic=tactic, rivals=pair[1].tactic, deadline=30, **lying).run().tables
    )
    sale = bargain(*pair, 83, 26, prices=(10, 110), steps=50, deadline=30)
    price = None if table.deal.outcome is None else table.space.outcome(table.deal.outcome)["price"]
    assert (sale.price, sale.ending) == (price, table.deal.ending.value)
    assert [agent.remembered[0].gain for agent in pair] == pytest.approx(table.gains())
    assert deals(pair[0].model)["liars"].tolist() == [("buyer", "seller")[liar] if conduct else "none"]


@pytest.mark.parametrize("conduct", [None, "bluff"])
def test_an_agent_that_answers_equals_its_tactic_and_is_not_copied(conduct):
    own, built_in = people(kind=Conceder), people()
    for agent in built_in:
        agent.tactic = "time-dependent(beta=1)"
    own[1].conduct = built_in[1].conduct = conduct
    assert bargain(*own, 83, 26, **PRICES).price == bargain(*built_in, 83, 26, **PRICES).price
    assert own[0].turns > 1


def test_the_range_shapes_the_price():
    assert [bargain(*people(), 80, 20, prices=(0, high)).price for high in (100, 1000)] == [51, 70]
    with pytest.warns(SettingWarning, match="prevent a deal"):
        assert not bargain(*people(), 800, 200, **PRICES)
    assert not bargain(*people(), 200, 800, **PRICES)


@pytest.mark.parametrize("unit", [1, 1e-4, 1e6, 0.37])
@pytest.mark.parametrize(("beta", "bluff"), [(0.2, 0), (1, 0), (0.2, 0.4), (0.2, 1)])
def test_without_prices_a_bargain_divides_the_zone_in_any_unit(unit, beta, bluff):
    def offer(number):
        """Return the seller's share in per cent, by the formula of the tactic."""
        if number % 2 == 0:
            return floor(100 * (number / 100) ** 5)
        return ceil(100 - 100 * (1 - bluff) * (number / 100) ** (1 / beta) - 1e-9)

    last = next(number for number in range(100) if (-1) ** number * (offer(number) - offer(number + 1)) >= 0)
    buyer, seller = people()
    seller.tactic, seller.conduct = f"time-dependent(beta={beta})", bluff and f"bluff(share={bluff})"
    assert bargain(buyer, seller, 83 * unit, 26 * unit).price / unit == pytest.approx(26 + 0.57 * offer(last))


@pytest.mark.parametrize("value", [26, 12])
def test_without_a_zone_the_agents_leave(value):
    buyer, seller = people()
    assert bargain(buyer, seller, value, 26)[2:4] == (None, "left")
    assert (deals(buyer.model)["ending"].tolist(), seller.remembered[0].gain) == (["left"], 0)


@pytest.mark.parametrize(
    "institution", ["call-auction", "continuous-double-auction", "posted-prices", "english", "dutch"]
)
@pytest.mark.parametrize("conduct", [None, "bluff(share=0.1)"])
def test_without_prices_a_market_clears_in_any_unit(institution, conduct):
    def prices(unit):
        seller, ann, bob = people(3)
        ann.conduct = conduct
        bids = {ann: [9.13 * unit, 1.7 * unit], bob: [5.008 * unit, 7.4 * unit]}
        asks = {seller: [cost * unit for cost in (2.2, 3.1, 5.001, 8)]}
        return [sale.price / unit for sale in clear(bids, asks, institution=institution)]

    assert len(usual := prices(1)) == 3
    for unit, tolerance in ((1e-4, 1e-12), (1e6, 1e-12), (0.37, 1e-5)):
        assert prices(unit) == pytest.approx(usual, rel=tolerance)


@pytest.mark.parametrize(
    ("values", "cost", "settings", "paid"),
    [
        ([0, 0], 0, {}, [0]),
        ([-2, -3], -7, {}, [-3]),
        ([1e9, 0.039], 0.031, {}, [0.039]),
        ([1e6 + 0.03, 1e6 + 0.02], 1e6, {}, [1e6 + 0.02]),
        ([9, 7.5], 2, {"tick": 1}, [7]),
        ([9, 7], 2, {"institution": "second-price(reserve=12)"}, []),
    ],
)
def test_without_prices_the_second_bid_is_paid(values, cost, settings, paid):
    seller, *buyers = people(3)
    bids = dict(zip(buyers, values, strict=True))
    sales = clear(bids, {seller: cost}, **{"institution": "second-price"} | settings)
    assert [sale.price for sale in sales] == paid


def test_without_prices_a_bluff_moves_towards_the_lowest_amount():
    buyer, seller = people()
    buyer.conduct = "bluff(share=0.25)"
    assert clear({buyer: 10}, {seller: 2}, institution="first-price")[0].price == 8


def test_calls_with_prices_have_the_results_of_version_0_3_0():
    buyer, seller = people()
    seller.conduct = "bluff"
    assert bargain(buyer, seller, 83.4, 26.7, prices=(10, 130)).price == 66.4
    assert [
        sale.price for sale in clear({buyer: [9.137, 7.452]}, {seller: [2.218, 3.3]}, prices=(0, 12))
    ] == [6.24, 6.24]


@pytest.mark.slow
def test_many_units_of_one_agent_take_little_more_time():
    seller, *buyers = people(301)

    def seconds(units):
        start = time.process_time()
        clear(dict.fromkeys(buyers, [9] * 3), {seller: [2] * units})
        return time.process_time() - start

    assert min(seconds(20_000) for _ in range(2)) < 15 * seconds(900)


@pytest.mark.parametrize(
    ("institution", "costs", "paid"),
    [
        ("first-price", 0, [9]),
        ("second-price", 0, [7]),
        ("second-price(reserve=8)", 0, [8]),
        ("second-price(reserve=9.5)", 0, []),
        ("uniform-price", [0, 0], [4, 4]),
        ("call-auction", [5, 1], [6, 6]),
        ("call-auction", [], []),
    ],
)
def test_the_prices_of_auctions(institution, costs, paid):
    seller, *buyers = people(4)
    bids = dict(zip(buyers, (4, 7, 9), strict=True))
    sales = clear(bids, {seller: costs}, prices=(0, 10), institution=institution)
    assert [(sale.buyer, sale.price) for sale in sales] == [*zip(buyers[::-1], paid, strict=False)]


@pytest.mark.parametrize("institution", ["continuous-double-auction", "posted-prices", "english", "dutch"])
def test_the_best_units_trade(institution):
    buyer, seller = people()
    clear({buyer: [1, 8, 9]}, {seller: [3, 7, 2]}, prices=(0, 10), institution=institution)
    frame = deals(buyer.model)
    assert frame[["value", "cost"]].to_numpy().tolist() == [[9, 2], [8, 3]]
    assert frame.eval("cost <= price <= value").all()


def test_a_ring_claims_together():
    seller, *buyers = people(4)
    buyers[0].conduct = buyers[1].conduct = "ring"
    bids = dict(zip(buyers, (9, 7, 4), strict=True))
    assert clear(bids, {seller: 0}, prices=(0, 10), institution="second-price")[0].price == 4


@pytest.mark.parametrize(("thief", "gains"), [(0, [10, -2]), (1, [-6, 6])])
def test_a_broken_deal_moves_something_only_without_escrow(thief, gains):
    pair = people()
    pair[thief].honours = lambda deal: False
    assert clear({pair[0]: 10}, {pair[1]: 2}, prices=(0, 10)) == []
    (sale,) = clear({pair[0]: 10}, {pair[1]: 2}, prices=(0, 10), escrow=False)
    assert (bool(sale), sale.broken_by) == (False, (pair[thief],))
    assert [[deal.gain for deal in agent.remembered] for agent in pair] == [[0, gain] for gain in gains]
    assert [agent.remembered[1].cheated for agent in pair] == [thief == 1, thief == 0]
    assert pair[0].remembered[1].partner == pair[1].unique_id


def test_a_conduct_breaks_a_deal_that_the_agent_would_honour():
    buyer, seller = people()
    seller.conduct = "breach"
    seller.honours = lambda deal: True
    assert bargain(buyer, seller, 80, 20, **PRICES).broken_by == (seller,)


def test_each_call_draws_one_number():
    buyer, seller = people()
    buyer.tactic, seller.conduct = "random", "breach(p=0.5)"
    bargain(buyer, seller, 80, 20, **PRICES)
    clear({buyer: [80, 70]}, {seller: [20, 30]}, **PRICES)
    clear({buyer: 80}, {}, **PRICES)
    assert buyer.model.rng.integers(2**62) == mesa.Model(rng=1).rng.integers(2**62, size=4)[-1]


@pytest.mark.slow
def test_a_removed_agent_cannot_deal_and_leaves_the_memory():
    buyer, seller = people()
    bargain(buyer, seller, 80, 20, **PRICES)
    seller.remove()
    with pytest.raises(InputError, match="no removed one"):
        bargain(buyer, seller, 80, 20, **PRICES)
    left = weakref.ref(seller)
    del seller
    gc.collect()
    assert left() is None


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ({"honors": lambda self, deal: False}, "name it honours"),
        ({"honours": lambda self, deal: None}, "return True or False"),
        ({"answer_offer": lambda self, turn: "accept"}, "before the first offer"),
        ({"answer_offer": lambda self, turn: 40}, "an offer such as"),
        ({"tactic": "zeuthen"}, "only in the model negotiation"),
        ({"tactic": "fair"}, "only in the model negotiation"),
        ({"conduct": "slander"}, "only in accord's models"),
        ({"conduct": "blufff"}, "did you mean 'bluff'"),
    ],
)
def test_a_wrong_agent_is_refused(content, message):
    with pytest.raises(InputError, match=message):
        bargain(*people(kind=type("Wrong", (Person,), content)), 80, 20, **PRICES)


@pytest.mark.parametrize(
    ("wrong", "message"),
    [
        (lambda one, other: bargain(one, one, 80, 20, **PRICES), "both sides"),
        (lambda one, other: bargain(one, people()[1], 80, 20, **PRICES), "of one model"),
        (lambda one, other: bargain(1, other, 80, 20, **PRICES), "give Mesa agents"),
        (lambda one, other: bargain(one, other, {"price": 1}, 20, **PRICES), "finite numbers"),
        (lambda one, other: bargain(one, other, 80, 20, prices=100), "not a range"),
        (lambda one, other: clear({one: 101}, {other: 1}, **PRICES), "101 is not an amount"),
        (lambda one, other: clear({one: float("inf")}, {other: 1}), "give a finite number"),
        (lambda one, other: clear({one: 9}, {other: 1}, tick=-1), "use a positive one"),
        (lambda one, other: clear([one], {other: 1}, **PRICES), "give a dict"),
        (lambda one, other: clear({one: 9}, {other: 1}, tick=0, **PRICES), "tick=0"),
        (lambda one, other: clear({one: 9}, {other: 1}, institution="all-pay", **PRICES), "without deals"),
        (lambda one, other: deals(Market()), "not a plain Mesa model"),
    ],
)
def test_a_wrong_call_is_refused(wrong, message):
    with pytest.raises(InputError, match=message):
        wrong(*people())


def test_misspelt_attributes_and_offers_at_a_loss_warn():
    buyer, seller = people()
    vars(buyer).update(product="bread", contact="Ann", conductor="Bob", tactics=[1, 2])
    bargain(buyer, seller, 80, 20, **PRICES)
    seller.condcut = "bluff"
    with pytest.warns(NoEffectWarning, match="condcut has no effect; name it conduct"):
        bargain(buyer, seller, 80, 20, **PRICES)
    buyer, seller = people()
    buyer.answer_offer = lambda turn: {"price": 95.3}
    with pytest.warns(NoEffectWarning, match="offered a loss"):
        assert bargain(buyer, seller, 80, 20, **PRICES).price == 80


class Shop(mesa.Model):
    def __init__(self, visits=1, rng=None):
        super().__init__(rng=rng)
        self.visits = visits
        self.seller = Conceder(self, conduct="breach(p=0.3)", price=1.0, name="shop")
        reporters = {"price": "price", "turns": "turns", "name": "name"}
        self.datacollector = mesa.DataCollector(agent_reporters=reporters)

    def step(self):
        visitor = Conceder(self, price=float(count_steps_begun(self)), name="visitor")
        for _ in range(self.visits):
            bargain(visitor, self.seller, self.rng.uniform(50, 100), 20, deadline=6, **PRICES)
            clear(
                {visitor: [60, 40]},
                {self.seller: [10, 30]},
                institution="continuous-double-auction",
                **PRICES,
            )
        self.datacollector.collect(self)
        visitor.remove()


class Listed(Shop):
    def __init__(self, price=5, rng=None):
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"lies": lambda model: -1})


def test_copies_and_pickles_continue_with_equal_deals():
    model = Shop(rng=1)
    model.datacollector = mesa.DataCollector()  # Mesa cannot pickle reporters of attributes
    model.step()
    copies = model, deepcopy(model), pickle.loads(pickle.dumps(model))
    for copy in copies:
        copy.step()
        assert_frame_equal(deals(copy), deals(model))
    assert deals(model)["step"].tolist() == [1, 1, 1, 2, 2, 2]


def test_a_sweep_has_the_deals_their_totals_and_the_means_of_agents():
    result = accord.sweep(
        Shop, {"visits": [0, 2], "max_steps": 4}, record=["deals", "trajectories"], progress=False
    )
    idle, busy = result.runs.to_dict("records")
    frame = deals(result.replay(1))
    assert_frame_equal(result.deals.drop(columns="run"), frame, check_dtype=False)
    kept = frame[frame["ending"] == "agreed"]
    assert (busy["contracts"], busy["lies"]) == (len(kept), (frame["ending"] == "breached").sum())
    assert busy["price"] == pytest.approx(kept["price"].mean())
    assert (idle["contracts"], idle["turns"], idle["price_reported"], "name" in idle) == (0, 0, 2.5, False)
    assert find_reporters(result) == {"price_reported": "price", "turns": "turns"}


def test_a_run_without_a_call_has_no_contracts_and_no_lies():
    runs = accord.sweep(Shop, {"visits": [0, 2], "max_steps": 2}, record=(), progress=False).runs
    assert (runs["price_reported"].tolist(), runs["turns"][0]) == ([1.5, 1.5], 0)
    assert runs.loc[0, ["contracts", "lies"]].tolist() == [0, 0]
    assert (runs["price"].isna().tolist(), runs["contracts"][1] > 0) == ([True, False], True)


def test_parameters_and_model_reporters_keep_their_names():
    (run,) = accord.sweep(Listed, {"price": 7, "max_steps": 2}, progress=False).runs.to_dict("records")
    assert (run["price"], run["lies"]) == (7, -1)
    assert {"contracts", "price_of_deals", "lies_of_deals"} <= run.keys()


@pytest.mark.heavy
def test_two_workers_give_equal_deals():
    one, two = (
        accord.sweep(Shop, {"max_steps": 3}, replicates=4, record=["deals"], workers=workers, progress=False)
        for workers in (1, 2)
    )
    assert_frame_equal(one.deals, two.deals)
