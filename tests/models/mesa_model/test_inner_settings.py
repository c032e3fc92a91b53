"""Each level of a dotted factor has its own copy of an inner object to which the settings class writes."""

from dataclasses import dataclass, field
from queue import Queue
from threading import Lock
from types import SimpleNamespace
from typing import Any

import mesa
import networkx as nx
import numpy as np
import pandas as pd
import pytest
from accord import InputError, sweep
from accord.core.errors import SettingWarning
from accord.core.settings_objects import replace_entries
from pydantic import BaseModel, model_validator
from scipy import stats


class Shape:
    pass


RING = Shape()
STAR = Shape()  # only the model names this one


@dataclass
class Graph:
    nodes: int = 0
    shape: Any = RING
    extra: Any = None


@dataclass
class Config:
    people: int = 10
    graph: Any = field(default_factory=Graph)
    extra: Any = None

    def __post_init__(self):
        self.graph.nodes = self.people


class Validated(BaseModel):
    people: int = 10
    graph: Any

    @model_validator(mode="after")
    def resize_graph(self):
        self.graph.nodes = self.people
        return self


FALLBACK = Config()


class Town(mesa.Model):
    def __init__(self, config=None, rng=None):
        super().__init__(rng=rng)
        graph = (config or FALLBACK).graph
        self.size = graph.nodes if graph.shape in (RING, STAR) else -1
        self.draw = graph.extra.rvs() if graph.extra else 0
        self.datacollector = mesa.DataCollector({"size": "size", "draw": "draw"})
        self.datacollector.collect(self)


@pytest.mark.parametrize(
    "config",
    [Config(), FALLBACK, Validated(graph=Graph()), Config(graph=SimpleNamespace(shape=STAR, extra=None))],
)
def test_the_levels_arrive_and_the_given_object_stays_unchanged(config):
    runs = sweep(Town, {"config": config, "config.people": [50, 200]}, max_steps=1).runs
    assert runs["size"].tolist() == [50, 200]
    assert config.graph.nodes == 10


def test_a_copied_distribution_draws_the_numbers_of_its_run():
    config = Config(graph=Graph(extra=stats.norm()))
    whole = sweep(Town, config=config, max_steps=1, replicates=2).runs
    dotted = sweep(Town, {"config": config, "config.people": 50}, max_steps=1, replicates=2).runs
    assert dotted["draw"].equals(whole["draw"])
    assert dotted["draw"].is_unique


@pytest.mark.parametrize(
    "extra",
    [Lock(), Shape(), stats.norm(), np.ones(3), nx.path_graph(3), pd.DataFrame({"a": [1], "b": ["x"]})],
)
def test_other_entries_keep_their_identity(extra):
    assert replace_entries("config", Config(extra=extra), {"people": 50}).extra is extra


def test_inner_settings_can_have_a_lock():
    config = Config(graph=Graph(extra=Lock()))
    changed = replace_entries("params", {"town": config}, {"town.people": 50})["town"]
    assert (changed.graph.nodes, config.graph.nodes) == (50, 10)
    assert changed.graph.extra is config.graph.extra


def test_a_level_that_would_be_lost_in_an_object_without_a_copy_is_refused():
    config = Config(graph=SimpleNamespace(lock=Lock()))
    with pytest.raises(InputError, match=r"config\.graph, which accord cannot copy"):
        replace_entries("config", config, {"people": 50})
    assert config.graph.nodes == 10


@dataclass
class Acting:
    inner: Any
    act: Any
    people: int = 10
    graph: Any = field(default_factory=Graph)

    def __post_init__(self):
        self.act(self.inner, self.people)


def test_a_dataclass_without_methods_copies_nothing():
    class Costly:
        def __reduce__(self):
            pytest.fail("the entry was copied")

    assert replace_entries("graph", Graph(extra=Costly()), {"nodes": 5}).nodes == 5


def test_a_graph_that_is_only_read_stays_shared():
    config = Acting(nx.path_graph(3), lambda graph, people: people > 10 and graph.degree)
    assert replace_entries("config", config, {"people": 50}).inner is config.inner


def test_a_log_with_a_lock_stays_shared_with_a_warning():
    config = Acting(Queue(), Queue.put)
    with pytest.warns(SettingWarning, match="all levels share it"):
        assert replace_entries("config", config, {"people": 50}).inner is config.inner


def test_a_sentinel_to_which_the_class_does_not_write_keeps_its_identity():
    class Optional(Config):
        def __post_init__(self):
            if self.graph is not STAR:
                self.graph.nodes = self.people

    assert replace_entries("config", Optional(graph=STAR), {"people": 50}).graph is STAR


@pytest.mark.parametrize("levels", [[50], [50, 200]])
def test_a_class_with_a_log_runs_and_its_result_keeps_the_caution(levels):
    config = Acting([], lambda log, people: log.append(people))
    with pytest.warns(SettingWarning, match=r"changes config\.inner a second time"):
        result = sweep(Town, {"config": config, "config.people": levels}, max_steps=1)
    assert [caution.subject for caution in result.cautions] == ["config.inner"]
    assert config.inner == [10]


def test_a_graph_in_a_default_is_copied_with_its_views():
    roads = nx.Graph()

    @dataclass
    class Region:
        people: int = 3
        graph: Graph = field(default_factory=lambda: Graph(extra=roads))

        def __post_init__(self):
            nx.add_star(self.graph.extra, range(self.people))

    region = Region()
    assert roads.degree[0] == 2
    graph = replace_entries("region", region, {"people": 8}).graph
    assert (graph.extra.degree[0], roads.degree[0]) == (7, 2)
    assert graph.shape is RING


def test_a_write_can_depend_on_the_identity_of_an_entry():
    def resize_ring(graph, people):
        if graph.shape is RING:
            graph.nodes = people

    config = Acting(Graph(), resize_ring)
    assert replace_entries("config", config, {"people": 50}).inner.nodes == 50
    assert config.inner.nodes == 10


def test_an_inner_object_that_changes_whenever_it_is_rebuilt_has_a_caution():
    class Bank:
        rate = 5

    @dataclass
    class Loan:
        bank: Bank
        years: int = 1

        def __post_init__(self):
            self.bank.rate /= 100

    loan = Loan(Bank())
    with pytest.warns(SettingWarning, match=r"changes loan\.bank a second time"):
        replace_entries("loan", loan, {"years": 2})
    assert loan.bank.rate == 0.05
