"""Sentences that follow the means in the answer of a report: who gains, a known cause, and what the means cover."""

from collections.abc import Iterator, Sequence

import pandas as pd

from ...core.frame_types import BoolSeries
from ...experiments.frames.declarations import find_result_rules
from ...experiments.frames.solved_runs import mark_solved_runs
from ...models.scenario import Scenario
from ..labels import join_names, plural
from ..runs.frames import select_finished_runs
from ..runs.outcomes import list_properties
from ..runs.setting_columns import find_design_points, find_model_class, list_settings
from ..runs.stored_scenarios import read_valid_scenario
from ..runs.traitor_effects import list_main_changes
from ..statistics.ending_notes import describe_untested_runs
from ..statistics.missing_values import find_missing_event
from ..vocabulary.level_phrases import write_level_phrase
from ..vocabulary.results import name_result
from .main_settings import Chart, build_chart, find_lines
from .setting_lists import name_some_lines

__all__ = ["describe_solved_runs", "explain_harm", "locate_violations", "qualify_means", "state_gain_changes"]

_MAX_CHANGES = 2


def state_gain_changes(chart: Chart, others: Sequence[str]) -> list[str]:
    """Return a sentence on what honest parties and traitors gain at the end of a single line."""
    if chart.factors or chart.scope or not chart.counts_traitors:
        return []
    result = chart.result
    point = chart.means["point"].max()
    names = [name for name in others if name in list_main_changes(result.runs)]
    parts: list[str] = []
    for name in names[:_MAX_CHANGES]:
        means = build_chart(result, name).means
        for row in means[(means["point"] == point) & means["mean"].notna()].to_dict("records"):
            ends = [_write_end(row[end], row["format"]) for end in ("mean_low", "mean_high")]
            label = "" if parts else "95 % interval: "
            interval = "" if pd.isna(row["mean_low"]) else f" ({label}{' to '.join(ends)})"
            parts.append(f"the {name_result(result.runs, name).phrase} is {row['text']}{interval}")
    opening = write_level_phrase(result, chart.axis, chart.get_level(point))
    return [f"{opening}, {join_names(parts)}."] if parts else []


def _write_end(value: float, specification: str) -> str:
    """Return the end of an interval. It keeps a digit that shows on which side of 0 it lies."""
    text = format(value, specification)
    if value and not float(text.replace(",", "")):
        text = f"{value:.1g}"
    return text.replace("-", "−")


def explain_harm(chart: Chart) -> list[str]:
    """Return a sentence on the lines in whose runs the model finds why traitors have harmed the result."""
    runs = select_finished_runs(chart.result.runs)
    explain = find_result_rules(runs).explain_harm
    lines = find_lines(chart, runs)
    explained = [
        line for line in chart.lines.index if explain(chart.name, _read_settings(runs, lines == line))
    ]
    sentence = explain(chart.name, _read_settings(runs, lines.isin(explained))) if explained else ""
    if not sentence:
        return []
    place = name_some_lines(chart.result, chart.lines, explained)
    return [f"{place}, {sentence}" if place else sentence]


def locate_violations(chart: Chart) -> list[str]:
    """Return a sentence on the first property that only some of the lines have violated."""
    runs = select_finished_runs(chart.result.runs)
    lines = find_lines(chart, runs)
    for name in list_properties(chart.result):
        is_violated = runs[name].isin(["violated"])
        violating = [line for line in chart.lines.index if is_violated[lines == line].any()]
        if 0 < len(violating) < len(chart.lines):
            place = name_some_lines(chart.result, chart.lines, violating)
            count = f"{is_violated.sum():,} of {plural(int(lines.isin(violating).sum()), 'run')}"
            return [f"the property “{name.replace('_', ' ')}” was violated only {place}, in {count}."]
    return []


def qualify_means(chart: Chart) -> list[str]:
    """Return sentences on the runs that the means leave out, and on what the model knows to be mixed into them."""
    runs = chart.result.runs
    sentences = [
        describe_untested_runs(runs, chart.name),
        find_result_rules(runs).qualify_result(chart.name, runs),
    ]
    if missing := int(chart.means["mean_missing"].sum()):
        event = find_missing_event(runs, chart.name)
        sentences.append(f"These means leave out {plural(missing, 'run')} without {event}.")
    return list(filter(None, sentences))


def describe_solved_runs(runs: pd.DataFrame) -> list[str]:
    """Return a sentence if some results come from the state of rest, and not from the last step."""
    count = int(mark_solved_runs(runs).sum())
    if not count:
        return []
    return [f"In {count:,} of {plural(len(runs), 'run')}, the state of rest was computed directly."]


def _read_settings(all_runs: pd.DataFrame, is_chosen: BoolSeries) -> Iterator[tuple[Scenario, pd.DataFrame]]:
    """Yield each valid scenario of the chosen runs, with its runs."""
    runs = all_runs[is_chosen]
    model = find_model_class(runs)
    if model is None:
        return
    points = find_design_points(runs, list_settings(model, runs.columns))
    for row, (_, of_point) in zip(points.rows, runs.groupby(points.point_of_run), strict=True):
        if (scenario := read_valid_scenario(model, row)) is not None:
            yield scenario, of_point
