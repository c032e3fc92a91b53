"""The overview: the content of a report if the user has not chosen its tables.

It suits any model, because it needs only the model's headline outcomes, such as the efficiency of a market. It draws
them, tabulates their means, and compares each setting with a baseline, such as the runs without traitors. If the
settings are a random sample and not a grid, it also says which factors matter most.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from ...experiments.frames.gain_changes import list_changes
from ...experiments.frames.interval_choice import allows_padding
from ...experiments.result import Result
from ...models.records import has_traitors
from ..runs.cautions import format_caution
from ..runs.frames import select_finished_runs
from ..runs.headlines import Headlines, find_headlines, find_model_headlines
from ..runs.missing_runs import describe_missing_runs
from ..runs.replicates import describe_equal_replicates, describe_single_replicate
from ..runs.reporter_names import find_reporters
from ..runs.reporters import add_reporter_means
from ..statistics import by_factor
from ..statistics.directions import choose_baseline, pair_with_runs_without_traitors
from ..statistics.ending_notes import describe_untested_runs
from ..statistics.misleading_means import describe_misleading_means
from ..statistics.missing_values import describe_missing_values
from ..statistics.pairs import Pairs
from ..statistics.population_notes import describe_populations
from ..statistics.result_cautions import list_result_cautions
from .answer import describe_comparison
from .baseline_advice import describe_compared_factors
from .comparison import Comparison
from .comparison_table import TitledTable, tabulate_comparison
from .escaping import escape_markdown
from .exhibits import SavedFigure
from .factor_effects import EffectsSection, answer_with_effects, build_effects_section
from .first_screen import FirstScreen
from .interactions import InteractionSection, build_interaction_section
from .line_kinds import Heading
from .main_means import state_main_means
from .means import build_means_section, write_means_csv
from .outcome_figures import draw_outcomes
from .tables import format_markdown_table

__all__ = ["Overview", "build_overview", "describe_plain_intervals"]

_MAX_OUTCOMES = 8  # largest number of outcomes with a line in the answer, a table and figures
_CHANGES_CAPTION = (
    "A change compares runs with the same random numbers. It is significant if it passes a test at 5 %, with Holm's "
    "correction for the settings of its result. A change that is the same in every replicate needs at least six "
    "replicates. A change that is not significant can still be real. Square brackets count the runs of a mean that "
    "leaves some out."
)


_Section = InteractionSection | EffectsSection


class Overview(NamedTuple):
    """The answer, the tables and the figures of an overview."""

    first_screen: FirstScreen  # with the means and the changes; the report adds the question and the figure
    sections: Sequence[_Section] = ()  # the other tables
    figures: Sequence[SavedFigure] = ()  # the main figure comes first


def build_overview(
    result: Result, folder: Path, columns: Sequence[str] = (), against: Mapping[str, Any] | None = None
) -> Overview:
    """Compare and draw the headline outcomes of a sweep, and write their files to `folder`.

    `columns` chooses other outcomes, and `against` another baseline, such as ``{"traitors": 0}``.
    """
    if select_finished_runs(result.runs).empty:
        return Overview(FirstScreen(question="", answer=["No run has finished."]))

    headlines = Headlines(tuple(columns)) if columns else _choose_headlines(result, against)
    # a reporter is a user's function of an agent; to compare it, the runs need a column with its mean
    result = add_reporter_means(result, headlines.names)
    outcomes = list(headlines.names[:_MAX_OUTCOMES])

    is_sample = by_factor.has_sampled_design(result)
    # a grid has a default baseline; a random sample has one only if the user names it, or has asked for control runs
    needs_baseline = not is_sample or against or result.design.control
    baseline = _choose_pairs(result, outcomes, against) if needs_baseline else None

    comparisons = [Comparison(result, outcome, baseline) for outcome in outcomes]
    main = _choose_main(result, comparisons, against)
    others = [comparison for comparison in comparisons if comparison is not main]
    main_first = [comparison.name for comparison in (main, *others)]

    figures = list(draw_outcomes(result, main_first, folder))
    table, title = tabulate_comparison(main)
    cautions = list_result_cautions(result, outcomes, against)
    # a caution about a result that nobody has asked for belongs below the tables, and not in the answer
    minor = [] if columns else [caution for caution in cautions if main.name not in caution.results]
    first_screen = FirstScreen(
        question="",
        answer=[describe_comparison(comparison) for comparison in comparisons],
        table=table,
        title=title,
        cautions=[caution for caution in cautions if caution not in minor],
        notes=[*_list_notes(result, headlines), *map(format_caution, minor)],
        scope="" if baseline is None or against else describe_compared_factors(result, baseline),
    )

    sections: list[_Section | None] = []  # None stands for a section that has nothing to show
    if is_sample:
        effects = build_effects_section(result, outcomes, folder)
        if effects is not None and baseline is None:
            # there are no changes to report, so the answer names the strongest factors instead
            first_screen, effects = answer_with_effects(first_screen, effects, result, outcomes)
        sections.append(effects)
    elif baseline is not None:
        sections.append(build_interaction_section(result, outcomes, baseline, folder))

    # programs read this file, so it keeps the model's own headlines in their places
    first = columns or [*find_model_headlines(result).names, *find_reporters(result)]
    write_means_csv(result, first, folder, appended=headlines.names)
    means = build_means_section(result, main_first, folder)
    if not is_sample:
        first_screen = replace(first_screen, main_means=_state_answer(result, main.name, outcomes))
    further_tables = [] if baseline is None else [tabulate_comparison(comparison) for comparison in others]
    changes = _format_changes(first_screen, further_tables, has_baseline=baseline is not None)
    first_screen = replace(first_screen, sections=[*means, *changes])
    return Overview(first_screen, [section for section in sections if section is not None], figures)


def _choose_main(
    result: Result, comparisons: Sequence[Comparison], against: Mapping[str, Any] | None
) -> Comparison:
    """Return the first outcome that differs from the baseline. By default, the lead stays if traitors change it."""
    lead = comparisons[0]
    main = next((comparison for comparison in comparisons if comparison.differs), lead)
    if main is lead or against:
        return main
    pairs = pair_with_runs_without_traitors(result)
    return lead if pairs is not None and Comparison(result, lead.name, pairs).differs else main


def _state_answer(result: Result, main: str, outcomes: Sequence[str]) -> str:
    """Return the means of the main outcome. If traitors have left the lead unchanged, this comes first."""
    lead = outcomes[0]
    sentences = state_main_means(result, main, outcomes)
    if main == lead or not has_traitors(result.runs):
        return sentences
    opening = state_main_means(result, lead)
    if untested := describe_untested_runs(result.runs, main):  # once is enough
        opening = opening.replace(f" {untested}", "")
    return f"{opening} {sentences}"


def _format_changes(
    first: FirstScreen, further_tables: Sequence[TitledTable], *, has_baseline: bool
) -> list[str]:
    """Return the section with the comparisons in words and in tables, and with their methods."""
    lines: list[str] = [Heading("Changes and methods" if has_baseline else "Details and methods"), ""]
    if first.main_means:  # otherwise, these lines are the answer
        lines += [*(f"- {escape_markdown(line)}" for line in first.answer), ""]
    if first.scope:
        lines += [escape_markdown(first.scope), ""]
    if has_baseline:
        lines += [_CHANGES_CAPTION, ""]
    lines += first.format_table()
    for table, title in further_tables:
        lines += [escape_markdown(title), "", *format_markdown_table(table), ""]
    return lines


def _choose_pairs(result: Result, outcomes: Sequence[str], against: Mapping[str, Any] | None) -> Pairs | None:
    """Return the pairs to compare. Changes of gains refer to the runs without traitors, so these come first."""
    shows_changes = not set(outcomes).isdisjoint(list_changes(result.runs))
    if against is None and shows_changes:
        return pair_with_runs_without_traitors(result) or choose_baseline(result)
    return choose_baseline(result, against)


def _choose_headlines(result: Result, against: Mapping[str, Any] | None) -> Headlines:
    """Return the model's headline outcomes, followed by those that the user's agent reporters have recorded."""
    headlines = find_headlines(result, against)
    distinct_names = dict.fromkeys([*headlines.names, *find_reporters(result)])
    return headlines._replace(names=tuple(distinct_names))


def _list_notes(result: Result, headlines: Headlines) -> list[str]:
    """Return what a reader must know about the runs, for example that each setting has only one."""
    notes = [headlines.note, describe_single_replicate(result), describe_equal_replicates(result)]
    notes += describe_misleading_means(result.runs, headlines.names)
    notes += describe_missing_values(result.runs, headlines.names[:_MAX_OUTCOMES])
    notes += describe_populations(result, headlines.names[:_MAX_OUTCOMES])
    notes.append(describe_missing_runs(result))
    if len(headlines.names) > _MAX_OUTCOMES:
        notes.append(f"The report shows {_MAX_OUTCOMES} of the {len(headlines.names)} results.")
    return [*filter(None, notes), *describe_plain_intervals()]


def describe_plain_intervals() -> list[str]:
    """Return a sentence if the user has turned off the widening of intervals."""
    return [] if allows_padding() else ["Means have plain t intervals, without padding."]
