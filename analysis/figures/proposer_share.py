"""The proposer's share of a dollar in a legislature, by members, quota or discount factor, compared with theory."""

from math import nan

from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ...experiments.result import Result
from ..labels import number
from ..runs.scenarios import require_finished_runs
from ..statistics.summary import summarise
from ..styles.levels import draw_means, log_axis
from ..styles.style import BLACK, colour_of
from ..subjects.bargaining import proposer_share as equilibrium_share
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["proposer_share"]

_MAX_PANELS = 4  # largest number of quotas, and of discount factors, that have their own panels
_ALL = "all"  # replaces the levels of a setting that has too many of them for panels
_SYMBOLS = {"discount": "d", "nodes": "n", "needed": "q"}
_MARK_DISTANCE = 1.08  # between marks with the same n; a factor, because the axis is logarithmic


def _select_runs(result: Result) -> DataFrame:
    """Return the runs with a proposer's share.

    The page has a panel for each level of `discount` and `quota`. If one of them has too many levels, all are
    replaced by the single level `_ALL`. The column `true_discount` then keeps the discount factors, and `needed`
    has the quota as a number of votes.
    """
    runs = require_finished_runs(result, ("proposer_share",), "figure proposer-share")
    runs = runs[runs["proposer_share"].notna()]

    if _has_many_discounts(runs):
        runs = runs.assign(discount=_ALL, true_discount=runs["discount"])
    return runs.assign(quota=_ALL) if _has_many_quotas(runs) else runs


def _restore_discounts(runs: DataFrame) -> DataFrame:
    """Return the runs with the discount factors that `_select_runs` has replaced."""
    return runs.assign(discount=runs["true_discount"]) if "true_discount" in runs.columns else runs


def _has_many_discounts(runs: DataFrame) -> bool:
    """Return whether there are too many discount factors for panels, also after `_select_runs` has replaced them."""
    return "true_discount" in runs.columns or runs["discount"].nunique() > _MAX_PANELS


def _has_many_quotas(runs: DataFrame) -> bool:
    """Return whether there are too many quotas for panels, also after `_select_runs` has replaced them."""
    return bool(runs["quota"].nunique() > _MAX_PANELS or runs["quota"].isin([_ALL]).any())


def _compute_coordinates(runs: DataFrame) -> DataFrame:
    """Return the settings that a panel tells apart, by its horizontal axis or by its lines."""
    quota = ["needed"] if _has_many_quotas(runs) else []
    return _restore_discounts(runs)[["recognition", "discount", "nodes", *quota]]


def _choose_axis(runs: DataFrame) -> str:
    """Return the column for the horizontal axis.

    This is `nodes`, unless the quota or the discount factor has too many levels for panels. If both have, it is the one
    with more levels.
    """
    candidates = []
    if _has_many_quotas(runs):
        candidates.append("needed")
    if _has_many_discounts(runs):
        candidates.append("discount")
    return max(candidates, key=lambda column: runs[column].nunique(), default="nodes")


@figure(
    features=("deals",),
    needs=("recognition", "quota", "discount", "nodes", "needed", "proposer_share"),
    cases=_select_runs,
    rows="discount",
    columns="quota",
    separates=_compute_coordinates,
    shared="xy",
    overview=Overview("proposer_share", columns="network.n", rows="recognition"),
)
def proposer_share(runs: DataFrame, *, ax: Axes) -> None:
    """Mean share of the dollar that the proposer kept, with 95 % intervals, by number of members.

    With more than four quotas, or more than four discount factors, the horizontal axis has these instead. Dashed lines
    show the stationary equilibrium. The discount factor for each round is d.

    Parameters
    ----------
    runs
        `recognition`, `discount`, `nodes`, `needed` and `proposer_share` of runs, and their `quota`. There are dashed
        lines only if the members play the equilibrium.
    """
    runs = _restore_discounts(runs)
    axis = _choose_axis(runs)
    rule_labels = level_labels(runs["recognition"])  # the rule of recognition selects the proposer
    by_members = axis == "nodes"

    # each combination of a rule and the other varied settings has its own line
    line_settings = _compute_coordinates(runs).columns.drop(["recognition", axis])
    varied = [name for name in line_settings if runs[name].nunique() > 1]
    lines: list[DataFrame] = []
    for rule in rule_labels:
        of_rule = runs[runs["recognition"] == rule]
        lines.extend(line for _, line in of_rule.groupby(["recognition", *varied], observed=True))

    for index, line in enumerate(lines):
        colour = colour_of(index)
        first_run = line.iloc[0]
        words = [f"{_SYMBOLS[name]} = {number(first_run[name])}" for name in varied]
        # with many lines, long labels would cover the marks, so a rule that all lines share is left out
        if len(rule_labels) > 1 or len(lines) <= _MAX_PANELS:
            words.insert(0, f"{rule_labels[first_run['recognition']]} proposer")
        label = ", ".join(words)

        shift = _MARK_DISTANCE ** (index - (len(lines) - 1) / 2) if by_members else 1
        means = summarise(line, [axis], means=["proposer_share"])
        x = means[axis].to_numpy(dtype=float) * shift
        width, size = (1.6, 3) if by_members else (0.6, 2)
        draw_means(ax, x, means, "proposer_share", index, label, bar_width=width, markersize=size)

        points = line.drop_duplicates(axis).sort_values(axis)
        # without a proposer, the theory returns the mean over all proposers
        theory = equilibrium_share.of(points.assign(proposer=nan)).astype(float)
        ax.plot(
            points[axis].to_numpy(dtype=float) * shift, theory, "--", color=colour, linewidth=0.9, zorder=1
        )

    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Equilibrium")
    ax.set_ylim(0, 1.05)
    ax.set_ylabel("Proposer's share")
    if axis == "discount":
        ax.set_xlabel("Discount factor d")
    elif axis == "needed":
        ax.xaxis.set_major_locator(MaxNLocator("auto", integer=True))
        ax.set_xlabel("Quota q (votes)")
    else:
        log_axis(ax, runs["nodes"].astype(int))
        ax.set_xlabel("Members n")
