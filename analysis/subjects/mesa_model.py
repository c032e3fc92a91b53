"""The space of a Mesa model: its grid, network or plane, the places of the agents, and what distinguishes them."""

from collections.abc import Sequence
from typing import Any, TypeGuard

import numpy as np
from mesa.discrete_space import FixedAgent
from numpy.typing import NDArray
lazy import mesa

from ...models.mesa_bridge.default_grid import find_own_space
from ...models.mesa_model.collector import find_agent_collector
from ...models.society.society import Society
lazy from ...models.society.run import SocietyRun

__all__ = ["agents_in", "find_ground", "is_society", "place_of", "scaled", "space_of", "trait_name", "traits"]


def is_society(run: object) -> TypeGuard[SocietyRun]:
    """Return whether the model of a run is a `Society`."""
    return isinstance(getattr(run, "mesa_model", None), Society)


def space_of(model: mesa.Model) -> Any:
    """Return the space of a Mesa model: its attribute `grid` or `space`. Return None if it has none."""
    return find_own_space(model)


def agents_in(model: mesa.Model) -> list[tuple[mesa.Agent, Any]]:
    """Return the agents that are in the space of a Mesa model, each with its place."""
    placed = ((agent, place_of(agent)) for agent in model.agents)
    return [(agent, place) for agent, place in placed if place is not None]


def find_ground(model: mesa.Model) -> set[type]:
    """Return the classes of agents that others stand on, such as grass: they are fixed, or have one in each cell."""
    cell_count = _count_cells(space_of(model))
    ground_classes = set()
    other_classes = set()
    for agent_class, agents in model.agents_by_type.items():
        places = [place for place in map(place_of, agents) if place is not None]
        if len(agents) and not places:  # this class lives outside the space
            continue
        # places are compared as texts, because arrays of coordinates cannot be in a set
        distinct_places = {str(place) for place in places}
        has_one_in_each_cell = cell_count > 0 and len(places) == len(distinct_places) == cell_count
        if has_one_in_each_cell or issubclass(agent_class, FixedAgent):
            ground_classes.add(agent_class)
        else:
            other_classes.add(agent_class)
    # A class counts as ground only if there are other agents that stand on it.
    return ground_classes if other_classes else set()


def _count_cells(space: Any) -> Any:
    """Return the number of nodes of a network, or else the width times the height; 0 if the space has neither."""
    if hasattr(space, "G"):  # a network has its graph in `G`
        return len(space.G)
    return getattr(space, "width", 0) * getattr(space, "height", 0)


def place_of(agent: mesa.Agent) -> Any:
    """Return the node or the coordinates of an agent. Return None if the agent is not in the space."""
    cell = getattr(agent, "cell", None)
    if cell is not None:
        return getattr(cell, "coordinate", cell)
    place = getattr(agent, "pos", None)
    return getattr(agent, "position", None) if place is None else place


def scaled(where: Any, places: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the places of agents in a square with the side 1, (n, 2). `where` is the grid or the plane."""
    if hasattr(where, "x_max"):  # a continuous space
        low, high = np.array([where.x_min, where.y_min]), np.array([where.x_max, where.y_max])
    elif hasattr(where, "width"):  # a grid, whose cells count from 0
        low, high = np.zeros(2), np.array([where.width, where.height]) - 1.0
    else:  # the limits are unknown, so take a box that contains the places and the unit square
        low, high = places.min(axis=0, initial=0), places.max(axis=0, initial=1)
    longest_side = max((high - low).max(), 1e-9)  # never 0
    scaled_places: NDArray[np.float64] = (places - low) / longest_side
    return scaled_places


def trait_name(model: mesa.Model, agents: Sequence[mesa.Agent]) -> str:
    """Return what distinguishes the agents: the first agent reporter, or else `state`, `type` or a society's `gain`.

    The result is empty if the agents have none of these.
    """
    reporters = _get_agent_reporters(model)
    if reporters:
        return str(next(iter(reporters)))

    names = ("state", "type", "gain") if isinstance(model, Society) else ("state", "type")
    for name in names:
        if all(hasattr(agent, name) for agent in agents):
            return name
    return ""


def traits(model: mesa.Model, agents: Sequence[mesa.Agent]) -> list[Any]:
    """Return the value of `trait_name` for each agent, or else the name of its class."""
    reporters = _get_agent_reporters(model)
    if reporters:
        first_reporter = next(iter(reporters.values()))
        return [first_reporter(agent) for agent in agents]
    name = trait_name(model, agents)
    return [getattr(agent, name) if name else type(agent).__name__ for agent in agents]


def _get_agent_reporters(model: mesa.Model) -> Any:
    return getattr(find_agent_collector(model), "agent_reporters", {})
