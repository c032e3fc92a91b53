"""Accusation network: who accused whom in a market with a reputation, and who is banned."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.patches import FancyArrowPatch

from ..diagrams.accusations import FALSE, IGNORED, TRUE, Accusations
from ..drawing.node_link import draw_links, name_nodes, node_size
from ..drawing.style import BLACK, BLUE, GREY, VERMILION
from ..labels import plural

__all__ = ["accusation_network"]

_LINES = {TRUE: (BLUE, "-"), FALSE: (VERMILION, "--"), IGNORED: (GREY, ":")}


def accusation_network(ax: Axes, model: Any) -> None:
    """Draw an arrow from each accuser to the accused trader, and mark traitors and banned traders."""
    made, buys = Accusations.of(model), model.session.buys
    where, size = draw_links(model.network, ax), node_size(model.network)
    ax.collections[-1].set_alpha(0.4)
    marks: dict[str, tuple[Any, dict[str, Any]]] = {
        "Buyer": (buys, {"s": size, "color": "#b8b8b8"}),
        "Seller": (~buys, {"s": 0.8 * size, "color": "#b8b8b8", "marker": "s"}),
        "Traitor": (model.traitors, {"s": 2.4 * size, "color": "none", "edgecolors": VERMILION}),
        "Banned": (made.banned, {"s": 0.6 * size, "color": BLACK, "marker": "x"}),
    }
    for name, (nodes, look) in marks.items():
        if len(spots := where[nodes]):
            ax.scatter(spots[:, 0], spots[:, 1], label=name, linewidths=1.3, zorder=3, **look)
    gap = float(np.sqrt(size))
    shape: dict[str, Any] = {"arrowstyle": "-|>", "mutation_scale": 8, "shrinkA": gap, "shrinkB": gap}
    for kind, pairs in made.arrows.items():
        line: dict[str, Any] = {"color": _LINES[kind][0], "linestyle": _LINES[kind][1], "linewidth": 1}
        ax.plot([], [], label=kind, **line)
        for start, end in where[pairs]:
            # the curve separates two traders' accusations against each other
            ax.add_patch(
                FancyArrowPatch(start, end, connectionstyle="arc3,rad=0.08", zorder=2, **shape, **line)
            )
    name_nodes(model.network, where, ax, above=gap)
    ax.set_title(f"Period {model.clock}: {plural(len(made.banned), 'banned trader')}")
    ax.legend(loc="upper center", bbox_to_anchor=(0.5, 0), ncols=3, frameon=False, markerscale=0.7)
