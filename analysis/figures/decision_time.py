"""Time from the stabilisation of the network to the last decision."""

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...core.errors import InputError
from ...core.frame_types import BoolSeries
from ...experiments.result import Result
from ..labels import plural
from ..runs.configured_thresholds import read_configured_thresholds
from ..runs.delay_bounds import find_stability
from ..runs.scenarios import require_finished_runs
from ..statistics.summary import summarise
from ..styles.style import BLACK, GREY, colour_of, marker_of
from ..styles.undecided import mark_undecided, note
from ..subjects.messages import label_complete_network_theory
from ..theory.message_cost import delays
from ..vocabulary.results import name_result
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["decision_time"]


def _select_runs(result: Result) -> DataFrame:
    runs = require_finished_runs(result, ("channel", "termination", "last_decision"), "figure decision-time")
    return _select_stabilising_runs(runs)


def _select_stabilising_runs(runs: DataFrame) -> DataFrame:
    """Return the runs on networks that stabilise, with the stabilisation time `stable`.

    The column `waits` marks the runs in which some honest party had not decided. They have no `last_decision`.
    """
    runs = runs.assign(stable=[stability.since for stability in find_stability.of(runs)])
    has_verdict = "termination" in runs.columns
    waits = (runs["termination"] != "held") if has_verdict else runs["last_decision"].isna()
    last_decision = runs["last_decision"].astype(float).mask(waits)
    runs = runs.assign(waits=waits, last_decision=last_decision)

    stabilises: BoolSeries = np.isfinite(runs["stable"])
    has_decided_or_waits = runs["last_decision"].notna() | runs["waits"]
    runs = runs[stabilises & has_decided_or_waits]
    if runs.empty:
        raise InputError(
            "figure decision-time needs runs in which an honest party decided, on a network that stabilises",
            "sweep channel='stabilisation(at=10)'",
        )
    return runs


def _compute_coordinates(runs: DataFrame) -> DataFrame:
    """Return the stabilisation time, which is the position on the horizontal axis, and the settings of the marks."""
    settings = [name for name in ("traitors", "conduct") if name in runs.columns]
    return runs[settings].assign(stable=[stability.since for stability in find_stability.of(runs)])


@figure(
    features=("messages",),
    needs=("protocol", "channel", "traitors", "last_decision"),
    cases=_select_runs,
    columns="protocol",
    separates=_compute_coordinates,
    shared="x",
    overview=Overview("after", columns="channel", rows="protocol"),
)
def decision_time(runs: DataFrame, *, ax: Axes) -> None:
    """Time from the stabilisation of the network to the last decision of an honest party.

    Each dot is a run, and large marks show means with 95 % intervals. The time is negative if all parties decided
    before the network stabilised. The dashed line is the duration of a run without faults and with equal inputs in
    which every message has the greatest delay that the network allows after its stabilisation. A mark is open if
    some party had not decided in some runs. Its mean is then a lower bound. "?" means that this happened in all runs.

    Parameters
    ----------
    runs
        `channel`, `traitors` and `last_decision` of runs of one `protocol`. If there is a column `conduct`, each
        conduct has its own marks. The dashed line also needs `nodes` and `f`. Runs on networks that never stabilise are
        left out.
    """
    runs = _select_stabilising_runs(runs)
    stable_times = np.sort(runs["stable"].unique())
    # the distance between neighbouring marks is at most 16 % of the smallest gap between times, and 2 % of their range
    smallest_gap = np.diff(stable_times).min(initial=np.inf)
    mark_distance = min(0.16 * smallest_gap, 0.02 * (np.ptp(stable_times) or 1.0))

    # the `case` of a run is its label in the legend
    runs = runs.assign(case=_label_runs(runs))
    cases = list(dict.fromkeys(runs.sort_values("traitors", kind="stable")["case"]))

    for index, case in enumerate(cases):
        colour = colour_of(index)
        for stable_from, at_point in runs[runs["case"] == case].groupby("stable"):
            x = stable_from + mark_distance * (index - (len(cases) - 1) / 2)
            after = at_point["last_decision"].to_numpy(dtype=float) - stable_from
            ax.plot(np.full(len(after), x), after, ".", color=colour, markersize=2, alpha=0.25, zorder=1)
            mean = summarise(at_point.assign(after=after), ["case"], means=["after"]).iloc[0]
            ax.plot([x, x], mean[["after_low", "after_high"]], color=colour, linewidth=1.6, zorder=2)
            ax.plot(x, mean["after"], marker_of(index), color=colour, markersize=3.5, zorder=3)
            is_lower_bound = at_point["waits"].any()
            mark_undecided(ax, [x], [mean["after"]], [is_lower_bound], marker_of(index), colour)
        ax.plot([], [], marker_of(index), color=colour, markersize=3.5, label=case)

    ax.axhline(0, color=GREY, linewidth=0.6, zorder=0)
    expected = _predict_faultless_time(runs)
    if expected is not None:
        label = label_complete_network_theory("Without faults, at the delay bound", runs)
        ax.axhline(expected, color=BLACK, linestyle="--", linewidth=0.9, zorder=0, label=label)
    waiting_count = int(runs["waits"].sum())
    if waiting_count:
        note(ax, f"Some party had not decided in {waiting_count:,} of {plural(len(runs), 'run')}.")

    ax.set_xticks(stable_times)
    ax.set(xlabel="Stabilisation time (rounds)", ylabel=str(name_result(runs, "after")))


def _label_runs(runs: DataFrame) -> list[str]:
    """Return a label for each run with its number of traitors, and with their conduct if the frame has it."""
    if "conduct" not in runs.columns:
        return [_label_traitors(traitors) for traitors in runs["traitors"].to_numpy()]
    conduct_labels = level_labels(runs["conduct"])
    attacks = runs[["traitors", "conduct"]].to_numpy()
    return [_label_traitors(traitors, conduct_labels.get(conduct)) for traitors, conduct in attacks]


def _label_traitors(traitors: int, conduct: str | None = None) -> str:
    if not traitors:
        return "No traitors"
    count = plural(traitors, "traitor")
    return f"{count}, {conduct.lower()}" if conduct else count


def _predict_faultless_time(runs: DataFrame) -> float | None:
    """Return the time that a run without faults takes if each message is as late as possible; None if unknown."""
    if not {"nodes", "f"} <= set(runs.columns):
        return None
    runs = runs.assign(f=read_configured_thresholds(runs)).dropna(subset="f")
    settings = runs.drop_duplicates(["protocol", "nodes", "f", "channel"])
    points = settings[["protocol", "nodes", "f"]].itertuples(index=False)
    durations = []
    for (protocol, n, f), stability in zip(points, find_stability.of(settings), strict=True):
        # the number of message delays until all parties have decided; None if no formula is known
        delay_count = delays(protocol, int(n), int(f))
        if delay_count is not None:
            durations.append(delay_count * stability.bound)
    longest = max(durations, default=None)
    return None if longest == float("inf") else longest
