"""Gain of a language model against each opponent, next to the gain of the same party in the control runs."""

from typing import Any

import numpy as np
from matplotlib.axes import Axes
from pandas import DataFrame

from ...experiments.result import Result
from ..runs.frames import require_rows_and_columns, select_finished_runs
from ..statistics.summary import summarise
from ..styles.style import GREY, colour_of, marker_of
from ..subjects.language import spoken
from ..vocabulary.text_forms import level_labels
from . import Overview, figure

__all__ = ["language_models"]

_MODEL_PREFIX = "language-model(model="


def _select_runs(result: Result) -> DataFrame:
    require_rows_and_columns(result.runs, ("ended", "rival_utility"), "figure language-models")
    # `spoken` returns a row for each language model in a run, with its tactic in the column `speaker`
    runs = select_finished_runs(spoken(result.runs))
    speaker_numbers, _ = runs["speaker"].factorize()
    return runs.assign(look=speaker_numbers)  # the number selects a model's colour and marker in all panels


def _shorten_name(tactic: str) -> str:
    """Shorten a tactic such as "language-model(model=NAME, ...)" to "NAME, ..."."""
    return tactic.removeprefix(_MODEL_PREFIX).removesuffix(")")


@figure(
    features=("deals",),
    needs=("speaker", "opponent", "scripted", "gain", "control_gain"),
    cases=_select_runs,
    rows="seat",
    columns="domain",
    separates=("speaker", "opponent"),
    compares=True,
    aspect=0.9,
    overview=Overview("utility", columns="rivals", rows="domain"),
)
def language_models(runs: DataFrame, *, ax: Axes) -> None:
    """Mean gain of the party that a language model plays, by opponent, with 95 % intervals.

    The gain is the party's utility minus its utility of no deal. Grey marks show the same party in the control runs.
    Runs that ended with invalid, refused or filtered answers are left out. The legend says if a script answered instead
    of a language model.

    Parameters
    ----------
    runs
        The columns `speaker`, `opponent`, `scripted`, `gain` and `control_gain` of
        `accord.analysis.subjects.language.spoken`.
    """
    opponent_labels = level_labels(runs["opponent"].unique())
    for opponent in opponent_labels:
        if opponent.startswith(_MODEL_PREFIX):
            opponent_labels[opponent] = _shorten_name(opponent).replace(", ", ",\n")
    opponents = list(opponent_labels)
    speakers = runs["speaker"].unique().tolist()

    # each series of marks has its runs, the column that it shows, and its look
    series: list[tuple[DataFrame, str, dict[str, Any]]] = []
    for speaker_index, speaker in enumerate(speakers):
        rows = runs[runs["speaker"] == speaker]
        style_index = int(rows["look"].iloc[0]) if "look" in rows.columns else speaker_index
        label = _shorten_name(speaker)
        if rows["scripted"].any():
            label += " (a script, not a language model)"
        speaker_look = {"label": label, "color": colour_of(style_index), "marker": marker_of(style_index)}
        series.append((rows, "gain", speaker_look))
    if runs["control_gain"].notna().any():
        series.append(
            (runs, "control_gain", {"label": "Control", "color": GREY, "marker": "s", "mfc": "white"})
        )

    for index, (rows, column, look) in enumerate(series):
        table = summarise(rows, ["opponent"], means={"mean": column})
        shift = 0.5 * ((index + 0.5) / len(series) - 0.5)  # the series share a width of 0.5 around each tick
        x = table["opponent"].map(opponents.index) + shift
        errors = np.abs(table[["mean_low", "mean_high"]].to_numpy().T - table["mean"].to_numpy())
        ax.errorbar(x, table["mean"], errors, linestyle="none", **look)

    ax.axhline(0, color=GREY, linewidth=0.6, linestyle=":")
    ax.set_xticks(range(len(opponents)), list(opponent_labels.values()), rotation=20, ha="right")
    ax.set_xlim(-0.5, len(opponents) - 0.5)
    ax.set(xlabel="Opponent", ylabel="Gain (utility)")
