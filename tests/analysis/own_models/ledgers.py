"""A mechanism and a society of a user, which both spread a price."""

import accord
import mesa


class Careful(accord.Server):
    """Record the price for which a share of the neighbours vote."""

    def __init__(self, model, share=0.4):
        super().__init__(model)
        self.share = share
        self.votes = {}

    def step(self):
        if self.decision is not None:
            return
        self.votes.update({mail.sender: mail.value for mail in self.inbox})
        prices = list(self.votes.values())
        price = self.opinion if self.is_witness else max(prices, key=prices.count, default=None)
        if self.is_witness or prices.count(price) >= self.share * len(self.neighbours):
            self.decide(price)
            self.say(price)


class Town(accord.Society):
    def __init__(self, price=30, **settings):
        super().__init__(mesa.Agent, **settings)
        self.price = price

    def step(self):
        self.spread(self.price, self.at[:1], mechanism="quorum(size=1)", prices=(0, 100), head_start=False)
