"""The gains that honest traders keep in a market, by the number of traitors, for each reputation system."""

from itertools import cycle

from matplotlib.axes import Axes
from matplotlib.colors import to_rgb
from matplotlib.ticker import MaxNLocator, PercentFormatter
from pandas import DataFrame

from ...experiments.result import Result
from ..labels import plural, share
from ..runs.frames import require_rows_and_columns, select_finished_runs
from ..runs.verdicts import ATTACK_FACTORS
from ..styles.fitting import spread_apart
from ..styles.style import BLACK, BLUE, GREEN, GREY, ORANGE, PURPLE, VERMILION, font_size
from ..subjects.reputation import kept_gains, rule_names, with_rules, worst
from . import Overview, figure
from ._baselines import note_missing_baseline

__all__ = ["reputation"]

_BASELINE_COLOURS = {"No memory": GREY, "Own experience": BLUE, "Own experience, with escrow": BLACK}
_INDIGO = "#5e3c99"  # a fifth colour for rules, because the baselines take three colours of the palette
_LOWEST_GAIN = -0.25  # losses can be several times the gains, and would flatten all other lines
_LABEL_DISTANCE = 0.13  # least distance between two labels, as a share of the height


def _select_first_market(result: Result) -> DataFrame:
    """Return the runs of the first market."""
    runs = select_finished_runs(result.runs)
    require_rows_and_columns(runs, ("honest_gain", "honest_due"), "figure reputation")
    runs = with_rules(runs)  # adds the columns `rule` and `market`, which describe each run in words
    first_market = runs["market"].iloc[:1]  # empty if there are no runs
    return runs[runs["market"].isin(first_market)]


def _format_gain(gain: float) -> str:
    return share(gain, short=True).replace("-", "\N{MINUS SIGN}")


def _choose_axis_limits(points: DataFrame) -> tuple[float, float]:
    """Return the bottom and the top of the axis. It covers 0 to 100 % and all points, except for very large losses."""
    gains = [0, 1, *points["gain"]]
    margin = 0.04
    # the axis goes below `_LOWEST_GAIN` only if it would otherwise show no point
    lowest_bottom = min(_LOWEST_GAIN, points["gain"].max() - margin)
    bottom = max(min(gains) - margin, lowest_bottom)
    top = max(gains) + margin
    return bottom, top


def _write_title(points: DataFrame) -> str:
    """Return a title with the best gain against the most traitors. If several rules were tried, it names the best."""
    with_most_traitors = points[points["traitors"] == points["traitors"].max()]
    best = with_most_traitors.sort_values("gain").iloc[-1]
    rule = f"\nBest rule tried: {best['rule']}" if len(with_most_traitors) > 1 else ""
    traitors = plural(best["traitors"], "traitor")
    gain = _format_gain(best["gain"])
    return f"Against {traitors}, honest traders keep at most {gain} of their gains{rule}"


@figure(
    features=("deals",),
    theory=("market",),
    needs=("reputation", "escrow", "traitors", "honest_gain", "honest_due"),
    cases=_select_first_market,
    separates=("reputation", "escrow", "traitors"),
    combines=ATTACK_FACTORS,
    compares=True,
    aspect=0.5,
    wide=True,
    overview=Overview("honest_gain", columns="traitors", rows="reputation"),
)
def reputation(runs: DataFrame, *, ax: Axes) -> None:
    """Gains that honest traders keep under each reputation system, with 95 % intervals from three runs on.

    The gains are a share of those of the same traders in control runs without lies, or else of their gains in the
    equilibrium. Each point shows the most harmful conduct and placement in the runs, so it is an upper bound. A label
    has the last value of its line. The axis ends at a loss of 25 %. Of several markets, the figure shows the first one.

    Parameters
    ----------
    runs
        `reputation`, `escrow`, `traitors`, `honest_gain` and `honest_due`.
    """
    by = ["rule", "traitors", *(name for name in ATTACK_FACTORS if name in runs.columns)]
    runs_with_rules = runs.assign(rule=rule_names(runs))
    # the column `gain` is the mean of `honest_gain` divided by the mean of `honest_due`, its benchmark
    gains_by_attack = kept_gains(runs_with_rules, by)
    points = worst(gains_by_attack)  # the most harmful attack for each rule and number of traitors
    bottom, top = _choose_axis_limits(points)

    colours = cycle((GREEN, VERMILION, PURPLE, ORANGE, _INDIGO))
    line_ends = []
    for rule, rows in points.sort_values("traitors", kind="stable").groupby("rule", sort=False):
        colour = _BASELINE_COLOURS.get(str(rule)) or next(colours)
        width = 2.6 if colour == GREEN else 1.3  # the first rule that is no baseline has a wide line
        ax.plot(
            rows["traitors"], rows["gain"], color=colour, linewidth=width, marker="o", markersize=2 + width
        )
        with_interval = rows[rows["runs"] > 2]  # the interval of two runs would cover the panel
        low, high = with_interval["gain_low"], with_interval["gain_high"]
        ax.vlines(with_interval["traitors"], low, high, color=colour, linewidth=0.8)
        line_ends.append((rows["gain"].iloc[-1], str(rule), colour))

    # label each line to the right of the axes, at about the height of its last gain
    line_ends.sort()
    heights = spread_apart([max(gain, bottom) for gain, _, _ in line_ends], _LABEL_DISTANCE * (top - bottom))
    for (gain, rule, colour), height in zip(line_ends, heights, strict=True):
        ax.text(
            1.01, height, f"{rule}: {_format_gain(gain)}".replace(", ", ",\n"),
            transform=ax.get_yaxis_transform(), va="center", fontweight="bold", fontsize=font_size(7.5),
            color=tuple(0.72 * channel for channel in to_rgb(colour)),  # darker than the line, so that it is legible
        )  # fmt: skip

    if line_ends:
        ax.set_title(_write_title(points), loc="left", fontweight="bold", fontsize=font_size(9.5))
    ax.plot([], [], linestyle="none", label="Each point is an upper bound: a more harmful attack can exist")
    ax.axhline(0, color=GREY, linewidth=0.5, zorder=0)
    ax.xaxis.set_major_locator(MaxNLocator(integer=True, min_n_ticks=1))
    ax.yaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    among = ""
    if "nodes" in runs and runs["nodes"].nunique() == 1:
        among = f" among {runs['nodes'].iloc[0]:g} traders"
    ax.set(xlabel=f"Number of traitors{among}", ylabel="Share of gains that honest traders keep")
    ax.set_ylim(bottom, top)
    note_missing_baseline(ax, runs, "honest_due")
