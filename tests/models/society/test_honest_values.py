"""In a large society, lies follow the present honest values without reading all agents each time."""

import pickle

import mesa
import numpy as np
import pytest
from accord import Society
from accord.agents import Conduct, SettingWarning
from accord.models.society import honest_values

pytestmark = pytest.mark.quick


class Person(mesa.Agent):
    def adopt_opinion(self, opinion):
        self.opinion = opinion


class Computing(Person):
    opinion = property(lambda self: self.hidden)

    def adopt_opinion(self, opinion):
        self.hidden = opinion


class Bypassing(Person):
    def adopt_opinion(self, opinion):
        vars(self)["opinion"] = opinion


class Intercepting(Person):
    def __setattr__(self, name, value):
        super().__setattr__(name, round(value, 2) if name == "opinion" else value)


class Converting(Person):
    def adopt_opinion(self, opinion):
        self.opinion = opinion
        if self.random.random() < 0.02:
            self.random.choice(self.model.at).conduct = self.conduct


class Mean(Conduct):
    def quote(self, view):
        return view.honest_mean


class Gossip(Society):
    def __init__(self, kind=Person, conduct="plausible", network="ring(n=200)"):
        super().__init__(kind, network=network, traitors=70, conduct=conduct, rng=3)
        self.heard = []
        for agent in self.at:
            agent.adopt_opinion(self.random.random())

    def step(self):
        for listener, speaker in self.meetings():
            self.heard.append(self.hear(listener, speaker, "opinion"))
            listener.adopt_opinion(0.7 * self.heard[-1] + self.random.gauss(0, 0.4))
        self.end_step()

    def end_step(self):
        pass


def collect_statements(model):
    for step in range(4):
        model.step()
        model.at[step].adopt_opinion(np.float64(3 * step))
        model.heard += [model.hear(model.at[0], speaker, "opinion") for speaker in model.at[:20]]
    return model.heard


@pytest.mark.parametrize("kind", [Person, Computing, Bypassing, Intercepting, Converting])
@pytest.mark.parametrize("conduct", ["plausible(side=low)", "colluding", Mean()])
@pytest.mark.slow
def test_lies_are_the_same_as_if_each_read_all_agents(kind, conduct, monkeypatch):
    watched = collect_statements(Gossip(kind, conduct))
    monkeypatch.setattr(honest_values, "_MIN_AGENTS", 1000)
    assert watched == collect_statements(Gossip(kind, conduct))


def test_a_step_with_many_lies_reads_all_agents_six_times(monkeypatch):
    model = Gossip()
    model.step()
    reads, read_all = [], honest_values.HonestValues._read_all
    monkeypatch.setattr(
        honest_values.HonestValues, "_read_all", lambda self: reads.append(1) or read_all(self)
    )
    model.step()
    assert len(reads) == 6


def test_the_class_is_restored_after_an_error():
    model = Gossip()
    model.end_step = lambda: 1 / 0
    with pytest.raises(ZeroDivisionError):
        model.step()
    assert "__setattr__" not in vars(Person)


def test_a_change_that_was_missed_leads_to_a_warning():
    model = Gossip()
    model.step()
    honest = next(agent for agent in model.at if agent.conduct is None)
    liar = next(agent for agent in model.at if agent.conduct)
    model.end_step = lambda: (model.hear(honest, liar, "opinion"), vars(honest).update(opinion=99))
    with pytest.warns(SettingWarning, match="opinion changed without an assignment"):
        model.step()


def test_a_copy_continues_like_the_original():
    model = Gossip(network="scale-free(n=200, m=1)")
    model.step()
    copy = pickle.loads(pickle.dumps(model))
    assert collect_statements(copy) == collect_statements(model)
