"""The gain of one more liar by the share of other liars, with the equilibria."""

from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter
from pandas import DataFrame

from ...experiments.result import Result
from ..drawing.style import BLACK, BLUE, GREY, VERMILION, font_size
from ..runs.frames import finished, group_numbers, require
from ..runs.scenarios import legible
from ..statistics.summary import row_name
from ..subjects.incentives import (
    SHARES,
    equilibria,
    estimate,
    expected,
    game_settings,
    temptations,
    with_pairs,
)
from . import Overview, figure

__all__ = ["incentives"]


def _cases(result: Result) -> DataFrame:
    """Return the pairs of runs. The column `game` names their settings."""
    require(result.runs, ("traitors", "traitor_gain"), "figure incentives")
    pairs = legible(with_pairs(finished(result.runs)))
    require(result.parties, ("party", "traitor", "gain"), "figure incentives (frame of parties)")
    by = game_settings(pairs)
    games = pairs[by].drop_duplicates().assign(runs=0)
    names = [row_name(games, game) for _, game in games.iterrows()]
    return temptations(pairs, result.parties).assign(game=[names[game] for game in group_numbers(pairs, by)])


@figure(
    features=("deals",),
    needs=("traitors", "nodes", "placement", "seed", "replicate", "temptation", "total", "total_before"),
    cases=_cases,
    compares=True,
    columns="game",
    aspect=0.95,
    shared="xy",
    overview=Overview("traitor_gain", columns="traitors", rows="conduct"),
)
def incentives(runs: DataFrame, *, ax: Axes) -> None:
    """Gain of one party from its own lie, by the share of the other parties that lie, with 95 % intervals.

    The curve is the expected gain if each other party lies with this probability. The share of liars moves towards a
    stable share, and away from a tipping point. Welfare is the gain of all parties, as a share of their gain without
    liars. The curve needs placement=random and all numbers of traitors, from none to all.

    Parameters
    ----------
    runs
        Pairs of runs, as `cases` returns them.
    """
    marks = DataFrame(
        {"share": ((own["traitors"] - 1) / (own["nodes"] - 1).clip(lower=1)).mean(), **estimate(own)}
        for _, own in runs.groupby("traitors")
    )
    ax.axhline(0, color=GREY, linewidth=0.8)
    ax.vlines(marks["share"], marks["temptation_low"], marks["temptation_high"], color=GREY, linewidth=0.8)
    ax.plot(marks["share"], marks["temptation"], "o", color=BLACK, markersize=2, label="Measured")
    if points := equilibria(runs):
        curve = expected(marks["temptation"].to_numpy())
        ax.plot(SHARES, curve, color=BLACK, linewidth=1)
        for where, colour, label in (
            (curve > 0, VERMILION, "The lie pays"),
            (curve < 0, BLUE, "Honesty pays"),
        ):
            ax.fill_between(
                SHARES, curve, where=where.tolist(), color=colour, alpha=0.3, linewidth=0, label=label
            )
    for point in (point for point in points if point["kind"] != "no effect"):
        share, is_stable = point["share"], point["kind"] == "stable"
        face, label = (BLACK, "Stable share") if is_stable else ("white", "Tipping point")
        ax.plot(share, 0, "o", color=BLACK, markerfacecolor=face, markersize=6, label=label)
        text = f"{100 * share:.0f} % lie" + ("?" if point["certainty"] < 0.95 else "")
        if is_stable and point["welfare"] >= 0:
            text += f"\nwelfare {100 * point['welfare']:.0f} %"
        # the text is on the side of the axis that the curve leaves free
        is_left = share > 0.5 or not is_stable
        is_below = is_left and is_stable
        place = {"ha": "right" if is_left else "left", "va": "top" if is_below else "bottom"}
        shift = (-2 if is_left else 2, -5 if is_below else 5)
        ax.annotate(text, (share, 0), shift, textcoords="offset points", fontsize=font_size(7.5), **place)
    ax.margins(y=0.2)
    ax.xaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.set_xlabel("Other parties that lie")
    ax.set_ylabel("Gain from the own lie")
