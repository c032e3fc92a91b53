"""Probability that two generals attack together, and that one attacks alone, by the number of rounds."""

from typing import Any

from matplotlib.axes import Axes
from pandas import DataFrame, to_numeric

from ..statistics.ending_notes import describe_gaps
from ..statistics.summary import summarise
from ..statistics.tallies import judge_awaited_event
from ..styles.levels import log_axis
from ..styles.style import BLACK, BLUE, VERMILION
from ..styles.undecided import mark_range, note
from ..subjects.two_generals import attack as attack_probabilities
from . import Overview, figure

__all__ = ["coordinated_attack"]

_SHADES = (1.0, 0.6, 0.35)  # opacity of the marks for few, more and many copies
_MARKERS = "osD"
_MARK_DISTANCE = 1.06  # between marks with equal rounds; a factor, because the axis is logarithmic
_QUANTITIES = {"together": (BLUE, "Both attack"), "alone": (VERMILION, "One attacks alone")}


@figure(
    theory=("coordination",),
    needs=("strategy", "rounds", "loss", "copies", "cut", "attackers"),
    rows="strategy",
    columns="loss",
    separates=("strategy", "rounds", "loss", "copies"),
    shared="xy",
    overview=Overview("attackers", columns="rounds", rows="strategy"),
)
def coordinated_attack(runs: DataFrame, *, ax: Axes) -> None:
    """Share of runs in which both generals attack, and in which one attacks alone, by the number of rounds.

    Vertical lines are 95 % intervals, and dashed lines are the theoretical probabilities. Each panel shows one
    probability p that a copy of a message is lost. Lighter marks have more copies r of each message. A handshake has
    one message in each round. With a random key, both generals send a message in each round.

    Parameters
    ----------
    runs
        `rounds`, `copies` and `attackers` of runs with one `strategy`, one `loss` and one `cut`.
    """
    runs = runs.assign(attackers=to_numeric(runs["attackers"]))
    # a note says how many runs have no result, and why
    summary = summarise(runs, ["rounds"], outcomes=["both_attack"])
    note(ax, describe_gaps(summary, "both_attack"))

    copy_counts = sorted(set(runs["copies"]))
    for index, copies in enumerate(copy_counts):
        with_copies = runs[runs["copies"] == copies].sort_values("rounds")
        # a run that hit its limit before the event is inconclusive, and does not count as a "no"
        shares = {
            "together": judge_awaited_event(with_copies, with_copies["attackers"] == 2),
            "alone": judge_awaited_event(with_copies, with_copies["attackers"] == 1),
        }
        points = summarise(with_copies, ["rounds"], shares=shares, is_known_random=True)
        predictions = attack_probabilities.of(with_copies.drop_duplicates("rounds"))  # one for each point
        theory = {
            "together": [prediction.both for prediction in predictions],
            "alone": [prediction.alone for prediction in predictions],
        }

        shade = _SHADES[index % len(_SHADES)]
        marker = _MARKERS[index % len(_MARKERS)]
        shift = _MARK_DISTANCE ** (index - (len(copy_counts) - 1) / 2)
        x = points["rounds"].astype(float) * shift

        for name, (colour, event) in _QUANTITIES.items():
            look: dict[str, Any] = {"color": colour, "alpha": shade}
            ax.vlines(x, points[f"{name}_low"], points[f"{name}_high"], linewidth=1.4, **look)
            mark_range(ax, x, points, name, colour)
            label = event if len(copy_counts) == 1 else f"{event}, r = {copies}"
            ax.plot(x, points[name], marker, markersize=3.5, label=label, **look)
            ax.plot(x, theory[name], "--", linewidth=0.9, zorder=1, **look)

    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory")
    log_axis(ax, runs["rounds"])
    ax.set_ylim(-0.03, 1.03)
    ax.set(xlabel="Rounds k", ylabel="Share of runs")
