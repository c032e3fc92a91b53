"""Efficiency in the markets of Gode and Sunder, beside the values in their paper."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..measures.gode_sunder import gode_sunder as measured
from ..measures.gode_sunder import select_paper_markets
from ..runs.scenarios import require_finished_runs
from ..styles.levels import draw_means
from ..styles.style import GREY
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["gode_sunder"]

_GROUP_WIDTH = 0.6  # of the marks of one market


def _select_cases(result: Result) -> DataFrame:
    return select_paper_markets(require_finished_runs(result))


@figure(
    features=("deals",),
    theory=("market",),
    needs=measured.needs,
    cases=_select_cases,
    separates=("valuation", "trader"),
    aspect=0.45,
    wide=True,
    overview=Overview("efficiency", columns="valuation", rows="trader"),
)
def gode_sunder(runs: DataFrame, *, ax: Axes) -> None:
    """Mean efficiency of each kind of trader in the markets of Gode and Sunder, with padded 95 % intervals.

    Grey dashes show the values in the paper, where it has the same traders and institution.

    Parameters
    ----------
    runs
        The columns that the measure `gode-sunder` reads.
    """
    table = measured(runs)
    labels = level_labels(table["trader"])
    x = table["market"].astype(float)

    for place, (trader, label) in enumerate(labels.items()):
        rows = table["trader"] == trader
        x[rows] += _GROUP_WIDTH * ((place + 0.5) / len(labels) - 0.5)
        draw_means(ax, x[rows], table[rows], "efficiency", place, label)

    published = table["efficiency_paper"]
    if published.notna().any():
        label = "Gode and Sunder (1993)"
        ax.plot(x, published, "_", color=GREY, markersize=14, markeredgewidth=1.5, zorder=1, label=label)
    ax.set_xticks(table["market"].unique())
    ax.set(xlabel="Market", ylabel=f"{name_result(runs, 'efficiency').words} (%)")
