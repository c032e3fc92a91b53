"""The gain of one more liar by the share of other liars, with the equilibria."""

from matplotlib.axes import Axes
from matplotlib.ticker import PercentFormatter
from numpy import linspace
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.frames import number_groups, require_rows_and_columns, select_finished_runs
from ..runs.spelling import spell_out_objects
from ..statistics.summary_tables import name_row
from ..styles.style import BLACK, BLUE, GREY, VERMILION, font_size
from ..subjects.certainty import UNDECIDED
from ..subjects.incentives import average_over_liars, equilibria, estimate, has_roles, pairs_of, settings_of
from . import Overview, figure

__all__ = ["incentives"]


def _cases(result: Result) -> DataFrame:
    """Return the pairs of runs. The column `game` names their settings."""
    require_rows_and_columns(result.runs, ("traitors", "traitor_gain"), "figure incentives")
    require_rows_and_columns(
        result.parties, ("party", "traitor", "gain"), "figure incentives (frame of parties)"
    )
    pairs = spell_out_objects(pairs_of(select_finished_runs(result.runs), result.parties))
    by = settings_of(pairs)
    games = pairs[by].drop_duplicates().assign(runs=0)
    names = [name_row(games, game) for _, game in games.iterrows()]
    return pairs.assign(game=[names[game] for game in number_groups(pairs, by)])


@figure(
    features=("deals",),
    needs=(
        "traitors",
        "nodes",
        "placement",
        "seed",
        "replicate",
        "temptation",
        "total",
        "total_before",
        "is_paired",
        "liar_role",
    ),
    cases=_cases,
    compares=True,
    columns="game",
    aspect=0.95,
    shared="xy",
    overview=Overview("traitor_gain", columns="traitors", rows="conduct"),
)
def incentives(runs: DataFrame, *, ax: Axes) -> None:
    """Gain of one party from lying, by the share of the other parties that lie, with 95 % intervals.

    The curve is the expected gain if each other party lies with this probability. The share of liars moves towards a
    stable share, and away from a tipping point. Welfare is the gain of all parties, as a share of their gain without
    liars. The curve needs placement=random and all numbers of traitors, from none to all. If parties have roles, the
    curve is their mean, and no shares are marked; `accord.incentives` finds the shares by role. Shares that could be
    noise are not marked either.
    """
    is_bluff = (
        "conduct" in runs.columns and runs["conduct"].astype(str).str.fullmatch(r"bluff(\([^()]*\))?").all()
    )
    lie, lying = ("bluff", "bluffing") if is_bluff else ("lie", "lying")
    marks = DataFrame(
        {"share": ((own["traitors"] - 1) / (own["nodes"] - 1).clip(lower=1)).mean(), **estimate(own)}
        for _, own in runs.groupby("traitors")
    )
    ax.axhline(0, color=GREY, linewidth=0.8)
    ax.vlines(marks["share"], marks["temptation_low"], marks["temptation_high"], color=GREY, linewidth=0.8)
    ax.plot(marks["share"], marks["temptation"], "o", color=BLACK, markersize=2, label="Measured")
    if points := equilibria(runs):
        shares = linspace(0, 1, 501)
        curve = average_over_liars(marks["temptation"].to_numpy(), shares)
        ax.plot(shares, curve, color=BLACK, linewidth=1)
        ax.fill_between(
            shares, curve.clip(min=0), facecolor=VERMILION, alpha=0.3, label=f"{lying.capitalize()} pays"
        )
        ax.fill_between(shares, curve.clip(max=0), facecolor=BLUE, alpha=0.3, label="Honesty pays")
    for point in (
        point for point in points if point["kind"] not in ("no effect", UNDECIDED) and not has_roles(runs)
    ):
        share, is_stable = point["share"], point["kind"] == "stable"
        face, label = (BLACK, "Stable share") if is_stable else ("white", "Tipping point")
        ax.plot(share, 0, "o", color=BLACK, markerfacecolor=face, markersize=6, label=label)
        text = f"{100 * share:.0f} % {lie}"
        if is_stable and point["welfare"] >= 0:
            text += f"\nwelfare {100 * point['welfare']:.0f} %"
        side = -1 if share > 0.5 else 1  # the text is where the curve leaves room
        shift = (2 * side, 13 * (side if is_stable else -side))
        note = ax.annotate(text, (share, 0), shift, textcoords="offset points", fontsize=font_size(7.5))
        note.set(ha="right" if side < 0 else "left", va="center")
    if points and points[0]["kind"] == UNDECIDED and not has_roles(runs):
        ax.text(
            0.5,
            0.98,
            "Equilibria undecided",
            transform=ax.transAxes,
            ha="center",
            va="top",
            fontsize=font_size(7.5),
        )
    ax.margins(y=0.2)
    ax.set_xlim(-0.05, 1.05)
    ax.xaxis.set_major_formatter(PercentFormatter(1, decimals=0))
    ax.set(xlabel=f"Share of others who {lie}", ylabel=f"Gain from {lying}")
