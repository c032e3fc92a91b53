"""A stored run is not rebuilt on another network, after a variable of the user's function has changed."""

import sys
from importlib import import_module

import pytest
from accord import InputError, sweep
from accord.models.networks.topologies.failing import Failing

SOURCE = """
import networkx as nx

rewired = 0.0
title = "ring"

def draw(seed):
    graph = nx.connected_watts_strogatz_graph(12, 4, rewired, seed=seed)
    graph.name = title
    return graph

import accord
wage = 1

class Village(accord.Society):
    def __init__(self, network=draw, **settings):
        super().__init__(network=network, **settings)

    def step(self):
        self.at[0].gain += wage
"""


@pytest.fixture
def rings(tmp_path, monkeypatch):
    (tmp_path / "rewired_rings.py").write_text(SOURCE)
    monkeypatch.syspath_prepend(tmp_path)
    yield import_module("rewired_rings")
    del sys.modules["rewired_rings"]


@pytest.mark.parametrize("form", ["plain", "wrapped", "dotted"])
def test_nodes_are_refused_while_the_function_draws_other_networks(rings, form):
    factors = {
        "plain": {"network": rings.draw},
        "wrapped": {"network": Failing(of=rings.draw)},
        "dotted": {"network": "failing", "network.of": rings.draw},
    }
    result = sweep("averaging", factors[form], max_steps=1, record=())
    rings.rewired = 0.9
    with pytest.raises(InputError, match="no longer draws the networks"):
        result.to_pandas("nodes")
    rings.rewired = 0.0
    assert result.to_pandas("nodes")["degree"].tolist() == [4] * 12


def test_a_variable_without_effect_on_the_network_may_change(rings):
    result = sweep("averaging", network=rings.draw, max_steps=1, record=())
    rings.title = "lattice"
    assert result.to_pandas("nodes")["degree"].tolist() == [4] * 12


def test_the_default_network_of_a_society_is_checked_too(rings):
    result = sweep(rings.Village, max_steps=1, record=())
    rings.rewired = 0.9
    with pytest.raises(InputError, match="no longer draws the networks"):
        result.to_pandas("nodes")
    rings.rewired = 0.0
    rings.wage = 2
    assert result.to_pandas("nodes")["degree"].tolist() == [4] * 12
