"""Number of traitors that a network tolerates: share of runs that agreed and stayed valid."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..statistics.endings import read_outcome
from . import Overview, figure
from ._tolerance_cells import add_tolerance_key, draw_tolerance_cells, note_undecided_runs

__all__ = ["tolerance_map"]


@figure(
    features=("network",),
    needs=("network", "traitors", "agreement", "validity"),
    rows="placement",
    columns="rule",
    key=add_tolerance_key,
    aspect=0.8,
    shared="xy",
    overview=Overview("tolerated", columns="traitors", rows="network"),
)
def tolerance_map(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs in which the honest parties agreed and stayed within the range of their initial opinions.

    Each row is a network, and each column is a number of traitors. The numbers in the cells are percentages. A cell
    shows 100 only if this is true of all its runs, and 0 only if it is true of none. Hatched cells have no runs.
    Undecided runs cover their part of a cell in pink. Inconclusive runs, such as those that had not agreed at the step
    limit, give a range: they count first as failures, and then as successes. The colour shows the lower end. A question
    mark means that untested runs are left out.

    Parameters
    ----------
    runs
        `network`, `traitors`, `agreement` and `validity`, one row for each run.
    """
    # the network is missing in markets in which every buyer can deal with every seller
    networks = runs["network"].map(str)
    tolerated = read_outcome(runs, "tolerated")
    share, upper, undecided = (
        each.groupby([networks, runs["traitors"]]).mean().unstack("traitors").reindex(networks.unique())
        for each in (*tolerated.compute_range(), tolerated.values.isna())
    )
    draw_tolerance_cells(share, upper, undecided, ax)
    note_undecided_runs(runs, ax)
