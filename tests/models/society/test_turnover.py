"""Agents join and leave a `Society`."""

import pickle
import random
from collections import Counter
from copy import deepcopy

import accord
import mesa
import networkx as nx
import numpy as np
import pytest
from accord import InputError, Society


def list_nodes(agents):
    return [agent.node for agent in agents]


def list_links(society):
    return [(one.node, other.node) for one, other in society.links()]


class Trader(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        self.price = 10.0
        self.seen_at_birth = (self.node, self.is_traitor, list_nodes(self.neighbours), self.data)


class Notary(mesa.Agent):
    pass


class Liar(accord.Traitor):
    def __init__(self, model, extra=7):
        super().__init__(model)
        self.extra = extra

    def quote(self, listener):
        return self.opinion + self.extra


def test_a_newcomer_has_its_attributes_before_its_constructor():
    town = Society(Trader, network="path(n=3)", rng=1)
    new = town.add_agent(neighbours=[town.at[2], town.at[0]], conduct="silent", data={"region": "north"})
    assert new.seen_at_birth == (3, True, [2, 0], {"region": "north"})
    assert (new.unique_id, new.label, new.gain, new.conduct) == (3, "3", 0, "silent")
    assert town.at[3] is town.party(3) is new
    assert list_links(town) == [(0, 1), (0, 3), (1, 2), (2, 3)]


def test_a_departure_takes_all_links_and_no_number_returns():
    town = Society(network="path(n=4)", rng=1)
    last = town.party(3)
    town.rewire(last, None, last)
    town.rewire(last, None, town.party(2))
    last.remove()
    last.remove()
    assert (list_links(town), last.neighbours) == ([(0, 1), (1, 2)], [])
    assert town.add_agent().node == 4
    assert list_nodes(town.at) == town.agents.get("node") == [0, 1, 2, 4]
    assert len(town.at) == 4
    with pytest.raises(InputError, match="node 3 has left"):
        town.party(3)


def test_at_refuses_an_index_under_each_of_its_names():
    town = Society(network="path(n=4)", rng=1)
    people = town.at
    town.party(3).remove()
    for read in (lambda: people[0], lambda: town.at[:2], lambda: random.Random(1).choice(town.at)):
        with pytest.raises(InputError, match=r"model\.party\(node\).*model\.agents"):
            read()
    assert list_nodes(people) == [0, 1, 2]


def test_an_observer_leaves_a_gap_in_the_nodes():
    town = Society(network="path(n=2)", rng=1)
    observer = mesa.Agent(town)
    assert (observer.unique_id, town.add_agent().node) == (2, 3)
    with pytest.raises(InputError, match="gaps"):
        town.at[2]


def test_a_loop_over_at_skips_those_that_join_or_leave_meanwhile():
    town = Society(network="path(n=5)", rng=1)
    met = []
    for agent in town.at:
        met.append(agent.node)
        town.add_agent()
        if agent.node == 1:
            agent.remove()
            town.party(3).remove()
    assert met == [0, 1, 2, 4]


def test_meetings_follow_within_one_loop():
    town = Society(network="complete(n=4)", rng=1)
    met = []
    for count, pair in enumerate(town.meetings(400)):
        met += list_nodes(pair) if count else []
        if not count:
            town.party(1).remove()
            town.add_agent(neighbours=town.at)
    assert set(met) == {0, 2, 3, 4}

    town.remove_all_agents()
    assert list(town.meetings(3)) == []


@pytest.mark.parametrize("conduct", [None, "stubborn(value=4)", Liar])
def test_an_agent_that_has_left_says_nothing_and_makes_no_deal(conduct):
    town = Society(Trader, network="path(n=2)", rng=1)
    listener = town.party(0)
    speaker = town.add_agent(conduct=conduct)
    said = [town.hear(listener, speaker, "price") for _ in range(2)]
    assert said == [{None: 10, Liar: 17}.get(conduct, 4)] * 2

    speaker.remove()
    assert town.hear(listener, speaker, "price") is None
    assert speaker.is_traitor == (conduct is not None) == bool(speaker.conduct)
    assert list_nodes(town.agents_by_type[Trader]) == [0, 1]
    with pytest.raises(InputError, match="no removed one"):
        accord.bargain(listener, speaker, value=8, cost=3)


def test_a_newcomer_deals_with_its_conduct():
    town = Society(network="path(n=2)", rng=1)
    buyer = town.add_agent(conduct="bluff(share=0.4)")
    assert accord.bargain(buyer, town.party(0), value=80, cost=30).price == 49


@pytest.mark.parametrize("says", [None, accord.Says(price=(0, 1000))])
@pytest.mark.parametrize("n", [4, 300])
def test_lies_follow_the_present_honest_values(says, n):
    class Town(Society):
        def step(self):
            liar, listener = self.party(0), mesa.Agent(self)
            listener.price = 0.0  # the lie is the honest extreme on this side
            self.said = [self.hear(listener, liar, "price") for _ in range(40)][-1:]
            self.party(n - 1).remove()
            self.said += [self.hear(listener, liar, "price") for _ in range(40)][-1:]
            self.add_agent().price = 501.5 - n
            self.said += [self.hear(listener, liar, "price") for _ in range(40)][-1:]

    town = Town(network=f"ring(n={n})", traitors=1, placement="first", conduct="colluding", rng=1)
    if says:
        town.says = says
    for agent in town.at:
        agent.price = 500.0 - agent.node
    town.step()
    assert town.said == [501 - n, 502 - n, 501.5 - n]


@pytest.mark.parametrize("says", [None, accord.Says(price=(0, 1000))])
@pytest.mark.parametrize("attributes", [{}, {"price": None}])
def test_a_newcomer_without_a_value_hears_the_lie_and_does_not_change_it(says, attributes):
    town = Society(network="complete(n=5)", traitors=1, placement="first", conduct="colluding", rng=1)
    if says:
        town.says = says
    for agent in town.at:
        agent.price = 1.0 + agent.node
    liar, listener = town.at[:2]
    assert town.hear(listener, liar, "price") == 2

    new = town.add_agent(neighbours=town.at)
    vars(new).update(attributes)
    assert [town.hear(new, liar, "price"), town.hear(listener, liar, "price")] == [2, 2]
    new.price = 1.5
    assert town.hear(listener, liar, "price") == 1.5


def test_a_new_traitor_lies_from_its_first_value():
    town = Society(Trader, network="path(n=2)", rng=1)
    listener = town.party(0)
    town.hear(listener, town.party(1), "price")
    liar = town.add_agent(conduct="stubborn")
    said = []
    for liar.price in (None, 4.0, 7.0):
        said.append(town.hear(listener, liar, "price"))
    assert said == [None, 4, 4]


@pytest.mark.parametrize(("name", "value"), [("conduct", None), ("is_traitor", False)])
def test_the_constructor_of_a_newcomer_cannot_cure_it(name, value):
    class Careless(mesa.Agent):
        def __init__(self, model):
            super().__init__(model)
            setattr(self, name, value)

    town = Society(Careless, rng=1)
    assert not town.add_agent().is_traitor
    with pytest.raises(InputError, match="must not change"):
        town.add_agent(conduct="silent")


class Counting(accord.Conduct):
    """Tells 10 more in each call."""

    _calls: int = 0

    def quote(self, view):
        self._calls += 1
        return np.full_like(view.own, 10.0 * self._calls)


def test_a_conduct_keeps_its_state_in_spread_after_a_departure():
    town = Society(network="path(n=4)", traitors=1, placement="last", conduct=Counting(), rng=1)
    witness, listener, liar = town.at[1:]

    def read_lie():
        ledger = town.spread(5, [witness], "quorum(size=1)", prices=(0, 100))
        return next(said.value for said in ledger.statements[listener] if said.sender is liar)

    assert [read_lie(), read_lie()] == [10, 20]
    town.party(0).remove()
    assert [read_lie(), town.hear(listener, liar, "gain")] == [30, 40]


def test_a_newcomer_keeps_its_state_in_spread_if_one_with_an_equal_conduct_leaves():
    town = Society(network="path(n=2)", rng=1)
    witness, listener = town.at
    first, second = (town.add_agent(neighbours=[listener], conduct=Counting()) for _ in range(2))
    town.spread(5, [witness], "quorum(size=1)", prices=(0, 100))
    first.remove()
    ledger = town.spread(5, [witness], "quorum(size=1)", prices=(0, 100))
    assert {said.value for said in ledger.statements[listener] if said.sender is second} == {20}


def test_imitate_copies_a_newcomer_and_not_a_departed_agent():
    town = Society(Trader, network="star(n=3)", rng=1)
    hub, rich = town.party(0), town.party(2)
    rich.price, rich.gain = 99.0, 9.0
    rich.remove()
    new = town.add_agent(neighbours=[hub])
    new.price, new.gain = 30.0, 5.0
    town.imitate("price", by="gain", rule="best")
    assert town.agents.get("price") == [30, 10, 30]


def test_spread_follows_the_present_agents():
    town = Society(network="path(n=5)", rng=1)
    town.party(0).remove()
    town.party(3).remove()
    liar = town.add_agent(neighbours=[town.party(4)], conduct="stubborn(value=80)")
    witness = town.party(2)
    ledger = town.spread(20, [witness], "quorum(size=1)", prices=(0, 100), observations={witness: 25})
    assert {agent.node: entry for agent, entry in ledger.items()} == {1: 25, 2: 25, 4: 80, 5: 20}
    assert [said.sender for said in ledger.statements[town.party(4)]] == [liar]


@pytest.mark.parametrize("mechanism", ["quorum(size=1)", "merkle"])
def test_a_partition_keeps_separating_the_same_agents(mechanism):
    town = Society(network="complete(n=4)", channel="partition(groups=[[2]], until=5)", rng=1)
    town.party(0).remove()
    town.add_agent(neighbours=town.at)
    ledger = town.spread(20, [town.party(1)], mechanism, prices=(0, 100))
    assert {agent.node: entry for agent, entry in ledger.items()} == {1: 20, 2: None, 3: 20, 4: 20}
    assert [town.hear(town.party(4), agent, "gain") for agent in town.at] == [0, None, 0, 0]


def test_a_server_cannot_mistake_its_number_for_a_node():
    class Echo(accord.Server):
        def step(self):
            self.decide(self.model.society.party(self.node).price)

    town = Society(Trader, network="path(n=3)", rng=1)
    assert set(town.spread(10, [town.party(1)], Echo, prices=(0, 100)).values()) == {10}
    town.party(0).remove()
    with pytest.raises(InputError, match="numbered from 0"):
        town.spread(10, [town.party(1)], Echo, prices=(0, 100))
    assert town.party(2).node == 2


def test_a_link_of_a_newcomer_has_no_known_delay():
    graph = nx.Graph([(0, 1, {"weight": 2}), (1, 2, {"weight": 5})])
    town = Society(network=graph, channel="link-delay", rng=1)
    town.add_agent(neighbours=[town.party(1)])
    with pytest.raises(InputError, match="delay is unknown"):
        town.spread(20, [town.party(1)], "merkle", prices=(0, 100))


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        ({"kind": 3}, "not a class"),
        ({"kind": Trader, "neighbours": 2}, "not a list"),
        ({"kind": Trader, "neighbours": [1]}, "not an agent with a node"),
        ({"kind": Trader, "conduct": "stuborn"}, "stubborn"),
        ({"kind": Trader, "data": 3}, "not a dict"),
        ({}, r"add_agent\(Notary"),
    ],
)
def test_invalid_arguments_change_nothing(arguments, words):
    town = Society(lambda node, _: Trader if node else Notary, network="path(n=3)", rng=1)
    with pytest.raises(InputError, match=words):
        town.add_agent(**arguments)
    assert town.add_agent(Notary).node == 3
    assert len(town.at) == len(town.agents) == 4


@pytest.mark.parametrize("copy", [deepcopy, lambda town: pickle.loads(pickle.dumps(town))])
def test_a_copy_goes_on_by_itself(copy):
    town = Society(Trader, network="path(n=3)", rng=1)
    previous = town.party(2)
    for _ in range(1500):  # a recursion along these references would overflow the stack
        new = town.add_agent(neighbours=[town.party(0)])
        new.sponsor = previous
        previous.remove()
        previous = new

    other = copy(copy(town))
    assert other.hear(other.party(0), other.party(1502).sponsor, "price") is None
    other.party(1).remove()
    assert list_nodes(other.at) == [0, 1502]
    assert list_nodes(town.at) == [0, 1, 1502]


def test_the_grid_follows():
    town = Society(network="path(n=3)", rng=1)
    graph = town.grid.G
    town.party(1).remove()
    new = town.add_agent(neighbours=[town.party(0)])
    town.rewire(new, None, town.party(2))
    assert sorted(map(sorted, graph.edges)) == [[0, 3], [2, 3]]
    for society in (town, deepcopy(town)):
        assert sorted(society.grid.G) == sorted(list_nodes(society.grid.agents)) == [0, 2, 3]


def test_preferential_attachment_gives_the_known_degrees():
    """Krapivsky, Redner and Leyvraz (2000): with one link for each newcomer, P(k) = 4 / (k (k + 1) (k + 2))."""
    town = Society(network="path(n=2)", rng=1)
    link_ends = list(town.at)
    for _ in range(20_000):
        target = town.random.choice(link_ends)
        link_ends += [target, town.add_agent(neighbours=[target])]
    counts = Counter(len(agent.neighbours) for agent in town.at)
    shares = [counts[k] / len(town.at) for k in (1, 2, 3, 4)]
    assert shares == pytest.approx([4 / (k * (k + 1) * (k + 2)) for k in (1, 2, 3, 4)], abs=0.008)


def test_random_churn_keeps_the_mean_degree_of_a_newcomer():
    """Each round adds c links and removes the mean degree k, so k tends to c. Moore, Ghoshal and Newman (2006)."""
    town = Society(network="ring(n=300)", rng=1)
    for _ in range(3_000):
        town.random.choice(list(town.at)).remove()
        town.add_agent(neighbours=town.random.sample(list(town.at), 6))
    assert np.mean([len(agent.neighbours) for agent in town.at]) == pytest.approx(6, abs=0.4)
