"""Agents without a node lie like all others."""

import pickle

import accord
import mesa
import pytest
from accord import InputError, Says, Society
from accord.agents.conducts import conducts

pytestmark = pytest.mark.quick


class Guest(mesa.Agent):
    def __init__(self, model, price=30.0):
        super().__init__(model)
        self.price = price


class Crook(accord.Traitor):
    def __init__(self, model, extra=5):
        super().__init__(model)
        self.extra = extra

    def quote(self, listener):
        return self.opinion + self.extra

    def honours(self, deal):
        return False


def build_town(says=None, **settings):
    town = Society(network="complete(n=3)", rng=1, **settings)
    town.says = says
    for agent, price in zip(town.at, [10.0, 20.0, 50.0], strict=True):
        agent.price = price
    return town


@pytest.mark.parametrize("says", [None, Says(price=(0, 100))])
@pytest.mark.parametrize(
    ("conduct", "said"),
    [
        ("stubborn(value=80)", 80),
        (conducts.choose("stubborn(value=70)"), 70),
        ("misreport(factor=2)", 60),
        ("silent", None),
        ("bluff", 30),
        (Crook, 35),
        ({"name": Crook, "extra": 7}, 37),
    ],
)
def test_a_guest_lies_until_it_is_cured(conduct, said, says):
    town = build_town(says)
    guest = Guest(town)
    assert (guest.conduct, guest.is_traitor, town.hear(town.at[0], guest, "price")) == (None, False, 30)

    guest.conduct = conduct
    assert [town.hear(listener, guest, "price") for listener in town.at] == [said] * 3
    assert [*town.agents.select(agent_type=accord.Traitor)] == [guest]
    assert guest in town.agents_by_type[Guest]
    copied = pickle.loads(pickle.dumps(town))
    assert copied.hear(copied.at[0], [*copied.agents][-1], "price") == said

    guest.conduct = "honest"
    assert (type(guest), guest.is_traitor, town.hear(town.at[0], guest, "price")) == (Guest, False, 30)


def test_a_guest_with_a_class_of_traitors_deals_and_leaves():
    town = build_town()
    guest = Guest(town)
    guest.conduct = Crook
    assert accord.bargain(town.at[0], guest, 80, 20).broken_by == (guest,)
    guest.remove()
    assert guest not in town.agents
    assert guest not in town.agents_by_type[Guest]


def test_the_class_of_a_guest_can_give_its_conduct():
    class Liar(Guest):
        conduct = "stubborn(value=80)"

    class Moody(Guest):
        conduct = property(lambda guest: "misreport(factor=3)")

    town = build_town()
    crook = Crook(town, extra=1)
    crook.price = 30.0
    liar = Liar(town)
    assert [town.hear(town.at[0], guest, "price") for guest in (liar, Moody(town), crook)] == [80, 90, 31]
    assert liar.is_traitor
    assert crook.is_traitor


@pytest.mark.parametrize("says", [None, Says(price=(0, 100))])
def test_a_guest_does_not_share_the_statement_of_a_node(says):
    town = build_town(says)
    guest = Guest(town)
    guest.node = 2
    guest.conduct = town.at[2].conduct = "stubborn"
    assert [town.hear(town.at[0], speaker, "price") for speaker in [town.at[2], guest] * 2] == [50, 30] * 2


@pytest.mark.parametrize("says", [None, Says(ask=(0, 100))])
def test_lies_about_an_attribute_of_guests_follow_the_honest_guests(says):
    def hear_colluder(society, holders):
        for agent, ask in zip(holders, [4.0, 9.0, 6.0], strict=True):
            agent.ask = ask
        holders[2].conduct = "colluding"
        return society.hear(holders[0], holders[2], "ask")

    town, other = build_town(says), build_town(says)
    assert hear_colluder(town, [Guest(town) for _ in range(3)]) == hear_colluder(other, other.at) != 6


def test_the_range_of_guests_does_not_become_that_of_the_nodes():
    town, other = build_town(), build_town()
    oracle = Guest(town)
    oracle.ask, oracle.conduct = 1000.0, "stubborn"
    assert town.hear(town.at[0], oracle, "ask") == 1000

    for society in (town, other):
        for agent in society.at:
            agent.ask = agent.price
        society.at[2].conduct = "extreme"
    assert town.hear(town.at[0], town.at[2], "ask") == other.hear(other.at[0], other.at[2], "ask")


def test_a_guest_cannot_take_a_conduct_by_node():
    guest = Guest(build_town())
    with pytest.raises(InputError, match="this agent has none"):
        guest.conduct = {"0": "silent"}
    assert (guest.conduct, guest.is_traitor) == (None, False)


class Inn(Society):
    def __init__(self, **settings):
        super().__init__(**settings)
        self.agents.set("price", 10.0)
        self.guests = Guest(self, 40.0), Guest(self, 100.0)
        self.datacollector = mesa.DataCollector(agent_reporters={"ask": "price"})

    def step(self):
        self.guests[1].conduct = "stubborn(value=80)" if self.steps == 1 else None
        self.hear(self.at[0], self.guests[1], "price")
        self.datacollector.collect(self)


def test_results_do_not_count_a_lying_guest_as_honest():
    result = accord.sweep(Inn, network="path(n=2)", max_steps=2, record=["parties"])
    assert result.runs["honest_ask"].tolist() == [20]
    assert result.parties["traitor"].tolist() == [False] * 3 + [True] + [False] * 4
