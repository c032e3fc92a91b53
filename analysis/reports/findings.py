"""The findings of a study: its tables, its figures and its answer, before they become Markdown.

The top of a report, its first screen, shows the first of these answers that exists:

1. A comparison that the user asks for, with `columns` or `against`.
2. The answer that the study's author has written, with the numbers of these runs.
3. The table of the study's first measure. A measure is a function that computes a table from the runs.
4. The overview, which compares the model's main outcomes between the settings.

A measure can also state a conclusion in words. This is always shown. Like answer 2, it replaces the sentences of the
default answers 3 and 4.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

from ...core.errors import InputError
from ...experiments.expected_cautions import list_unexpected_cautions
from ...experiments.result import Result
from ...experiments.study import Study
from ..labels import plural
from ..measures import measures
from .circumstances import describe_circumstances
from .first_screen import FirstScreen
from .outcome_figures import draw_headline_figure
from .overview import Overview, build_overview, describe_plain_intervals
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

    overview = _build_default_overview(result, study, folder, sections.measures, against)
    authors_answer, answer_error = _fill_in_authors_answer(result, study, sections.measures)
    has_conclusions = any(section.answer for section in sections.measures)

    first_screen = overview.first_screen
    if authors_answer or has_conclusions:
        first_screen = replace(
            first_screen,
            answer=[authors_answer] if authors_answer else [],  # `_complete_findings` adds the conclusions
            scope="",
            main_means="",
            answer_stands_alone=not any(map(_must_print_table, sections.measures[:1])),
        )
    return _complete_findings(result, sections, overview, first_screen, answer_error)


def _build_default_overview(
    result: Result,
    study: Study,
    folder: Path,
    measure_sections: list[MeasureSection],
    against: Mapping[str, Any] | None,
) -> Overview:
    """Return the default answer with its tables and figures. With measures, it is one table and at most one figure."""
    # show the outcomes that the author's answer mentions
    outcomes = [] if study.answer is None else list_cited_columns(study.answer, result)
    if not study.measures:
        return build_overview(result, folder, outcomes, against)

    default_figure = None if study.figures else draw_headline_figure(result, folder, outcomes)
    first_screen = _build_screen_with_table(measure_sections)
    return Overview(first_screen, figures=[default_figure] if default_figure else [])


def _build_screen_with_table(measure_sections: list[MeasureSection]) -> FirstScreen:
    """Return a first screen with the condensed table (digest) of the first measure that could be computed."""
    for section in measure_sections:
        if section.digest is not None:
            table = section.digest.rows
            title = measures[section.name].title
            # the note on padding says that intervals were widened to allow for rare outcomes
            has_intervals = any(str(column).endswith("_low") for column in table.columns)
            notes = [section.padding_note] if section.padding_note and has_intervals else []
            return FirstScreen(question="", answer=["See the table."], table=table, title=title, notes=notes)
    return FirstScreen(question="", answer=["No table could be computed; the reasons follow."])


def _fill_in_authors_answer(
    result: Result, study: Study, measure_sections: list[MeasureSection]
) -> tuple[str, str]:
    """Return the author's answer with the numbers of these runs, and an error message. At least one is empty."""
    if study.answer is None:
        return "", ""
    tables = {section.name: section.table for section in measure_sections if section.table is not None}
    try:
        return fill_in_answer(study.answer, result, tables), ""
    except InputError as error:
        return "", str(error)


def _must_print_table(section: MeasureSection) -> bool:
    """Return whether a terminal prints the table of a measure even if there is an answer in words."""
    return section.digest is not None and measures[section.name].is_printed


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

    notes = list(dict.fromkeys([*first_screen.notes, *describe_plain_intervals()]))

    first_screen = replace(
        first_screen,
        figure=all_figures[0] if all_figures else None,
        measure_answers=conclusions,
        cautions=[*cautions, *list_unexpected_cautions(result), *first_screen.cautions],
        notes=notes,
        circumstances=describe_circumstances(result),
    )
    return Findings(first_screen, sections, overview, answer_error)
