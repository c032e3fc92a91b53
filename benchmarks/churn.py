"""Averaging under churn as a `Society`, against plain Mesa with a graph of networkx and the same random numbers."""

from collections.abc import Iterator
from functools import partial
from typing import Any

import accord
import mesa
import networkx as nx

from ._turns import Work, compare_times

NODES, REPLACED, LINKS = 500, 25, 3


class Peers(accord.Society):
    def __init__(self, **settings: Any) -> None:
        super().__init__(network=nx.empty_graph(NODES), **settings, **{"network.connected": "any"})
        self.agents.set("price", 0.0)

    def step(self) -> None:
        for place, agent in enumerate(self.random.sample(list(self.at), REPLACED)):
            agent.remove()
            neighbours = self.random.sample(list(self.at), LINKS)
            self.add_agent(neighbours=neighbours, conduct=None if place else "stubborn(value=1)").price = 0.0
        for agent in self.at:
            for other in agent.neighbours:
                agent.price += (self.hear(agent, other, "price") - agent.price) / 8


class Plain(mesa.Model):  # type: ignore[misc]  # Mesa has no types
    def __init__(self, rng: int) -> None:
        super().__init__(rng=rng)
        self.graph: Any = nx.Graph()
        for _ in range(NODES):
            self.add_peer([], lies=False)

    def add_peer(self, neighbours: list[Any], *, lies: bool) -> None:
        agent = mesa.Agent(self)
        agent.price, agent.lies = 0.0, lies
        self.graph.add_node(agent)
        self.graph.add_edges_from((agent, other) for other in neighbours)

    def step(self) -> None:
        for place, agent in enumerate(self.random.sample(list(self.graph), REPLACED)):
            self.graph.remove_node(agent)
            agent.remove()
            self.add_peer(self.random.sample(list(self.graph), LINKS), lies=not place)
        for agent, neighbours in self.graph.adjacency():
            for other in neighbours:
                agent.price += ((1 if other.lies else other.price) - agent.price) / 8


def _run(kind: Any, steps: int) -> Any:
    model = kind(rng=1)
    model.run_for(steps)
    return model.agents.get("price")


def measure() -> Iterator[str]:
    assert _run(Peers, 100) == _run(Plain, 100)
    for steps in (100, 1_000):
        own, plain = (Work(partial(_run, kind, steps), units=steps) for kind in (Peers, Plain))
        yield compare_times(f"each of {steps:,} steps among {NODES} agents", own, plain)
