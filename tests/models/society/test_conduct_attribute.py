"""Mesa agents outside a society, for which `conduct` must remain an ordinary attribute."""

import copy
import pickle

import mesa
import pytest
from accord import Society

pytestmark = pytest.mark.quick


class Lenient(mesa.Agent):
    def __getattr__(self, name):
        if name.startswith("__"):
            raise AttributeError(name)
        return f"no {name}"


class Manners:
    _manners = "polite"

    @property
    def conduct(self):
        return self._manners

    @conduct.setter
    def conduct(self, value):
        self._manners = value

    @conduct.deleter
    def conduct(self):
        del self._manners


class Guest(mesa.Agent, Manners):
    pass


class Loud(Guest):
    @property
    def conduct(self):
        return super().conduct.upper()


@pytest.fixture
def model():
    Society(mesa.Agent, network="complete(n=3)", rng=1)
    return mesa.Model(rng=1)


def test_an_agent_that_answers_every_name_is_no_member(model):
    agent = Lenient(model)
    assert agent.conduct == "no conduct"
    agent.conduct = "rude"
    assert agent.conduct == "rude"
    del agent.conduct
    assert agent.conduct == "no conduct"


def test_a_property_of_a_later_base_works(model):
    agent = Guest(model)
    agent.conduct = "rude"
    assert (agent.conduct, agent._manners) == ("rude", "rude")
    del agent.conduct
    assert agent.conduct == "polite"


def test_a_subclass_can_extend_an_inherited_conduct(model):
    assert Loud(model).conduct == "POLITE"


@pytest.mark.parametrize("duplicate", [copy.deepcopy, lambda model: pickle.loads(pickle.dumps(model))])
def test_mesa_copies_and_collects_the_attribute(model, duplicate):
    rude, _ = mesa.Agent(model), mesa.Agent(model)
    rude.conduct = "rude"
    other = duplicate(model)
    assert other.agents.get("conduct", handle_missing="default", default_value=7) == ["rude", 7]
    with pytest.raises(AttributeError, match="conduct"):
        other.agents.get("conduct")

    other.agents.set("conduct", "calm")
    collector = mesa.DataCollector(agent_reporters={"conduct": "conduct"})
    collector.collect(other)
    assert collector.get_agent_vars_dataframe()["conduct"].tolist() == ["calm", "calm"]
    assert rude.conduct == "rude"
