"""The first sentences of a report: the means of the main result at the settings that `main_settings` selects.

They state only numbers of settings that were run. They give a cause only if the model finds it in these runs.
"""

from collections.abc import Sequence

import pandas as pd

from ...experiments.result import Result
from ..labels import join_names
from ..statistics.ending_notes import describe_untested_runs
from ..statistics.worst_attacks import find_worst_end
from ..vocabulary.level_phrases import write_level_phrase
from ..vocabulary.results import SHARE_OF_RUNS, has_only_its_name, name_mean, name_result
from .answer_remarks import describe_noise, explain_harm, state_gain_changes
from .main_settings import Chart, build_chart, find_widest_points, select_point, select_stretches
from .mean_texts import add_unit, explain_unfinished_means
from .setting_lists import can_name_all, join_parts, name_kind, name_lines, name_some_lines
from .success_limits import state_success_limits

__all__ = ["state_main_means"]


def state_main_means(result: Result, name: str, others: Sequence[str] = ()) -> str:
    """Return a few sentences with the means of a result. Changes of gains among the `others` can add one.

    >>> from accord import sweep
    >>> result = sweep("price-ledger", mechanism=["merkle", "averaging"], traitors=3, seed=1)
    >>> state_main_means(result, "true_share")
    'The share of true prices is 100 % with Merkle proofs and 14 % with averaging.'
    """
    chart = build_chart(result, name)
    is_one_line = bool(chart.axis) and _are_lines_equal(chart)
    sentences = _describe_course(chart) if is_one_line else _compare_lines(chart)
    sentences += explain_unfinished_means(sentences)
    if chart.counts_traitors and not chart.factors:
        sentences += [*describe_noise(chart), *state_gain_changes(chart, others)]
    sentences += [*state_success_limits(chart), *explain_harm(chart)]
    if untested := describe_untested_runs(result.runs, name):
        sentences.append(untested)
    return " ".join(sentence[0].upper() + sentence[1:] for sentence in sentences)


def _are_lines_equal(chart: Chart) -> bool:
    """Return whether all lines read the same at all points, as a single line does."""
    points = chart.means.groupby("point")
    is_complete = points.size().eq(len(chart.lines)).all()
    return bool(is_complete and points[["text", "covered"]].nunique().eq(1).all(axis=None))


def _describe_course(chart: Chart) -> list[str]:
    """Return a sentence that follows a single line along the axis."""
    [everywhere] = name_lines(chart.result, chart.lines, chart.lines.index)
    stretches = select_stretches(chart)
    places = [_name_stretch(chart, rows["point"].unique().tolist()) for rows in stretches]
    values = _list_values(chart, stretches, places)
    return [_write_sentence([everywhere, chart.scope], f"{_name_subject(chart)} is {values}")]


def _name_stretch(chart: Chart, points: Sequence[float]) -> str:
    """Return words for neighbouring points of the axis, such as "with 2 to 5 traitors"."""
    first, last = _name_point(chart, points[0]), _name_point(chart, points[-1])
    if len(points) == 1:
        return first
    if chart.counts_traitors and not points[0]:
        return f"{first} and {last if len(points) == 2 else last.replace('with ', 'with up to ', 1)}"
    if chart.counts_traitors:
        amount = first.removeprefix("with ").split()[0]
        return last.replace("with ", f"with {amount} {'or' if len(points) == 2 else 'to'} ", 1)
    return f"{first} and {last}" if len(points) == 2 else f"{first}, {last} and in between"


def _name_point(chart: Chart, point: float) -> str:
    return write_level_phrase(chart.result, chart.axis, chart.get_level(point)) if chart.axis else ""


def _compare_lines(chart: Chart) -> list[str]:
    """Return sentences on all lines: at the first point, and where they differ most or else at the last point."""
    points = chart.means["point"]
    first = points.min()
    attacked, widest = find_widest_points(chart) if chart.counts_traitors else (first, None)
    second = points.max() if attacked == first else attacked

    sentences: list[str] = []
    for point in dict.fromkeys([first, second]):
        selected = select_point(chart, point)
        opening = _name_point(chart, point)
        if point or not chart.counts_traitors:
            opening = f"{opening} {chart.scope}".strip()
        remark = f"where the {name_kind(chart.lines)} differ most" if point == widest else ""
        lines = chart.lines if selected.factors == chart.factors else selected.lines
        subject = "it" if sentences else _name_subject(chart)
        claim, *further = _describe_point(selected, lines)
        sentences += [_write_sentence([opening, remark], f"{subject} {claim}"), *further]

    if chart.counts_traitors and (points == second).sum() < len(chart.lines):
        sentences.append("The table has the other settings.")
    return sentences


def _describe_point(chart: Chart, lines: pd.DataFrame) -> list[str]:
    """Return a predicate with the means at one point, such as "is 3 on the ring", and any further sentence."""
    # the levels of one factor keep their order, whereas combinations are easier to read in that of their means
    means = (
        chart.means.sort_values("mean", ascending=False, kind="stable")
        if len(chart.factors) > 1
        else chart.means
    )
    groups = [rows for _, rows in means.groupby(["text", "covered"], sort=False)]
    numbers = [rows["line"].tolist() for rows in groups]
    if not can_name_all(lines, numbers):
        return _describe_extremes(chart, lines)
    places = [join_names(name_lines(chart.result, lines, group)) for group in numbers]
    return [f"is {_list_values(chart, groups, places)}"]


def _describe_extremes(chart: Chart, lines: pd.DataFrame) -> list[str]:
    """Return a predicate with the best and the worst line, and a sentence on their intervals."""
    means = chart.means
    known = means.dropna(subset="mean").sort_values(["mean", "mean_upper"], kind="stable")
    lacking = len(means) - len(known)
    notes = [f"{lacking:,} of the {len(means):,} {name_kind(lines)} have no value."] if lacking else []
    if known.empty:
        return ["has no value"]
    lowest, highest = (known[known["text"] == known["text"].iloc[end]] for end in (0, -1))
    if len(lowest) == len(known):
        return [f"is {_write_first_value(chart, known)} in {len(known):,} settings", *notes]

    worst_end = find_worst_end(chart.result.runs, chart.name)
    words = ("best", "worst") if worst_end else ("highest", "lowest")
    first, last = (lowest, highest) if worst_end == "highest" else (highest, lowest)
    places = [name_some_lines(chart.result, lines, sorted(rows["line"])) for rows in (first, last)]
    values = [_write_first_value(chart, first), last["text"].iloc[0]]
    parts = [f"{word} {place}, at {value}" for word, place, value in zip(words, places, values, strict=True)]
    return [f"is {', and '.join(parts)}", *_describe_overlap(lowest, highest), *notes]


def _describe_overlap(lowest: pd.DataFrame, highest: pd.DataFrame) -> list[str]:
    """Return whether the intervals of the extreme settings overlap. A mean without an interval counts as a point."""
    if lowest["mean_high"].isna().all() and highest["mean_low"].isna().all():
        return []
    tops = lowest["mean_high"].fillna(lowest["mean_upper"])
    bottoms = highest["mean_low"].fillna(highest["mean"])
    if tops.max() < bottoms.min():
        return ["Their 95 % intervals do not overlap."]
    if tops.min() >= bottoms.max():
        return ["Their 95 % intervals overlap."]
    return ["Some of their 95 % intervals overlap."]


def _list_values(chart: Chart, groups: Sequence[pd.DataFrame], places: Sequence[str]) -> str:
    """Return words such as "40 % with a quorum and 10 % with averaging". Those beyond a proof come last."""
    pairs = sorted(zip(groups, places, strict=True), key=lambda pair: not pair[0]["covered"].iloc[0])
    proven: list[str] = []
    unproven: list[str] = []
    unit = name_result(chart.result.runs, chart.name).unit
    for rows, place in pairs:
        text = rows["text"].iloc[0]
        value = add_unit(text, unit)
        if value != text:  # one unit is enough
            unit = ""
        (proven if rows["covered"].iloc[0] else unproven).append(f"{value} {place}".strip())

    if not unproven:
        return join_parts(proven)
    if not proven:
        return f"{join_parts(unproven)}, {'all ' if len(unproven) > 1 else ''}outside the proven bounds"
    return f"{join_parts(proven)}; outside the proven bounds, it is {join_parts(unproven)}"


def _write_first_value(chart: Chart, rows: pd.DataFrame) -> str:
    return add_unit(rows["text"].iloc[0], name_result(chart.result.runs, chart.name).unit)


def _write_sentence(openings: Sequence[str], clause: str) -> str:
    return ", ".join(filter(None, [*openings, f"{clause}."]))


def _name_subject(chart: Chart) -> str:
    runs = chart.result.runs
    title = name_result(runs, chart.name)
    is_bare_name = has_only_its_name(runs, chart.name) and title.unit != SHARE_OF_RUNS
    return f"the mean of “{title.words}”" if is_bare_name else f"the {name_mean(title)}"
