"""Opinion rules, ranked by how often they withstand the most harmful lie."""

from matplotlib.axes import Axes
from pandas import DataFrame

from ..runs.frames import number_groups
from ..statistics.endings import read_outcome
from ..vocabulary.factors import name_factor
from . import Overview, figure
from ._tolerance_cells import (
    add_tolerance_key,
    draw_tolerance_cells,
    note_undecided_runs,
    tabulate_worst_attacks,
)

__all__ = ["rule_tolerance"]


@figure(
    features=("opinions",),
    needs=("rule", "conduct", "traitors", "agreement", "validity"),
    separates=("rule", "traitors"),
    combines=("conduct",),
    key=add_tolerance_key,
    aspect=1.15,
    overview=Overview("tolerated", columns="traitors", rows="rule", worst=("conduct",)),
)
def rule_tolerance(runs: DataFrame, *, ax: Axes) -> None:
    """Percentage of runs in which the honest parties agreed and stayed within the range of their initial opinions.

    Each cell shows the most harmful conduct that was tried against a rule, and the most successful rules come first.
    Inconclusive runs, such as those that had not agreed at the step limit, can give a range: they count first as
    failures, and then as successes. The colour shows the lower end. Hatched cells have no runs.

    Parameters
    ----------
    runs
        `rule`, `conduct`, `traitors`, `agreement` and `validity`, one row for each run.
    """
    tolerated = read_outcome(runs, "tolerated")
    attacks = number_groups(runs, ["conduct"])
    cells = tabulate_worst_attacks(tolerated, runs["rule"].map(str), runs["traitors"], attacks)
    ranking = cells["lower"].groupby("rule").mean().sort_values(ascending=False, kind="stable").index
    draw_tolerance_cells(cells, ranking, ax)
    for text in ax.texts:  # with many rules, a cell is too low for two lines
        text.set_text(text.get_text().replace("\n", ""))
    worst = " (worst attack)" if runs["conduct"].nunique() > 1 else ""
    ax.set_xlabel(f"{name_factor(runs, 'traitors')}{worst}")
    note_undecided_runs(tolerated, ax)
