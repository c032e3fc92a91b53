"""Sentences that say up to how many traitors all runs of each line succeeded.

A result counts successes if it is a share whose higher values are better, such as the share of true prices. A run
succeeded if it reached 100 %.
"""

import math
from collections.abc import Mapping, Sequence
from typing import NamedTuple

import pandas as pd

from ..labels import join_names, number, share
from ..statistics.ending_notes import explain_untested_runs
from ..statistics.endings import read_outcome
from ..statistics.worst_attacks import find_worst_end
from ..vocabulary.level_phrases import write_level_phrase
from .main_settings import Chart
from .mean_texts import is_percentage, name_subject
from .setting_lists import can_name_all, join_parts, name_lines, name_some_lines

__all__ = ["SuccessLimits", "state_success_limits"]


class SuccessLimits(NamedTuple):
    """The sentences, and whether they are a fair verdict on all lines."""

    sentences: Sequence[str] = ()
    is_verdict: bool = False


class _Limit(NamedTuple):
    """All runs of a line succeeded up to one number of traitors, and not at the next tested one."""

    passed: float  # -1 if they did not succeed at the first tested number
    stopped: float  # infinite if they succeeded at all tested numbers
    is_refuted: bool  # whether a run is known to have fallen short there, and did not only end too early
    is_proven: bool  # whether the settings that passed are inside any proven bounds


def state_success_limits(chart: Chart) -> SuccessLimits:
    """Return up to two sentences; none for other results, or if the traitors do not vary."""
    runs, name = chart.result.runs, chart.name
    if not (chart.counts_traitors and is_percentage(runs, name) and find_worst_end(runs, name) == "lowest"):
        return SuccessLimits()
    lines_by_limit = _find_limits(chart)
    is_yes_or_no = read_outcome(runs, name).is_share
    has_withstood = any(limit.passed > 0 for limit in lines_by_limit)
    if not (is_yes_or_no or has_withstood):
        return SuccessLimits()

    reached = {limit: lines for limit, lines in lines_by_limit.items() if limit.passed >= 0}
    sentences = []
    if has_withstood:
        counted = _name_counted_runs(chart)
        claim = (
            f"{counted} succeeded" if is_yes_or_no else f"{name_subject(runs, name)} is 100 % in {counted}"
        )
        sentences.append(f"{claim} for up to {_list_limits(chart, reached)}.")
    short = {limit: lines for limit, lines in lines_by_limit.items() if limit.is_refuted}
    if has_withstood:
        short = {limit: lines for limit, lines in short.items() if limit not in reached}
    if short and is_yes_or_no:
        sentences.append(f"some runs already fell short {_list_first_failures(chart, short)}.")

    # a line that stays near 100 % without ever reaching it can be the best one
    is_verdict = bool(sentences) and (is_yes_or_no or len(reached) == len(lines_by_limit))
    return SuccessLimits(sentences, is_verdict)


def _name_counted_runs(chart: Chart) -> str:
    if explain_untested_runs(chart.result.runs, chart.name):
        return "all runs that tested delivery"
    has_gaps = chart.means[["mean_untested", "mean_missing"]].any(axis=None)
    return "all runs with a value" if has_gaps else "all runs"


def _find_limits(chart: Chart) -> dict[_Limit, list[int]]:
    """Return the lines with each limit, the highest first. Settings without a value neither extend nor end it."""
    means = chart.means
    tested = means[means["mean"].notna() | (means["failed"] > 0)]
    lines_by_limit: dict[_Limit, list[int]] = {}
    for _, rows in tested.groupby("line"):
        if rows["point"].max() > 0:
            lines_by_limit.setdefault(_find_limit(rows), []).append(rows["line"].iloc[0])
    return dict(sorted(lines_by_limit.items(), reverse=True))


def _find_limit(rows: pd.DataFrame) -> _Limit:
    have_succeeded = (rows["text"] == share(1.0)) & (rows["failed"] == 0)
    stopped = min(rows.loc[~have_succeeded, "point"], default=math.inf)
    passed = max(rows.loc[rows["point"] < stopped, "point"], default=-1)
    first_unsuccessful = rows[rows["point"] == stopped]
    is_refuted = (first_unsuccessful["mean_upper"] < 1).any()
    is_proven = rows.loc[rows["point"] <= passed, "covered"].all()
    return _Limit(passed, stopped, bool(is_refuted), bool(is_proven))


def _list_limits(chart: Chart, lines_by_limit: Mapping[_Limit, Sequence[int]]) -> str:
    """Return words such as "2 traitors on the torus and 1 traitor on the ring"; of many lines, the extremes."""
    result, lines = chart.result, chart.lines
    best, *others = lines_by_limit
    amounts = {limit: _write_limit(chart, limit) for limit in lines_by_limit}

    if can_name_all(lines, lines_by_limit.values()):
        places = {limit: join_names(name_lines(result, lines, lines_by_limit[limit])) for limit in amounts}
        return join_parts([f"{amounts[limit]} {places[limit]}".strip() for limit in amounts])
    highest = f"{amounts[best]} {name_some_lines(result, lines, lines_by_limit[best])}"
    if not others:
        return highest
    worst = others[-1]
    link = "but only" if worst.passed < best.passed else "and"
    return f"{highest}, {link} {amounts[worst]} {name_some_lines(result, lines, lines_by_limit[worst])}"


def _write_limit(chart: Chart, limit: _Limit) -> str:
    """Return words such as "3 traitors (the most tested; outside the proven bounds)"."""
    amount = _write_point(chart, limit.passed).removeprefix("with ").replace("without ", "0 ")
    remarks = [_qualify_limit(chart, limit), "" if limit.is_proven else "outside the proven bounds"]
    bracket = "; ".join(filter(None, remarks))
    return f"{amount} ({bracket})" if bracket else amount


def _qualify_limit(chart: Chart, limit: _Limit) -> str:
    """Return a remark if untested numbers leave room for a higher limit."""
    if limit.stopped == math.inf:
        return "the most tested"
    if not limit.is_refuted:
        return "the next result is open"
    has_gap = chart.axis == "traitors" and limit.stopped > limit.passed + 1
    return f"the next tested was {number(limit.stopped)}" if has_gap else ""


def _list_first_failures(chart: Chart, lines_by_limit: Mapping[_Limit, Sequence[int]]) -> str:
    """Return words such as "without traitors on the ring"."""
    lines_by_point: dict[float, list[int]] = {}
    for limit, lines in lines_by_limit.items():
        lines_by_point.setdefault(limit.stopped, []).extend(lines)
    places = {
        point: name_some_lines(chart.result, chart.lines, lines) for point, lines in lines_by_point.items()
    }
    return join_parts([f"{_write_point(chart, point)} {places[point]}".strip() for point in sorted(places)])


def _write_point(chart: Chart, point: float) -> str:
    return write_level_phrase(chart.result, chart.axis, chart.get_level(point))
