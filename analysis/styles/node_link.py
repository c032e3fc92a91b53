"""Node-link diagrams: functions that compute positions, draw links and write names. Figures draw the nodes."""

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from math import inf
from typing import Any

import networkx as nx
import numpy as np
from matplotlib.artist import Artist, setp
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from matplotlib.patheffects import withStroke
from numpy.typing import NDArray
from pandas import DataFrame

from ...core.errors import InputError
from ...experiments.user_code.model_types import has_network
from ...models.networks.network import Network
from ..runs.rebuilding import repeat_run
from .label_places import Label, label_places
from .lettering import keep_as_text
from .stress_layout import stress_layout
from .style import SMALL, font_size
lazy from ...models.agreement import AgreementModel

__all__ = ["Labels", "draw_links", "ends_of_run", "layout", "name_nodes", "node_size"]

_NAMED = 20  # largest number of nodes for which names fit
_FEW = 100  # with more nodes, the stress layout looks as good as that of Kamada and Kawai, and is much faster


def ends_of_run(
    parties: DataFrame, network: Network | None, asker: str
) -> tuple[Network, DataFrame, DataFrame]:
    """Return the network of the first run in a frame of parties, and the run's rows at its first and last step.

    The frame needs the column `party`, and also `step` and `run` if it has several steps or runs. A `network` of None
    is built again from the run's `model`, `seed`, `replicate` and settings, with the links of the last step. If this
    step does not have a row for each node, an InputError names the figure `asker`.
    """
    if "run" in parties.columns:
        parties = parties[parties["run"] == parties["run"].iloc[0]]
    first = last = parties.sort_values("party", kind="stable")
    if "step" in parties.columns:
        first, last = first[first["step"] == first["step"].min()], last[last["step"] == last["step"].max()]
    if network is None:
        model: AgreementModel
        with repeat_run(parties.iloc[0].to_dict()) as model:
            assert has_network(model)
            end = last["step"].iloc[0] if "step" in last.columns else inf
            while model.network.changes is not None and model.running and model.clock < end:
                model.step()
        network = model.network
    if len(last) != network.n:
        raise InputError(
            f"{asker} draws one run at one step, but the frame has {len(last)} rows for the {network.n} nodes of "
            f"{network.name}",
            "give the rows of one run, with the columns `run` and `step`",
        )
    return network, first, last


def layout(network: Network) -> NDArray[np.float64]:
    """Return the positions of a network's nodes, (n, 2). If it has no positions, compute them from its links.

    If the links change, the nodes keep the positions that they had at the start.
    """
    if network.positions is not None:
        return network.positions
    links = replace(network.initial or network, delays=None, changes=None).undirected()
    return _layout(links.n, links.indptr.tobytes(), links.indices.tobytes())


def draw_links(network: Network, ax: Axes) -> NDArray[np.float64]:
    """Draw a network's links, and return the positions of its nodes, (n, 2). Arcs have an arrowhead."""
    where = layout(network)
    if network.positions is not None:
        ax.set_aspect("equal")
    sources, targets, _ = network.edge_list
    segments = list(np.stack([where[sources], where[targets]], axis=1))
    ax.add_collection(LineCollection(segments, colors="#c4c4c4", linewidths=0.5, zorder=1))
    if network.directed:
        # the arrowhead is near the middle, where nodes do not cover it
        along = 0.6 * (where[targets] - where[sources])
        ax.quiver(
            *where[sources].T, *along.T, angles="xy", scale_units="xy", scale=1, color="#a0a0a0", width=0.002,
            headwidth=14, headlength=16, headaxislength=16, zorder=1,
        )  # fmt: skip
    ax.margins(0.08)
    ax.set_axis_off()
    return where


def node_size(network: Network) -> float:
    """Return the size of a node's marker, in square points."""
    return float(np.clip(2400 / network.n, 12, 70))


def name_nodes(network: Network, where: NDArray[np.float64], ax: Axes, above: float = 5) -> None:
    """Write the names of a small network's nodes, whose marks have a radius of `above` points."""
    if network.n <= _NAMED:
        labels = [Label(point, name, above) for point, name in zip(where, network.node_labels, strict=True)]
        Labels(ax, labels, where[np.column_stack(network.edge_list[:2])], font_size(SMALL))


class Labels(Artist):
    """Adds the labels of a network to a panel, with radii in points. Each drawing places them anew for its size."""

    def __init__(self, ax: Axes, labels: Sequence[Label], links: Any, size: float) -> None:
        super().__init__()
        self._labels, self._links = labels, links
        look: dict[str, Any] = {"ha": "center", "va": "center", "size": size, "zorder": 4, "in_layout": False}
        look["textcoords"] = "offset points"
        look["path_effects"] = [withStroke(linewidth=0.55 * size, foreground=ax.get_facecolor())]
        self._texts: Any = [ax.annotate(text, at, (0, 0), **look) for at, text, _ in labels]
        for text in self._texts:
            keep_as_text(text)
        ax.add_artist(self)
        self._place(None)

    def draw(self, renderer: Any) -> None:
        """Move the texts, which are drawn later, and hide those without room."""
        self._place(renderer)

    def _place(self, renderer: Any) -> None:
        ax: Any = self.axes
        # a panel with equal scales may fill only a part of its space
        box, pixels = ax.get_position(original=True).transformed(ax.figure.transSubfigure), ax.figure.dpi / 72
        setp(self._texts, visible=True)  # a hidden text has no extent
        extents = [text.get_window_extent(renderer).size / pixels + (2, 0.5) for text in self._texts]
        limits = ax.transData.inverted().transform(box)
        places = label_places(self._labels, extents, self._links, limits, box.size / pixels)
        for index, text in enumerate(self._texts):
            text.set(visible=index in places, position=places.get(index, (0, 0)))


@lru_cache(maxsize=32)
def _layout(n: int, indptr: bytes, indices: bytes) -> NDArray[np.float64]:
    """Return positions that depend only on the network's links, (n, 2)."""
    network = Network(np.frombuffer(indptr, np.int32), np.frombuffer(indices, np.int32))
    if n <= _FEW:
        where = nx.kamada_kawai_layout(network.to_networkx(), weight=None)
        placed = np.array([where[node] for node in range(n)])
    else:
        placed = stress_layout(network.adjacency)
    span = np.ptp(placed, axis=0)
    filling: NDArray[np.float64] = (placed - placed.min(axis=0)) / np.where(span > 1e-9, span, 1.0)
    return filling
