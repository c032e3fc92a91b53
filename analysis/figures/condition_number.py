"""Steps until agreement, by the condition number of the network."""

from math import inf

from matplotlib.axes import Axes
from pandas import DataFrame

from ...core.errors import InputError
from ...core.parameters import get_public_name
from ...experiments.result import Result
from ...models.networks.network import Network
from ...models.networks.spectrum import spectrum
from ..labels import heading
from ..measures.agreement_time import agreement_time as measured
from ..runs.rebuilding import rebuild_models
from ..runs.scenarios import described, require_finished_runs
from ..runs.selections import select_honest_runs
from ..runs.stored_fields import read_field_values
from ..statistics.ending_notes import describe_gaps
from ..styles.levels import draw_means
from ..styles.style import GREY, colour_of, marker_of
from ..styles.undecided import mark_undecided, note
from . import Overview, figure

__all__ = ["condition_number"]

_NEEDED = (
    "figure condition-number needs runs without traitors on fixed, connected and undirected networks; "
    "sweep network=ring,star,karate with weights=best-constant and traitors=0"
)


def _select_cases(result: Result) -> DataFrame:
    """Return the runs without traitors, and only those with the best constant weights if there are any."""
    runs = select_honest_runs(require_finished_runs(result))
    if "weights" not in result.factors or "network" not in result.factors:
        raise InputError(_NEEDED)
    is_best = runs["weights"] == "best-constant"
    return runs[is_best] if is_best.any() else runs


def _compute_condition_number(network: Network) -> float:
    is_defined = network.n > 1 and not network.directed and network.changes is None
    condition = spectrum(network).condition_number if is_defined else inf
    if condition == inf:
        raise InputError(_NEEDED)
    return condition


@figure(
    features=("opinions",),
    theory=("spectrum",),
    needs=("network", "weights", *measured.needs),
    cases=_select_cases,
    separates=("network",),
    aspect=0.5,
    wide=True,
    overview=Overview("steps", columns="weights", rows="network"),
)
def condition_number(runs: DataFrame, *, ax: Axes) -> None:
    """Mean number of steps until agreement, with 95 % intervals, by the condition number of the network.

    The condition number is the largest eigenvalue of the Laplacian divided by the second smallest, and is averaged over
    the runs of a random network. It sets the speed of the weights `best-constant`, which are shown if the runs have
    them. Each mark is a network, and the grey dash is its theoretical bound. A mark is open if some runs did not agree.
    Its mean is then a lower bound.

    Parameters
    ----------
    runs
        `network`, `weights` and the columns that the measure `agreement-time` reads.
    """
    runs = select_honest_runs(described(runs))
    if runs.empty:
        raise InputError(_NEEDED)

    networks = runs[["network"]].assign(
        condition=[_compute_condition_number(model.network) for model in rebuild_models(runs)],
        family=[get_public_name(type(topology)) for topology in read_field_values(runs, "network")],
    )
    networks = networks.groupby("network").agg({"condition": "mean", "family": "first"})
    table = measured(runs).join(networks, on="network")

    for place, (family, part) in enumerate(table.groupby("family", sort=False)):
        draw_means(ax, part["condition"], part, "time", place, heading(str(family)))
        mark_undecided(
            ax, part["condition"], part["time"], part["agreed"] < 1, marker_of(place), colour_of(place)
        )
    if table["theory"].notna().any():
        ax.plot(table["condition"], table["theory"], "_", color=GREY, markersize=7, label="Theory")

    ax.set_xscale("log")
    ax.set_yscale("log" if (table["time"] > 0).all() else "linear")
    for axis in (ax.xaxis, ax.yaxis):
        axis.set_major_formatter("{x:,g}")
    ax.set(xlabel="Condition number λₙ/λ₂", ylabel="Time to agreement (steps)")
    note(ax, describe_gaps(table, "agreed"))
