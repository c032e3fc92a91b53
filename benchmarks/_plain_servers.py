"""The baselines of `own_servers.py` in plain Mesa. They record their shares in every round, but store nothing.

With `like`, a model takes its witnesses, traitors and guesses from a run of accord, so that their results are equal.
A ledger then also plays the same number of rounds.
"""

from collections import Counter
from collections.abc import Collection
from math import ceil, floor, inf
from statistics import fmean
from typing import Any, NamedTuple

import mesa

LIE = 1.5
TOLERANCE = 0.01


class Original(NamedTuple):
    """What a plain ledger takes from a run of accord."""

    price: float
    witnesses: list[int]
    liars: list[int]
    guesses: list[float]
    rounds: int


def negotiate_price(value: float, cost: float, low: float, high: float, deadline: int = 100) -> float | None:
    """Return the price of two Boulware tactics on a grid of 100 steps, or None."""
    step = (high - low) / 100
    offer = 0
    for number in range(1, deadline + 1):
        conceded = (number / deadline) ** 5
        if number % 2:
            own = ceil(100 - (high - cost) * conceded / step)
            if offer >= own:
                return low + offer * step
        else:
            own = floor((value - low) * conceded / step)
            if offer <= own:
                return low + offer * step
        offer = own
    return None


class PlainServer(mesa.Agent):
    model: Any
    audience: list[PlainServer]
    gain = 0.0

    def __init__(self, model: Any, node: int, is_witness: bool) -> None:
        super().__init__(model)
        self.node = node
        self.is_witness = is_witness
        self.opinion = model.price * (1 if is_witness else self.random.uniform(0.5, 1.5))
        self.entry: float | None = None
        self.votes: dict[int, float] = {}
        self.inbox: list[tuple[int, float]] = []
        self.arriving: list[tuple[int, float]] = []

    def say(self, price: float) -> None:
        for listener in self.audience:
            listener.arriving.append((self.node, price))

    def advance(self) -> None:
        self.inbox = self.arriving
        self.arriving = []


class PlainLiar(PlainServer):
    def step(self) -> None:
        self.entry = self.model.price
        self.say(LIE * self.model.price)


class PlainSceptic(PlainServer):
    def step(self) -> None:
        for sender, price in self.inbox:
            self.votes.setdefault(sender, price)
        price = self.opinion if self.is_witness else self.find_plurality(2)
        if self.entry is None and price is not None:
            self.entry = price
            self.model.movement = inf
            self.say(price)

    def find_plurality(self, size: int) -> float | None:
        if len(self.votes) < size:
            return None
        (price, most), *others = Counter(self.votes.values()).most_common(2)
        return price if most >= size and not (others and others[0][1] == most) else None


class PlainAverager(PlainServer):
    def step(self) -> None:
        if self.inbox and not self.is_witness:
            self.opinion = sum(price for _, price in self.inbox) / len(self.inbox)
        moved = inf if self.entry is None else abs(self.opinion - self.entry) / self.model.price
        self.model.movement = max(self.model.movement, moved)
        self.entry = self.opinion
        self.say(self.opinion)


class PlainNetwork(mesa.Model):
    def create_servers(
        self, graph: Any, server: type[PlainServer], witnesses: Collection[int], liars: Collection[int]
    ) -> None:
        self.at = [(PlainLiar if node in liars else server)(self, node, node in witnesses) for node in graph]
        for agent in self.at:
            agent.audience = [agent, *(self.at[node] for node in graph[agent.node])]
        self.honest = [agent for agent in self.at if agent.node not in liars]
        for node in liars:  # their head start
            self.at[node].step()
        self.movement = inf

    def play_round(self) -> bool:
        """Play a round, and return whether the entries still move, by the rule that accord uses."""
        earlier = self.movement
        self.movement = 0
        self.agents.do("advance")
        self.agents.do("step")
        remaining = self.movement**2 / (earlier - self.movement) if self.movement < earlier else inf
        return self.movement > 0 and (self.movement >= TOLERANCE / 1000 or remaining >= TOLERANCE / 100)


class PlainLedger(PlainNetwork):
    def __init__(self, graph: Any, server: type[PlainServer], like: Original) -> None:
        super().__init__(rng=1)
        # accord's runs also negotiate their price and draw their nodes
        negotiate_price(self.random.uniform(60, 100), self.random.uniform(10, 50), 0, 100)
        self.random.sample(range(len(graph)), len(like.witnesses))
        self.random.sample(range(len(graph)), len(like.liars))

        self.price = like.price
        self.rounds = like.rounds
        self.create_servers(graph, server, set(like.witnesses), set(like.liars))
        self.learners = [agent for agent in self.honest if not agent.is_witness]
        for agent in self.learners:
            agent.opinion = like.guesses[agent.node]
        self.datacollector = mesa.DataCollector({name: name for name in ("true_share", "false_share")})

    def step(self) -> None:
        self.play_round()
        self.running = 1 + self.steps < self.rounds  # the liars' head start was the first round
        errors = [abs(agent.entry / self.price - 1) for agent in self.learners if agent.entry is not None]
        true = sum(error <= TOLERANCE for error in errors)
        self.true_share = true / len(self.learners)
        self.false_share = (len(errors) - true) / len(self.learners)
        self.datacollector.collect(self)


class PlainTown(PlainNetwork):
    price = 50

    def __init__(self, graph: Any, traitors: int, seed: int | None = None, like: Any = None) -> None:
        super().__init__(rng=seed)
        self.liars = set(self.random.sample(range(len(graph)), traitors))
        if like:
            self.liars = {agent.node for agent in like.at if agent.conduct}
        self.create_servers(graph, PlainSceptic, {1, 2, 3}, self.liars)
        self.datacollector = mesa.DataCollector({"honest_gain": "honest_gain"})

    def step(self) -> None:
        while self.play_round():
            pass
        seller, *buyers = self.at
        for buyer in buyers:
            if buyer.entry:
                value = max(buyer.entry / LIE, 40) if buyer.node in self.liars else buyer.entry
                cost = min(40 * LIE, buyer.entry) if seller.node in self.liars else 40
                if cost <= value and (price := negotiate_price(value, cost, 40, buyer.entry)):
                    buyer.gain += 50 - price
        self.honest_gain = fmean(agent.gain for agent in self.honest)
        self.datacollector.collect(self)
        self.running = False
