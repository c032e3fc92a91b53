"""The messages of a user's servers are built once, and a lie is forged again only if it has changed."""

import accord
import networkx as nx
from accord.models import PriceLedger


class Stamper(accord.Server):
    fixed_steps = True

    def step(self):
        self.say(self.opinion, data=self.model.clock)


def run_servers(mechanism, **settings):
    return PriceLedger(
        network=nx.complete_graph(4), mechanism=mechanism, max_steps=5, rng=1, **settings
    ).run()


def test_a_constant_lie_has_the_latest_data():
    model = run_servers(Stamper, traitors=1)
    honest = next(server for server in model.servers if not server.is_traitor)
    assert [(mail.sender, mail.data) for mail in honest.inbox] == [(0, 4), (1, 4), (2, 4), (3, 4)]


def test_say_uses_the_send_of_a_subclass():
    class Whisperer(Stamper):
        def send(self, to, value, topic="", data=None):
            super().send(to[:1], value, topic, data)

    assert [len(server.inbox) for server in run_servers(Whisperer).servers] == [4, 0, 0, 0]


def test_a_server_cannot_change_its_audience():
    class Vandal(Stamper):
        def step(self):
            self.model.audience(self.node).clear()
            super().step()

    assert [len(server.inbox) for server in run_servers(Vandal).servers] == [4, 4, 4, 4]
