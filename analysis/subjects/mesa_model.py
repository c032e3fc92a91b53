"""The space of a Mesa model: its grid, network or plane, the places of the agents, and what distinguishes them."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

__all__ = ["agents_in", "place_of", "scaled", "space_of", "traits"]


def space_of(model: Any) -> Any:
    """Return the space of a Mesa model: its attribute `grid` or `space`. Return None if it has none."""
    found = [getattr(model, name, None) for name in ("grid", "space")]
    return next((each for each in found if each is not None), None)


def agents_in(model: Any) -> list[tuple[Any, Any]]:
    """Return the agents that are in the space of a Mesa model, each with its place."""
    return [(agent, at) for agent in model.agents if (at := place_of(agent)) is not None]


def place_of(agent: Any) -> Any:
    """Return the node or the coordinates of an agent. Return None if the agent is not in the space."""
    cell = getattr(agent, "cell", None)
    if cell is not None:
        return cell.coordinate
    place = getattr(agent, "pos", None)
    return getattr(agent, "position", None) if place is None else place


def scaled(where: Any, places: NDArray[np.float64]) -> NDArray[np.float64]:
    """Return the places of agents in a square with the side 1, (n, 2). `where` is the grid or the plane."""
    if hasattr(where, "width") and not hasattr(where, "x_max"):
        low, high = np.zeros(2), np.array([where.width, where.height]) - 1.0
    elif hasattr(where, "x_max"):
        low, high = np.array([where.x_min, where.y_min]), np.array([where.x_max, where.y_max])
    else:
        low, high = places.min(axis=0, initial=0), places.max(axis=0, initial=1)
    inside: NDArray[np.float64] = (places - low) / max((high - low).max(), 1e-9)
    return inside


def traits(model: Any, agents: Sequence[Any]) -> list[Any]:
    """Return what distinguishes the agents: the first agent reporter, or else the state, the type or the class."""
    reporters = getattr(getattr(model, "datacollector", None), "agent_reporters", {})
    if reporters:
        return [next(iter(reporters.values()))(agent) for agent in agents]
    name = next((name for name in ("state", "type") if all(hasattr(each, name) for each in agents)), "")
    return [getattr(each, name) if name else type(each).__name__ for each in agents]
