"""Sentences that follow the means in the answer of a report: on chance, on who gains, and on a known cause."""

from collections.abc import Iterator, Sequence

import pandas as pd

from ...experiments.frames.declarations import find_result_rules
from ...models.scenario import Scenario
from ..labels import join_names, plural
from ..runs.frames import select_finished_runs
from ..runs.setting_columns import find_design_points, find_model_class, list_settings
from ..runs.stored_scenarios import read_valid_scenario
from ..runs.traitor_effects import list_main_changes
from ..statistics.directions import pair_with_runs_without_traitors
from ..vocabulary.level_phrases import write_level_phrase
from ..vocabulary.results import name_result
from .comparison import Comparison
from .main_settings import Chart, build_chart

__all__ = ["describe_noise", "explain_harm", "state_gain_changes"]

_MAX_CHANGES = 2


def describe_noise(chart: Chart) -> list[str]:
    """Return a sentence if a single line stays within the interval of its first mean, and no change is significant."""
    means = chart.means
    first = means.iloc[0]
    is_within_interval = means["mean"].between(first["mean_low"], first["mean_high"]).all()
    if chart.scope or means["text"].nunique() == 1 or not is_within_interval:
        return []
    pairs = pair_with_runs_without_traitors(chart.result)
    if pairs is None or Comparison(chart.result, chart.name, pairs).settings["is_significant"].any():
        return []
    return [f"With {plural(chart.result.replicates, 'replicate')}, these differences are not significant."]


def state_gain_changes(chart: Chart, others: Sequence[str]) -> list[str]:
    """Return a sentence on what honest parties and traitors gain at the end of a single line."""
    result = chart.result
    point = chart.means["point"].max()
    names = [name for name in others if name in list_main_changes(result.runs) and name != chart.name]
    parts = []
    for name in [] if chart.scope else names[:_MAX_CHANGES]:
        means = build_chart(result, name).means
        for row in means[(means["point"] == point) & means["mean"].notna()].to_dict("records"):
            ends = [format(row[end], row["format"]).replace("-", "−") for end in ("mean_low", "mean_high")]
            label = "" if parts else "95 % interval: "
            interval = "" if pd.isna(row["mean_low"]) else f" ({label}{' to '.join(ends)})"
            parts.append(f"the {name_result(result.runs, name).phrase} is {row['text']}{interval}")
    opening = write_level_phrase(result, chart.axis, chart.get_level(point))
    return [f"{opening}, {join_names(parts)}."] if parts else []


def explain_harm(chart: Chart) -> list[str]:
    """Return a sentence if the model finds in the runs why traitors have harmed the result."""
    runs = select_finished_runs(chart.result.runs)
    sentence = find_result_rules(runs).explain_harm(chart.name, _read_settings(runs))
    return [sentence] if sentence else []


def _read_settings(runs: pd.DataFrame) -> Iterator[tuple[Scenario, pd.DataFrame]]:
    """Yield each valid scenario with its runs."""
    model = find_model_class(runs)
    if model is None:
        return
    points = find_design_points(runs, list_settings(model, runs.columns))
    for row, (_, of_point) in zip(points.rows, runs.groupby(points.point_of_run), strict=True):
        if (scenario := read_valid_scenario(model, row)) is not None:
            yield scenario, of_point
