"""The panel of a society that has neither a space nor reporters to draw: its network, classes and traitors."""

from dataclasses import replace
from logging import getLogger

from matplotlib.axes import Axes

from ...models.mesa_bridge.versions import count_steps_begun
from ...models.networks.network import Network
from ...models.society.present_network import build_network_of_places
from ...models.society.society import Society
from ..styles.lettering import keep_in_legend
from ..styles.node_link import draw_links, name_nodes, node_size
from ..styles.style import BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION, marker_of
from .panels import MAX_NODES

__all__ = ["draw_society"]

_COLOURS = (BLUE, GREEN, ORANGE, PURPLE, GREY)  # vermilion marks the traitors
_RING = 2.6  # area of a traitor's ring, as a multiple of its node


def draw_society(ax: Axes, society: Society) -> None:
    """Draw the present links, a shape and a colour for each class, and a ring around each traitor."""
    roster = society._roster_of_accord
    if not 0 < len(society.at) <= MAX_NODES:
        _explain_missing_network(ax, len(society.at))
        return

    network = _build_present_network(society)
    where = draw_links(network, ax)
    size = node_size(network)

    nodes_by_class: dict[type, list[int]] = {}
    for node, agent in enumerate(roster.present):
        nodes_by_class.setdefault(roster.kinds[agent.node], []).append(node)
    for place, (kind, nodes) in enumerate(nodes_by_class.items()):
        x, y = where[nodes].T
        colour = _COLOURS[place % len(_COLOURS)]
        ax.scatter(x, y, s=size, color=colour, marker=marker_of(place), label=kind.__name__, zorder=2)

    traitors = [node for node, agent in enumerate(roster.present) if agent.is_traitor]
    if traitors:
        x, y = where[traitors].T
        ax.scatter(x, y, s=_RING * size, color="none", edgecolors=VERMILION, label="Traitor", zorder=3)

    name_nodes(network, where, ax, above=8)
    ax.set_title(f"Network at step {count_steps_begun(society)}")
    keep_in_legend(ax)
    ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=4)


def _build_present_network(society: Society) -> Network:
    """Return the network without loops and double links. Unless agents have joined or left, its nodes do not move."""
    roster = society._roster_of_accord
    if roster.has_turnover:
        return build_network_of_places(roster.present, [agent.label for agent in roster.present])
    initial = society.initial_network
    present = build_network_of_places(roster.present, initial.labels)
    return replace(present, positions=initial.positions, initial=initial)


def _explain_missing_network(ax: Axes, nodes: int) -> None:
    text = "All agents have left."
    if nodes:
        text = f"This society has {nodes:,} nodes, but a picture shows at most {MAX_NODES}."
        getLogger(__name__).warning(
            "for curves of a large society, collect model reporters in self.datacollector"
        )
    ax.text(0.5, 0.5, text, ha="center", va="center", transform=ax.transAxes)
    ax.set_axis_off()
