"""The model of "What is a ledger worth?", in docs/worth.md."""

import accord
import mesa


class Resale(accord.Society):
    """Buyers bargain with local sellers, and resell at a central price that only their ledger tells them."""

    def __init__(
        self,
        mechanism: str | None = "quorum",
        panel: int = 13,  # the number of witnesses
        cap: float = 100.0,  # the highest price that a buyer believes
        blank: float = 50.0,  # the belief of a buyer without an entry
        network: str = "torus(rows=6, columns=6)",
        **settings,
    ) -> None:
        super().__init__(mesa.Agent, network=network, **settings)
        self.mechanism = mechanism
        self.panel = panel
        self.cap = cap
        self.blank = blank

        self.seller = mesa.Agent(self)
        self.visits = 0
        self.welfare = 0.0
        self.sellers = 0.0  # the sellers' part of the welfare
        self.datacollector = mesa.DataCollector({name: name for name in ("visits", "welfare", "sellers")})

    def step(self) -> None:
        price = self.random.uniform(0, 100)
        witnesses = self.random.sample(self.at, self.panel)
        ledger = self.spread(price, witnesses, self.mechanism, prices=(0, 100)) if self.mechanism else {}

        for buyer in self.at:
            cost = self.random.uniform(0, 100)
            if buyer.is_traitor or buyer in witnesses:
                continue
            self.visits += 1
            entry = ledger.get(buyer)
            belief = self.blank if entry is None else min(entry, self.cap)
            if sale := accord.bargain(buyer, self.seller, belief, cost):
                buyer.gain += price - sale.price
                self.sellers += sale.price - cost
                self.welfare += price - cost
        self.datacollector.collect(self)
