"""Who gains and who loses from each kind of lie in a market, by institution."""

from matplotlib.axes import Axes
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...core.frame_types import FloatSeries
from ...experiments.frames.controls import compute_lie_effect
from ...experiments.result import Result
from ..runs.scenarios import described, require_finished_runs
from ..runs.spelling import spell_out_objects
from ..statistics.summary import summarise
from ..styles.style import GREY, colour_of, marker_of
from ..vocabulary.text_forms import level_labels
from . import Overview, figure
from ._baselines import note_missing_baseline

__all__ = ["lie_effects"]

_NEEDS = ("institution", "conduct", "honest_gain", "honest_due")
_SIDES = {"traitor": "Traitors", "honest": "Honest traders"}


def _list_cases(result: Result) -> DataFrame:
    """Return the runs with lies twice: with the `change` in the gain of a liar, and in that of an honest trader."""
    runs = spell_out_objects(require_finished_runs(result, _NEEDS, "figure lie-effects"))
    has_lies = (runs["traitors"] > 0) & (runs["conduct"] != "honest")
    if "control" in runs.columns:
        has_lies &= runs["run"] != runs["control"]
    if not has_lies.any():
        raise InputError("figure lie-effects needs runs with liars", "add the factors traitors and conduct")

    panels = [runs.assign(side=title, change=_compute_changes(runs, side)) for side, title in _SIDES.items()]
    return concat([panel[has_lies] for panel in panels], ignore_index=True)


def _compute_changes(runs: DataFrame, side: str) -> FloatSeries:
    """Return the mean gain of one side minus its gain without lies, or its theoretical gain if there is no control."""
    if "control" in runs.columns:
        return compute_lie_effect(runs, side)
    return (runs[f"{side}_gain"] - runs[f"{side}_due"]).astype(float)


@figure(
    features=("deals",),
    needs=_NEEDS,
    cases=_list_cases,
    columns="side",
    separates=("institution", "conduct"),
    combines=("valuation", "traitors"),
    compares=True,
    aspect=0.95,
    shared="y",
    overview=Overview("honest_gain", columns="traitors", rows="conduct"),
)
def lie_effects(runs: DataFrame, *, ax: Axes) -> None:
    """Mean change that lies cause in the gain of a liar and of an honest trader, with 95 % intervals.

    Traders are compared with themselves in the control run, or with their theoretical gain if there are no control
    runs. Unless the control has the same traitors with an honest conduct, the runs with `traitors=0` take its place.
    Marks to the left of the vertical line are losses. If the valuation or the number of traitors varies, each mark is
    the mean over their levels. Each panel has its own scale.

    Parameters
    ----------
    runs
        `institution`, `conduct`, `honest_gain` and `honest_due`. A single panel shows the honest traders, or the column
        `change` if the frame has it.
    """
    trader = "trader"
    if "change" not in runs.columns:
        runs = runs.assign(change=_compute_changes(described(runs), "honest"))
        trader = "honest trader"
    table = summarise(runs, ["institution", "conduct"], means=["change"])
    conducts = level_labels(runs["conduct"])
    institutions = level_labels(runs["institution"])
    rows = {conduct: row for row, conduct in enumerate(conducts)}

    for place, (institution, label) in enumerate(institutions.items()):
        marks = table[table["institution"] == institution]
        shift = 0.8 * ((place + 0.5) / len(institutions) - 0.5)
        heights = [rows[conduct] + shift for conduct in marks["conduct"]]
        colour = colour_of(place)
        ax.hlines(heights, marks["change_low"], marks["change_high"], color=colour, linewidth=1)
        ax.plot(marks["change"], heights, marker_of(place), color=colour, markersize=3.5, label=label)

    ax.axvline(0, color=GREY, linewidth=0.8, zorder=1)
    for row in range(0, len(rows), 2):
        ax.axhspan(row - 0.5, row + 0.5, color="#f3f3f3", linewidth=0, zorder=0)
    ax.set_yticks(range(len(rows)), list(conducts.values()))
    ax.set_ylim(len(rows) - 0.5, -0.5)
    ax.tick_params(axis="y", length=0)
    quantity = "Change in gain" if "control" in runs.columns else "Gain above theory"
    ax.set_xlabel(f"{quantity} per {trader} (monetary units)")
    note_missing_baseline(ax, runs, "change")
