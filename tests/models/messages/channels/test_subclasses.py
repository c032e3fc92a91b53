"""A run calls the methods that a user's subclass of a built-in channel overrides."""

import accord
import networkx as nx
import pytest
from accord.models import Generals, PriceLedger, Servers
from accord.models.messages.channels import channels

BORDERS = ["partition", "bridge", "majority-ring", "leader-partition"]
METHODS = ["route", "worst", "reliable", "stable_from", "check", "with_network", "among", "following"]
NETWORK = nx.complete_graph(5)
nx.set_edge_attributes(NETWORK, {link: 0.5 + sum(link) / 8 for link in NETWORK.edges}, "weight")


def derive(name, **methods):
    return type("Own", (channels[name],), {"__module__": __name__, **methods})()


def lose_all(name):
    return derive(name, route=lambda *_: (), reliable=lambda *_: False)


@pytest.mark.parametrize("name", channels)
def test_a_run_calls_each_overridden_method(name):
    called = set()

    def spy_on(method):
        def call(self, *values):
            called.add(method)
            return getattr(channels[name], method)(self, *values)

        return call

    settings = {"network": NETWORK, "commands": 2, "max_steps": 30, "rng": 3}
    own = Servers(channel=derive(name, **{method: spy_on(method) for method in METHODS}), **settings).run()
    assert called == set(METHODS)
    assert own.outcome() == pytest.approx(Servers(channel=name, **settings).run().outcome(), nan_ok=True)


@pytest.mark.parametrize("name", [name for name in channels if name != "leader-partition"])
def test_no_price_spreads_if_route_loses_everything(name):
    model = PriceLedger(network=NETWORK, witnesses=2, channel=lose_all(name), rng=1).run()
    assert model.outcome()["missing_share"] == 1


@pytest.mark.parametrize("name", ["constant", *BORDERS])
def test_a_sweep_calls_route(name):
    settings = {"network": NETWORK, "protocol": "bracha", "max_steps": 30}
    own, lossy = (
        accord.sweep(Generals, settings | {"channel": channel}, replicates=2, seed=1, workers=1).runs
        for channel in (lose_all(name), "loss(p=1)")
    )
    assert own["messages"].tolist() == lossy["messages"].tolist()


@pytest.mark.parametrize("name", BORDERS)
def test_crosses_decides_which_messages_a_border_stops(name):
    border = derive(name, crosses=lambda self, sender, recipient: 3 in (sender, recipient))
    own, built_in = (
        Servers(network=NETWORK, channel=channel, commands=2, max_steps=30, rng=3).run().outcome()
        for channel in (border, "partition(groups=[[3]])")
    )
    assert own == pytest.approx(built_in, nan_ok=True)


def test_a_channel_keeps_what_it_has_noted_of_the_network():
    class Sized(channels["leader-partition"]):
        _size: int = 0

        def with_network(self, network):
            channel = self.but()
            channel._size = network.n
            return channel

    assert Servers(network=NETWORK, channel=Sized(), rng=1).simulation.channel._size == 5


def test_a_society_loses_what_route_loses_and_refuses_its_delays():
    def hear(channel):
        town = accord.Society(network=NETWORK, channel=channel, rng=1)
        town.agents.set("opinion", 0.3)
        return town.hear(town.at[0], town.at[1], "opinion")

    assert hear(derive("bridge", route=lambda self, *values: values[-1])) == 0.3
    assert hear(lose_all("bridge")) is None
    with pytest.raises(accord.InputError, match="cannot delay"):
        hear(derive("loss", route=lambda self, *values: (values[-1][0] + 2,)))
