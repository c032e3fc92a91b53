"""The levels that the parameters of a Mesa model accept."""

from typing import Any

import mesa
import networkx as nx
import pytest
from accord import InputError, sweep
from accord.models.networks import network as build


class Town(mesa.Model):
    def __init__(self, network="ring(n=6)", mood: str = "calm", rng=None):
        super().__init__(rng=rng)
        links = build(network, rng=self.rng)
        self.datacollector = mesa.DataCollector({"links": lambda _: links.m, "given": lambda _: str(network)})
        self.datacollector.collect(self)


def runs(factors: dict[str, Any]) -> Any:
    return sweep(Town, {**factors, "max_steps": 1}, workers=1, progress=False).runs


def test_a_text_as_default_accepts_graphs() -> None:
    assert runs({"network": [nx.cycle_graph(5), nx.path_graph(7), "star(n=4)"]})["links"].tolist() == [
        5,
        6,
        3,
    ]


def test_dotted_factors_change_the_text() -> None:
    assert runs({"network.n": [5, 7]})["given"].tolist() == ["ring(n=5)", "ring(n=7)"]
    assert runs({"network": ["path", "complete"], "network.n": [5, 7]})["links"].tolist() == [4, 6, 10, 21]


def test_an_annotation_still_counts() -> None:
    with pytest.raises(InputError, match="mood"):
        runs({"mood": nx.path_graph(3)})


def test_a_class_as_default_causes_no_warning(recwarn: pytest.WarningsRecorder) -> None:
    class Village(Town):
        def __init__(self, kind: Any = mesa.Agent, rng: Any = None) -> None:
            super().__init__(rng=rng)

    manifest = sweep(Village, {"max_steps": 1}, progress=False).manifest
    assert "properties" in manifest["plan"]["scenario"]
    assert not recwarn.list
