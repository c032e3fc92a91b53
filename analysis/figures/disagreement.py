"""Disagreement by step, compared with the spectral prediction."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from matplotlib.collections import LineCollection
from numpy.typing import NDArray
from pandas import DataFrame, Index, concat

from ...experiments.result import Result
from ...models.declarations import Theory
from ..labels import plural
from ..runs.frames import select_marked_rows
from ..runs.scenarios import join_run_settings, require_finished_runs
from ..runs.setting_columns import find_model_class, list_origin_columns
from ..runs.sizes import number_networks
from ..runs.starts import generate_starts
from ..styles.style import BLACK, colour_of
from ..subjects.opinions import Decay, decay
from ..vocabulary.results import name_step_result, name_time
from . import figure

__all__ = ["disagreement"]

_POINTS = 250  # a long line is thinned to at most twice this many points; more would not be visible


def _select_runs(result: Result) -> DataFrame:
    """Return each network's runs with its two smallest numbers of traitors, and with linear averaging if possible."""
    runs = require_finished_runs(result)
    if "rule" in runs.columns and (runs["rule"] == "linear").any():
        runs = runs[runs["rule"] == "linear"]
    if "traitors" in runs.columns:
        ranks = runs["traitors"].astype(float).groupby(number_networks(runs)).rank(method="dense")
        runs = runs[ranks <= 2]
    return runs


def _read_steps(result: Result, runs: DataFrame) -> DataFrame:
    """Return the steps of the runs with their settings. Millions of rows are usual, so the settings are categories."""
    # these columns identify a run, or are needed to repeat it
    setting_names = list_origin_columns(runs.columns, find_model_class(runs))
    settings = runs[setting_names].set_index("run")
    steps = result.only(runs["run"]).steps_with(["disagreement", *settings.columns])
    if "disagreement" not in steps.columns:
        # the figure will refuse this frame; return all columns, so that its error can list them
        return join_run_settings(result, "steps", runs)

    absent_names = [name for name in settings.columns if name not in steps.columns]
    # with missing values, categories would turn integers into floats
    dtypes = {name: "category" for name in absent_names if not settings[name].hasnans}
    settings = settings[absent_names].astype(dtypes)

    # repeat the settings of each run for each of its steps
    row_of_each_step = settings.index.get_indexer(Index(steps["run"]))
    settings_by_step = settings.reset_index(drop=True).take(row_of_each_step).set_axis(steps.index)
    return concat([steps, settings_by_step], axis=1)


@figure(
    features=("opinions",),
    needs=("run", "step", "disagreement"),
    cases=_select_runs,
    record=_read_steps,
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
    groups = _split_by_traitors(steps)
    _, with_fewest_traitors = groups[0]
    last_step = min(int(steps["step"].max()), 3 * int(with_fewest_traitors["step"].max()))
    stride = max(1, last_step // _POINTS)
    for index, (traitors, group) in enumerate(groups):
        is_positive = group["disagreement"] > 0  # the vertical axis is logarithmic
        is_visible = (group["step"] <= last_step) & is_positive
        shown = group.loc[is_visible, ["run", "step", "disagreement"]]
        shown = shown[shown["step"] % stride == 0]
        run_count = group["run"].nunique()
        look: Any = {"linewidth": 0.5, "alpha": 0.5} if run_count > 1 else {"linewidth": 1.2}
        ax.add_collection(LineCollection(_split_into_lines(shown), color=colour_of(index), zorder=2, **look))
        ax.plot([], [], color=colour_of(index), label=_label_measured_line(traitors))
    ax.autoscale_view()
    ax.set_yscale("log")
    ax.set_xlim(0, max(last_step, 1))

    # a prediction may raise the top of the axis, but does not lower its bottom
    bottom, top = ax.get_ylim()
    for index, (_, group) in enumerate(groups):
        predictions = _predict_decays(group)
        if predictions:
            grid = np.linspace(0, min(last_step, group["step"].max()), _POINTS)
            slowest = np.max([prediction.at(grid) for prediction in predictions], axis=0)
            are_bounds = all(prediction.is_bound for prediction in predictions)
            label = f"Spectral {'bound' if are_bounds else 'rate'}, slowest run"
            ax.plot(grid, slowest, "--", color=colour_of(index), linewidth=0.9, zorder=3)
            ax.plot([], [], "--", color=BLACK, linewidth=0.9, label=label)
            top = max(top, 2 * slowest[0])  # leaves room above the start of the dashed line
    ax.set_ylim(bottom, top)

    ax.set(xlabel=str(name_time(steps)), ylabel=str(name_step_result(steps, "disagreement")))


def _split_by_traitors(steps: DataFrame) -> list[tuple[Any, DataFrame]]:
    """Return each number of traitors with its steps, in ascending order. Without this column, the number is None."""
    if "traitors" not in steps.columns:
        return [(None, steps)]
    groups = []
    for count in sorted(steps["traitors"].dropna().unique()):
        has_count = (steps["traitors"] == count).to_numpy(dtype=bool, na_value=False)
        groups.append((count, select_marked_rows(steps, has_count)))
    return groups


def _split_into_lines(steps: DataFrame) -> list[NDArray[np.float64]]:
    """Return the points of the line of each run."""
    steps = steps.sort_values("run", kind="stable")
    run_starts = np.flatnonzero(np.diff(steps["run"])) + 1
    return np.split(steps[["step", "disagreement"]].to_numpy(dtype=float), run_starts)


def _label_measured_line(traitors: Any) -> str:
    if traitors is None:
        return "Measured"
    return "Measured, no traitors" if traitors == 0 else f"Measured, {plural(int(traitors), 'traitor')}"


def _predict_decays(steps: DataFrame) -> list[Decay]:
    """Return the spectral predictions of the runs.

    The list is empty if the theory does not apply, or if the frame lacks columns that are needed to repeat the runs.
    """
    model_class = find_model_class(steps)
    can_be_repeated = {"seed", "replicate"} <= set(steps.columns)
    if model_class is None or Theory.SPECTRUM not in model_class.theory or not can_be_repeated:
        return []
    initial_states = generate_starts(steps.drop_duplicates("run"))
    predictions = map(decay, initial_states)
    return [prediction for prediction in predictions if prediction is not None]
