"""The findings of a study: its tables, its figures and its answer, before they become Markdown.

The top of a report, its first screen, shows the first of these answers that exists:

1. A comparison that the user asks for, with `columns` or `against`.
2. The answer that the study's author has written, with the numbers of these runs.
3. The table of the study's first measure. A measure is a function that computes a table from the runs.
4. The overview, which compares the model's main outcomes between the settings.

A measure can also state a conclusion in words. This is always shown, and counts as an answer of the author.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from ...core.errors import InputError
from ...experiments.frames.interval_choice import allows_padding
from ...experiments.result import Result
from ...experiments.study import Study
from ..labels import plural
from ..measures import measures
from .circumstances import describe_circumstances
from .first_screen import FirstScreen
from .outcome_figures import draw_headline_figure
from .overview import Overview, build_overview
from .sections import MeasureSection, Sections, compute_sections
from .study_answer import fill_in_answer, list_cited_columns

__all__ = ["Findings", "compute_findings"]


class Findings(NamedTuple):
    """All that a report says about the results."""

    first_screen: FirstScreen  # without the question
    sections: Sections  # the measures and figures that the study names
    overview: Overview  # the default tables and figures
    answer_error: str  # why the author's answer does not fit these runs; usually empty


def compute_findings(
    result: Result,
    study: Study,
    folder: Path,
    *,
    workers: int,
    columns: Sequence[str],
    against: Mapping[str, Any] | None,
) -> Findings:
    """Compute the findings, and save their tables and figures. The parameters are those of `write_report`."""
    sections = compute_sections(result, study, folder, workers)
    if columns or against:
        overview = build_overview(result, folder, columns, against)
        return _complete_findings(result, sections, overview, overview.first_screen)

    # the default tables and figures show the outcomes that the author's answer mentions
    cited = [] if study.answer is None else list_cited_columns(study.answer, result)
    if study.measures:
        figure = None if study.figures else draw_headline_figure(result, folder, cited)
        overview = Overview(_build_screen_with_table(sections.measures), figures=[figure] if figure else [])
    else:
        overview = build_overview(result, folder, cited, against)

    answer = ""
    answer_error = ""
    if study.answer is not None:
        tables = {section.name: section.table for section in sections.measures if section.table is not None}
        try:
            answer = fill_in_answer(study.answer, result, tables)
        except InputError as error:
            answer_error = str(error)
    first_screen = _replace_default_answer(overview.first_screen, answer, sections.measures)
    return _complete_findings(result, sections, overview, first_screen, answer_error)


def _build_screen_with_table(sections: list[MeasureSection]) -> FirstScreen:
    """Return a first screen with the condensed table (digest) of the first measure that could be computed."""
    for section in sections:
        if section.digest is not None:
            table = section.digest.rows
            title = measures[section.name].title
            has_intervals = any(str(column).endswith("_low") for column in table.columns)
            notes = [section.padding_note] if section.padding_note and has_intervals else []
            return FirstScreen(question="", answer=["See the table."], table=table, title=title, notes=notes)
    return FirstScreen(question="", answer=["No table could be computed; the reasons follow."])


def _replace_default_answer(
    first_screen: FirstScreen, answer: str, sections: list[MeasureSection]
) -> FirstScreen:
    """Return the first screen with the author's answer, if the study or one of its measures has one."""
    has_authors_answer = bool(answer) or any(section.answer for section in sections)
    if not has_authors_answer:
        return first_screen

    # a terminal prints a complete answer without the table, but the first measure can insist on its table
    has_main_table = bool(sections) and sections[0].digest is not None
    must_print_table = has_main_table and measures[sections[0].name].is_printed
    lines = [answer] if answer else []  # `_complete_findings` adds the conclusions of the measures
    return replace(first_screen, answer=lines, answer_stands_alone=not must_print_table)


def _complete_findings(
    result: Result, sections: Sections, overview: Overview, first_screen: FirstScreen, answer_error: str = ""
) -> Findings:
    """Add what every first screen needs: the main figure, the measures' conclusions, the cautions and the notes."""
    all_figures = [section.figure for section in sections.figures if section.figure]
    all_figures += overview.figures
    conclusions = [section.answer for section in sections.measures if section.answer]

    cautions = [
        f"The check `{section.name}` contradicts the theory in {plural(section.contradictions, 'row')} of its table."
        for section in sections.measures
        if section.contradictions
    ]
    if answer_error:
        cautions.append("The study's answer does not fit these runs.")

    notes = list(first_screen.notes)
    if not allows_padding():  # by default, intervals of shares are widened to allow for rare outcomes
        notes.append("Means have plain t intervals, without padding.")

    first_screen = replace(
        first_screen,
        figure=all_figures[0] if all_figures else None,
        measure_answers=conclusions,
        cautions=[*cautions, *result.cautions],
        notes=notes,
        circumstances=describe_circumstances(result),
    )
    return Findings(first_screen, sections, overview, answer_error)
