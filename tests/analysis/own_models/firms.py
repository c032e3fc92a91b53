"""A society whose deals, links and words are known in each step."""

import accord
import mesa


class Firm(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        self.word, self.stock, self.known = "apple" if self.node == 0 else "pear", self.node, set()


class Firms(accord.Society):
    """In step k, firm 0 takes firm k + 1 as its partner in place of firm k, and tries to buy from it."""

    def __init__(self, network="path(n=5)", **settings):
        super().__init__(Firm, network=network, **settings)
        reporters = {name: name for name in ("word", "stock", "known")}
        self.datacollector = mesa.DataCollector({"price": lambda model: 10.0 * model.steps}, reporters)

    def step(self):
        buyer, old, seller = self.at[0], self.at[self.steps], self.at[self.steps + 1]
        self.rewire(buyer, old, seller)
        cost = 10.0 * self.steps
        if sale := accord.bargain(buyer, seller, 25.0, cost):
            seller.gain += sale.price - cost
        buyer.stock += 10
        buyer.word = "apple" if self.steps == 1 else "pear"
        self.running = self.steps < 3
        self.datacollector.collect(self)
