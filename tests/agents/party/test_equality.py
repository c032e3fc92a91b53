"""A party of a model equals its node, also in sets and dicts, and in copies of the model."""

import pickle
from copy import deepcopy

import accord
import mesa
import pytest
from accord.models import Averaging, Generals

COPIES = {"pickle": lambda value: pickle.loads(pickle.dumps(value)), "deepcopy": deepcopy}


class Counter(accord.Server):
    """Counts the messages of each neighbour in a dict, which therefore refers back to it."""

    fixed_steps = True

    def __init__(self, model):
        super().__init__(model)
        self.counts = dict.fromkeys([self, *self.neighbours], 0)

    def step(self):
        for mail in self.inbox:
            self.counts[mail.sender] += 1
        self.say(self.opinion)
        self.decide(1)


@pytest.mark.parametrize("copy", COPIES.values(), ids=COPIES)
def test_a_copy_finds_its_parties_by_their_nodes(copy):
    model = Generals(protocol=Counter, network="complete(n=4)", traitors=0, max_steps=5, rng=1)
    model.step()
    server = copy(model.party(2))
    assert all(party in server.model.agents and party in server.counts for party in server.model.agents)

    server.model.run()
    assert server.counts[3] == model.run().party(2).counts[3] > 0


def test_a_restart_keeps_the_hash():
    conduct = "crash(at=1, recover=1)"
    model = Generals(
        protocol=Counter, network="complete(n=4)", traitors=1, conduct=conduct, max_steps=5, rng=1
    )
    parties = set(model.agents)
    assert set(model.run().agents) == parties == {0, 1, 2, 3}


def test_honest_and_lying_neighbours_are_keys_of_what_was_heard():
    class Follower(accord.Negotiator):
        settles = True

        def step(self):
            self.opinion = max(self.heard.get(neighbour, 0) for neighbour in self.neighbours)

    model = Averaging(network="complete(n=4)", rule=Follower, traitors=1, conduct="stubborn(value=7)", rng=1)
    assert model.run().outcome()["final_mean"] == 7
    assert {0, 1, 2, 3} == set(model.agents)


def test_an_agent_that_can_change_its_node_equals_only_itself():
    model = mesa.Model(rng=1)
    server = accord.Server(model)
    server.node = 5
    assert server in model.agents
    assert server not in (0, 5)
