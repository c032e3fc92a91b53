"""Your own code after accord has run, compared with the same code in a fresh process.

Python stops optimising a class that has been changed about a thousand times, and an audit hook slows down
every call of `id`. Both effects would last until the process ends.
"""

from collections.abc import Iterator
from copy import deepcopy
from functools import cache, partial
from random import Random
from typing import Any

import accord
import mesa

from ._turns import Work, compare_times

CALLS = 10_000


class Coin(mesa.Model):
    def __init__(self, rng: Any = None) -> None:
        super().__init__(rng=rng)
        self.datacollector = mesa.DataCollector({"draw": lambda model: model.random.random()})

    def step(self) -> None:
        self.datacollector.collect(self)


class Holder(mesa.Agent):
    def __init__(self, model: mesa.Model) -> None:
        super().__init__(model)
        self.opinion = self.random.random()

    def think(self) -> None:
        self.hope = self.opinion + 1


class Talk(accord.Society[Any]):
    def step(self) -> None:
        for listener, speaker in self.meetings(30):  # about ten lies
            listener.opinion = (listener.opinion + min(self.hear(listener, speaker, "opinion"), 1)) / 2


def _draw_numbers() -> None:
    generator = Random(1)  # noqa: S311
    for _ in range(CALLS):
        generator.choice((1, 2, 3))


@cache
def _find_agent_after(steps: int) -> Holder:
    talk = Talk(Holder, network="ring(n=400)", traitors=150, conduct="plausible", rng=1)
    for _ in range(steps):
        talk.step()
    return talk.at[0]


def _let_agent_think(steps: int) -> None:
    agent = _find_agent_after(steps)
    for _ in range(CALLS):
        agent.think()


def measure() -> Iterator[str]:
    accord.sweep("price-ledger", traitors=[0, 3], replicates=10, seed=1, workers=2, progress=False)
    copying = Work(partial(deepcopy, [{"prices": [number, 1.5]} for number in range(CALLS)]))
    yield compare_times("copy.deepcopy after a sweep", copying, copying)

    late = Work(partial(_let_agent_think, 800))
    early = Work(partial(_let_agent_think, 0))
    yield compare_times("a method of an agent after 800 steps of a Society with liars", late, early)

    accord.sweep(Coin, max_steps=1, replicates=600, seed=1, record=(), progress=False)
    drawing = Work(_draw_numbers)
    yield compare_times("random.Random after 600 runs of a Mesa model", drawing, drawing)
