"""Gains from bargaining at each position of a network, compared with theory."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import Normalize
from matplotlib.figure import Figure as Page
from pandas import DataFrame

from ...models.networks.network import Network
from ..runs.scenarios import require_finished_runs
from ..styles.heat_map import add_colour_bar
from ..styles.node_link import draw_links, ends_of_run, name_nodes, node_size
from ..styles.style import GREY, VALUES, VERMILION
from . import Overview, figure

__all__ = ["network_gains"]


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar of gains and a legend of the traitors' mark."""
    collections = [collection for ax in drawn for collection in ax.collections]
    dots = next(collection for collection in collections if collection.get_label() == "gain")
    row_positions = {ax.get_position().y0 for ax in drawn}
    shrink = max(0.8 / len(row_positions), 0.25)
    add_colour_bar(page, drawn, dots, "Inside: gain; ring: theory (grey: none)", shrink=shrink)

    traitors = [collection for collection in collections if collection.get_label() == "traitor"]
    if traitors:
        page.legend(traitors[:1], ["Traitor"], loc="outside lower center")


@figure(
    features=("network", "deals"),
    needs=("party", "gain", "due", "traitor"),
    cases=lambda result: require_finished_runs(
        result, ("odd_cycle", "network", "matching"), "figure network-gains"
    ),
    rows="network",
    columns="matching",
    separates=(),
    key=_add_key,
    aspect=0.5,  # six networks then fit on a page
    overview=Overview("honest_gain", columns="matching", rows="network"),
)
def network_gains(parties: DataFrame, *, ax: Axes, network: Network | None = None) -> None:
    """Gains on the network: the colour of a node shows its gain, and the colour of its ring shows the gain in theory.

    Each panel shows one run. If both colours are the same, the gain agrees with theory. A grey ring means that there is
    no stable outcome in theory, because of an odd cycle. The colour scale ends at the value of the most valuable link,
    or at 1 if this value is smaller.

    Parameters
    ----------
    parties
        `party`, `gain`, `due` and `traitor` of one run. A frame with several steps also needs `step`, and the last step
        is drawn.
    network
        The network of the run. By default it is built from the run's `seed`, `replicate` and settings.
    """
    # `last_step` has a row for each party at the end of the run
    network, _, last_step = ends_of_run(parties, network, "figure network-gains")
    positions = draw_links(network, ax)
    size = node_size(network)
    gains, dues = (last_step[name].to_numpy(dtype=float) for name in ("gain", "due"))
    greatest_value = 1.0 if network.edge_weights is None else float(network.edge_weights.max(initial=1.0))
    scale = Normalize(0, greatest_value)

    # a large dot shows the gain in theory (`due`), and the smaller dot of the gain leaves only a ring of it
    has_theory = ~np.isnan(dues)
    x, y = positions.T
    ring: dict[str, Any] = {"s": 2.8 * size, "linewidths": 0, "zorder": 2}
    ax.scatter(x[~has_theory], y[~has_theory], c=GREY, **ring)
    ax.scatter(x[has_theory], y[has_theory], c=dues[has_theory], cmap=VALUES, norm=scale, **ring)
    ax.scatter(
        x, y, c=gains, cmap=VALUES, norm=scale, s=1.1 * size, edgecolors="white", linewidths=0.7, zorder=3,
        label="gain",
    )  # fmt: skip

    is_traitor = last_step["traitor"].to_numpy(dtype=bool)
    if is_traitor.any():
        ax.scatter(
            x[is_traitor], y[is_traitor], s=3.6 * size, facecolors="none", edgecolors=VERMILION,
            linewidths=1.2, marker="s", zorder=4, label="traitor",
        )  # fmt: skip
    name_nodes(network, positions, ax, above=7)
    ax.margins(0.12)
