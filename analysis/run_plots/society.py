"""The panel of a society that has neither a space nor reporters to draw: its network, classes and traitors."""

from dataclasses import replace
from logging import getLogger

import numpy as np
from matplotlib.axes import Axes

from ...models.mesa_bridge.versions import count_steps_begun
from ...models.networks.network import Network
from ...models.society.society import Society
from ..styles.lettering import keep_in_legend
from ..styles.node_link import draw_links, name_nodes, node_size
from ..styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION, marker_of
from .panels import MAX_NODES

__all__ = ["draw_society"]

_COLOURS = (BLUE, GREEN, ORANGE, PURPLE, GREY)  # vermilion marks the traitors
_RING = 2.6  # area of a traitor's ring, as a multiple of its node


def draw_society(ax: Axes, society: Society) -> None:
    """Draw the present links, a shape and a colour for each class, and a ring around each initial traitor."""
    if len(society.at) > MAX_NODES:
        _explain_missing_network(ax, len(society.at))
        return

    network = _build_present_network(society)
    where = draw_links(network, ax)
    size = node_size(network)

    nodes_by_class: dict[type, list[int]] = {}
    for node, kind in enumerate(society._kinds_of_accord):
        nodes_by_class.setdefault(kind, []).append(node)
    for place, (kind, nodes) in enumerate(nodes_by_class.items()):
        x, y = where[nodes].T
        colour = _COLOURS[place % len(_COLOURS)]
        ax.scatter(x, y, s=size, color=colour, marker=marker_of(place), label=kind.__name__, zorder=2)

    traitors = [agent.node for agent in society.at if agent.is_traitor]
    if traitors:
        x, y = where[traitors].T
        ax.scatter(x, y, s=_RING * size, color="none", edgecolors=VERMILION, label="Traitor", zorder=3)

    name_nodes(network, where, ax, above=8)
    ax.set_title(f"Network at step {count_steps_begun(society)}")
    keep_in_legend(ax)
    ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=4)


def _build_present_network(society: Society) -> Network:
    """Return the network without loops and double links. Its nodes have the same places as at the start."""
    initial = society.initial_network
    links = {(one.node, other.node) for one, other in Society.links(society)}  # the user may reuse this name
    sources, targets = np.array(sorted(links), dtype=np.int32).reshape(-1, 2).T
    present = Network.from_edges(initial.n, sources, targets)
    return replace(present, labels=initial.labels, positions=initial.positions, initial=initial)


def _explain_missing_network(ax: Axes, nodes: int) -> None:
    text = f"This society has {nodes:,} nodes, but a picture shows at most {MAX_NODES}."
    getLogger(__name__).warning(
        "for curves of a large society, collect model reporters in self.datacollector"
    )
    ax.text(0.5, 0.5, text, ha="center", va="center", transform=ax.transAxes)
    ax.set_axis_off()
