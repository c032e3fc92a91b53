"""Opinions on the network at the end of a run, with the traitors marked."""

from collections.abc import Sequence
from typing import Any

from matplotlib import colormaps
from matplotlib.axes import Axes
from matplotlib.colors import Normalize
from matplotlib.figure import Figure as Page
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...experiments.result import Result
from ...models.networks.network import Network
from ..runs.rebuilding import repeat_run
from ..runs.scenarios import join_run_settings
from ..runs.selections import select_typical_runs
from ..styles.heat_map import add_colour_bar
from ..styles.node_link import draw_links, ends_of_run, name_nodes, node_size
from ..styles.style import PURPLE, VALUES, VERMILION
from ..subjects.opinions import hull, rounding, trajectory
from . import figure

__all__ = ["opinion_network"]


def _read_parties(result: Result, runs: DataFrame) -> DataFrame:
    """Return the parties of the runs. If they were not recorded, repeat these few runs, which is fast."""
    try:
        parties = join_run_settings(result, "parties", runs)
    except InputError:
        return concat([trajectory(row) for row in runs.to_dict("records")], ignore_index=True)

    # The figure builds the networks from the frame of parties, which has no column to compare them with.
    for row in runs.to_dict("records"):
        with repeat_run(row):
            pass
    return parties


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar of opinions and a legend of the traitors' mark."""
    collections = [collection for ax in drawn for collection in ax.collections]
    dots = next(collection for collection in collections if collection.get_label() == "honest")
    add_colour_bar(page, drawn, dots, "Opinion (purple: outside initial range)", extend="both", shrink=0.6)

    traitors = [collection for collection in collections if collection.get_label() == "traitor"]
    if traitors and len(drawn) == 1:
        drawn[0].legend(traitors[:1], ["Traitor"], loc="lower center")
    elif traitors:
        page.legend(traitors[:1], ["Traitor"], loc="outside lower center")


@figure(
    features=("network",),
    needs=("party", "role", "opinion"),
    cases=lambda result: select_typical_runs(result.runs),
    record=_read_parties,
    rows="traitors",
    columns="rule",
    separates=(),
    key=_add_key,
    aspect=0.95,
)
def opinion_network(parties: DataFrame, *, ax: Axes, network: Network | None = None) -> None:
    """Opinions at the end of a run, on the network. Honest parties are coloured by opinion; traitors are red squares.

    The colours cover the range of the initial honest opinions. Purple parties have left this range. The positions of
    the nodes depend only on the network. If its links change, those of the last step are drawn.

    Parameters
    ----------
    parties
        `party`, `role` and `opinion` of one run. A frame with several steps also needs `step`, and the last step is
        drawn.
    network
        The network of the run. By default it is built from the run's `seed`, `replicate` and settings.
    """
    # `first_step` and `last_step` have a row for each party, at the start and at the end of the run
    network, first_step, last_step = ends_of_run(parties, network, "figure opinion-network")
    is_honest = (last_step["role"] != "traitor").to_numpy()
    positions = draw_links(network, ax)
    x, y = positions.T
    size = node_size(network)

    colours = colormaps[VALUES].with_extremes(under=PURPLE, over=PURPLE)
    initial_opinions = first_step.loc[first_step["role"] != "traitor", "opinion"].to_numpy()
    low, high = hull(initial_opinions) or (0.0, 1.0)  # `hull` is their range, or None if all are missing
    slack = rounding(low, high)  # a rounding error must not make a party purple
    scale = Normalize(low - slack, high + slack)

    opinions = last_step["opinion"].to_numpy()[is_honest]
    look: dict[str, Any] = {"edgecolors": "white", "linewidths": 0.5, "zorder": 2, "label": "honest"}
    ax.scatter(x[is_honest], y[is_honest], c=opinions, cmap=colours, norm=scale, s=size, **look)
    if not is_honest.all():
        look = {"edgecolors": "black", "linewidths": 1.0, "zorder": 3, "label": "traitor"}
        ax.scatter(x[~is_honest], y[~is_honest], c=VERMILION, s=1.6 * size, marker="s", **look)
    name_nodes(network, positions, ax)
