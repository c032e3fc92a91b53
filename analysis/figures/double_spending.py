"""Probability of a double spend, by the number of confirmations."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame

from ..labels import number
from ..statistics.ending_notes import describe_gaps
from ..statistics.summary import summarise
from ..statistics.tallies import judge_awaited_event
from ..styles.levels import draw_means
from ..styles.style import GREY, colour_of
from ..styles.undecided import mark_range, note
from ..subjects.chains import double_spend as predicted
from . import Overview, figure

__all__ = ["double_spending"]


@figure(
    theory=("mining",),
    needs=("share", "confirmations", "double_spent"),
    separates=("share", "confirmations"),
    wide=True,
    overview=Overview("double_spent", columns="confirmations", rows="share"),
)
def double_spending(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs in which an attacker spent money twice, by the number of confirmations, with 95 % intervals.

    Each colour is one share q of the computing power that the attacker has. Dashed lines are Rosenfeld's exact law, and
    dotted lines are Nakamoto's approximation. Points without a double spend have no marks.

    Parameters
    ----------
    runs
        `share`, `confirmations` and `double_spent`.
    """
    runs = runs.assign(double_spent=runs["double_spent"].astype(bool))
    spent = {"spent": judge_awaited_event(runs, runs["double_spent"])}
    note(ax, describe_gaps(summarise(runs, ["share"], shares=spent), "spent"))
    least = 1.0
    for place, level in enumerate(sorted(set(runs["share"]))):
        part = runs[runs["share"] == level].sort_values("confirmations")
        shares = {"spent": judge_awaited_event(part, part["double_spent"])}
        points = summarise(part, ["confirmations"], shares=shares, is_known_random=True)
        mark_range(ax, points["confirmations"], points, "spent", colour_of(place))
        points = points[points["spent"] > 0]
        at = points["confirmations"]
        draw_means(ax, at, points, "spent", place, f"q = {number(level)}")
        settings = part.drop_duplicates("confirmations")
        theory = np.array(predicted.of(settings).tolist(), dtype=float)
        for values, line in zip(theory.T, ("--", ":"), strict=True):
            ax.plot(settings["confirmations"], values, line, color=colour_of(place), linewidth=0.9, zorder=1)
        least = min([least, *points["spent"]])
    for line, name in (("--", "Rosenfeld"), (":", "Nakamoto")):
        ax.plot([], [], line, color=GREY, linewidth=0.9, label=name)
    ax.set_yscale("log")
    ax.set_ylim(least / 3, 1.3)
    ax.xaxis.set_major_locator(MaxNLocator(integer=True))
    ax.set(xlabel="Confirmations", ylabel="Probability of a double spend")
