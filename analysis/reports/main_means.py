"""The first sentences of a report: the means of the main result at the settings that `main_settings` selects.

They state only numbers of settings that were run. They give a cause only if the model finds it in these runs.
"""

from collections.abc import Sequence

import pandas as pd

from ...experiments.frames.gain_changes import list_changes
from ...experiments.result import Result
from ..labels import join_names
from ..statistics.worst_attacks import find_worst_end
from ..vocabulary.level_phrases import write_level_phrase
from ..vocabulary.results import name_result
from .answer_remarks import (
    describe_solved_runs,
    explain_harm,
    locate_violations,
    qualify_means,
    state_gain_changes,
)
from .attack_phrases import name_attack
from .effect_verdicts import state_effect
from .main_settings import Chart, build_chart, find_widest_points, select_point, select_stretches
from .mean_texts import add_unit, explain_unfinished_means, is_percentage, name_subject
from .setting_lists import can_name_all, join_parts, name_kind, name_lines, name_some_lines
from .success_limits import state_success_limits

__all__ = ["state_main_means"]


def state_main_means(result: Result, name: str, others: Sequence[str] = ()) -> str:
    """Return a verdict on the traitors, the means of a result, and remarks. Some of the `others` can add a sentence.

    >>> from accord import sweep
    >>> result = sweep("price-ledger", mechanism=["merkle", "averaging"], traitors=3, seed=1)
    >>> state_main_means(result, "true_share")
    'The share of true prices is 100 % with Merkle proofs and 14 % with averaging.'
    """
    chart = build_chart(result, name)
    limits = state_success_limits(chart)
    effect = [] if limits.is_verdict else state_effect(chart)
    limit_sentences = list(limits.sentences)
    if limit_sentences and not effect:
        limit_sentences[0] = name_attack(chart) + limit_sentences[0]
    opening, closing = (limit_sentences, []) if limits.is_verdict else (effect, limit_sentences)

    changes = state_gain_changes(chart, others)
    means = _describe_means(chart, follows_limits=limits.is_verdict)
    if changes and name in list_changes(result.runs) and len(chart.means) == 1:  # they include this mean
        means = []
    subject = _name_subject(chart)
    if opening and means and subject in opening[-1]:
        means[0] = means[0].replace(subject, "it", 1)

    sentences = [*opening, *means, *explain_unfinished_means(means), *changes, *closing]
    if limits.is_verdict and _are_lines_equal(chart):  # equal shares can hide different kinds of failure
        sentences += locate_violations(chart)
    sentences += [*explain_harm(chart), *qualify_means(chart)]
    sentences += [*_describe_shared_result(chart, others), *describe_solved_runs(result.runs)]
    return " ".join(sentence[0].upper() + sentence[1:] for sentence in sentences)


def _describe_means(chart: Chart, *, follows_limits: bool) -> list[str]:
    """Return the sentences with the means. They do not repeat what the limits of success have said."""
    if chart.axis and _are_lines_equal(chart):
        return _describe_course(chart, follows_limits=follows_limits)
    if not chart.counts_traitors:
        all_points = chart.means["point"]
        return _compare_lines(chart, [all_points.min(), all_points.max()])

    points, widest = _choose_points(chart)
    sentences = _compare_lines(chart, points, widest)
    if (chart.means["point"] == points[-1]).sum() < len(chart.lines):
        sentences.append("The table has the other settings.")
    return sentences


def _describe_shared_result(chart: Chart, others: Sequence[str]) -> list[str]:
    """Return the first share among the other results, such as the efficiency, if the answer has only private gains."""
    runs = chart.result.runs
    shares = [name for name in others if is_percentage(runs, name)]
    if not (shares and chart.counts_traitors and chart.name in list_changes(runs)):
        return []
    shared = build_chart(chart.result, shares[0])
    points = shared.means["point"]
    ends = shared.select(points.index[points.isin([points.min(), points.max()])])
    return [*_describe_means(ends, follows_limits=False), *qualify_means(ends)]


def _are_lines_equal(chart: Chart) -> bool:
    """Return whether all lines read the same at all points, as a single line does."""
    points = chart.means.groupby("point")
    is_complete = points.size().eq(len(chart.lines)).all()
    return bool(is_complete and points[["text", "covered"]].nunique().eq(1).all(axis=None))


def _describe_course(chart: Chart, *, follows_limits: bool) -> list[str]:
    """Return a sentence that follows a single line along the axis."""
    [everywhere] = name_lines(chart.result, chart.lines, chart.lines.index)
    stretches = select_stretches(chart)
    if follows_limits and stretches[0]["mean"].iloc[0] == 1:
        if len(stretches) == 1:
            return []
        stretches[0] = stretches[0].head(1)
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


def _choose_points(chart: Chart) -> tuple[list[float], float | None]:
    """Return the numbers of traitors to quote, and the one between the ends at which the lines differ most, if any.

    The last number that most lines have met is left out if it reads like the one before it.
    """
    means = chart.means
    line_counts = means.groupby("point").size()
    first = line_counts.index.min()
    attacked, widest = find_widest_points(chart)
    last = line_counts.index[line_counts >= line_counts[attacked]].max()
    if attacked == first or widest == first:
        return [first, last], None

    texts = means.groupby("point")["text"].agg(list)
    points = [first, attacked, last] if texts[last] != texts[attacked] else [first, attacked]
    return points, None if widest == last else widest


def _compare_lines(chart: Chart, points: Sequence[float], widest: float | None = None) -> list[str]:
    """Return sentences on all lines at some points."""
    sentences: list[str] = []
    for point in dict.fromkeys(points):
        selected = select_point(chart, point)
        opening = _name_point(chart, point)
        if point or not chart.counts_traitors:
            opening = f"{opening} {chart.scope}".strip()
        remark = "where the difference is largest" if point == widest else ""
        lines = chart.lines if selected.factors == chart.factors else selected.lines
        subject = "it" if sentences else _name_subject(chart)
        claim, *further = _describe_point(selected, lines)
        sentences += [_write_sentence([opening, remark], f"{subject} {claim}"), *further]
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
    if verb := _judge_overlap(lowest, highest):
        notes.insert(0, f"Their 95 % intervals {verb}.")
    return [f"is {', and '.join(parts)}", *notes]


def _judge_overlap(lowest: pd.DataFrame, highest: pd.DataFrame) -> str:
    """Return a verb for the intervals of two groups of settings. A mean without an interval counts as a point."""
    if lowest["mean_high"].isna().all() and highest["mean_low"].isna().all():
        return ""
    tops = lowest["mean_high"].fillna(lowest["mean_upper"])
    bottoms = highest["mean_low"].fillna(highest["mean"])
    if tops.max() < bottoms.min():
        return "do not overlap"
    return "overlap" if tops.min() >= bottoms.max() else "overlap in some cases"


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
    return name_subject(chart.result.runs, chart.name)
