"""The shares of a legislature's members against the quota, next to their power indices."""

import numpy as np
from matplotlib.axes import Axes
from matplotlib.ticker import MaxNLocator
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..labels import party_name, plural, shortened
from ..runs.frames import require_rows_and_columns
from ..statistics.summary import summarise
from ..styles.style import BLACK, colour_of
from ..subjects.legislature import final_shares
from . import figure

__all__ = ["voting_power"]

_GROUPS = 6  # largest number of groups of members that the figure shows
_LINES = {
    "expected_share": ("--", BLACK, "Equilibrium"),
    "shapley_shubik": ("-.", colour_of(1), "Shapley-Shubik index"),
    "banzhaf": (":", colour_of(2), "Banzhaf index"),
}


def _members(result: Result, runs: DataFrame) -> DataFrame:
    """Return the final shares of the groups of members, from the heaviest group to the lightest one."""
    parties = result.only(runs["run"]).parties
    require_rows_and_columns(parties, ("weight", "share", "expected_share"), "figure voting-power")
    members = final_shares(runs, parties)
    expected = members.pivot_table("expected_share", ["weight", "party"], "needed").round(6).fillna(-1)
    alike: dict[tuple[float, ...], list[int]] = {}
    for (weight, party), values in zip(expected.index, expected.to_numpy().tolist(), strict=True):
        alike.setdefault((weight, *values), []).append(party)
    keys = sorted(alike, reverse=True)
    shown = [
        keys[place] for place in np.linspace(0, len(keys) - 1, min(len(keys), _GROUPS)).round().astype(int)
    ]
    groups = [members[members["party"].isin(alike[key]) & (members["weight"] == key[0])] for key in shown]
    named: DataFrame = concat([group.assign(group=_name(group)) for group in groups], ignore_index=True)
    return named


def _name(group: DataFrame) -> str:
    labels, votes = group["label"].unique(), plural(int(group["weight"].iloc[0]), "vote")
    first = shortened(party_name(labels[0], "Member"), 18)
    return (
        f"{first} with {votes}" if len(labels) == 1 else f"{first} and {len(labels) - 1} more, {votes} each"
    )


@figure(
    features=("deals",),
    theory=("coalitions",),
    needs=("run", "group", "needed", "share", *_LINES),
    record=_members,
    columns="group",
    separates=("quota",),
    shared="xy",
)
def voting_power(members: DataFrame, *, ax: Axes) -> None:
    """Mean share of a member against the quota, with 95 % intervals, and with its equilibrium share and power indices.

    Members with equal weights and equal equilibrium shares form a group, which has one panel. If there are more than
    six groups, the figure shows six, evenly spread from the heaviest to the lightest one.

    Parameters
    ----------
    members
        A row for each member of each run, as in ``voting_power.cases(result)``. A single panel shows the first group.
    """
    group = members["group"].iloc[0]
    # the shares of a group's members in one run are not independent, so they are one observation
    runs = (
        members[members["group"] == group]
        .groupby(["needed", "run"], as_index=False)[["share", *_LINES]]
        .mean()
    )
    shares = summarise(runs, ["needed"], means=["share"], ranges={"share": (0, 1)})
    at, colour, is_dense = shares["needed"].to_numpy(dtype=float), colour_of(0), len(shares) > 20
    label = "Mean share" if members["group"].nunique() == 1 else group
    ax.vlines(at, shares["share_low"], shares["share_high"], color=colour, alpha=0.15 if is_dense else 0.6)
    ax.plot(at, shares["share"], "o", color=colour, markersize=1.5 if is_dense else 3, label=label)
    theory = runs.groupby("needed")[[*_LINES]].mean()
    if len(theory) == 1:  # a line needs two points
        theory = theory.iloc[[0, 0]].set_axis([at[0] - 0.4, at[0] + 0.4])
    for column, (line, colour, label) in _LINES.items():
        ax.plot(theory.index, theory[column], line, color=colour, linewidth=0.9, label=label)
    ax.update_datalim([(at[0], 0)])
    ax.xaxis.set_major_locator(MaxNLocator(5, integer=True, min_n_ticks=1))
    ax.set(xlabel="Quota q (votes)", ylabel="Share of one member")
