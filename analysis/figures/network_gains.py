"""Gains from bargaining at each position of a network, compared with theory."""

from collections.abc import Sequence

import numpy as np
from matplotlib.axes import Axes
from matplotlib.colors import Normalize
from matplotlib.figure import Figure as Page
from pandas import DataFrame

from ...models.networks.network import Network
from ..runs.scenarios import require_finished_runs
from ..styles.node_link import draw_links, ends_of_run, name_nodes, node_size
from ..styles.style import GREY, VALUES, VERMILION
from . import Overview, figure

__all__ = ["network_gains"]


def _explain(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar of gains and a legend of the traitors' mark."""
    collections = [collection for ax in drawn for collection in ax.collections]
    dots = next(collection for collection in collections if collection.get_label() == "gain")
    rows = {ax.get_position().y0 for ax in drawn}
    bar = page.colorbar(dots, ax=list(drawn), shrink=max(0.8 / len(rows), 0.25), aspect=25, pad=0.02)
    bar.set_label("Inside: gain; ring: theory (grey: none)")
    bar.outline.set_visible(False)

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
    key=_explain,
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
    network, _, last = ends_of_run(parties, network, "figure network-gains")
    where = draw_links(network, ax)
    size = node_size(network)
    gains, dues = (last[name].to_numpy(dtype=float) for name in ("gain", "due"))
    scale = Normalize(
        0, 1.0 if network.edge_weights is None else float(network.edge_weights.max(initial=1.0))
    )

    known = ~np.isnan(dues)
    x, y = where.T
    ax.scatter(x[~known], y[~known], c=GREY, s=2.8 * size, linewidths=0, zorder=2)
    ax.scatter(
        x[known], y[known], c=dues[known], cmap=VALUES, norm=scale, s=2.8 * size, linewidths=0, zorder=2
    )
    ax.scatter(
        x, y, c=gains, cmap=VALUES, norm=scale, s=1.1 * size, edgecolors="white", linewidths=0.7, zorder=3,
        label="gain",
    )  # fmt: skip

    liars = last["traitor"].to_numpy(dtype=bool)
    if liars.any():
        ax.scatter(
            x[liars], y[liars], s=3.6 * size, facecolors="none", edgecolors=VERMILION, linewidths=1.2, marker="s",
            zorder=4, label="traitor",
        )  # fmt: skip
    name_nodes(network, where, ax, above=7)
    ax.margins(0.12)


power_network = network_gains  # the name in earlier versions
