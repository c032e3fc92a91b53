"""Throughput and latency of a store by the number of commands that clients send per round."""

from typing import Any

from matplotlib.axes import Axes
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..statistics.summary import summarise
from ..styles.levels import draw_points, label_log_axis
from ..styles.style import GREY
from ..vocabulary.factors import name_factor
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
from ._unanswered_commands import explain_unanswered_commands

__all__ = ["offered_load"]

_QUANTITIES = {"throughput": "throughput in commands per round", "latency": "mean latency in rounds"}


def _select_runs(result: Result) -> DataFrame:
    """Return the runs with a rate twice, once for each panel."""
    runs = require_finished_runs(result, ("rate", *_QUANTITIES), "figure offered-load")
    runs = runs[runs["rate"].notna()]
    if not len(runs):
        raise InputError(
            "figure offered-load: no run has a rate", "use runs with open-loop clients, such as rate=2"
        )
    return concat([runs.assign(measured=title) for title in _QUANTITIES.values()], ignore_index=True)


@figure(
    features=("store",),
    needs=("protocol", "rate", "asked", "answered", "throughput", "latency"),
    cases=_select_runs,
    columns="measured",
    separates=("protocol", "rate"),
    overview=Overview("throughput", columns="rate", rows="protocol"),
)
def offered_load(runs: DataFrame, *, ax: Axes) -> None:
    """Throughput and latency of a store by its load, the number of commands that clients send per round.

    Marks show means over runs. Up to the capacity of the store, the throughput is close to the load (grey line). Above
    it, the latency depends on how long the clients send. A mark is open if some commands got no answer. Latencies omit
    these commands, so they are lower bounds.

    Parameters
    ----------
    runs
        `protocol`, `rate`, `asked`, `answered`, `throughput` and `latency`. The figure shows the throughput, unless the
        column `measured` is "mean latency in rounds".
    """
    panel_title = str(runs["measured"].iloc[0]) if "measured" in runs.columns else ""
    quantity = "latency" if panel_title == _QUANTITIES["latency"] else "throughput"
    loads = sorted(set(runs["rate"].astype(float)))
    if quantity == "throughput":
        ax.plot(loads, loads, "--", color=GREY, linewidth=0.8, zorder=1)

    for index, (protocol, label) in enumerate(level_labels(runs["protocol"]).items()):
        of_protocol = runs[(runs["protocol"] == protocol) & runs[quantity].notna()]
        if not len(of_protocol):
            continue
        means = summarise(of_protocol, ["rate"], means={"mean": quantity}).sort_values("rate")
        draw_points(ax, means["rate"], means["mean"], index, label, line_width=0.8, markersize=4)

        is_complete = of_protocol["answered"] == of_protocol["asked"]
        is_complete_by_rate = is_complete.groupby(of_protocol["rate"]).all()
        incomplete = means[~means["rate"].map(is_complete_by_rate)]
        hollow: dict[str, Any] = {"markerfacecolor": "white", "markersize": 4, "zorder": 3}
        draw_points(ax, incomplete["rate"], incomplete["mean"], index, "", **hollow)

    explain_unanswered_commands(ax, runs, quantity)

    ax.set_xscale("log")
    ax.set_yscale("log")
    for axis in (ax.xaxis, ax.yaxis):
        label_log_axis(axis)
    ax.set_xlabel(str(name_factor(runs, "rate")))
    if not panel_title:  # otherwise the panel's title names the quantity
        ax.set_ylabel(str(name_result(runs, "throughput")))
