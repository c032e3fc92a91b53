"""The space in which Mesa draws a society or a built-in model."""

import pickle
from copy import deepcopy
from typing import Any

import mesa
import numpy as np
import pytest
from accord import Society
from accord.models import Averaging
from accord.models.mesa_bridge.default_grid import find_own_space

pytestmark = pytest.mark.quick


def test_the_graph_of_a_renderer_follows_rewire() -> None:
    society = Society(network="path(n=3)", rng=1)
    graph = society.grid.G
    first, second, third = society.at
    society.rewire(first, None, second)
    society.rewire(first, second, third)
    assert sorted(graph.edges) == [(0, 1), (0, 2), (1, 2)]
    society.rewire(first, second, first)
    assert sorted(graph.edges) == [(0, 2), (1, 2)]


@pytest.mark.parametrize("name", ["grid", "space"])
def test_the_space_of_the_user_stays(name: str) -> None:
    assigned = Society(rng=1)
    setattr(assigned, name, "own")
    mixed = type("Mixed", (Society, type("Mixin", (), {name: "own"})), {})(rng=1)
    for society in (assigned, mixed):
        assert getattr(society, "grid", getattr(society, "space", None)) == find_own_space(society) == "own"


def test_the_cell_of_the_user_stays() -> None:
    society = Society(network="path(n=3)", rng=1)
    society.at[1].cell = "north"
    assert [agent.cell.coordinate for agent in society.grid.agents] == [0, 1, 2]
    assert all(isinstance(agent, mesa.Agent) for agent in society.grid.agents)
    assert society.at[1].cell == "north"


def test_the_space_is_built_on_request_without_random_numbers() -> None:
    society = Society(rng=1)
    assert find_own_space(society) is None
    assert not hasattr(society.at[0], "cell")

    def read_generators() -> bytes:
        return pickle.dumps((society.random, society.rng, np.random.get_state()))

    before = read_generators()
    assert len(society.grid.agents) == 10
    assert read_generators() == before


@pytest.mark.parametrize("kind", [Society, Averaging])
def test_a_copy_builds_its_own_space(kind: Any) -> None:
    model = kind(network="ring(n=400)", rng=1)
    grid = model.grid
    for copied in (deepcopy(model), pickle.loads(pickle.dumps(model))):
        assert copied.grid is not grid
        assert list(copied.grid.agents) == list(copied.agents)
