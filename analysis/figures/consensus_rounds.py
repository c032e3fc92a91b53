"""Rounds of randomised consensus by number of tolerated crashes, with exact means for the best and the worst case."""

from typing import Any

from matplotlib.axes import Axes
from matplotlib.ticker import FixedLocator, NullFormatter
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.configured_thresholds import read_configured_thresholds
from ..runs.scenarios import require_finished_runs
from ..statistics.ending_notes import describe_gaps
from ..statistics.summary import summarise
from ..statistics.tallies import build_duration, count_gaps
from ..styles.levels import draw_means
from ..styles.style import BLACK, GREY, colour_of, marker_of
from ..styles.undecided import mark_undecided, note
from ..subjects.messages import label_complete_network_theory
from ..subjects.messages import rounds as predicted
from ..vocabulary.factors import name_factor
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["consensus_rounds"]

_THEORY: dict[str, dict[str, Any]] = {
    "worst": {"color": BLACK, "linestyle": "--", "label": "Worst case before the coin toss, exact"},
    "chance": {"color": GREY, "linestyle": "-.", "label": "Random delivery, exact"},
    "best": {"color": BLACK, "linestyle": ":", "label": "Best case, exact"},
}


def _cases(result: Result) -> DataFrame:
    runs = require_finished_runs(result, ("undecided", "f", "nodes"), "figure consensus-rounds")
    runs = runs[(runs["traitors"] == 0) & (runs["rounds"].notna() | (runs["undecided"] > 0))]
    runs = runs if runs["rounds"].notna().any() else runs[:0]  # the protocol has no rounds
    return _select_runs_with_f(runs).assign(nodes=lambda known: known["nodes"].astype(int))


def _select_runs_with_f(runs: DataFrame) -> DataFrame:
    """Return the runs whose `f` is known, with this number."""
    return runs.assign(f=read_configured_thresholds(runs)).dropna(subset="f").astype({"f": int})


@figure(
    features=("messages",),
    needs=("protocol", "nodes", "f", "scheduler", "initial", "rounds"),
    cases=_cases,
    columns="nodes",
    separates=("f", "scheduler"),
    shared="y",  # the largest possible f depends on n
    overview=Overview("rounds", columns="f", rows="scheduler"),
)
def consensus_rounds(runs: DataFrame, *, ax: Axes) -> None:
    """Mean number of rounds until all parties have decided, with 95 % intervals, by the number f of tolerated crashes.

    Lines show exact means for Ben-Or's protocol with random bits as inputs. For the dashed line, an adversary chooses
    the messages that each party receives, and does so before the parties toss coins. This line is missing for more than
    50 parties. For the dash-dotted line, each party receives n - f random messages in each phase. For the dotted line,
    each party receives the messages that end the run soonest. A mark is open if some party had not decided in some
    runs. Its mean is then a lower bound. "?" means that this happened in all runs.

    Parameters
    ----------
    runs
        `f`, `scheduler` and `rounds` of runs with one number of `nodes`. The lines also need `protocol` and `initial`.
    """
    waits = runs["rounds"].isna() | (runs.get("undecided", 0) > 0)
    rounds = {"rounds": build_duration(runs["rounds"].mask(waits), waits)}
    note(ax, describe_gaps(summarise(runs, ["scheduler"], means=rounds), "rounds"))
    runs = _select_runs_with_f(runs)
    levels = level_labels(runs["scheduler"])
    for place, (scheduler, label) in enumerate(levels.items()):
        means = summarise(runs[runs["scheduler"] == scheduler], ["f"], means=rounds)
        x = means["f"].astype(float) + 0.1 * (place - (len(levels) - 1) / 2)
        draw_means(ax, x, means, "rounds", place, label, bar_width=1.6)
        is_open = count_gaps(means, "rounds", "unfinished") > 0
        mark_undecided(ax, x, means["rounds"], is_open, marker_of(place), colour_of(place))
    fs = sorted(set(runs["f"]))
    first = runs.head(1)
    points = [predicted.of(first.assign(f=f)).iloc[0] for f in fs]
    for name, look in _THEORY.items():
        values = [getattr(point, name) for point in points]
        if values[0] == values[0]:
            reach = [fs[0] - 0.3, *fs, fs[-1] + 0.3] if len(fs) == 1 else fs
            labelled: dict[str, Any] = look | {"label": label_complete_network_theory(look["label"], runs)}
            ax.plot(reach, values * 3 if len(fs) == 1 else values, linewidth=0.9, zorder=1, **labelled)
    ax.set_yscale("log")
    ax.yaxis.set_major_formatter("{x:g}")
    ax.yaxis.set_minor_formatter(NullFormatter())
    ax.xaxis.set_major_locator(FixedLocator(fs))
    ax.set_xlim(fs[0] - 0.4, fs[-1] + 0.4)
    ax.set(xlabel=str(name_factor(runs, "f")), ylabel=str(name_result(runs, "rounds")))
