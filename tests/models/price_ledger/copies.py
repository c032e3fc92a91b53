"""Variants of the copies of built-in mechanisms. These servers check no signatures, so they suit only crashes."""

import statistics

import accord
from accord.agents.mechanisms import mechanisms

from ...own_mechanisms import COPIES


def vary(kind, **attributes):
    return type(kind.__name__, (kind,), {"__module__": __name__, **attributes})


def copy_as_server(name, **attributes):
    """Return a server that does not declare that it settles, unless the attributes do."""
    server, _ = COPIES[name]
    return vary(server, **{"settles": accord.Server.settles} | attributes)


def copy_as_mechanism(name, **attributes):
    built_in = mechanisms[name]
    return vary(built_in, learn=lambda self, entry, inbox: built_in.learn(self, entry, inbox), **attributes)()


class Mean(accord.Server):
    converges = True

    def __init__(self, model):
        super().__init__(model)
        self.heard = {}
        self.age = 0

    def step(self):
        self.age += 1
        self.heard.update((mail.sender, mail.value) for mail in self.inbox if mail.sender != self.node)
        if self.age > 1 and not self.is_witness:
            opinions, total = self.heard.values(), 0.0
            for opinion in opinions:
                total += opinion
            self.opinion = (self.opinion + total) / (1 + len(opinions))
        if self.age == 1 or not self.is_witness:
            self.say(self.opinion, data=self.stamp())

    def stamp(self):
        return None


class Forwarder(accord.Server):
    def __init__(self, model):
        super().__init__(model)
        self.votes = {}

    def step(self):
        own = [(self.node, self.opinion)] if self.is_witness else []
        for witness, price in own + [(self.read_witness(mail), mail.value) for mail in self.inbox]:
            if witness not in self.votes:
                self.votes[witness] = price
                self.forward(witness, price)
        if not self.is_witness:
            self.record(list(self.votes.values()))

    def read_witness(self, mail):
        return mail.data

    def forward(self, witness, price):
        self.say(price, data=witness)

    def record(self, prices):
        if self.decision is None and len(prices) > len(self.witnesses) // 2:
            self.decide(prices[0])


class Median(Forwarder):
    converges = True

    def record(self, prices):
        self.opinion = statistics.median(prices) if len(prices) > 2 * len(self.witnesses) // 3 else None
