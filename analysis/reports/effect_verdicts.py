"""The sentence that opens an answer: on which lines the traitors significantly change the main result."""

import pandas as pd

from ..labels import plural
from ..runs.replicates import has_shared_seeds
from ..statistics.directions import compute_directions, pair_with_runs_without_traitors
from ..statistics.endings import has_converged, read_outcome
from .answer import ENOUGH_REPLICATES
from .attack_phrases import name_attack
from .main_settings import Chart, find_lines
from .mean_texts import name_subject
from .setting_lists import can_name_all, join_parts, name_lines

__all__ = ["state_effect"]

_NO_CHANGE = "do not change"
_NOT_SIGNIFICANT = "do not significantly change"
_DIRECTIONS = {
    frozenset({"lower"}): "lower",
    frozenset({"higher"}): "raise",
    frozenset({"lower", "higher"}): "change",
}


def state_effect(chart: Chart) -> list[str]:
    """Return a sentence from the report's paired tests; none if these cannot judge each line."""
    result = chart.result
    if not chart.counts_traitors or chart.scope or result.replicates == 1 or has_shared_seeds(result):
        return []
    lines_by_verb = _judge_lines(chart)
    groups = lines_by_verb.values()
    if sum(map(len, groups)) != len(chart.lines) or not can_name_all(chart.lines, groups):
        return []

    clauses: list[str] = []
    for verb, lines in lines_by_verb.items():
        place = _name_place(chart, lines, is_negated=verb in (_NOT_SIGNIFICANT, _NO_CHANGE))
        clauses.append(f"{verb} {'it' if clauses else _name_object(chart)} {place}".strip())
    replicates = plural(result.replicates, "replicate")
    is_certain = all(verb.startswith("significantly") or verb == _NO_CHANGE for verb in lines_by_verb)
    if not is_certain and result.replicates < ENOUGH_REPLICATES:
        return []
    evidence = "" if is_certain else f" (paired tests, {replicates})"
    return [f"{name_attack(chart)}traitors {join_parts(clauses)}{evidence}."]


def _name_place(chart: Chart, lines: list[int], *, is_negated: bool) -> str:
    places = name_lines(chart.result, chart.lines, lines)
    if not is_negated:
        return join_parts(places)
    return "in any setting" if len(lines) == len(chart.lines) > 1 else " or ".join(places)


def _judge_lines(chart: Chart) -> dict[str, list[int]]:
    """Return the lines to which each verb applies, beginning with the significant changes."""
    result = chart.result
    pairs = pair_with_runs_without_traitors(result)
    outcome = read_outcome(result.runs, chart.name)
    if pairs is None or has_converged(result.runs, outcome):
        return {}
    settings = compute_directions(result, outcome, pairs).dropna(subset="way")
    lines = find_lines(chart, result.runs.iloc[settings.index]).set_axis(settings.index)

    lines_by_verb: dict[str, list[int]] = {}
    for line in chart.lines.index:
        if verb := _choose_verb(settings[lines == line]):
            lines_by_verb.setdefault(verb, []).append(line)
    if _NOT_SIGNIFICANT in lines_by_verb:
        lines_by_verb[_NOT_SIGNIFICANT] += lines_by_verb.pop(_NO_CHANGE, [])
    # in reverse alphabetical order, "significantly" precedes "seem", and "do not" comes last
    return dict(sorted(lines_by_verb.items(), reverse=True))


def _choose_verb(settings: pd.DataFrame) -> str:
    """Return what the traitors do to one line; empty if it has no pairs, or if unfinished runs leave this open."""
    significant = frozenset(settings.loc[settings["is_clear"], "way"])
    if significant:
        return f"significantly {_DIRECTIONS[significant]}"
    if settings.empty or settings["way"].eq("open").any():
        return ""
    changed = settings[settings["way"] != "same"]
    # a change can fail the corrected test although its interval excludes 0, or all its replicates agree
    may_be_zero = (changed["change_low"] <= 0) & (changed["change_high"] >= 0)
    if apparent := frozenset(changed.loc[~may_be_zero, "way"]):
        return f"seem to {_DIRECTIONS[apparent]}"
    return _NO_CHANGE if changed.empty else _NOT_SIGNIFICANT


def _name_object(chart: Chart) -> str:
    """Return the result in words. For a change of gains, this is the gain itself."""
    return name_subject(chart.result.runs, chart.name).replace("the change in ", "the ", 1)
