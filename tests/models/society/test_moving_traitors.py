"""Assignments to `conduct`, which corrupt and cure the agents of a society."""

import copy
import dataclasses
import pickle

import accord
import mesa
import pytest
from accord import InputError, Society
from accord.agents.conducts import conducts

from ..mesa_model.test_talk import bargain, clear, hear, spread

pytestmark = pytest.mark.quick


class Crook(accord.Traitor):
    def __init__(self, model, markup=5):
        super().__init__(model)
        self.markup = markup
        self.starts = getattr(self, "starts", 0) + 1

    def quote(self, listener):
        return self.opinion + self.markup

    def honours(self, deal):
        return False


class Saver(mesa.Agent):
    def __init__(self, model):
        super().__init__(model)
        self.wealth = 0
        self.opinion = 0.0


class Dealer(accord.Negotiator):
    def __init__(self, model):
        super().__init__(model)
        self.wealth = 0
        self.opinion = 0.0


class Declaring(Saver):
    conduct = None


class Insider(Crook, Saver):
    pass


KINDS = [mesa.Agent, Saver, Dealer, Declaring]
HONEST_DEEDS = [3, 3, 60.8, [7]]


def build_town(kind=mesa.Agent, **settings):
    town = Society(kind, network="path(n=3)", rng=1, **settings)
    town.agents.set("news", 3)
    return town


def list_deeds(town):
    return [hear(town), spread(town), bargain(town), clear(town)]


@pytest.mark.slow
@pytest.mark.parametrize(
    "conduct",
    [
        "stubborn(value=8)",
        "silent",
        "misreport(factor=1.5) + breach",
        conducts.choose("bluff(share=0.3)"),
        {"name": "stubborn", "value": 9},
        {1: "stubborn(value=7)"},
        Crook,
        {"name": Crook, "markup": 2},
        conducts.choose(Crook) + conducts.choose("crash(at=0)"),
    ],
    ids=str,
)
@pytest.mark.parametrize("cure", [None, "honest"])
def test_an_assigned_conduct_acts_like_the_parameter_until_the_cure(conduct, cure):
    placement = {} if conduct == {1: "stubborn(value=7)"} else {"traitors": 1, "placement": "given([1])"}
    expected = list_deeds(build_town(conduct=conduct, **placement))
    assert expected != HONEST_DEEDS

    town = build_town()
    assert list_deeds(town) == HONEST_DEEDS
    for _ in range(2):
        town.at[1].conduct = conduct
        assert town.agents.get("is_traitor") == [False, True, False]
        assert list_deeds(town) == expected
        town.at[1].conduct = cure
        assert (town.at[1].conduct, town.at[1].is_traitor) == (None, False)
        assert list_deeds(town) == HONEST_DEEDS


@pytest.mark.parametrize(("kind", "traitor"), [*((kind, Crook) for kind in KINDS), (Saver, Insider)])
def test_an_agent_keeps_its_state_when_its_class_changes(kind, traitor):
    town = build_town(kind)
    agent = town.at[1]
    agent.wealth, agent.opinion = 17, 4.5

    agent.conduct = traitor
    agent.conduct = traitor  # the same class does not start again
    assert isinstance(agent, traitor)
    assert isinstance(agent, kind)
    assert (agent.wealth, agent.opinion, agent.starts, hear(town)) == (17, 4.5, 1, 8)

    agent.opinion = 6.5
    agent.conduct = None
    assert not isinstance(agent, accord.Traitor)
    assert (agent.wealth, agent.opinion, agent.unique_id, len(town.agents)) == (17, 6.5, 1, 3)
    assert [*town.agents_by_type[kind]] == town.at


@pytest.mark.parametrize("kind", KINDS)
def test_a_traitor_of_the_start_loses_its_methods(kind):
    town = build_town(kind, traitors=3, conduct=Crook)
    for traitors in [*town.agents_by_type.values()]:
        traitors.set("conduct", "stubborn(value=9)")
    assert hear(town) == 9
    assert not hasattr(town.at[1], "honours")
    assert [*town.agents_by_type] == [kind]


def test_each_class_stays_itself_among_several():
    town = build_town(lambda node, data: Saver if node else Dealer)
    town.agents.set("conduct", Crook)
    assert [isinstance(agent, Saver) for agent in town.at] == [False, True, True]
    with pytest.raises(InputError, match="derives from Saver"):
        town.at[0].conduct = Insider
    town.agents.set("conduct", None)
    assert [*map(type, town.at)] == [Dealer, Saver, Saver]


def test_a_traitor_can_leave_while_it_quotes():
    class Fleeing(accord.Traitor):
        def quote(self, listener):
            self.conduct = None
            return 7

    town = build_town(Saver)
    town.at[1].opinion = 2.5
    town.at[1].conduct = Fleeing
    assert (hear(town), hear(town), town.at[1].opinion) == (7, 3, 2.5)


def test_a_text_stays_a_text():
    town = build_town()
    town.at[0].conduct = "bluff"
    assert town.at[0].conduct == "bluff"


@pytest.mark.parametrize(
    ("conduct", "message"),
    [
        ("stuborn", "stubborn"),
        (3, "not a valid conduct"),
        ("bluff(share=7)", "share"),
        ("delaying", "makes no deals"),
        ({"eve": "bluff"}, "eve"),
        ("attribute", "attribute of the nodes"),
        (Saver, "Saver"),
    ],
    ids=str,
)
def test_an_invalid_conduct_changes_nothing(conduct, message):
    town = build_town(traitors=1, placement="given([1])", conduct=Crook)
    with pytest.raises(InputError, match=message) as error:
        town.at[1].conduct = conduct
    assert "\n" not in str(error.value)
    assert (hear(town), town.at[1].is_traitor) == (8, True)


def test_a_constructor_of_agents_can_corrupt_them():
    class Tempted(Saver):
        def __init__(self, model):
            super().__init__(model)
            self.conduct = Crook if self.node == 1 else None

    town = build_town(Tempted)
    assert (town.agents.get("is_traitor"), hear(town)) == ([False, True, False], 8)


def test_a_property_would_hide_the_assignments():
    class Computing(mesa.Agent):
        conduct = property(lambda self: None, lambda self, value: None)

    with pytest.raises(InputError, match=r"Computing\.conduct is a property"):
        build_town(Computing)


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda town: pickle.loads(pickle.dumps(town))])
def test_a_copy_moves_its_own_traitors(kind, duplicate):
    town = build_town(kind)
    town.at[1].conduct = Crook
    other = duplicate(town)
    assert hear(other) == 8
    other.at[1].conduct = None
    assert (hear(other), other.at[1].is_traitor) == (3, False)
    assert (hear(town), town.at[1].is_traitor) == (8, True)


def test_the_agents_of_other_models_have_an_ordinary_attribute():
    class Mixin:
        conduct = "inherited"

    class Mixed(mesa.Agent, Mixin):
        pass

    build_town()
    model = mesa.Model(rng=1)
    agent = mesa.Agent(model)
    assert not hasattr(agent, "conduct")
    agent.conduct = 7
    assert (agent.conduct, vars(agent)["conduct"], hasattr(agent, "is_traitor")) == (7, 7, False)
    del agent.conduct
    assert not hasattr(agent, "conduct")
    assert Mixed(model).conduct == "inherited"
    record = dataclasses.make_dataclass("Record", ["conduct"], bases=(mesa.Agent,))
    assert dataclasses.fields(record)[0].default is dataclasses.MISSING
