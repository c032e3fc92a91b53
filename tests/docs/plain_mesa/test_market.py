"""Given the same traitors, turns, lots and random quotes, `market` and its plain Mesa model agree run by run.

The inputs come from a run that records its offers. The results come from a run with the same seed that records
nothing, so that accord is free to take its fast paths.
"""

from collections import Counter, deque
from functools import cache
from random import Random

import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import models
from scipy import stats

from .comparison import (
    CASE_RANGES,
    IGNORE_SETTING_WARNINGS,
    QUICK_CASES,
    Run,
    average_gains,
    compare_runs,
    draw_cheating,
    draw_network,
    find_traitors,
    load_plain_model,
    name_cheating,
    read_columns,
)

pytestmark = [pytest.mark.quick, IGNORE_SETTING_WARNINGS]

FAULTS = {
    "newest of equal quotes wins": ("max(self.book,", "max(reversed(self.book),"),
    "bid must exceed the ask": ("price >= self.side", "price > self.side"),
    "deal at the later price": ("best.owner, best.price)", "best.owner, price)"),
    "k counts from the bid": ("ask.price + self.k", "bid.price - self.k"),
    "call auction ignores links": (" and ask.owner in bid.owner.find_partners()", ""),
}


def draw_settings(random):
    return {
        "graph": draw_network(random, max_nodes=12),
        "institution": random.choice(["open-outcry", "order-book", "call-auction"]),
        "periods": 2,
        "shouts": random.choice([15, 60]),
        "k": random.choice([0, 0.3, 0.5, 1]),
        "tick": random.choice([0.001, 0.01, 1, 5]),
        "strategy": random.choice(["zero-intelligence", "truthful", "shaded"]),
        "shade": random.choice([0.1, 0.25]),
        "traitors": random.randint(0, 3),
        **draw_cheating(random),
    }


def draw_limits(graph, random):
    """Give each trader up to three units. Half of the markets have only three limits, so that many quotes are equal."""
    choices = [30, 50, 80] if random.random() < 0.5 else [random.uniform(1, 99) for _ in range(100)]
    return {node: random.choices(choices, k=random.randint(1, 3)) for node in graph}


def translate_settings(settings, limits):
    units = []
    for node in settings["graph"]:
        side = "buyer" if node % 2 == 0 else "seller"
        units += [(f"t{node}", side, limit) for limit in limits[node]]
    institutions = {
        "open-outcry": "continuous-double-auction",
        "order-book": "continuous-double-auction(clear=false)",
        "call-auction": f"call-auction(k={settings['k']}, price_rule=pairs)",
    }
    strategy = settings["strategy"]
    return {
        "network": nx.relabel_nodes(settings["graph"], "t{}".format),
        "valuation": pd.DataFrame(units, columns=["trader", "side", "value"]),
        "valuation.high": 100,
        "institution": institutions[settings["institution"]],
        "trader": f"shaded(share={settings['shade']})" if strategy == "shaded" else strategy,
        "conduct": name_cheating(settings),
        **{name: settings[name] for name in ("periods", "shouts", "tick", "traitors")},
    }


def parse_node(label):
    return int(label.removeprefix("t"))


def record_quotes(parameters, case):
    """Return the node and the price in ticks of all quotes by period, in the order of the turns or the lots."""
    offers = models.Market(**parameters, rng=case, record=["offers"]).run().frame_columns("offers")
    quotes = {}
    for period, label, price in zip(offers["period"], offers["label"], offers["price"], strict=True):
        quotes.setdefault(period, []).append((parse_node(label), round(price / parameters["tick"])))
    return quotes


@cache
def run_accord(case):
    random = Random(case)  # noqa: S311
    settings = draw_settings(random)
    limits = draw_limits(settings["graph"], random)
    if case % 8 == 1:  # an order book in which all honest bids are equal, and so are all honest asks
        settings |= {"institution": "order-book", "strategy": "truthful"}
        limits = {node: [80, 80] if node % 2 == 0 else [30, 30] for node in limits}
    parameters = translate_settings(settings, limits)
    model = models.Market(**parameters, rng=case, record=()).run()

    nodes = [parse_node(label) for label in model.network.node_labels]  # accord has its own numbering
    traitors = [nodes[party] for party in find_traitors(model)]
    inputs = {"traitors": traitors, "limits": limits, "quotes": record_quotes(parameters, case)}

    columns = read_columns(model, parameters, case)
    deals = pd.DataFrame(model.frame_columns("deals")).itertuples()
    results = {name: columns[name] for name in ("efficiency", "honest_gain", "traitor_gain")}
    results["deals"] = [
        (deal.period, parse_node(deal.buyer), parse_node(deal.seller), deal.price) for deal in deals
    ]
    return Run(settings, inputs, results)


class ReplayedDraws:
    """Makes the plain market take its random inputs from a run of accord, and note its deals."""

    def __init__(self, run):
        self.inputs = run.inputs
        self.deals = []
        self.speaker_draws = []  # the index of each choice, and the number of possible choices
        self.price_draws = []
        super().__init__(**run.settings)

    def run_double_auction(self):
        quotes = self.inputs["quotes"][self.steps]
        self.speakers = deque(node for node, _ in quotes)
        self.prices = deque(price for _, price in quotes)
        super().run_double_auction()
        assert not self.speakers, "accord's period has more turns"

    def run_call_auction(self):
        # The record does not name the unit of a quote, so a trader's best unit gets its most generous quote.
        self.prices = deque()
        for trader in self.traders.values():
            prices = [price for node, price in self.inputs["quotes"][self.steps] if node == trader.node]
            self.prices.extend(sorted(prices, reverse=trader.side > 0))
        super().run_call_auction()

    def trade(self, one, other, price):
        buyer, seller = (one, other) if one.side > 0 else (other, one)
        self.deals.append((self.steps, buyer.node, seller.node, price * self.tick))
        super().trade(one, other, price)

    def draw_traitors(self, count):
        assert len(self.inputs["traitors"]) == count
        return self.inputs["traitors"]

    def draw_limits(self, node):
        return self.inputs["limits"][node]

    def draw_speaker(self, active):
        assert self.speakers, "accord's period has fewer turns"
        speaker = self.traders[self.speakers.popleft()]
        assert speaker in active
        self.speaker_draws.append((active.index(speaker), len(active)))
        return speaker

    def draw_price(self, lowest, highest):
        price = self.prices.popleft()
        assert lowest <= price <= highest
        self.price_draws.append((price - lowest, highest - lowest + 1))
        return price

    def draw_order(self, quotes):
        recorded = [(self.traders[node], price) for node, price in self.inputs["quotes"][self.steps]]
        assert Counter(quotes) == Counter(recorded)
        return [quotes[quotes.index(quote)] for quote in recorded]


def replay_market(plain, run):
    class Replay(ReplayedDraws, plain.Market):
        pass

    model = Replay(run)
    model.run_model()
    return model


def repeat_run(plain, run):
    model = replay_market(plain, run)
    return {
        "deals": model.deals,
        "efficiency": model.efficiency,
        **average_gains(model.agents, run.inputs["traitors"]),
    }


@pytest.mark.parametrize("cases", CASE_RANGES)
def test_the_plain_model_repeats_the_runs_of_accord(cases):
    compare_runs(cases, run_accord, repeat_run, load_plain_model("market"))


@pytest.mark.parametrize("fault", FAULTS)
def test_a_planted_fault_is_caught(fault):
    faulty = load_plain_model("market", FAULTS[fault])
    with pytest.raises(AssertionError, match="differs from accord"):
        compare_runs(QUICK_CASES, run_accord, repeat_run, faulty)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["speaker_draws", "price_draws"])
def test_the_double_auctions_of_accord_draw_uniformly_like_the_plain_model(kind):
    """A replay accepts any possible speaker or random price. Correct code fails this test with probability 0.001."""
    plain = load_plain_model("market")
    draws = []
    for run in map(run_accord, QUICK_CASES):
        if run.settings["institution"] != "call-auction":
            draws += getattr(replay_market(plain, run), kind)

    random = np.random.default_rng(1)  # noise within each choice makes the distribution continuous
    positions = [(index + random.random()) / choices for index, choices in draws]
    assert len(positions) > 500
    assert stats.kstest(positions, "uniform").pvalue > 0.001
