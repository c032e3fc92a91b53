"""The mean price by the number of sellers, over the range of stable prices."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..styles.style import colour_of, marker_of
from ..subjects.negotiation import with_prices
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["stable_prices"]


def _cases(result: Result) -> DataFrame:
    """Return the runs with equal buyers and equal sellers; only those without lies, if there are any."""
    runs = with_prices(require_finished_runs(result), result.parties, "figure stable-prices")
    is_honest = (runs["traitors"] == 0) | (runs["conduct"] == "honest")
    return runs[is_honest] if is_honest.any() else runs


@figure(
    features=("deals",),
    theory=("bargaining",),
    needs=("sellers", "price", "least_stable", "most_stable", "procedure"),
    cases=_cases,
    overview=Overview("blocking_pairs", columns="network", rows="procedure"),
    columns="domain",
    separates=("sellers", "procedure"),
    shared="xy",
)
def stable_prices(runs: DataFrame, *, ax: Axes) -> None:
    """Mean price by the number of sellers. Each procedure has a line, and the grey bars cover the stable prices."""
    ends = runs.groupby("sellers")[["least_stable", "most_stable"]].mean()
    low, high = ends.to_numpy().T
    ax.use_sticky_edges = False  # the margin and the edges keep a bar visible if only one price is stable
    ax.bar(ends.index, high - low, 0.6, low, color="0.86", edgecolor="0.86", linewidth=4, label="Stable")
    for kind, (name, label) in enumerate(level_labels(runs["procedure"]).items()):
        prices = runs[runs["procedure"] == name].groupby("sellers")["price"].mean()
        ax.plot(prices, color=colour_of(kind), marker=marker_of(kind), ms=7 - 2 * (kind % 3), label=label)
    ax.set(xlabel="Number of sellers", ylabel="Agreed price", xticks=ends.index)
