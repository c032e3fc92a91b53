"""The proposer's share of a dollar in a legislature, by members, quota or discount factor, compared with theory."""

from math import nan

from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ...experiments.result import Result
from ..labels import level_labels, number
from ..runs.scenarios import require_finished_runs
from ..statistics.summary import summarise
from ..styles.levels import log_axis
from ..styles.style import BLACK, colour_of, marker_of
from ..subjects.bargaining import proposer_share as predicted
from . import Overview, figure

__all__ = ["proposer_share"]

_PANELS = 4  # largest number of quotas, and of discount factors, that have their own panels
_ALL = "all"
_SYMBOLS = {"discount": "d", "nodes": "n", "needed": "q"}
_APART = 1.08  # horizontal distance between marks with the same n; a factor, because the axis is logarithmic


def _cases(result: Result) -> DataFrame:
    runs = require_finished_runs(result, ("proposer_share",), "figure proposer-share")
    runs = runs[runs["proposer_share"].notna()]
    # a column with only one level gives only one panel
    if _has_many_discounts(runs):
        runs = runs.assign(discount=_ALL, true_discount=runs["discount"])
    return runs.assign(quota=_ALL) if _has_many_quotas(runs) else runs


def _with_discounts(runs: DataFrame) -> DataFrame:
    """Return the runs with the discount factors that `_cases` has replaced."""
    return runs.assign(discount=runs["true_discount"]) if "true_discount" in runs.columns else runs


def _has_many_discounts(runs: DataFrame) -> bool:
    return "true_discount" in runs.columns or runs["discount"].nunique() > _PANELS


def _has_many_quotas(runs: DataFrame) -> bool:
    return bool(runs["quota"].nunique() > _PANELS or runs["quota"].isin([_ALL]).any())


def _places(runs: DataFrame) -> DataFrame:
    quota = ["needed"] if _has_many_quotas(runs) else []
    return _with_discounts(runs)[["recognition", "discount", "nodes", *quota]]


def _axis(runs: DataFrame) -> str:
    """Return the column for the horizontal axis: of those that have too many levels for panels, the one with most."""
    many = {"needed": _has_many_quotas(runs), "discount": _has_many_discounts(runs)}
    candidates = [column for column in many if many[column]]
    return max(candidates, key=lambda column: runs[column].nunique(), default="nodes")


@figure(
    features=("deals",),
    needs=("recognition", "quota", "discount", "nodes", "needed", "proposer_share"),
    cases=_cases,
    rows="discount",
    columns="quota",
    separates=_places,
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
    runs = _with_discounts(runs)
    axis = _axis(runs)
    rules = level_labels(runs["recognition"])
    by_members = axis == "nodes"
    others = [name for name in _places(runs).columns.drop(["recognition", axis]) if runs[name].nunique() > 1]
    cases = [
        part
        for rule in rules
        for _, part in runs[runs["recognition"] == rule].groupby(["recognition", *others], observed=True)
    ]

    for place, part in enumerate(cases):
        colour = colour_of(place)
        marker = marker_of(place)
        first = part.iloc[0]
        # long labels of many lines would cover the marks
        rule = [f"{rules[first['recognition']]} proposer"] if len(rules) > 1 or len(cases) <= _PANELS else []
        label = ", ".join([*rule, *(f"{_SYMBOLS[name]} = {number(first[name])}" for name in others)])

        shift = _APART ** (place - (len(cases) - 1) / 2) if by_members else 1
        means = summarise(part, [axis], means=["proposer_share"])
        at = means[axis].to_numpy(dtype=float) * shift
        width = 1.6 if by_members else 0.6
        low, high = means["proposer_share_low"], means["proposer_share_high"]
        ax.vlines(at, low, high, color=colour, linewidth=width)
        ax.plot(
            at, means["proposer_share"], marker, color=colour, markersize=3 if by_members else 2, label=label
        )

        points = part.drop_duplicates(axis).sort_values(axis)
        theory = predicted.of(points.assign(proposer=nan)).astype(float)
        ax.plot(
            points[axis].to_numpy(dtype=float) * shift, theory, "--", color=colour, linewidth=0.9, zorder=1
        )

    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Equilibrium")
    ax.set_ylim(0, 1.05)
    ax.set_ylabel("Proposer's share")
    if axis == "discount":
        ax.set_xlabel("Discount factor d")
        return
    if axis == "needed":
        ax.xaxis.set_major_locator(MaxNLocator("auto", integer=True))
        ax.set_xlabel("Quota q (votes)")
        return
    log_axis(ax, runs["nodes"].astype(int))
    ax.set_xlabel("Members n")
