"""The first proposer's share of a pie, by the discount factors of both parties."""

import numpy as np
from matplotlib import colormaps
from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.scenarios import require_finished_runs
from ..styles.style import BLACK
from ..subjects.bargaining import division, is_equilibrium
from ..subjects.bargaining import first_share as predicted
from ..vocabulary.results import name_result
from . import Overview, figure

__all__ = ["first_share"]

_COLOURS = "cividis"


def _cases(result: Result) -> DataFrame:
    runs = require_finished_runs(result, ("tactic", "rivals", "procedure", "share"), "figure first-share")
    runs = runs[is_equilibrium.of(runs).astype(bool)]
    runs = runs[division.of(runs).notna()]
    return runs.assign(deadline=runs["deadline"].fillna(np.inf))


def _places(runs: DataFrame) -> DataFrame:
    """Return the discount factors of both parties."""
    return DataFrame(
        {"discounts": [found and found.discounts for found in division.of(runs)]}, index=runs.index
    )


@figure(
    features=("deals",),
    theory=("bargaining",),
    needs=("domain", "deadline", "share"),
    cases=_cases,
    columns="deadline",
    separates=_places,
    aspect=0.8,
    shared="xy",
    overview=Overview("share", columns="domain.discount", rows="deadline"),
)
def first_share(runs: DataFrame, *, ax: Axes) -> None:
    """Share of a pie that the first proposer gets, by the discount factors of both parties.

    The colour shows the first proposer's discount factor. Equal shares have marks of different sizes, so that all of
    them are visible. Dashed lines show the equilibrium: Rubinstein's without a deadline, and Ståhl's with a deadline.

    Parameters
    ----------
    runs
        `domain`, `deadline` (missing or infinite if there is none) and `share` of runs in which both parties play the
        equilibrium.
    """
    deadlines = runs["deadline"].astype(float).replace(np.inf, np.nan)
    points = [
        (*found.discounts, deadline, float(share))
        for found, deadline, share in zip(division.of(runs), deadlines, runs["share"], strict=True)
        if found is not None
    ]
    table = DataFrame(points, columns=["first", "second", "deadline", "share"])
    firsts = sorted(set(table["first"]))
    seconds = np.linspace(table["second"].min(), table["second"].max(), 200)
    for place, first in enumerate(firsts):
        part, size = table[table["first"] == first], 3 + 1.5 * (len(firsts) - 1 - place)
        colour = colormaps[_COLOURS](0.75 * place / max(len(firsts) - 1, 1))
        for deadline in dict.fromkeys(part["deadline"].fillna(np.inf)):
            until = None if np.isinf(deadline) else int(deadline)
            theory = [predicted(first, second, until) for second in seconds]
            ax.plot(seconds, theory, "--", color=colour, linewidth=0.9, zorder=1)
        ax.plot(
            part["second"], part["share"], "o", color=colour, markersize=size, label=f"d₁ = {first:g}",
            clip_on=False,
        )  # fmt: skip
    ax.plot([], [], "--", color=BLACK, linewidth=0.9, label="Theory")
    ax.set_ylim(-0.03, 1.03)
    ax.set(xlabel="Second party's discount factor d₂", ylabel=str(name_result(runs, "share")))
