"""Gains of all parties, of honest parties and of liars, by the share of liars."""

from matplotlib.axes import Axes
from matplotlib.ticker import FixedLocator, NullLocator, PercentFormatter
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..runs.spelling import spell_out_objects
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import summarise
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION, marker_of
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["efficiency_liars"]

# `due` is the benchmark: the gain of the same parties in theory if no party lies. Liars are the traitors of a run.
_GAINS = ("honest_gain", "honest_due", "traitor_gain", "traitor_due")
# for each group of parties, whether it includes the honest parties and whether it includes the liars, as 1 or 0
_GROUP_WEIGHTS = {"all": (1, 1), "honest": (1, 0), "liars": (0, 1)}
_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE, "#56B4E9", GREY)
_MAX_LINEAR_GAIN = 2  # the scale is logarithmic if a gain or loss exceeds this multiple of the benchmark
_INSTITUTIONS = ("institution", "matching", "procedure", "payment", "exchange", "protocol")
"""Fields that define how deals are made. The figure uses the first of these fields that the model has."""


def _add_group_gains(result: Result) -> DataFrame:
    """Return the runs three times: with `gain` and `due` of all parties, of the honest parties, and of the liars."""
    runs = require_finished_runs(result, (*_GAINS, "nodes", "traitors", "conduct"), "figure efficiency-liars")
    runs = spell_out_objects(runs)  # the text of a level then shows every parameter that varies
    field = next((name for name in _INSTITUTIONS if name in runs.columns), None)
    runs = runs.dropna(subset=["honest_due", "traitor_due"], how="all").assign(
        institution=runs[field] if field else ""
    )

    liar_count = runs["traitors"]
    honest_count = runs["nodes"] - liar_count
    groups = []
    for who, (honest_weight, liar_weight) in _GROUP_WEIGHTS.items():
        totals = {}
        for quantity in ("gain", "due"):
            # the columns are means for one party, and are missing if their group is empty
            honest_total = honest_weight * honest_count * runs[f"honest_{quantity}"]
            liar_total = liar_weight * liar_count * runs[f"traitor_{quantity}"]
            totals[quantity] = honest_total.mask(honest_count == 0, 0) + liar_total.fillna(0)
        groups.append(runs.assign(who=who, gain=totals["gain"], due=totals["due"]))

    cases = concat(groups, ignore_index=True)
    cases = cases[cases["due"] > 0]
    if cases.empty:
        raise InputError(
            "figure efficiency-liars needs a theoretical benchmark of the gains, and these runs have none",
            "use the measure liars",
        )
    return cases


@figure(
    features=("deals",),
    needs=("conduct", "traitors", "nodes", *_GAINS),
    cases=_add_group_gains,
    rows="institution",
    columns="who",
    separates=("conduct", "traitors"),
    combines=("valuation", "domain", "case"),
    aspect=0.85,
    shared="xy",
    overview=Overview("honest_gain", columns="traitors", rows="conduct"),
)
def efficiency_liars(runs: DataFrame, *, ax: Axes) -> None:
    """Gains as a share of their theoretical benchmark, by share of liars, with 95 % intervals.

    Gains are computed from the parties' true values, even if they lie about these values. If valuations, domains or
    cases vary, their gains are added. The dashed line is the benchmark: the gain of the same parties in theory if no
    party lies. All parties together can exceed it in two cases. Either others pay for the gain, such as the buyers of
    power in dispatch, or the theory does not maximise the sum of gains. If a gain or loss is more than twice the
    benchmark, the scale is logarithmic beyond 100 %.

    Parameters
    ----------
    runs
        `conduct`, `traitors`, `nodes`, and the gains and benchmarks (`due`) of honest parties and of liars. The figure
        shows the gains of honest parties, or the columns `gain` and `due` if the frame has them.
    """
    whose_gain = ""
    if "due" not in runs.columns:
        runs = runs.assign(gain=runs["honest_gain"], due=runs["honest_due"])
        whose_gain = " of honest parties"
    runs = runs.assign(share=runs["traitors"] / runs["nodes"])

    conducts = level_labels(runs["conduct"])
    greatest_magnitude = 0.0
    for index, (conduct, label) in enumerate(conducts.items()):
        colour = _COLOURS[index % len(_COLOURS)]
        marker = marker_of(index)
        if conduct == "honest":
            colour, marker, label = BLACK, "x", "Control: the same parties without lies"

        of_conduct = runs[runs["conduct"] == conduct].sort_values("share", kind="stable")
        # at each share, the mean of these terms is mean(gain) / mean(due), and their spread gives its interval
        terms = compute_ratio_terms(of_conduct["gain"], of_conduct["due"], [of_conduct["share"]])
        points = summarise(of_conduct, ["share"], means={"gain": terms})

        x = points["share"]
        ax.vlines(x, points["gain_low"], points["gain_high"], color=colour, linewidth=1.2)
        ax.plot(x, points["gain"], marker=marker, color=colour, markersize=3, linewidth=0.9, label=label)
        greatest_magnitude = max(greatest_magnitude, points["gain"].abs().max())

    if greatest_magnitude > _MAX_LINEAR_GAIN:
        ax.set_yscale("symlog", linthresh=1, linscale=2)
        ax.yaxis.set_major_locator(FixedLocator([-10, -3, -1, -0.5, 0, 0.5, 1, 3, 10]))
        ax.yaxis.set_minor_locator(NullLocator())
    ax.axhline(1, color=GREY, linestyle="--", linewidth=0.8, zorder=0, label="Benchmark")
    ax.xaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.set(xlabel="Share of traitors", ylabel=f"Gain{whose_gain} (share of benchmark)")
