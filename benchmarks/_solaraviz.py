"""Averaging, written and shown as in Mesa's tutorials. Only `browser.py` serves this page.

The address names the number of nodes, as in ``/?200``. Without a number, the page has only one word. Mesa would
compute the positions of the nodes again at every step. This page computes them once, as accord does.
"""

from functools import cache

import mesa
import networkx as nx
import solara
from accord.analysis.browser.mesa_repairs import repair_solara_viz
from mesa.discrete_space import FixedAgent, Network
from mesa.visualization import SolaraViz, make_plot_component, make_space_component

repair_solara_viz()


@cache
def graph(n: int) -> nx.Graph:
    return nx.connected_watts_strogatz_graph(n, 6, 0.1, seed=1)


@cache
def positions(n: int) -> dict[int, object]:
    return nx.spring_layout(graph(n), seed=0)


class Averager(FixedAgent):
    def __init__(self, model: mesa.Model, cell: mesa.discrete_space.Cell) -> None:
        super().__init__(model)
        self.cell = cell
        self.opinion = self.next = model.random.random()

    def look(self) -> None:
        near = [self.opinion, *(each.opinion for each in self.cell.neighborhood.agents)]
        self.next = sum(near) / len(near)

    def move(self) -> None:
        self.opinion = self.next


class Crowd(mesa.Model):
    def __init__(self, n: int = 200) -> None:
        super().__init__(rng=1)
        self.grid = Network(graph(n), random=self.random)
        for cell in self.grid.all_cells:
            Averager(self, cell)
        self.datacollector = mesa.DataCollector({"range": Crowd.range})
        self.datacollector.collect(self)

    def range(self) -> float:
        opinions = self.agents.get("opinion")
        return max(opinions) - min(opinions)

    def step(self) -> None:
        self.agents.do("look")
        self.agents.do("move")
        self.datacollector.collect(self)


def portrayal(agent: Averager) -> dict[str, object]:
    return {"color": agent.opinion, "size": 30, "vmin": 0, "vmax": 1}


@solara.component
def Page() -> None:  # noqa: N802
    n = int(solara.use_router().search or 0)
    model = solara.use_memo(lambda: Crowd(n) if n else None, [n])
    if model is None:
        solara.Text("Empty", classes=["empty"])
        return
    space = make_space_component(portrayal, layout_alg=lambda *_, **__: positions(n))
    SolaraViz(
        model, components=[space, make_plot_component("range")], model_params={"n": n}, name="averaging"
    )
