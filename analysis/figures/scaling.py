"""Throughput, latency, messages, stale blocks, safety and liveness of ledgers, by the number of nodes."""

from typing import Any

from matplotlib.axes import Axes
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..labels import heading
from ..measures.scaling import scaling as scaling_measure
from ..runs.scenarios import require_finished_runs
from ..statistics.ending_notes import describe_gaps
from ..styles.style import BLACK, BLUE, GREEN, ORANGE, PURPLE, VERMILION
from ..styles.undecided import mark_range, note
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["scaling"]

_LOOKS = {
    "proof-of-work": (ORANGE, "P"),
    "snowball": (PURPLE, "v"),
    "shards": (GREEN, "D"),
    "pbft": (VERMILION, "s"),
    "hotstuff": (BLUE, "o"),
    "raft": (BLACK, "^"),
}
# the name of each panel, and the column of the measure's table that it shows
_PANEL_COLUMNS = {
    "transactions_per_round": "throughput",
    "rounds_until_final": "latency",
    "messages_per_transaction": "messages",
    "share_of_stale_blocks": "stale",
    "share_of_safe_runs": "safe",
    "share_of_live_runs": "live",
}
_LOGARITHMIC = ("throughput", "latency", "messages")


def _repeat_for_panels(result: Result) -> DataFrame:
    """Return the runs once for each quantity."""
    runs = require_finished_runs(result)
    return concat([runs.assign(quality=name) for name in _PANEL_COLUMNS], ignore_index=True)


@figure(
    theory=("scaling",),
    needs=scaling_measure.needs,
    cases=_repeat_for_panels,
    columns="quality",
    separates=("ledger", "nodes"),
    shared="x",
    overview=Overview("throughput", columns="network", rows="ledger"),
)
def scaling(runs: DataFrame, *, ax: Axes) -> None:
    """Mean performance and safety of each kind of ledger, by the number of nodes.

    A run is safe if liars did not replace final transactions, and live if they cannot stop the ledger. The speed of
    Snowball is that without a conflicting block, and it is live if it also decides with one. The speed of proof of work
    follows from its interval between blocks, which is an input. Runs without liars test neither safety nor liveness.

    Parameters
    ----------
    runs
        The columns that the measure `scaling` reads. The figure shows the throughput, unless the column `quality` names
        another quantity.
    """
    panel_name = str(runs["quality"].iloc[0]) if "quality" in runs.columns else "transactions_per_round"
    column = _PANEL_COLUMNS[panel_name]
    table = scaling_measure(runs)
    for name, label in level_labels(table["ledger"]).items():
        of_ledger = table[table["ledger"] == name].sort_values("nodes")
        colour, marker = _LOOKS[name]
        look: dict[str, Any] = {"color": colour, "marker": marker, "markersize": 3.4, "linewidth": 0.9}
        ax.plot(of_ledger["nodes"], of_ledger[column], label=label, **look)
        mark_range(ax, of_ledger["nodes"], of_ledger, column, colour)

    ax.set_xscale("log")
    ax.xaxis.set_major_formatter("{x:,g}")
    if column in _LOGARITHMIC:
        ax.set_yscale("log")
    else:
        ax.set_ylim(-0.05, 1.05)
    ax.set_xlabel("Nodes")
    note(ax, describe_gaps(table, column))
    if "quality" not in runs.columns:  # otherwise the panel's title names the quantity
        ax.set_ylabel(heading(panel_name))
