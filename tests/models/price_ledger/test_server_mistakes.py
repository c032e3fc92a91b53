"""Likely mistakes in a user's server, and the same server in `price-ledger` and in `spread`."""

import random

import accord
import numpy as np
import pytest
from accord.core.errors import InputError
from accord.models import Generals, PriceLedger

from .test_own_agents import PATH, Averager, Checker, QuickSceptic, Sceptic

ACTIVITIES = {
    "own random": lambda server: server.random.random(),
    "own rng": lambda server: server.rng.random(),
    "model's random": lambda server: server.model.random.random(),
    "model's rng": lambda server: server.model.rng.random(),
    "global random": lambda server: random.random(),  # noqa: S311
    "global numpy": lambda server: np.random.random(),  # noqa: NPY002
    "counter": lambda server: setattr(server, "waited", server.model.steps),
}


class Busy(QuickSceptic):
    activity = "counter"

    def step(self):
        super().step()
        if self.node == 3:
            ACTIVITIES[self.activity](self)


class Firsthand(accord.Server):
    settles = True

    def step(self):
        if self.is_witness:
            self.say(self.opinion)
        for mail in self.inbox:
            assert (mail.sender in self.neighbours) == (mail.sender != self.node)
            if mail.sender in self.witnesses:
                self.decide(mail.value)


class Late(Sceptic):
    def step(self):
        if not self.is_witness or self.model.steps > 5:
            super().step()


def build_town(network="path(n=5)", **settings):
    return accord.Society(network=network, rng=2, **settings)


def spread(town, mechanism, witnesses=1):
    return list(town.spread(30, town.at[:witnesses], mechanism, prices=(0, 100)).values())


@pytest.mark.parametrize("activity", ACTIVITIES)
def test_a_server_that_settles_is_believed_whatever_it_counts_or_draws(activity, monkeypatch):
    monkeypatch.setattr(Busy, "activity", activity)
    busy, idle = (PriceLedger(mechanism=kind, rng=1, **PATH).run() for kind in (Busy, QuickSceptic))
    assert busy.recorded().run == idle.recorded().run
    assert not busy.recorded().cautions
    assert spread(build_town(), Busy) == spread(build_town(), QuickSceptic)


def test_settles_is_advised_only_if_waiting_is_slow():
    assert not PriceLedger.Scenario(mechanism=Sceptic).list_notes_on_inputs()
    (note,) = PriceLedger.Scenario(mechanism=Sceptic, network="ring(n=1000)").list_notes_on_inputs()
    assert "settles = True" in note


def test_neighbours_and_witnesses_contain_both_agents_and_nodes():
    model = PriceLedger(mechanism=Firsthand, rng=1, **PATH).run()
    server = model.servers[1]

    assert model.outcome()["true_share"] == 0.25
    assert [node for node in np.arange(5) if node in server.neighbours] == [0, 2]
    assert [other.node for other in model.servers if other in server.neighbours] == [0, 2]
    assert [other.node for other in model.servers if other in server.witnesses] == [0]
    assert spread(build_town(), Firsthand) == [30, 30, None, None, None]


@pytest.mark.parametrize("conduct", ["misreport(factor=1.2)", "random", "crash(at=1)"])
@pytest.mark.parametrize(("own", "built_in"), [(Sceptic, "quorum"), (Checker, "merkle")])
def test_own_servers_spread_a_price_like_the_built_in_mechanisms(own, built_in, conduct):
    one, other = (build_town("torus(rows=4, columns=5)", traitors=4, conduct=conduct) for _ in range(2))
    for witnesses in (3, 8):
        assert spread(one, own, witnesses) == spread(other, built_in, witnesses)
    assert len(one.agents) == 20
    assert one.random.random() == other.random.random()


def test_own_averaging_spreads_a_straight_line():
    town = build_town(traitors=1, placement="last", conduct="stubborn(value=70)")
    assert spread(town, Averager) == pytest.approx([30, 40, 50, 60, 30], abs=0.01)


def test_liars_in_spread_do_not_wait_for_late_witnesses():
    town = build_town(traitors=1, placement="last", conduct="stubborn(value=70)")
    assert spread(town, {"*": Late, "quorum": 1}) == [30, 70, 70, 70, 30]


def test_each_call_of_spread_has_new_seeded_numbers():
    class Guesser(accord.Server):
        def step(self):
            if self.decision is None and not self.is_witness:
                self.decide(self.random.random())

    town = build_town()
    first = spread(town, Guesser)
    assert first == spread(build_town(), Guesser)
    assert first != spread(town, Guesser)


def test_a_server_in_spread_cannot_bypass_the_lies():
    class Spy(accord.Server):
        def step(self):
            self.decide(self.neighbours[0].opinion)

    with pytest.raises(InputError, match="bypass the lies"):
        spread(build_town(), Spy)


class Forwarder(accord.Server):
    """Passes the first price on to all neighbours but its sender."""

    settles = True

    def is_sender(self, neighbour, mail):
        return neighbour.node == mail.sender

    def step(self):
        if self.decision is not None:
            return
        if self.is_witness:
            self.decide(self.opinion)
            self.send(self.neighbours, self.opinion)
        elif self.inbox:
            mail = self.inbox[0]
            self.decide(mail.value)
            self.send([other for other in self.neighbours if not self.is_sender(other, mail)], mail.value)


COMPARISONS = {
    "equal": lambda self, neighbour, mail: neighbour == mail.sender,
    "unequal": lambda self, neighbour, mail: not mail.sender != neighbour,  # noqa: SIM202
    "in a list": lambda self, neighbour, mail: np.int64(mail.sender) in [neighbour],
    "in a set": lambda self, neighbour, mail: mail.sender in {neighbour},
    "as a key": lambda self, neighbour, mail: (
        {other: other for other in self.neighbours}[mail.sender] == neighbour
    ),
    "among senders": lambda self, neighbour, mail: neighbour in {mail.sender},
}


@pytest.mark.parametrize("compare", COMPARISONS.values(), ids=COMPARISONS)
def test_a_neighbour_equals_the_sender_of_its_messages(compare):
    comparing = type("Comparing", (Forwarder,), {"is_sender": compare})
    town = build_town()
    assert town.spread(30, town.at[:1], comparing, prices=(0, 100)).messages == 4  # one on each link

    settings = {"network": "ring(n=9)", "traitors": 2, "conduct": "forging", "rng": 4}
    expected = PriceLedger(mechanism=Forwarder, **settings).run().outcome()
    outcome = PriceLedger(mechanism=comparing, **settings).run().outcome()
    np.testing.assert_equal(outcome, expected)


def test_a_server_equals_no_other_agent_and_no_truth_value():
    first, second = PriceLedger(network="path(n=5)", mechanism=Forwarder, rng=1).parties_at([0, 1])
    assert [value for value in (first, second, 0, 1, False, None) if first == value] == [first, 0]
    assert first != PriceLedger(network="path(n=5)", mechanism=Forwarder, rng=1).party(0)


@pytest.mark.parametrize(("model", "part"), [(PriceLedger, "mechanism"), (Generals, "protocol")])
def test_honest_and_lying_neighbours_equal_their_nodes(model, part):
    found = []

    class Listing(accord.Server):
        def step(self):
            found.append(self.neighbours == [neighbour.node for neighbour in self.neighbours])
            self.say(self.opinion)
            self.decide(self.opinion)

    model(network="complete(n=5)", traitors=2, conduct="forging", rng=1, **{part: Listing}).run()
    assert set(found) == {True}
