"""Mean utility of each tactic against each opponent, in order of rank."""

from collections.abc import Sequence
from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.figure import Figure as Page
from matplotlib.lines import Line2D
from matplotlib.patches import Rectangle
from matplotlib.patheffects import withStroke
from pandas import DataFrame

from ..styles.heat_map import add_colour_bar, heat_map
from ..styles.style import BLACK, VERMILION
from ..subjects.tournaments import encounters, payoffs
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["tournament"]

_MAX_NUMBERED_TACTICS = 16  # largest number of tactics for which the cells show numbers


def _add_key(page: Page, drawn: Sequence[Axes]) -> None:
    """Add a colour bar of utilities, and a legend of the frames."""
    add_colour_bar(page, drawn, drawn[0].collections[0], "Mean utility of the row's tactic", shrink=0.8)
    box: dict[str, Any] = {"marker": "s", "linestyle": "none", "markerfacecolor": "none", "markersize": 7}
    handles = [
        Line2D([], [], **box, markeredgecolor=BLACK, markeredgewidth=0.9, label="Best response"),
        Line2D([], [], **box, markeredgecolor=VERMILION, markeredgewidth=1.8, label="Equilibrium"),
    ]
    drawn[0].legend(handles=handles, loc="upper center", bbox_to_anchor=(0.5, -0.1), ncols=2)


@figure(
    features=("deals",),
    needs=("tactic", "rivals", "utility", "rival_utility", "deals", "tables"),
    separates=("tactic", "rivals"),
    combines=("domain",),
    key=_add_key,
    aspect=0.62,
    wide=True,
    overview=Overview("utility", columns="rivals", rows="tactic", combined=("domain.opposition",)),
)
def tournament(runs: DataFrame, *, ax: Axes) -> None:
    """Mean utility of each tactic (row) against each opponent (column).

    The mean is over all domains. It includes runs in which the tactic speaks first, and runs in which the opponent
    speaks first. The first column has the mean over all opponents, which determines the rank. Black frames mark best
    responses to the opponent. Red frames mark two tactics that are best responses to each other. Such a pair is an
    equilibrium of the game in which players choose tactics and get these utilities.

    Parameters
    ----------
    runs
        `tactic`, `rivals`, `utility`, `rival_utility`, `deals` and `tables`, one row for each run.
    """
    # `game.entries` are the tactics, and `game.mean[i, j]` is the mean utility of tactic i against tactic j
    game = payoffs(encounters(runs))
    means = DataFrame(game.mean).mean(axis=1).to_numpy()
    ranking = np.argsort(-means, kind="stable")
    names = [game.entries[index] for index in ranking]
    labels = level_labels(game.entries)
    tactic_count = len(ranking)

    by_rank = np.ix_(ranking, ranking)  # an index that sorts both the rows and the columns of a matrix
    table = np.column_stack([means[ranking], game.mean[by_rank]])
    heat_map(table, ax, numbers=table if tactic_count <= _MAX_NUMBERED_TACTICS else None, form=".2f")
    ax.axvline(1, color="white", linewidth=5, zorder=1.5)  # separates the means over all opponents

    is_best_response = game.best[by_rank]
    is_equilibrium = game.equilibria[by_rank]
    for row, column in np.argwhere(is_best_response).tolist():
        colour, width = (VERMILION, 1.8) if is_equilibrium[row, column] else (BLACK, 0.9)
        # the frame lies just inside its cell; the first column of the map has the means
        corner = column + 1.06, row + 0.06
        frame = Rectangle(corner, 0.88, 0.88, fill=False, zorder=2, edgecolor=colour, linewidth=width)
        outline = withStroke(linewidth=width + 1.4, foreground="white")  # visible on dark cells
        frame.set_path_effects([outline])
        ax.add_patch(frame)

    ranks = [str(rank) for rank in range(1, tactic_count + 1)]
    ax.set_xticks(np.arange(tactic_count + 1) + 0.5, ["All", *ranks])
    ax.set_yticks(
        np.arange(tactic_count) + 0.5,
        [f"{labels[name]}  {rank}" for name, rank in zip(names, ranks, strict=True)],
    )
    ax.tick_params(axis="both", length=0, labelrotation=0)
    ax.set(xlabel="Opponent, by rank", ylabel="")
