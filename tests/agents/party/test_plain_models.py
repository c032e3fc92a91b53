"""Negotiators, traders and traitors in a plain Mesa model and in a society."""

from typing import Any

import mesa
import pytest
from accord import Buyer, InputError, Negotiator, Seller, Society, Traitor, bargain, clear, sweep
from accord.agents import SettingWarning
from accord.agents.conducts import conducts

KINDS = [Negotiator, Buyer, Seller, Traitor]


class Firm(Negotiator):
    def answer_offer(self, turn: Any) -> Any:
        return "accept" if turn.offer else {"price": 60}


class Thief(Traitor):
    def __init__(self, model: Any, least: float = 0.0) -> None:
        super().__init__(model)
        self.least = least

    def honours(self, deal: Any) -> bool:
        return bool(deal.loot < self.least)


class Boaster(Traitor):
    def quote(self, listener: Any) -> float | None:
        return self.opinion + 10 if listener.node else None


class Shopper(mesa.Agent):
    def __init__(self, model: Any) -> None:
        super().__init__(model)
        self.value = 80 - self.node
        self.opinion = -1

    def answer_offer(self, turn: Any) -> Any:
        return "accept" if turn.offer else {"price": 60}

    def step(self) -> None:
        for seller in self.neighbours:
            sale = bargain(self, seller, self.value, 30, prices=(0, 100), escrow=False)
            self.gain += self.value - sale.price * bool(sale)


class Street(Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(Shopper, **settings)

    def step(self) -> None:
        self.at[0].step()


def test_a_sale_can_be_printed() -> None:
    model = mesa.Model(rng=1)
    sale = bargain(Firm(model), Seller(model), 80, 30, prices=(0, 100))
    assert repr(sale).startswith("Sale(buyer=<Firm 1>, seller=<Seller 2>, price=")
    assert not bargain(Firm(model), Thief(model), 80, 30, prices=(0, 100))


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("name", ["opinion", "label", "neighbours", "data", "deals", "state", "quotes"])
def test_an_agent_keeps_its_own_attributes(kind: Any, name: str) -> None:
    one, other = kind.create_agents(mesa.Model(rng=1), 2)
    setattr(one, name, 3)
    setattr(other, name, 5)
    assert one.model.agents.get(name) == [3, 5]


def test_missing_attributes_come_with_advice() -> None:
    buyer = Buyer(mesa.Model(rng=1))
    for name, advice in {
        "opinion": "set self.opinion",
        "neighbours": "Society",
        "deals": "accord.deals",
    }.items():
        with pytest.raises(AttributeError, match=advice):
            getattr(buyer, name)


def test_a_plain_model_can_still_hold_the_opinions() -> None:
    model = mesa.Model(rng=1)
    model.opinions = [0.2, 0.7]
    one, other = Negotiator.create_agents(model, 2)
    other.opinion = one.opinion + 1
    assert model.opinions == [0.2, 1.2]


def test_clear_warns_that_it_ignores_name_price() -> None:
    class Shader(Buyer):
        def name_price(self, turn: Any) -> float:
            return float(turn.value / 2)

    model = mesa.Model(rng=1)
    with pytest.warns(SettingWarning, match="clear does not call Shader.name_price"):
        clear({Shader(model): 9}, {Seller(model): 2})


@pytest.mark.parametrize("kind", KINDS)
def test_each_class_can_fill_a_society(kind: Any) -> None:
    society = Society(kind, network="path(n=3)", traitors=1, placement="last", conduct="breach", rng=1)
    first, middle, last = society.at
    assert [(agent.node, agent.is_traitor) for agent in society.at] == [(0, False), (1, False), (2, True)]
    assert repr(middle.neighbours) == f"[<{kind.__name__} 0>, <{kind.__name__} 2>]"
    assert [bargain(middle, other, 80, 30).ending for other in (first, last)] == ["agreed", "breached"]


def test_a_class_of_traitors_extends_the_agents_of_a_society() -> None:
    factors = {"network": "path(n=2)", "traitors": 1, "placement": "first", "max_steps": 1}
    factors |= {"conduct": Thief, "conduct.least": [79.0, 81.0]}
    runs = sweep(Street, factors, workers=1, progress=False).runs
    assert runs["traitor_gain"].tolist() == [80, 20]  # it steals a good worth 80, or pays 60


def test_a_class_of_traitors_can_be_named_or_joined() -> None:
    both = conducts.choose(Thief).but(least=99) + conducts.choose("breach")
    society = Street(network="path(n=4)", conduct={1: Thief, 2: both}, rng=1)
    assert [type(agent).__name__ for agent in society.at] == ["Shopper", "Thief", "Thief", "Shopper"]
    endings = [bargain(society.at[0], other, 80, 30, prices=(0, 100)).ending for other in society.at[1:]]
    assert endings == ["breached", "breached", "agreed"]
    with pytest.raises(InputError, match="Thief is a class of agents and cannot spread"):
        society.imitate("conduct", by="gain", rule="best")


def test_hear_asks_a_class_of_traitors() -> None:
    society = Street(network="path(n=3)", conduct={1: Boaster, 2: Thief}, rng=1)
    first, boaster, thief = society.at
    assert [society.hear(listener, boaster, "value") for listener in (first, thief)] == [None, 89]
    assert (society.hear(boaster, thief, "value"), boaster.opinion) == (78, -1)


@pytest.mark.parametrize("kind", KINDS)
def test_an_observer_does_not_take_the_place_of_the_last_member(kind: Any) -> None:
    society = Society(network="path(n=4)", channel="partition(groups=[[0, 1], [2, 3]])", rng=1)
    observers = [kind(society), kind(society), mesa.Agent(society)]
    society.agents.set("price", 5)
    assert [(observer.node, observer.unique_id) for observer in observers[:2]] == [(4, 4), (5, 5)]
    assert [society.hear(observer, society.at[2], "price") for observer in observers] == [None] * 3


@pytest.mark.parametrize(
    "collect",
    [lambda model: [agent.opinion for agent in model.at], lambda model: model.agents.get("opinion")],
)
def test_a_property_that_collects_the_opinions_of_the_agents_needs_another_name(collect: Any) -> None:
    class Forum(Society):
        opinions = property(collect)

    with pytest.raises(InputError, match="give the property another name"):
        Forum(Negotiator, network="path(n=3)", rng=1).at[0].opinion = 10


def test_a_property_can_hold_the_opinions() -> None:
    stored = [0.2, 0.7]

    class Forum(mesa.Model):
        opinions = property(lambda _: {"opinion": stored}["opinion"])

    one, other = Negotiator.create_agents(Forum(rng=1), 2)
    other.opinion = one.opinion + 1
    assert stored == [0.2, 1.2]


@pytest.mark.parametrize("base", [mesa.Agent, Negotiator])
@pytest.mark.parametrize("opinion", [0.5, property(lambda _: 0.5)])
def test_the_opinion_of_an_honest_class_does_not_hide_the_truth_in_quote(base: Any, opinion: Any) -> None:
    kind = type("Citizen", (base,), {"opinion": opinion, "price": 30})
    society = Society(kind, network="path(n=2)", conduct={0: Boaster}, rng=1)
    boaster, listener = society.at
    assert society.hear(listener, boaster, "price") == 40
    assert society.spread(20, [boaster], "quorum(size=1)", prices=(0, 100))[listener] == 30
    assert boaster.opinion == 0.5


@pytest.mark.parametrize("opinion", [0.5, property(lambda _: 0.5)])
def test_a_traitor_keeps_its_class_in_quote(opinion: Any) -> None:
    class Plotter(Traitor):
        def quote(self, listener: Any) -> float:
            return self.opinion if type(listener) is type(self) else 9

    kind = type("Citizen", (mesa.Agent,), {"opinion": opinion})
    society = Society(kind, network="path(n=3)", conduct={0: Plotter, 1: Plotter}, rng=1)
    speaker, *listeners = society.at
    assert [society.hear(listener, speaker, "opinion") for listener in listeners] == [0.5, 9]
    assert not type(speaker).__subclasses__()


def test_a_traitor_keeps_the_property_opinion_of_its_honest_class() -> None:
    class Citizen(mesa.Agent):
        price = 30

        @property
        def opinion(self) -> float:
            return self.percent / 100

        @opinion.setter
        def opinion(self, value: float) -> None:
            self.percent = 100 * value

    class Doubler(Traitor):
        def quote(self, listener: Any) -> float:
            self.opinion *= 2
            return self.opinion

    society = Society(Citizen, network="path(n=2)", conduct={0: Doubler}, rng=1)
    doubler, listener = society.at
    doubler.opinion = 0.25
    assert society.hear(listener, doubler, "price") == 60
    assert (doubler.opinion, doubler.percent) == (0.25, 25)


def test_a_class_of_traitors_can_fix_its_opinion() -> None:
    class Zealot(Boaster):
        opinion = 89

    society = Society(network="path(n=2)", conduct={0: Zealot}, rng=1)
    society.agents.set("value", 30)
    assert society.hear(society.at[1], society.at[0], "value") == 99


def test_a_traitor_that_inherits_a_property_opinion_causes_a_warning() -> None:
    class Citizen(Negotiator):
        opinion = property(lambda _: 0.5)

    class Liar(Boaster, Citizen):
        pass

    with pytest.warns(UserWarning, match="derive Liar only from Traitor"):
        Society(Citizen, network="path(n=3)", conduct={2: Liar}, rng=1)
