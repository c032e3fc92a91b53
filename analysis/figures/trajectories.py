"""Opinions of all parties by step."""

import numpy as np
from matplotlib import colormaps
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from numpy.typing import NDArray
from pandas import DataFrame, concat

from ...experiments.result import Result
from ..runs.selections import select_typical_runs
from ..styles.style import SMALL, VALUES, VERMILION, font_size
from ..subjects.opinions import hull, trajectory
from ..vocabulary.results import name_time
from . import figure

__all__ = ["trajectories"]

_MOST = 2000  # largest number of steps; later changes are too slow to be visible
_NAMED = 8  # largest number of parties whose names do not hide their lines


def _opinions(_: Result, runs: DataFrame) -> DataFrame:
    """Repeat the runs, and return their opinions at every step."""
    return concat([trajectory(row, _MOST) for row in runs.to_dict("records")], ignore_index=True)


@figure(
    features=("opinions",),
    needs=("step", "party", "role", "opinion"),
    cases=lambda result: select_typical_runs(result.runs),
    record=_opinions,
    rows="traitors",
    columns="rule",
    separates=(),
    shared="y",
)
def trajectories(parties: DataFrame, *, ax: Axes) -> None:
    """Opinions by step. Honest parties are coloured by their initial opinion, and traitors have dashed red lines.

    Each panel shows one run. The grey band is the range of the initial honest opinions. In valid runs, honest opinions
    never leave it. The horizontal axis ends when changes of honest opinions are no longer visible.

    Parameters
    ----------
    parties
        `step`, `party`, `role` and `opinion` of one run, one row for each party and step. The frame of parties has the
        traitor's own opinion, which can differ from the opinions that it sent. The frame that
        `accord.analysis.subjects.opinions.trajectory` returns has the mean of the opinions that the traitor sent.
    """
    if "run" in parties.columns:
        parties = parties[parties["run"] == parties["run"].iloc[0]]
    table = parties.pivot_table(index="step", columns=["role", "party"], values="opinion", sort=True)
    steps = table.index.to_numpy()
    roles = table.columns.get_level_values("role")
    honest, traitors = (table.loc[:, mask].to_numpy().T for mask in (roles != "traitor", roles == "traitor"))
    first = honest[:, 0]
    low, high = hull(first) or (0.0, 1.0)
    ax.axhspan(low, high, color="#ececec", zorder=0, linewidth=0, label="Range of initial honest opinions")
    paths = [np.column_stack([steps, line]) for line in honest]
    colours = colormaps[VALUES]((first - low) / (high - low or 1.0))
    ax.add_collection(LineCollection(paths, colors=colours, linewidths=0.7, alpha=0.8))
    ax.plot([], [], color=colormaps[VALUES](0.4), linewidth=1.0, label="Honest, coloured by initial opinion")
    # the dashes of equal lines would overlap and look solid
    lines = {line.tobytes(): line for line in traitors}
    for line in lines.values():
        ax.plot(steps, line, "--", color=VERMILION, linewidth=1.2, label="Traitor", zorder=3)
    ax.autoscale_view()
    ax.set_xlim(steps[0], _rest(steps, honest))
    _name_lines(parties[(parties["step"] == steps[0]) & (parties["role"] != "traitor")], ax)
    ax.set(xlabel=str(name_time(parties)), ylabel="Opinion")


def _name_lines(start: DataFrame, ax: Axes) -> None:
    """Write names at the start of the lines. Close lines share one text. Of many parties, two extremes are named."""
    if "label" not in start or start["label"].eq(start["party"].astype(str)).all():
        return
    if len(start) > _NAMED:
        start = start.sort_values("opinion").iloc[[0, -1]]
    gap = np.ptp(ax.get_ylim()) / 14
    rows: list[tuple[float, list[str]]] = []
    for opinion, name in sorted(zip(start["opinion"], start["label"], strict=True)):
        if not rows or opinion - rows[-1][0] > gap:
            rows.append((opinion, []))
        rows[-1][1].append(str(name))
    for opinion, names in rows:
        place = start["step"].iloc[0], opinion
        ax.annotate(
            ", ".join(names), place, (3, 1), textcoords="offset points", va="bottom", size=font_size(SMALL)
        )


def _rest(steps: NDArray[np.int64], opinions: NDArray[np.float64]) -> float:
    """Return the end of the horizontal axis: the last step with a visible change of opinions, plus a margin."""
    moving = np.abs(opinions - opinions[:, -1:]).max(axis=0) > 0.01 * np.ptp(opinions)
    last = steps[np.flatnonzero(moving)[-1]] if moving.any() else steps[0]
    if len(steps) <= 1:
        return float(steps[0] + 1)
    return float(min(steps[-1], steps[0] + max(10, 1.15 * (last - steps[0]))))
