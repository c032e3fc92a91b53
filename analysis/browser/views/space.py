"""Space: the agents of a Mesa model in its grid, its network or its plane."""

from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ....models.networks.network import Network
from ...styles.node_link import layout
from ...styles.style import GROUND
from ...subjects.mesa_model import agents_in, find_ground, scaled, space_of, trait_name, traits
from ...subjects.model_types import has_mesa_model
from ..diagram import SIDE, links, plane, size
from ..playback import Playback
from ..scale import build_colour_scale
from . import Chart, view
lazy from ....models.agreement import AgreementModel

__all__ = ["space"]

_MOST = 5_000  # largest number of agents; more would overlap, and need megabytes in each step
_VALUE = 2  # the column of the data that determines the colour


def _is_drawable(model: AgreementModel) -> bool:
    if not has_mesa_model(model):
        return False
    return space_of(model.mesa_model) is not None and len(model.mesa_model.agents) <= _MOST


def _explain_colours(shown: AgreementModel) -> str:
    assert has_mesa_model(shown)
    model = shown.mesa_model
    name = trait_name(model, [agent for agent, _ in agents_in(model)])
    return f"Colours show “{name}”." if name else "Colours show the classes of the agents."


@view("Space", fits=_is_drawable, place=1, height=480, colours=_explain_colours)
def space(playback: Playback) -> Chart:
    """Each agent is drawn at its place."""
    shown = playback.model
    assert has_mesa_model(shown)
    model = shown.mesa_model
    agents, where_they_are = agents_in(model), space_of(model)
    graph = getattr(where_they_are, "G", None)
    edges = []
    if graph is not None:
        nodes = _laid_out(graph, tuple(graph))
        order = {node: place for place, node in enumerate(graph)}
        where = nodes[[order[at] for _, at in agents]].astype(float)
        edges = [links(Network.from_networkx(graph), nodes)]
    else:
        places = np.array([at for _, at in agents], dtype=float).reshape(-1, 2)
        where = np.round(SIDE * scaled(where_they_are, places), 1)

    ground = find_ground(model)
    values, scale = build_colour_scale(
        traits(model, [agent for agent, _ in agents]),
        dimension=_VALUE,
        palette=playback.trail.palette,
        ground=min((kind.__name__ for kind in ground), default=None),
    )
    below: list[Any] = []
    above: list[Any] = []
    for (agent, _), at, value in zip(agents, where.tolist(), values, strict=True):
        item: dict[str, Any] = {
            "name": f"{type(agent).__name__} {agent.unique_id}: {value}",
            "value": [*at, value],
        }
        if value is None:
            item |= {"visualMap": False, "itemStyle": {"color": GROUND}}
        layer = below if type(agent) in ground else above
        layer.append(item)

    width = size(max(len(below), len(above), 1))
    layers: list[dict[str, Any]] = [{"type": "scatter", "symbolSize": width, "data": above}]
    if below:
        layers[0] |= {"symbolSize": 1.5 * width, "z": 3, "itemStyle": {"opacity": 1, "borderColor": "#fff"}}
        layers.insert(0, {"type": "scatter", "symbol": "rect", "symbolSize": 2 * width, "data": below})
    tooltip = {"confine": True, "formatter": "{b}"}
    return {**plane(right=110), "tooltip": tooltip, "visualMap": scale, "series": [*edges, *layers]}


@lru_cache(maxsize=4)
def _laid_out(graph: Any, _nodes: tuple[Any, ...]) -> NDArray[np.int64]:
    """Return the positions of the nodes. They stay the same if a model changes only the links of its graph."""
    return np.rint(SIDE * layout(Network.from_networkx(graph))).astype(np.int64)
