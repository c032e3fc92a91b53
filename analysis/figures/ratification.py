"""Share of runs with one and with two ratified deals, by number of traitors and quorum."""

from math import isnan
from typing import Any

from matplotlib import colormaps
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..labels import plural, share
from ..runs.frames import require_rows_and_columns, select_finished_runs
from ..statistics.ending_notes import describe_gaps
from ..statistics.endings import Outcome
from ..statistics.summary import summarise
from ..statistics.tallies import judge_awaited_event
from ..styles.style import BLACK, VALUES, colour_of, marker_of
from ..styles.undecided import mark_range, note
from ..subjects.treaties import approval, ratified, treaties
from ..theory.ratification import most_safe
from ..vocabulary.factors import name_factor
from . import Overview, figure

__all__ = ["ratification"]

_SIZE = 3.5
# a ring, so that other marks stay visible
_OPEN: dict[str, Any] = {"markerfacecolor": "none", "markersize": 6}
_FEW = 5  # greatest number of quorums that colours can show
_APART = 0.1  # horizontal distance between marks with the same number of traitors


def _cases(result: Result) -> DataFrame:
    """Return the runs on the first network. Those without traitors are repeated for each kind of liars."""
    require_rows_and_columns(result.runs, ("needed", "deals", "traitor_nodes"), "figure ratification")
    runs: DataFrame = treaties(select_finished_runs(result.runs))
    runs = runs[runs["network"] == runs["network"].iloc[0]]  # larger networks can have more traitors
    approvals = zip(runs["domain"], approval.of(runs), strict=True)
    runs = runs.assign(approval=[domain if isnan(p) else f"{share(p)} approve" for domain, p in approvals])
    lying, honest = runs[runs["traitors"] > 0], runs[runs["traitors"] == 0]
    honest = honest.drop_duplicates(["protocol", "domain", "replicate", "seed"])
    everywhere: list[DataFrame] = [honest.assign(liars=liars) for liars in lying["liars"].unique()]
    return concat([*(everywhere or [honest]), lying], ignore_index=True)


@figure(
    features=("messages", "deals"),
    needs=("protocol", "domain", "draft", "traitors", "conduct", "nodes", "needed", "deals", "traitor_nodes"),
    cases=_cases,
    rows="approval",
    columns="liars",
    separates=("protocol", "traitors"),
    shared="xy",
    overview=Overview("one_deal", columns="traitors", rows="protocol.quorum"),
)
def ratification(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs with one ratified deal, and with conflicting deals, by number of traitors, with 95 % intervals.

    The colour shows the number of votes that a deal needs. Filled marks are for one ratified deal. Rings are for two or
    more conflicting deals, and are omitted if there were none. Dashed lines show the theoretical share of runs with a
    ratified deal if the proposer is honest. Dotted lines show the safety limit: to its left, any two quorums share an
    honest party. The points are not independent. Countries have the same preferences in a replicate for all numbers of
    traitors, so neighbouring points often lie on the same side of theory. Marks without traitors show the same runs in
    all panels of a row. A broad bar is the range that runs leave open if they hit the step limit before a deal.

    With more than five quorums, the horizontal axis shows the quorum instead, and the colour shows the traitors.

    Parameters
    ----------
    runs
        `protocol`, `domain`, `draft`, `traitors`, `conduct`, `nodes`, `needed`, `deals` and `traitor_nodes`.
    """
    quorums = sorted({(int(n), int(q)) for n, q in zip(runs["nodes"], runs["needed"], strict=True)})
    note(ax, describe_gaps(summarise(runs, ["traitors"], shares={"one_deal": _one_deal(runs)}), "one_deal"))
    if len(quorums) > _FEW:
        _by_quorum(runs, ax)
    else:
        _by_traitors(runs, quorums, ax)
    if (runs["deals"] > 1).any():
        ax.plot([], [], "o", color=BLACK, label="Two deals", **_OPEN)
    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory")
    ax.set_ylim(-0.06, 1.06)
    ax.xaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set_ylabel("Share of runs")


def _by_traitors(runs: DataFrame, quorums: list[tuple[int, int]], ax: Axes) -> None:
    """Draw the shares against the number of traitors, with a colour for each number of parties and quorum."""
    for place, (n, quorum) in enumerate(quorums):
        part = runs[(runs["nodes"] == n) & (runs["needed"] == quorum)].sort_values("traitors")
        colour, marker = colour_of(place), marker_of(place)
        shift = _APART * (place - (len(quorums) - 1) / 2)
        look: dict[str, Any] = {"color": colour, "marker": marker}
        _mark(ax, part, judge_awaited_event(part, part["deals"] > 1), shift, **look, **_OPEN)
        _mark(ax, part, _one_deal(part), shift, markersize=_SIZE, always=True, **look)
        ax.plot([], [], marker, color=colour, markersize=_SIZE, label=f"{quorum} of {n} votes")
        points = part.drop_duplicates("traitors")
        theory = ratified.of(points).astype(float)
        ax.plot(points["traitors"] + shift, theory, "--", color=colour, linewidth=0.9, zorder=1)
        if (part["deals"] > 1).any():
            ax.axvline(most_safe(n, quorum) + 0.5, linestyle=":", color=colour, linewidth=0.9, zorder=0)
    if (runs["deals"] > 1).any():
        ax.plot([], [], ":", color=BLACK, linewidth=0.9, label="Safety limit")
    ax.set_xlabel(str(name_factor(runs, "traitors")))


def _one_deal(runs: DataFrame) -> Outcome:
    return judge_awaited_event(runs, runs["deals"] == 1)


def _by_quorum(runs: DataFrame, ax: Axes) -> None:
    """Draw the shares against the quorum, with one line and a band for each number of traitors."""
    groups = [*runs.groupby(["nodes", "traitors"])]
    # the key names only some of many lines, whose colours are in order
    named = {round(k * (len(groups) - 1) / (_FEW - 1)) for k in range(_FEW)}
    for place, (_, part) in enumerate(groups):
        is_few = len(groups) <= _FEW
        colour = colour_of(place) if is_few else colormaps[VALUES](0.9 * place / (len(groups) - 1))
        label = plural(int(part["traitors"].iloc[0]), "traitor")
        if runs["nodes"].nunique() > 1:
            label += f" of {part['nodes'].iloc[0]}"
        shares = {"one": _one_deal(part), "two": judge_awaited_event(part, part["deals"] > 1)}
        points = summarise(part, ["needed"], shares=shares).sort_values("needed")
        at, two = points["needed"].astype(int), points["two"] > 0
        ax.fill_between(at, points["one_low"], points["one_high"], color=colour, alpha=0.15, linewidth=0)
        ax.plot(at, points["one"], color=colour, linewidth=1.2, label=label if place in named else None)
        mark_range(ax, at, points, "one", colour)
        ax.plot(at[two], points["two"][two], "o", color=colour, markerfacecolor="none", markersize=_SIZE)
        known = part.drop_duplicates("needed").sort_values("needed")
        ax.plot(known["needed"], ratified.of(known).astype(float), "--", color=colour, linewidth=0.9)
    ax.set_xlabel("Votes that a deal needs")


def _mark(
    ax: Axes, runs: DataFrame, happened: Outcome, shift: float, *, always: bool = False, **look: Any
) -> None:
    """Draw the share of runs in which an event happened, with its interval. If `always` is false, omit shares of 0."""
    points = summarise(runs, ["traitors"], shares={"share": happened})
    points = points if always else points[points["share"] > 0]
    at = points["traitors"] + shift
    ax.vlines(at, points["share_low"], points["share_high"], color=look["color"], linewidth=1, zorder=2)
    ax.plot(at, points["share"], linestyle="none", **look)
    mark_range(ax, at, points, "share", look["color"])
