"""Runs with a user's mechanism wait for its votes, resend them, and do not count the final wait as cost."""

from collections import Counter

import accord
import numpy as np
import pytest
from accord.agents import Mechanism
from accord.models import PriceLedger

from ...own_mechanisms import COPIES
from .copies import Forwarder, Mean, Median, copy_as_mechanism, copy_as_server, vary

SETTINGS = [
    {"network": "ring(n=7)", "resends": 2},
    {
        "network": "torus(n=9)",
        "channel": "loss(p=0.4)",
        "resends": 3,
        "traitors": 1,
        "conduct": "crash(at=2)",
    },
    {"network": "complete(n=6)", "channel": "exponential(mean=2)", "head_start": False},
]
PATH = {"network": "path(n=5)", "witnesses": [0]}


def run(mechanism, **settings):
    patience = {} if isinstance(mechanism, str) else {"patience": 30}
    return PriceLedger(mechanism=mechanism, **{"pairs": 1, "rng": 3} | patience | settings).run()


def read_cost(model):
    return model.outcome()["messages"], model.outcome()["rounds"]


def assert_same_end(own, built_in, **settings):
    seen, expected = run(own, **settings), run(built_in, **settings)
    assert read_cost(seen) == read_cost(expected)
    np.testing.assert_allclose(seen.audit.recorded, expected.audit.recorded, rtol=1e-3)
    assert seen.verdict.validity == expected.verdict.validity
    return seen, expected


@pytest.mark.parametrize("settings", SETTINGS)
@pytest.mark.parametrize("name", COPIES)
def test_a_copy_that_settles_ends_like_the_built_in_mechanism(name, settings):
    for own in (copy_as_server(name, settles=True), copy_as_mechanism(name, settles=True)):
        seen, expected = assert_same_end(own, name, **settings)
        assert seen.verdict.violated == expected.verdict.violated
        np.testing.assert_array_equal(seen.audit.recorded, expected.audit.recorded)


@pytest.mark.parametrize("settings", SETTINGS[1:])
@pytest.mark.parametrize("name", COPIES)
def test_a_copy_that_waits_has_the_cost_of_the_built_in_mechanism(name, settings):
    waiting = (
        copy_as_server(name),
        copy_as_mechanism(name),
        copy_as_mechanism(name, settles=False, converges=True),
    )
    for own in (*waiting, copy_as_server(name, fixed_steps=True)):
        assert_same_end(own, name, max_steps=200, **settings)


@pytest.mark.parametrize("conduct", ["misreport", "colluding", "equivocating"])
@pytest.mark.parametrize("name", ["averaging", "signed-median"])
def test_lies_do_not_turn_votes_into_opinions_or_opinions_into_votes(name, conduct):
    own = copy_as_mechanism(name, converges=True, settles=True)
    assert_same_end(own, name, **SETTINGS[1] | {"conduct": conduct, "traitors": 2, "pairs": 2})


@pytest.mark.parametrize("settings", SETTINGS)
@pytest.mark.parametrize("stamp", [lambda server: server.age, lambda server: repr(server.opinion)])
def test_an_opinion_may_carry_a_round_number_or_a_checksum(stamp, settings):
    seen, expected = assert_same_end(vary(Mean, settles=True, stamp=stamp), "averaging", **settings)
    assert seen.clock == expected.clock


class MedianByTopics(Median):
    topics = tuple(map(str, range(9)))

    def read_witness(self, mail):
        return int(mail.topic)

    def forward(self, witness, price):
        self.say(price, str(witness))


class MedianWithHops(Median):
    def read_witness(self, mail):
        return mail.data[0]

    def forward(self, witness, price):
        self.say(price, data=[witness, self.model.steps])


@pytest.mark.parametrize("settings", SETTINGS)
@pytest.mark.parametrize("own", [MedianByTopics, MedianWithHops])
def test_a_vote_needs_no_data_and_may_change_its_data(own, settings):
    assert_same_end(vary(own, settles=True), "signed-median", **settings)


def test_patience_does_not_run_out_while_votes_are_under_way():
    model = run(Median, network="path(n=12)", witnesses=[0, 11], patience=2)
    assert model.outcome()["true_share"] == 1
    assert read_cost(model) == (2 * 22, 2 + 10)


def test_votes_count_after_all_servers_have_decided():
    # all servers have two votes in round 5, but that of server 0 reaches server 7 only in round 9
    assert read_cost(run(Forwarder, network="path(n=8)", witnesses=[0, 4, 5])) == (3 * 14, 5)


def test_a_server_may_forward_votes_and_state_its_opinion_in_the_same_form():
    class Commentator(Median):
        settles = True

        def step(self):
            self.inbox = [mail for mail in self.inbox if mail.data >= 0]
            super().step()
            if not self.is_witness:
                self.say(self.opinion or 0.5, data=-1)

    model = run(Commentator, network="path(n=4)", witnesses=[0], channel="loss(p=0.6)", resends=20)
    assert (model.outcome()["true_share"], str(model.verdict.termination)) == (1, "held")


def test_a_run_waits_for_votes_in_the_data_of_opinions():
    class Collector(accord.Server):
        converges = settles = True
        signers = frozenset()

        def step(self):
            self.signers = self.signers.union(
                [self.node] * self.is_witness, *(mail.data for mail in self.inbox)
            )
            if self.signers == self.witnesses and not self.is_witness:
                self.opinion = 7.0
            self.say(self.opinion, data=sorted(self.signers))

    assert run(Collector, network="path(n=9)", witnesses=[0, 8]).audit.recorded.ravel().tolist() == [7] * 7


def test_an_opinion_is_resent_until_the_next_one_replaces_it():
    heard = Counter()

    class Terse(Mechanism):
        converges = settles = True

        def learn(self, entry, inbox):
            heard.update(mail.value for mail in inbox if mail.sender == 1)
            entry.memory["age"] = age = entry.memory.get("age", 0) + 1
            if age in (1, 3):
                entry.price = age + 0.5
                entry.say(entry.price)

    model = run(Terse(), network="path(n=3)", witnesses=[0], resends=4)
    assert heard == {1.5: 2, 3.5: 5}
    assert model.outcome()["messages"] == 5 + (2 + 5) * 3


class Echo(accord.Server):
    """All messages have the true price and a new round number, for ever."""

    price = None

    def step(self):
        self.price = (
            self.opinion if self.is_witness else next((mail.value for mail in self.inbox), self.price)
        )
        if self.price is not None:
            self.say(self.price, data=self.model.steps)
            if self.converges:
                self.opinion = self.price
            elif self.decision is None:
                self.decide(self.price)


@pytest.mark.parametrize("converges", [False, True])
@pytest.mark.parametrize("settles", [None, True])
def test_endless_new_messages_neither_prolong_a_run_for_ever_nor_count(converges, settles):
    short, long = (
        run(vary(Echo, converges=converges, settles=settles), patience=wait, **PATH) for wait in (5, 50)
    )
    assert long.clock < 60
    assert long.outcome()["true_share"] == 1
    assert read_cost(short) == read_cost(long)


def test_a_stalled_server_that_repeats_itself_does_not_pay_for_the_wait():
    class Nagger(copy_as_server("quorum")):
        def step(self):
            super().step()
            if self.decision is not None:
                self.say(self.decision)

    model = run(Nagger, **PATH)
    assert (model.clock, model.outcome()["messages"]) == (3 + 30, 2 + 1)


def test_a_wait_counts_if_an_entry_changes_after_it():
    class Late(Mean):
        def step(self):
            if self.age == 25 and not self.is_witness:
                self.opinion *= 2
            super().step()

    settings = {"network": "path(n=2)", "witnesses": [0]}
    early, late = read_cost(run(Mean, **settings)), read_cost(run(Late, **settings))
    assert early[1] < 25 < 35 < late[1]
    assert late[0] == late[1]  # the announcement, and an opinion in each round but that of the head start


@pytest.mark.parametrize("changes", [{"traitors": 1, "conduct": "drift"}, {"channel": "loss(p=1)"}])
def test_the_cost_of_a_built_in_mechanism_does_not_depend_on_patience(changes):
    settings = {"network": "complete(n=8)", "witnesses": 4, **changes}
    short, long = (run("trimmed-averaging", patience=wait, **settings) for wait in (20, 60))
    assert long.clock > short.clock
    assert read_cost(short) == read_cost(long)


def test_a_false_price_that_a_converging_server_has_learnt_at_once_is_a_violation():
    settings = {"network": "complete(n=5)", "witnesses": [0, 1, 2], "placement": "given(nodes=[0, 1])"}
    model = run(copy_as_mechanism("signed-median", converges=True), traitors=2, **settings)
    assert model.verdict.validity == "violated"


def test_a_lie_with_a_round_number_does_not_hide_a_violation():
    own = vary(Mean, settles=True, stamp=lambda server: server.age)
    model = run(own, traitors=1, placement="last", max_steps=300, **PATH)
    assert model.verdict.validity == "violated"


@pytest.mark.parametrize("price", [30, 50])  # all agents guess 50
@pytest.mark.parametrize("name", ["averaging", "signed-median"])
def test_spread_has_the_cost_of_the_built_in_mechanism(name, price):
    society = accord.Society(network="ring(n=8)", rng=1)
    witnesses = [society.at[node] for node in (0, 1, 4)]
    expected = society.spread(price, witnesses, name, prices=(0, 100))
    for own in (copy_as_server(name), copy_as_server(name, settles=True), copy_as_mechanism(name)):
        seen = society.spread(price, witnesses, own, prices=(0, 100))
        assert (seen.messages, seen.rounds) == (expected.messages, expected.rounds)
        assert list(seen.values()) == pytest.approx(list(expected.values()), abs=0.01)
