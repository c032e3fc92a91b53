"""The laws of the six economic models, on random and asymmetric settings.

A law holds, or the model warns of the setting that breaks it. The settings are seeded, so every run of the tests tries
the same ones. ``ACCORD_LAWS=300 pytest tests/contracts/test_laws.py`` tries 300 of them for each law.
"""

import copy
import os
import pickle
from dataclasses import dataclass, field, replace
from functools import cached_property
from types import SimpleNamespace

import accord
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord.agents import SettingWarning
from accord.models import Schedules
from hypothesis import HealthCheck, Phase, assume, given, reject, seed, settings
from hypothesis import strategies as st

TRADERS = [
    "truthful",
    "shaded(share=0.3)",
    "zip",
    "zero-intelligence",
    "gjerstad-dickhaut",
    "q-learning",
    "roth-erev",
]
TACTICS = [
    "time-dependent",
    "time-dependent(beta=3, k=0.2)",
    "time-dependent(accept=combined)",
    "tit-for-tat",
    "micro",
]
TACTICS += ["random", "tit-for-tat(kind=relative)", "stubborn", "zeuthen", "annealing", "equilibrium"]
CONDUCTS = ["breach", "breach(p=0.5)", "misreport(factor=1.3)", "bluff", "shill", "ring", "silent", "extreme"]
CONDUCTS += ["equivocating", "random", "stubborn"]
AUCTIONS = ["first-price", "second-price", "english", "dutch", "all-pay", "uniform-price"]
CALLS = [
    "call-auction(k=0.2)",
    "call-auction(k=0.7, price_rule=pairs)",
]
REFUSING = [*CALLS, "continuous-double-auction", "continuous-double-auction(clear=false)", "posted-prices"]


def law(cases, examples=20):
    """Return a decorator that tries a test on seeded cases."""
    count = int(os.environ.get("ACCORD_LAWS", examples))
    usual = settings(
        max_examples=count,
        phases=[Phase.generate],
        deadline=None,
        database=None,
        suppress_health_check=list(HealthCheck),
    )
    return lambda test: seed(71)(usual(given(case=cases)(test)))


# A case and its run ---------------------------------------------------------------------------------


@dataclass(frozen=True)
class Case:
    """A model with its options. `amounts` has the money, which `scale` multiplies and `shift` raises."""

    model: str
    options: dict
    amounts: dict = field(default_factory=dict)
    scale: float = 1
    shift: float = 0

    def but(self, **changes):
        amounts = {name: changes.pop(name) for name in [*changes] if name in self.amounts or name in MONEY}
        return replace(self, options=self.options | changes, amounts=self.amounts | amounts)

    def only(self, *names):
        """Return the case without all other options and amounts."""
        kept = ({name: part[name] for name in part if name in names} for part in (self.options, self.amounts))
        return Case(self.model, *kept)

    def has(self, *words):
        return any(word in f"{self.options} {self.amounts}" for word in words)

    def price(self, amount):
        return round(amount * self.scale + self.shift, 9)

    @property
    def arguments(self):
        amounts, scale, arguments = self.amounts, self.scale, dict(self.options)
        arguments |= {name: self.price(amounts[name]) for name in ("ceiling", "floor") if name in amounts}
        arguments |= {name: amounts[name] * scale for name in ("tick", "debt") if name in amounts}
        if "tax" in amounts:
            arguments["tax"] = amounts["tax"] * scale
        if "reserve" in amounts:
            arguments["institution.reserve"] = self.price(amounts["reserve"])
        if "values" in amounts:
            sides = (
                [tuple(map(self.price, units)) for units in amounts[side]] for side in ("values", "costs")
            )
            arguments["valuation"] = Schedules(*map(tuple, sides), self.price(0), self.price(10))
        if "reservation" in amounts:
            reservation = [value * scale for value in amounts["reservation"]]
            pie = {
                "size": 10 * scale,
                "steps": 20,
                "reservation": reservation,
                "discount": arguments.pop("discount", 1),
            }
            arguments["domain"] = {"name": "pie", **pie}
        if "links" in amounts:
            arguments["network"] = nx.Graph(
                [(a, b, {"weight": worth * scale}) for a, b, worth in amounts["links"]]
            )
        if "wealth" in amounts:
            arguments["endowment"] = f"given(amounts={(np.array(amounts['wealth']) * scale).tolist()})"
        if "units" in amounts:
            units = [[a * scale, b * scale, 0, 0, most] for a, b, most in amounts["units"]]
            arguments["case"] = f"given(units={units}, demand={arguments.pop('demand')})"
        return arguments

    def start(self):
        try:
            return getattr(accord.models, self.model)(record=("steps", "parties", "deals"), **self.arguments)
        except accord.InputError:
            reject()  # a refusal breaks no law

    @cached_property
    def run(self):
        return finished(self.start())

    def warns(self, word):
        return any(word in sentence for sentence in self.start().scenario.cautions())


MONEY = ("ceiling", "floor", "tax", "reserve")


def finished(model):
    """Return the row of a run, with its steps, its deals, and its parties at the end."""
    record = model.run().recorded()
    last = np.asarray(record.parties["step"]) == max(record.parties["step"])
    return SimpleNamespace(
        row=record.run,
        steps=record.steps,
        parties=SimpleNamespace(
            **{name: np.asarray(column)[last] for name, column in record.parties.items()}
        ),
        deals=SimpleNamespace(
            **{name: np.asarray(column) for name, column in record.frames["deals"].items()}
        ),
    )


def near(expected, tolerance=1e-7):
    if isinstance(expected, dict):
        return {name: cell if isinstance(cell, str) else near(cell) for name, cell in expected.items()}
    return pytest.approx(expected, rel=tolerance, abs=tolerance, nan_ok=True)


def results(row, names=""):
    """Return some columns of a row, or all of them. Missing values and empty texts are NaN."""
    return {
        name: np.nan if pd.isna(row[name]) or row[name] == "" else row[name] for name in names.split() or row
    }


def assert_same(one, other, names=""):
    assert results(one.row, names) == near(results(other.row, names))


def mean(numbers):
    return np.mean(numbers) if len(numbers) else np.nan


# Random cases ---------------------------------------------------------------------------------------


def maybe(rng, chance, **choices):
    return {name: rng.choice(levels) for name, levels in choices.items()} if rng.random() < chance else {}


def networks(n):
    return [f"{name}(n={n})" for name in ("complete", "path", "star")]


def traders(rng, n):
    units = [sorted(rng.randint(10, 90) / 10 for _ in range(rng.choice([1, 1, 2, 3]))) for _ in range(n)]
    buyers = rng.randrange(1, n)
    options = {"periods": rng.randint(1, 3), **maybe(rng, 0.35, network=networks(n))}
    return options, {"values": [own[::-1] for own in units[:buyers]], "costs": units[buyers:], "tick": 0.1}


def market(rng, n):
    options, amounts = traders(rng, n)
    institution = rng.choice(2 * REFUSING + AUCTIONS)
    options |= {"institution": institution, "trader": rng.choice(["truthful", *TRADERS]), "shouts": 40}
    options |= (
        maybe(rng, 0.2, sellers=TRADERS) | maybe(rng, 0.4, escrow=[False]) | maybe(rng, 0.15, accidents=[0.3])
    )
    if "network" in options and institution in REFUSING:
        options |= maybe(rng, 0.5, reputation=["own", "accusers(q=1)", "accusers(record=false)"])
    amounts |= (
        maybe(rng, 0.3, tax=[0.5, 1.2]) | maybe(rng, 0.25, ceiling=[5.5, 7]) | maybe(rng, 0.25, floor=[3, 5])
    )
    return options, amounts | maybe(rng, 0.5 * (institution in AUCTIONS), reserve=[3])


def settlement(rng, n):
    options, amounts = traders(rng, n)
    options |= maybe(rng, 0.3, faulty_servers=[0, 2]) | maybe(rng, 0.2, proofs=[False])
    return options | maybe(rng, 0.2, quorum=[False]) | maybe(rng, 0.2, rule=["linear"]), amounts


def negotiation(rng, n):
    options = {
        "tactic": rng.choice(TACTICS),
        "deadline": rng.choice([1, 2, 7, 20]),
        "information": "complete",
    }
    options |= maybe(rng, 0.7, rivals=TACTICS) | maybe(rng, 0.5, discount=[[0.9, 0.97], [1, 0.8]])
    options |= maybe(rng, 0.2, break_off=[0.1]) | maybe(rng, 0.2, discounting=["deals"])
    options |= maybe(rng, 0.3, procedure=["monotonic-concession", "single-text", "sealed-offers(k=0.3)"])
    options |= maybe(rng, 0.5, network=networks(n)[1:])
    if "network" in options:
        roles = {"0": "second", "*": "first"}
        options |= maybe(rng, 0.5, roles=[roles], capacity=[1, 2], rival_offers=["hidden", "told"])
    return options, {"reservation": rng.choice([[0, 0], [1, 3], [4.5, 2], [6, 5]])}


def matching(rng, n):
    links = {(rng.randrange(node), node) for node in range(1, n)} | {tuple(sorted(rng.sample(range(n), 2)))}
    rule = rng.choice(["leaving", "leaving(damping=0.3)", "replacement(discount=0.8, rounds=20)"])
    worths = rng.sample(range(1000, 9000), len(links))
    return {"matching": rule, "max_steps": 600}, {
        "links": [(*link, worth / 1000) for link, worth in zip(sorted(links), worths, strict=True)]
    }


def exchange(rng, n):
    rules = ["barter(a=0.3)", "barter(a=0.6, spread=0.3)", "coin", "split", "savings(propensity=0.3)"]
    rule = rng.choice([*rules, "yard-sale(stake=0.3)"])
    options = {"exchange": rule, "network": rng.choice(networks(n)), "max_steps": 20}
    options |= maybe(rng, 0.4 * rule.startswith(("savings", "yard")), tax=[0.1])  # a share, and no amount
    wealth = [rng.sample(range(1, 10), 2) if "barter" in rule else rng.randint(1, 9) for _ in range(n)]
    return options, {"wealth": wealth} | maybe(rng, 0.3 * ("barter" not in rule), debt=[2])


def dispatch(rng, n):
    units = [
        (rng.choice([0.01, 0.02, 0.05]), rng.choice([1, 4, 9, 12]), rng.choice([50, 50, 100]))
        for _ in range(n)
    ]
    options = {"demand": rng.choice([30, 50, 50, 85]), "network": rng.choice(networks(n)), "max_steps": 600}
    return options | maybe(rng, 0.25, leader=[0]) | maybe(rng, 0.25, payment=["vcg"]), {"units": units}


MODELS = [market, negotiation, settlement, matching, exchange, dispatch]


@st.composite
def cases(draw, *models, traitors=0.35):
    rng = draw(st.randoms(use_true_random=True))
    model, n = rng.choice(models), rng.randint(2, 7)
    options, amounts = model(rng, n)
    options |= maybe(rng, traitors, traitors=range(1, 2 if model is negotiation else n), conduct=CONDUCTS)
    return Case(model.__name__.title(), {**options, "rng": rng.randrange(1000)}, amounts)


def call_auctions():
    """Return truthful call auctions without a network. Their prices do not depend on chance."""
    kept = "rng", "values", "costs", "tick", "tax", "ceiling", "floor"
    return cases(market).map(
        lambda case: case.only(*kept).but(institution="call-auction", trader="truthful", periods=1)
    )


# Laws of all models ---------------------------------------------------------------------------------


@pytest.mark.heavy
@law(cases(*MODELS, traitors=0.6), examples=60)
def test_a_row_sums_up_its_parties_and_deals(case):
    row, parties = case.run.row, case.run.parties
    liars = parties.traitor
    assert row["breached"] == sum(case.run.deals.ending == "breached")
    assert not any(parties.caught[~liars])
    if case.model != "Negotiation":
        means = [mean(parties.gain[~liars]), mean(parties.gain[liars]), mean(parties.due[~liars])]
        assert [row["honest_gain"], row["traitor_gain"], row["honest_due"]] == near(means)


@law(cases(*MODELS, traitors=1), examples=30)
def test_honest_traitors_change_no_gain(case):
    honest = case.but(conduct="honest")
    assert honest.run.parties.gain == near(case.but(traitors=0).run.parties.gain) or honest.warns("server")


@pytest.mark.heavy
@law(cases(*MODELS), examples=40)
def test_gains_scale_with_money(case):
    assume(not case.has("coin", "split"))  # they move whole coins
    scale = 128 if case.options["rng"] % 2 else 1 / 128
    assert replace(case, scale=scale).run.parties.gain / scale == near(case.run.parties.gain, 1e-3)


@pytest.mark.heavy
@law(cases(*MODELS), examples=30)
def test_a_copy_and_a_pickle_in_mid_run_go_on_alike(case):
    started = case.start()
    started.step()
    assert_same(finished(copy.deepcopy(started)), case.run)
    assert_same(finished(pickle.loads(pickle.dumps(started))), case.run)


def swept(case, **more):
    """Return a sweep of a case with three replicates, and its factors. Markets get random values."""
    factors = case.arguments
    if "values" in case.amounts:
        buyers, sellers = (len(case.amounts[side]) for side in ("values", "costs"))
        factors["valuation"] = f"uniform(buyers={buyers}, sellers={sellers}, high=10, units=2)"
    number = factors.pop("rng")
    levels = {name: [level] for name, level in (factors | more).items()}
    return accord.sweep(case.model.lower(), levels, replicates=3, seed=number, progress=False), factors


@pytest.mark.heavy
@law(cases(*MODELS), examples=12)
def test_a_sweep_equals_one_model_and_its_replay(case):
    names = set(case.run.row)
    result, factors = swept(case)
    names = " ".join(names - set(factors))
    single = getattr(accord.models, case.model)(**factors, rng=case.options["rng"], replicate=2).run()
    for model in (single, result.replay(2)):
        assert results(result.runs.iloc[2], names) == near(results(model.recorded().run, names))


@pytest.mark.heavy
@law(cases(*MODELS), examples=12)
def test_an_accepted_sweep_runs(case):
    for wrong in (
        {"traitors": 9},
        {"traitors": 1, "placement": "given(nodes=[nobody])"},
        {"traitors": 8, "network": "erdos-renyi(n=8, p=0.9)"},
    ):
        try:
            runs = swept(case, **wrong)[0].runs
        except accord.InputError:
            continue
        assert set(runs["status"]) == {"ok"}


# Markets --------------------------------------------------------------------------------------------


@pytest.mark.heavy
@law(cases(market), examples=80)
def test_the_accounts_of_a_market_add_up(case):
    row, steps, parties, deals = case.run.row, case.run.steps, case.run.parties, case.run.deals
    kept, tax = deals.ending == "agreed", case.amounts.get("tax", 0)
    if not case.has("all-pay"):  # the payments of losers are no deals
        gains = [
            sum(deals.buyer_surplus[deals.buyer == name]) + sum(deals.seller_surplus[deals.seller == name])
            for name in parties.label
        ]
        assert gains == near(parties.gain)
    assert row["surplus"] == near(sum(parties.gain) + row["tax_revenue"])
    assert [row["buyer_surplus"], row["seller_surplus"]] == near(
        [sum(parties.gain[parties.buys == side]) for side in (1, 0)]
    )
    assert row["surplus"] <= row["network_surplus"] + 1e-7 <= row["surplus"] + row["realised_loss"] + 2e-7
    assert row["revenue"] == near(sum(parties.money[~parties.buys]))
    assert [tax * sum(kept), -sum(parties.money)] == near([row["tax_revenue"]] * 2)
    assert [row["trades"], row["price"]] == near([sum(kept), mean(deals.price[kept])])
    for name in ("trades", "deadweight_loss", "realised_loss"):
        assert sum(steps[name]) == near(row[name])
    assert sum(parties.due) + tax * sum(steps["equilibrium_quantity"]) == near(
        sum(steps["equilibrium_surplus"])
    )
    lowest = max(case.amounts.get("floor", 0), case.amounts.get("reserve", 0))
    assert all(lowest <= price <= case.amounts.get("ceiling", 10) for price in deals.price)


@law(cases(market, traitors=1), examples=30)
def test_stolen_follows_from_the_deals(case):
    run = case.but(conduct="breach(p=0.7)", escrow=False).run
    deals, liars = run.deals, run.parties.label[run.parties.traitor]
    buyer, seller = np.isin(deals.buyer, liars), np.isin(deals.seller, liars)
    units = sum(deals.cost[buyer & ~seller & (deals.broken_by == "buyer")])
    money = sum(deals.price[seller & ~buyer & (deals.broken_by == "seller")])
    assert run.row["stolen"] == near(units + money)
    assert case.but(escrow=True).run.row["stolen"] == 0


@pytest.mark.heavy
@law(cases(market), examples=40)
def test_idle_limits_and_defences_change_nothing(case):
    idle = {"ceiling": 10, "floor": 0, "tax": 0} | (
        {"reserve": 0} if case.options["institution"] in AUCTIONS else {}
    )
    if not case.has("traitors", "accidents"):
        idle["escrow"] = False
        if "network" in case.options and case.options["institution"] in REFUSING:
            idle["reputation"] = "accusers"
    assert_same(case.but(**idle | case.options | case.amounts).run, case.run)


@law(cases(market), examples=30)
def test_a_longer_run_begins_alike(case):
    longer = case.but(periods=7).run.steps
    for name, column in case.run.steps.items():
        assert longer[name][: len(column)] == near(column)


@law(cases(market), examples=30)
def test_a_later_shock_does_not_change_the_first_period(case):
    arguments = case.arguments | {"periods": 2}
    first, dearer = arguments.pop("valuation"), replace(case, scale=2).arguments["valuation"]
    calm, shocked = (
        Case("Market", {**arguments, "valuation": [first, later]}).run.steps for later in (first, dearer)
    )
    assert [column[1] for column in shocked.values()] == near([column[1] for column in calm.values()])


@law(cases(market, traitors=0), examples=30)
def test_prices_shift_with_values(case):
    case = case.but(escrow=True)  # a thief's gain depends on the level of prices
    assume(not case.has("zip", "all-pay"))  # so do the margins of zip, and the payments of losers
    assert replace(case, shift=20).run.row["price"] - 20 == near(case.run.row["price"])


THEORY = "trades price equilibrium_price deadweight_loss"


@law(call_auctions())
def test_truthful_orders_reach_the_equilibrium_in_any_order(case):
    row = case.run.row
    assert row["trades"] == case.run.steps["equilibrium_quantity"][1]
    assert not abs(row["price"] - row["equilibrium_price"]) > 0.051  # half a tick, or no deal
    assert_same(
        case.but(**{side: case.amounts[side][::-1] for side in ("values", "costs")}).run, case.run, THEORY
    )


@pytest.mark.heavy
@law(call_auctions())
def test_a_complete_network_changes_nothing(case):
    network = f"complete(n={case.run.row['nodes']})"
    for institution in (*CALLS, "uniform-price"):
        free = case.but(institution=institution)
        surplus = "" if case.has("ceiling", "floor") else "surplus"  # lots ration the orders at a limit
        assert_same(free.but(network=network).run, free.run, f"{THEORY} {surplus} revenue network_surplus")


@law(call_auctions())
def test_buyers_and_sellers_mirror(case):
    case, amounts = case.but(tax=0), {"floor": 0, "ceiling": 10} | case.amounts
    values, costs = (
        [[10 - amount for amount in units] for units in amounts[side]] for side in ("costs", "values")
    )
    mirrored = case.but(
        values=values, costs=costs, ceiling=10 - amounts["floor"], floor=10 - amounts["ceiling"]
    ).run.row
    assert 10 - mirrored["equilibrium_price"] == near(case.run.row["equilibrium_price"])
    assert results(mirrored, "trades deadweight_loss") == near(
        results(case.run.row, "trades deadweight_loss")
    )


@law(call_auctions())
def test_comparative_statics_have_their_signs(case):
    assert not case.but(floor=5.2).run.row["price"] < case.run.row["price"]  # either can be missing
    assert case.but(tax=2).run.row["trades"] <= case.run.row["trades"]
    larger = case.but(values=[*case.amounts["values"], [6]])
    assert sum(larger.run.steps["equilibrium_surplus"]) >= sum(case.run.steps["equilibrium_surplus"]) - 1e-9


@law(call_auctions())
def test_a_seller_who_can_never_trade_changes_nothing(case):
    sides = ("buyer", case.amounts["values"]), ("seller", case.amounts["costs"])
    rows = [
        (f"{side}{i}", side, amount) for side, own in sides for i, units in enumerate(own) for amount in units
    ]
    options = {"trader": "shaded", "institution": "call-auction", "periods": 1, "rng": 1}
    usual, larger = (
        Case("Market", {**options, "valuation": pd.DataFrame(table, columns=["trader", "side", "value"])})
        for table in (rows, [*rows, ("idle", "seller", 200)])
    )
    assert larger.run.row["trades"] == usual.run.row["trades"] or larger.warns("price range")


# The other models -----------------------------------------------------------------------------------


@law(cases(negotiation), examples=60)
def test_the_accounts_of_a_negotiation_add_up(case):
    row, parties, endings = case.run.row, case.run.parties, case.run.deals.ending
    assert row["total_gain"] == near(sum(parties.gain))
    assert (row["deals"], row["outbid"]) == (sum(endings == "agreed"), sum(endings == "outbid"))
    assert min(parties.gain[~parties.traitor]) > -1e-9
    for share in results(row, "efficiency realised_efficiency advantage share").values():
        assert not abs(share - 0.5) > 0.5 + 1e-9  # it can be missing


@pytest.mark.heavy
@law(cases(negotiation), examples=30)
def test_an_idle_capacity_changes_nothing(case):
    kept = set(case.options) - {"discount", "roles", "capacity"}
    case = case.only(*kept).but(domain="random(issues=2, levels=4)")
    roomy, names = case.but(capacity=9), "deals utility rival_utility"
    if results(roomy.run.row, names) != near(results(case.run.row, names)):
        with pytest.warns(SettingWarning, match="rivals"):
            accord.sweep(
                "negotiation", {**case.only(*kept - {"rng"}, "domain").options, "capacity": [None, 9]}
            )


@law(cases(settlement))
def test_the_accounts_of_a_settlement_add_up(case):
    row, steps = case.run.row, case.run.steps
    assert [row["surplus"], row["stolen"]] == near([sum(case.run.parties.gain), sum(steps["stolen"])])
    assert row["efficiency"] == near(mean(steps["efficiency"][1:]))
    assert row["trades"] == sum(case.run.deals.ending == "agreed")


@law(cases(settlement, traitors=0), examples=10)
def test_honest_traders_settle_all_gains_also_on_a_complete_network(case):
    case = case.only(*{*case.options, *case.amounts} - {"faulty_servers", "network"})
    assert not case.run.row["efficiency"] < 1 - 1e-9  # it is missing if no gain is possible
    assert_same(case.but(network=f"complete(n={case.run.row['nodes']})").run, case.run, "price surplus")


@pytest.mark.heavy
@law(cases(matching))
def test_the_dues_of_a_matching_divide_the_best_matching_in_any_order_of_links(case):
    row, dues = case.run.row, case.run.parties.due
    assert row["deals"] == case.run.steps["deals"][-1] == sum(case.run.deals.ending == "agreed")
    assert np.sort(case.but(links=case.amounts["links"][::-1]).run.parties.due) == near(np.sort(dues), 1e-5)
    if case.has("leaving") and not case.has("traitors") and not row["odd_cycle"]:
        graph = case.arguments["network"]
        assert sum(dues) == near(
            sum(graph.edges[link]["weight"] for link in nx.max_weight_matching(graph)), 1e-5
        )


@law(cases(exchange), examples=30)
def test_the_accounts_of_an_exchange_add_up(case):
    row, parties = case.run.row, case.run.parties
    assert row["exchanges"] == sum(case.run.steps["exchanges"]) == sum(case.run.deals.ending == "agreed")
    assert row["gini"] == near(
        abs(parties.wealth[:, None] - parties.wealth).mean() / 2 / parties.wealth.mean()
    )
    if not case.has("barter"):
        assert [*parties.gain, sum(parties.gain)] == near(
            [*(parties.wealth - case.amounts["wealth"]), 0], 1e-6
        )


@pytest.mark.heavy
@law(cases(dispatch, traitors=0), examples=30)
def test_an_optimal_dispatch_pays_the_dues(case):
    row, parties = case.run.row, case.run.parties
    cost = sum(
        a * power**2 + b * power
        for (a, b, _), power in zip(case.amounts["units"], parties.power, strict=True)
    )
    assert [row["cost"], row["paid"]] == near([cost, cost + sum(parties.gain)])
    assert row["mismatch"] == near(sum(parties.power) - row["demand"])
    if row["optimality"] == "held":
        assert parties.gain == near(parties.due, 1e-3) or case.warns("price")
