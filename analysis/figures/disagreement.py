"""Disagreement by step, compared with the spectral prediction."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from numpy.typing import NDArray
from pandas import DataFrame, Index, concat

from ...experiments.result import Result
from ...models.declarations import Theory
from ..labels import axis_label, plural
from ..runs.frames import select_marked_rows
from ..runs.scenarios import join_run_settings, require_finished_runs
from ..runs.setting_columns import find_model_class, list_origin_columns
from ..runs.starts import generate_starts
from ..styles.style import BLACK, colour_of
from ..subjects.opinions import Decay, decay
from . import figure

__all__ = ["disagreement"]

_POINTS = 250  # a line has at most 2 * _POINTS points; more points would not be visible


def _cases(result: Result) -> DataFrame:
    """Return the runs with the two smallest numbers of traitors, and with linear averaging if the result has it."""
    runs = require_finished_runs(result)
    if "rule" in runs.columns and (runs["rule"] == "linear").any():
        runs = runs[runs["rule"] == "linear"]
    if "traitors" in runs.columns:
        runs = runs[runs["traitors"].isin(sorted(set(runs["traitors"]))[:2])]
    return runs


def _steps(result: Result, runs: DataFrame) -> DataFrame:
    """Return the steps of the runs with their settings. Millions of rows are usual, so the settings are categories."""
    settings = runs[list_origin_columns(runs.columns, find_model_class(runs))].set_index("run")
    steps = result.only(runs["run"]).steps_with(["disagreement", *settings.columns])
    if "disagreement" not in steps.columns:
        return join_run_settings(result, "steps", runs)  # the error then lists all columns
    rows = settings.index.get_indexer(Index(steps["run"]))
    added = [name for name in settings.columns if name not in steps.columns]
    # with missing values, categories would turn integers into floats
    settings = settings[added].astype({name: "category" for name in added if not settings[name].hasnans})
    return concat([steps, settings.reset_index(drop=True).take(rows).set_axis(steps.index)], axis=1)


@figure(
    features=("opinions",),
    needs=("run", "step", "disagreement"),
    cases=_cases,
    record=_steps,
    columns="network",
    separates=("traitors",),
    shared="y",
)
def disagreement(steps: DataFrame, *, ax: Axes) -> None:
    """Disagreement of the honest parties by step, with a line for each run.

    Dashed lines are bounds for linear averaging. After k steps, the bound of a run is its initial disagreement times
    r^k. The rate r follows from the spectrum of the run's weight matrix. If all traitors always state the same value,
    the bound starts from the initial distance of the honest opinions to this value, and r follows from the matrix
    without the traitors. Each number of traitors has a dashed line in its colour. At each step, it shows the largest
    bound of all runs with this number. If a matrix is not symmetric, the line is not a bound, and only its long-run
    rate is correct. The horizontal axis is at most three times as long as the longest run with the fewest traitors.

    Parameters
    ----------
    steps
        `run`, `step` and `disagreement`. If there is a column `traitors`, each number of traitors has its own colour.
        The dashed line also needs the settings, `seed` and `replicate` of the runs.
    """
    cases = _by_traitors(steps)
    end = min(int(steps["step"].max()), 3 * int(cases[0][1]["step"].max()))
    for place, (traitors, part) in enumerate(cases):
        stride = max(1, end // _POINTS)
        shown = part.loc[(part["step"] <= end) & (part["disagreement"] > 0), ["run", "step", "disagreement"]]
        shown = shown[shown["step"] % stride == 0]
        runs = part["run"].nunique()
        look: Any = {"linewidth": 0.5, "alpha": 0.5} if runs > 1 else {"linewidth": 1.2}
        ax.add_collection(LineCollection(_lines(shown), color=colour_of(place), zorder=2, **look))
        ax.plot([], [], color=colour_of(place), label=_label_measured_line(traitors))
    ax.autoscale_view()
    ax.set_yscale("log")
    ax.set_xlim(0, max(end, 1))

    limits = ax.get_ylim()
    for place, (_, part) in enumerate(cases):
        lines = _theory(part)
        if lines:
            ks = np.linspace(0, min(end, part["step"].max()), _POINTS)
            slowest = np.max([line.at(ks) for line in lines], axis=0)
            label = f"Spectral {'bound' if all(line.is_bound for line in lines) else 'rate'}, slowest run"
            ax.plot(ks, slowest, "--", color=colour_of(place), linewidth=0.9, zorder=3)
            ax.plot([], [], "--", color=BLACK, linewidth=0.9, label=label)
            limits = limits[0], max(limits[1], 2 * slowest[0])
    ax.set_ylim(limits)

    ax.set_xlabel("Step")
    kind = find_model_class(steps)
    column = None if kind is None else kind.step_outcomes.get("disagreement")
    ax.set_ylabel(axis_label("Disagreement", column.unit if column else "1"))


def _by_traitors(steps: DataFrame) -> list[tuple[Any, DataFrame]]:
    """Return each number of traitors with its steps, in ascending order."""
    if "traitors" not in steps.columns:
        return [(None, steps)]
    counts = sorted(steps["traitors"].dropna().unique())
    return [
        (count, select_marked_rows(steps, (steps["traitors"] == count).to_numpy(dtype=bool, na_value=False)))
        for count in counts
    ]


def _lines(steps: DataFrame) -> list[NDArray[np.float64]]:
    """Return the points of the line of each run."""
    steps = steps.sort_values("run", kind="stable")
    firsts = np.flatnonzero(np.diff(steps["run"])) + 1
    return np.split(steps[["step", "disagreement"]].to_numpy(dtype=float), firsts)


def _label_measured_line(traitors: Any) -> str:
    if traitors is None:
        return "Measured"
    return "Measured, no traitors" if traitors == 0 else f"Measured, {plural(int(traitors), 'traitor')}"


def _theory(steps: DataFrame) -> list[Decay]:
    """Return the spectral predictions of the runs.

    The list is empty if the theory does not apply, or if the frame lacks columns that are needed to repeat the runs.
    """
    kind = find_model_class(steps)
    can_be_repeated = {"seed", "replicate"} <= set(steps.columns)
    if kind is None or Theory.SPECTRUM not in kind.theory or not can_be_repeated:
        return []
    lines = map(decay, generate_starts(steps.drop_duplicates("run")))
    return [line for line in lines if line is not None]
