"""Captions: what the picture of a sweep shows, with its definitions and methods, as plain text for a paper.

The cautions and the counts of unusual runs stand in the picture itself, so the caption does not repeat them.
"""

from collections.abc import Iterator, Mapping, Sequence
from math import inf
from typing import Any

import pandas as pd

from ...experiments.result import Result
from ..labels import join_names, plural
from ..runs.fault_thresholds import write_threshold_note
from ..runs.frames import number_groups
from ..runs.missing_runs import describe_missing_runs
from ..runs.replicates import describe_replicates, describe_single_replicate
from ..runs.traitor_effects import explain_changes
from ..statistics.misleading_means import CHANGING_PARTIES, describe_composition_effect
from ..statistics.population_notes import describe_populations
from ..vocabulary.default_notes import write_default_note
from ..vocabulary.definitions import define_in_words, define_subject
from ..vocabulary.factors import name_factor
from ..vocabulary.sentences import form_sentences
from ..vocabulary.settings import list_levels
from .content import Picture
from .estimates import STEP, Estimates
from .look import Look
from .seaborn_marks import can_draw_rings
from .worst_attacks import name_attack

__all__ = ["write_caption"]

_SINGLE_RUN_MARKS = {
    **dict.fromkeys(("scatter", "strip", "swarm"), "Each point shows a single run."),
    **dict.fromkeys(("box", "boxen"), "The boxes show the distribution of the single runs."),
    "violin": "The violins show the distribution of the single runs.",
}
_SPREADS = {"sd": "standard deviation", "se": "standard error"}
_PERCENTILES = {"ci": "bootstrap confidence", "pi": "percentile"}


def write_caption(picture: Picture, look: Look) -> str:
    """Return the subject of a picture, the definitions of its results, and how its marks and axes must be read."""
    result, names = picture.compared, list(picture.estimates)
    sentences = [
        _state_subject(picture),
        *_define_results(picture),
        picture.fixed_settings,
        write_threshold_note(result, result.runs),
        write_default_note(result, result.runs, follows_settings=bool(picture.fixed_settings)),
        *_describe_means(picture, look),
        describe_missing_runs(result),
        *_describe_combined_factors(picture),
        *_describe_axes(picture, look),
    ]
    for estimates in picture.estimates.values():
        sentences += [*estimates.remarks, *_explain_marks(estimates, look.seaborn_options)]
    sentences += describe_populations(result, names)
    if describe_composition_effect(result.runs, names):
        sentences.append(CHANGING_PARTIES)
    return " ".join(dict.fromkeys(filter(None, sentences)))


def _state_subject(picture: Picture) -> str:
    """Return the first sentence, such as "Median latency by number of traitors and protocol."."""
    roles = picture.roles
    first, *others = (estimates.title for estimates in picture.estimates.values())
    subject = join_names([first.words, *(title.phrase for title in others)])
    if roles.x == STEP:
        subject += " over time"
    if picture.worst_ends.keys() == picture.estimates.keys():
        subject += f", under the worst {name_attack(roles.attacks)}"
    factors = _list_shown_factors(picture)
    return f"{subject}, by {_join_factors(picture, factors)}." if factors else f"{subject}."


def _list_shown_factors(picture: Picture) -> list[str]:
    roles = picture.roles
    return [name for name in (roles.x, roles.by, *roles.panels) if name not in ("", "model", STEP)]


def _join_factors(picture: Picture, factors: Sequence[str]) -> str:
    return join_names([name_factor(picture.result.runs, factor).phrase for factor in factors])


def _join_levels(picture: Picture, factors: Sequence[str]) -> str:
    """Return words such as "tick size (0.01 and 0.05)" for factors whose levels the picture does not show."""
    result = picture.result
    return join_names(
        [f"{name_factor(result.runs, name).phrase} ({list_levels(result, name)})" for name in factors]
    )


def _define_results(picture: Picture) -> Iterator[str]:
    result = picture.result
    if change_definition := explain_changes(result.runs, picture.estimates):
        yield change_definition
    has_one_subject = len(picture.estimates) == 1 and not picture.comparison
    define = define_subject if has_one_subject else define_in_words
    for name in picture.estimates:
        if not explain_changes(result.runs, [name]):
            yield define(result, name, is_over_time=picture.roles.x == STEP)
    yield picture.comparison


def _describe_means(picture: Picture, look: Look) -> Iterator[str]:
    """Yield the number of runs behind each mean, and the kind of its interval."""
    result = picture.result
    has_intervals = any(
        (estimates.numbers["high"] > estimates.numbers["low"]).any()
        for estimates in picture.estimates.values()
    )
    shows_intervals = has_intervals and look.shows_intervals and not picture.roles.is_sample
    if _has_single_runs(result):
        marks = "line" if picture.roles.x == STEP else "point"
        are_pooled = bool(picture.roles.combined) and not picture.roles.is_sample
        yield (
            "Each setting has only one run."
            if are_pooled
            else f"Each setting has only one run, so each {marks} shows a single run."
        )
    elif not look.shows_means:
        yield f"Each setting has {describe_replicates(result)}."
        yield _describe_seaborn_marks(look.seaborn_options)
    elif shows_intervals:
        yield f"Means with 95 % confidence intervals, from {describe_replicates(result)}."
        yield from _describe_omitted_runs(picture)
        yield picture.padding_note
        if picture.roles.x != STEP:  # a band that narrows to its line needs no words
            yield _explain_missing_intervals(picture)
    else:
        yield f"Means of {describe_replicates(result)}."
        yield from _describe_omitted_runs(picture)
        yield _describe_chosen_intervals(look.seaborn_options.get("errorbar"))
        if look.shows_intervals and not picture.roles.is_sample:
            yield _explain_missing_intervals(picture)


def _describe_omitted_runs(picture: Picture) -> Iterator[str]:
    """Yield for each result which runs its means leave out, and how many remain."""
    for estimates in picture.estimates.values():
        clauses = [f"{estimates.omitted_runs} are left out"] if estimates.omitted_runs else []
        if remaining := _count_remaining_runs(estimates):
            clauses.append(remaining)
        if clauses:
            scope = f"for the {estimates.title.phrase}, " if len(picture.estimates) > 1 else ""
            yield from form_sentences([scope + ", so ".join(clauses)])


def _count_remaining_runs(estimates: Estimates) -> str:
    """Return a clause such as "one point rests on only 8 runs"; empty if all means have all their runs."""
    drawn = estimates.numbers[estimates.numbers["mean"].notna()]
    if "omitted" not in drawn or not drawn["omitted"].any():
        return ""
    counts = drawn.loc[drawn["omitted"] > 0, "counted"]
    fewest, most = int(counts.min()), int(counts.max())
    runs = plural(most, "run") if fewest == most else f"{fewest:,} to {most:,} runs"
    if len(counts) == len(drawn):
        return f"each point rests on only {runs}"
    return f"one point rests on only {runs}" if len(counts) == 1 else f"some points rest on only {runs}"


def _explain_missing_intervals(picture: Picture) -> str:
    """Return why some means have no interval; empty if all have one, or are lower bounds or infinite."""
    lacking = pd.concat(map(_select_points_without_intervals, picture.estimates.values()))
    if lacking.empty:
        return ""
    marks = "Lines" if picture.roles.x == STEP else "Points"
    if "counted" in lacking and lacking["counted"].eq(1).all():
        return "A point from a single run has no interval."
    runs = "their runs" if lacking.filter(["omitted"]).any(axis=None) else "replicates"
    return f"{marks} without an interval had the same value in all {runs}."


def _select_points_without_intervals(estimates: Estimates) -> pd.DataFrame:
    numbers = estimates.numbers
    means = numbers["mean"]
    has_interval = (numbers["low"] < means) | (numbers["high"] > numbers.get("mean_upper", means))
    return numbers[means.abs().lt(inf) & ~has_interval & ~numbers["is_bound"]]


def _has_single_runs(result: Result) -> bool:
    """Return whether no setting has a second run. A selection can have fewer runs than its sweep."""
    is_selection = result._find_whole() is not result
    are_distinct = is_selection and not number_groups(result.runs, result.factors).duplicated().any()
    return are_distinct or bool(describe_single_replicate(result))


def _describe_seaborn_marks(options: Mapping[str, Any]) -> str:
    """Return what the marks show if they are not means."""
    kind = options.get("kind", "line")
    if kind in _SINGLE_RUN_MARKS:
        return _SINGLE_RUN_MARKS[kind]
    estimator = options.get("estimator")
    if estimator is None:
        return "The lines show single runs, and not means."
    name = estimator if isinstance(estimator, str) else getattr(estimator, "__name__", "")
    return f"The marks show the statistic “{name}” of these runs." if name.isidentifier() else ""


def _describe_chosen_intervals(errorbar: Any) -> str:
    """Return what seaborn's option `errorbar` draws; empty for None and for a function."""
    method, level = errorbar if isinstance(errorbar, tuple | list) else (errorbar, None)
    if method in _SPREADS:
        return f"Intervals show ± {plural(level or 1, _SPREADS[method])}."
    if method in _PERCENTILES:
        return f"Intervals are {level or 95} % {_PERCENTILES[method]} intervals."
    return ""


def _describe_combined_factors(picture: Picture) -> Iterator[str]:
    """Yield sentences that name the factors that the picture does not separate."""
    roles = picture.roles
    for name, estimates in picture.estimates.items():
        averaged = roles.combined
        if end := picture.worst_ends.get(name):
            averaged = [factor for factor in roles.combined if factor not in roles.attacks]
            words = estimates.title.phrase
            attacks = _join_levels(picture, roles.attacks)
            yield f"For the {words}, each point is the {end} mean over all levels of {attacks}."
        if averaged and roles.is_sample:
            yield f"The points of the sample also differ in {_join_levels(picture, averaged)}."
        elif averaged:
            yield f"Means are taken over all levels of {_join_levels(picture, averaged)}."


def _describe_axes(picture: Picture, look: Look) -> Iterator[str]:
    if look.x_scale.description:
        yield f"The horizontal axis {look.x_scale.description}."
    for name, scale in look.y_scales.items():
        words = picture.estimates[name].title.phrase
        axis = "The vertical axis" if len(look.y_scales) == 1 else f"The axis of {words}"
        if scale.description:
            yield f"{axis} {scale.description}."


def _explain_marks(estimates: Estimates, seaborn_options: Mapping[str, Any]) -> Iterator[str]:
    """Yield what the legend does not say about unusual marks."""
    numbers = estimates.numbers
    means = numbers["mean"]
    if seaborn_options and (numbers.get("mean_upper", means) > means).any():
        yield "The marks show only the lower ends."

    is_uncovered = numbers["is_uncovered"]
    if is_uncovered.any() and can_draw_rings(seaborn_options):
        yield "A ring marks a setting outside the protocol's proven bounds."
    elif is_uncovered.any():
        yield f"Outside the proven bounds: {is_uncovered.sum():,} of {plural(len(is_uncovered), 'point')}."
