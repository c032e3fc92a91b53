"""Gains of all parties, of honest parties and of liars, by the share of liars."""

from matplotlib.axes import Axes
from matplotlib.ticker import FixedLocator, NullLocator, PercentFormatter
from pandas import DataFrame, concat

from ...core.errors import InputError
from ...experiments.result import Result
from ..labels import level_labels
from ..runs.scenarios import require_finished_runs
from ..runs.spelling import spell_out_objects
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import summarise
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION
from . import Overview, figure

__all__ = ["efficiency_liars"]

_GAINS = ("honest_gain", "honest_due", "traitor_gain", "traitor_due")
_WHO = ("all", "honest", "liars")
_COLOURS = (BLUE, VERMILION, GREEN, ORANGE, PURPLE, "#56B4E9", GREY)
_MARKERS = "osD^vPX"
_FAR = 2  # the scale is logarithmic if a gain or loss exceeds this multiple of the benchmark
_INSTITUTIONS = ("institution", "matching", "procedure", "payment", "exchange", "protocol")
"""Fields that define how deals are made. The figure uses the first of these fields that the model has."""


def _cases(result: Result) -> DataFrame:
    """Return the runs three times: with `gain` and `due` of all parties, of the honest parties, and of the liars."""
    runs = spell_out_objects(
        require_finished_runs(result, (*_GAINS, "nodes", "traitors", "conduct"), "figure efficiency-liars")
    )
    field = next((name for name in _INSTITUTIONS if name in runs.columns), None)
    runs = runs[runs["honest_due"].notna()].assign(institution=runs[field] if field else "")

    liars = runs["traitors"]
    honest = runs["nodes"] - liars
    parts = []
    for who, (with_honest, with_liars) in zip(_WHO, ((1, 1), (1, 0), (0, 1)), strict=True):
        gain, due = (
            with_honest * honest * runs[f"honest_{kind}"]
            + (with_liars * liars * runs[f"traitor_{kind}"]).fillna(0)
            for kind in ("gain", "due")
        )
        parts.append(runs.assign(who=who, gain=gain, due=due))

    cases = concat(parts, ignore_index=True)
    cases = cases[cases["due"] > 0]
    if cases.empty:
        raise InputError(
            "figure efficiency-liars needs a theoretical benchmark of the gains, and these runs have none; "
            "use the measure liars"
        )
    return cases


@figure(
    features=("deals",),
    needs=("conduct", "traitors", "nodes", *_GAINS),
    cases=_cases,
    rows="institution",
    columns="who",
    separates=("conduct", "traitors", "nodes"),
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
    gainers = ""
    if "due" not in runs.columns:
        runs = runs.assign(gain=runs["honest_gain"], due=runs["honest_due"])
        gainers = " of honest parties"
    runs = runs.assign(share=runs["traitors"] / runs["nodes"])

    conducts = level_labels(runs["conduct"])
    width = runs["share"].max() or 1.0
    furthest = 0.0
    for place, (conduct, label) in enumerate(conducts.items()):
        colour = _COLOURS[place % len(_COLOURS)]
        marker = _MARKERS[place % len(_MARKERS)]
        if conduct == "honest":
            colour, marker, label = BLACK, "x", "Control: the same parties without lies"
        shift = 0.012 * width * (place - (len(conducts) - 1) / 2)
        part = runs[runs["conduct"] == conduct].sort_values("share", kind="stable")
        terms = compute_ratio_terms(part["gain"], part["due"], [part["share"]])
        marks = summarise(part, ["share"], means={"gain": terms})
        at = marks["share"].mask(marks["share"] > 0, marks["share"] + shift)
        ax.vlines(at, marks["gain_low"], marks["gain_high"], color=colour, linewidth=1.2)
        ax.plot(at, marks["gain"], marker=marker, color=colour, markersize=3, linewidth=0.9, label=label)
        furthest = max(furthest, marks["gain"].abs().max())

    if furthest > _FAR:
        ax.set_yscale("symlog", linthresh=1, linscale=2)
        ax.yaxis.set_major_locator(FixedLocator([-10, -3, -1, -0.5, 0, 0.5, 1, 3, 10]))
        ax.yaxis.set_minor_locator(NullLocator())
    ax.axhline(1, color=GREY, linestyle="--", linewidth=0.8, zorder=0, label="Benchmark")
    ax.xaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.set_xlabel("Share of liars")
    ax.set_ylabel(f"Gain{gainers}, share of benchmark")
