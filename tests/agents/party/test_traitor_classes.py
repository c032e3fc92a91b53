"""A traitor keeps all of its honest class, and Mesa's selection by type finds it."""

import pickle
from abc import ABC, abstractmethod

import accord
import mesa
import pytest
from accord import models

pytestmark = pytest.mark.quick


class Person(mesa.Agent):
    turns = 0
    tolerance = 0.3
    topics = ("wheat",)
    price = 5

    def step(self):
        self.turns += 1

    def decide(self):
        return "sow"


class Farmer(Person):
    pass


class Habits:
    tolerance = 0.3
    topics = ("wheat",)

    def decide(self):
        return "sow"


class Miller(mesa.Agent, Habits):
    turns = 0
    price = 5

    def step(self):
        self.turns += 1


class Abstract(Person, ABC):
    @abstractmethod
    def work(self): ...


class Baker(Abstract):
    def work(self):
        pass


class Registry(type):
    pass


class Clerk(Person, metaclass=Registry):
    pass


class Liar(accord.Traitor):
    def quote(self, listener):
        return 2 * self.opinion


class Busybody(Liar):
    tolerance = 0.9

    def step(self):
        super().step()
        self.turns += 10


class TraitorFirst(Liar, Farmer):
    pass


class TraitorLast(Farmer, Liar):
    pass


class LyingBaker(Liar, Baker):
    pass


def build_town(kind, conduct):
    return accord.Society(kind, network="ring(n=4)", traitors=1, placement="first", conduct=conduct, rng=1)


@pytest.mark.parametrize("joins_later", [False, True])
@pytest.mark.parametrize(
    ("kind", "conduct"),
    [
        (Farmer, Liar),
        (Miller, Liar),
        (Baker, Liar),
        (Clerk, Liar),
        (Farmer, TraitorFirst),
        (Farmer, TraitorLast),
        (Baker, LyingBaker),
    ],
)
def test_a_traitor_keeps_what_its_honest_class_inherits(kind, conduct, joins_later):
    town = build_town(kind, "honest" if joins_later else conduct)
    town.at[0].conduct = conduct
    town = pickle.loads(pickle.dumps(town))
    town.agents.shuffle_do("step")

    for agent in town.at:
        assert (agent.turns, agent.tolerance, agent.topics, agent.decide()) == (1, 0.3, ("wheat",), "sow")
    assert town.hear(town.at[1], town.at[0], "price") == 10


@pytest.mark.parametrize("kind", [Farmer, Miller])
def test_a_traitor_overrides_its_honest_class_and_reaches_it_by_super(kind):
    town = build_town(kind, Busybody)
    town.agents.do("step")
    assert [(agent.turns, agent.tolerance) for agent in town.at[:2]] == [(11, 0.9), (1, 0.3)]


@pytest.mark.parametrize(("kind", "owner"), [(Farmer, Person), (Miller, Habits)])
def test_a_traitor_sees_later_changes_of_a_class_attribute(kind, owner, monkeypatch):
    town = build_town(kind, Liar)
    monkeypatch.setattr(owner, "tolerance", 0.7)
    assert town.at[0].tolerance == 0.7


class Follower(accord.Negotiator):
    settles = True

    def step(self):
        self.opinion = max([self.opinion, *self.heard.values()])


class Decider(accord.Server):
    fixed_steps = False

    def step(self):
        if self.decision is None:
            self.decide(self.opinion)


class Shader(accord.agents.Dealer):
    def name_price(self, turn):
        return turn.value


class Thief(accord.Traitor):
    def honours(self, deal):
        return False


@pytest.mark.parametrize(
    ("model_class", "settings"),
    [
        (models.Averaging, {}),
        (models.Averaging, {"rule": Follower}),
        (models.Generals, {}),
        (models.Generals, {"protocol": Decider}),
        (models.PriceLedger, {}),
        (models.PriceLedger, {"mechanism": Decider, "conduct": "crash"}),
        (models.Market, {}),
        (models.Market, {"trader": Shader}),
        (models.Market, {"conduct": Thief}),
        (models.Negotiation, {}),
        (models.Negotiation, {"conduct": Thief}),
        (models.Servers, {}),
    ],
)
def test_selection_by_type_finds_the_traitors(model_class, settings):
    model = model_class(traitors=1, max_steps=20, rng=1, **settings)
    assert model.agents.select(agent_type=accord.Traitor).get("node") == list(model.traitors)
    assert len(model.traitors) == 1


def test_a_traitor_with_a_built_in_conduct_has_no_other_class_of_traitors():
    market = models.Market(traitors=3, rng=1)
    assert not market.agents.select(agent_type=Thief)
    assert len(market.agents_by_type[accord.Buyer]) + len(market.agents_by_type[accord.Seller]) == len(
        market.agents
    )

    town = build_town(Farmer, "misreport")
    assert list(town.agents.select(agent_type=accord.Traitor)) == [town.at[0]]
    town.at[0].conduct = None
    assert not town.agents.select(agent_type=accord.Traitor)
