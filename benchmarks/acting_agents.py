"""Negotiators with their own `step`, compared with the same model in plain Mesa."""

from collections.abc import Iterator

import accord
import mesa
from accord.models import Averaging

from ._turns import Work, compare_times


class Haggler(accord.Negotiator):
    settles = False

    def step(self) -> None:
        quotes = sorted(self.heard.values())
        quotes = quotes[self.f : len(quotes) - self.f]
        self.opinion = (self.opinion + sum(quotes)) / (1 + len(quotes))


class PlainHaggler(mesa.Agent):
    """The same agent. It needs two stages, so that all agents move at the same time."""

    def __init__(self, model: mesa.Model, opinion: float, is_traitor: bool) -> None:
        super().__init__(model)
        self.opinion = self.quote = opinion
        self.is_traitor, self.f = is_traitor, 1
        self.neighbours: list[PlainHaggler] = []

    def step(self) -> None:
        quotes = sorted([other.quote for other in self.neighbours])
        quotes = quotes[self.f : len(quotes) - self.f]
        self.opinion = (self.opinion + sum(quotes)) / (1 + len(quotes))

    def advance(self) -> None:
        if not self.is_traitor:  # a stubborn traitor keeps its first quote
            self.quote = self.opinion


class Plain(mesa.Model):
    """The model of an `Averaging` before its first step. It records nothing, and judges nothing."""

    def __init__(self, states: list[tuple[float, bool]], neighbours: list[list[int]]) -> None:
        super().__init__(rng=1)
        self.people = [PlainHaggler(self, opinion, is_traitor) for opinion, is_traitor in states]
        for person, nodes in zip(self.people, neighbours, strict=True):
            person.neighbours = [self.people[node] for node in nodes]

    def step(self) -> None:
        self.agents.do("step")
        self.agents.do("advance")

    def run(self, steps: int) -> None:
        for _ in range(steps):
            self.step()


def _create_model() -> Averaging:
    network = "random-regular(n=1000, d=4, seed=1)"
    return Averaging(rule=Haggler, network=network, traitors=1, tolerance=1e-300, max_steps=200, rng=1)


def measure() -> Iterator[str]:
    model = _create_model()
    states = [(party.opinion, party.is_traitor) for party in model.agents]
    neighbours = [[other.node for other in party.neighbours] for party in model.agents]
    plain = Plain(states, neighbours)
    steps = model.run().clock
    plain.run(steps)
    assert all(plain.people[each.node].opinion == each.opinion for each in model.agents)

    ours = Work(Averaging.run, _create_model, units=steps)
    theirs = Work(lambda peer: peer.run(steps), lambda: Plain(states, neighbours), units=steps)
    yield compare_times("a step of 1,000 negotiators, with one stubborn traitor", ours, theirs)
