"""The naming game as a `Society`, against plain Mesa with plain lists and the same random numbers."""

from collections.abc import Iterator
from functools import partial
from typing import Any

import accord
import mesa

from ._turns import Work, compare_times

NETWORK, TRAITORS, STEPS = "ring(n=1000)", 70, 100


class Naming(accord.Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(mesa.Agent, conduct="stubborn(value=1)", placement="first", **settings)
        self.agents.set("words", (0,)).set("word", 0)
        self.datacollector = mesa.DataCollector({"old": _old})

    def step(self) -> None:
        for speaker, listener in self.meetings():
            speaker.word = self.random.choice(speaker.words)
            word = self.hear(listener, speaker, "word")
            listener.word, listener.words = (word, (word,)) if word in listener.words else (1 - word, (0, 1))
            if self.hear(speaker, listener, "word") == word:
                speaker.words = (word,)
        self.datacollector.collect(self)


class Plain(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, lists: list[list[int]], traitors: int, rng: int) -> None:
        super().__init__(rng=rng)
        self.at: list[Any] = [mesa.Agent(self) for _ in lists]
        for node, agent in enumerate(self.at):
            agent.neighbours = [self.at[other] for other in lists[node]]
            agent.is_traitor, agent.words = node < traitors, (0,)
        self.datacollector = mesa.DataCollector({"old": _old})

    def step(self) -> None:
        agents, draw = self.at, self.random.random
        for _ in agents:
            speaker = agents[int(draw() * len(agents))]
            listener = speaker.neighbours[int(draw() * len(speaker.neighbours))]
            word = self.random.choice(speaker.words)
            word = 1 if speaker.is_traitor else word
            knows = word in listener.words
            listener.words = (word,) if knows else (0, 1)
            if word == 1 if listener.is_traitor else knows:
                speaker.words = (word,)
        self.datacollector.collect(self)


def _old(model: Any) -> float:
    return sum(agent.words == (0,) and not agent.is_traitor for agent in model.at) / len(model.at)


def _run(kind: Any, **settings: Any) -> Any:
    model = kind(rng=1, **settings)
    for _ in range(STEPS):
        model.step()
    return model.datacollector.model_vars["old"]


def measure() -> Iterator[str]:
    links = accord.models.networks.network(NETWORK)
    lists = [links.neighbours(node).tolist() for node in range(links.n)]
    own = partial(_run, Naming, network=NETWORK, traitors=TRAITORS)
    plain = partial(_run, Plain, lists=lists, traitors=TRAITORS)
    assert own() == plain()
    yield compare_times(f"a run on {NETWORK}", Work(own), Work(plain))
