"""Negotiators, servers and traitors in one model. docs/bazaar.md shows how to watch and sweep it."""

from statistics import mean

import accord
import mesa

WORTH = 50  # the true value of the good
MARGIN = 10  # by how much a trader may concede beyond its opinion


class Notary(accord.Server):
    """Votes with the neighbouring notaries on each price, and records the result."""

    def __init__(self, model):
        super().__init__(model)
        self.peers = [other for other in self.neighbours if isinstance(other, Notary)]
        self.ledger = accord.Ledger()
        self.seen = None  # the price of the latest deal
        self.claim = None  # the price that won the latest vote

    def record_price(self):
        voters = [self, *self.peers]
        self.claim = find_majority({voter.node: self.model.hear(self, voter, "seen") for voter in voters})
        self.ledger.append("no quorum" if self.claim is None else self.claim)


class Trader(accord.Negotiator):
    """Averages its opinion with those of other traders, and with the prices that notaries can prove."""

    def __init__(self, model):
        super().__init__(model)
        self.peers = [other for other in self.neighbours if isinstance(other, Trader)]
        self.notaries = [other for other in self.neighbours if isinstance(other, Notary)]
        self.opinion = self.random.gauss(WORTH, 5)

    def revise_opinion(self):
        heard = [self.model.hear(self, peer, "opinion") for peer in self.peers]
        opinions = [opinion for opinion in heard if opinion is not None]
        self.opinion = mean([self.opinion, *opinions, *self.collect_proven_prices()])

    def collect_proven_prices(self):
        root = find_majority({notary.node: notary.ledger.root for notary in self.notaries})
        if root is None:
            return []

        _, length = root
        prices = []
        for notary in self.notaries:
            claim = self.model.hear(self, notary, "claim")
            if accord.Ledger.check(root, length - 1, claim, notary.ledger.proof(length - 1)):
                prices.append(claim)
        return prices


class Bazaar(accord.Society):
    """In each step, two traders bargain, the notaries record the price, and all traders learn from it."""

    says = accord.Says(opinion=(0, 100), seen=(0, 100), claim=(0, 100))

    def __init__(self, servers=7, network="complete(n=20)", conduct="stubborn(value=80)", **settings):
        super().__init__(
            lambda node, data: Notary if node < servers else Trader,
            network=network,
            conduct=conduct,
            **settings,
        )
        self.notaries = self.agents.select(agent_type=Notary)
        self.traders = self.agents.select(agent_type=Trader)
        if len(self.traders) < 2:
            raise accord.InputError(f"servers={servers} leaves fewer than two traders; use a larger network")

        self.datacollector = mesa.DataCollector({"bias": measure_bias}, {"price": get_price})
        self.datacollector.collect(self)

    def step(self):
        buyer, seller = self.random.sample(list(self.traders), 2)
        sale = accord.bargain(buyer, seller, value=buyer.opinion + MARGIN, cost=seller.opinion - MARGIN)
        if sale:
            self.notaries.set("seen", sale.price)
            self.notaries.do("record_price")
            self.traders.shuffle_do("revise_opinion")
        self.datacollector.collect(self)


def find_majority(votes):
    """Return the value that more than half of the nodes name, or None."""
    return accord.Votes(votes).quorum(len(votes) // 2 + 1)


def measure_bias(bazaar):
    """Return by how much the honest traders overrate the good."""
    opinions = [trader.opinion for trader in bazaar.traders if not trader.is_traitor]
    return mean(opinions) - WORTH if opinions else None


def get_price(agent):
    """Return the price that an agent holds, by which the browser colours it."""
    return agent.claim if isinstance(agent, Notary) else agent.opinion
