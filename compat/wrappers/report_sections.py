"""Released functions that return parts of a report as lines of Markdown. Their successors return the facts."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd
from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ...analysis.questions.report_parts import save_report_figure
from ...analysis.reports.answer import describe_comparison
from ...analysis.reports.comparison import Comparison
from ...analysis.reports.comparison_table import tabulate_comparison
from ...analysis.reports.exhibits import save_figure
from ...analysis.reports.first_screen import FirstScreen
from ...analysis.reports.interactions import build_interaction_section
from ...analysis.reports.outcome_figures import draw_headline_figure
from ...analysis.reports.overview import build_overview
from ...analysis.reports.sections import compute_sections
from ...analysis.statistics.pairs import Pairs
from ...experiments.result import Result
from ...experiments.study import Study

__all__ = [
    "Section",
    "comparison_line",
    "comparison_table",
    "figure_lines",
    "headline_figure",
    "overview",
    "question_figure_lines",
    "sections",
    "write_interaction",
]


class _FigureLines(list[str]):
    """The lines of a figure, which a `FirstScreen` also accepts in place of a `SavedFigure`."""

    def to_markdown(self) -> list[str]:
        return list(self)


class Section(NamedTuple):
    """The section of a report about one measure or figure."""

    lines: list[str]
    table: pd.DataFrame | None = None
    digest: pd.DataFrame | None = None
    answer: str = ""
    failures: int | None = None
    is_drawn: bool = False


def sections(result: Result, study: Study, folder: Path, workers: int) -> tuple[list[Section], list[Section]]:
    """Compute the measures and draw the figures. Return their sections."""
    computed = compute_sections(result, study, folder, workers)
    measured = []
    for part in computed.measures:
        digest = part.digest.rows if part.digest else None
        measured.append(Section(part.to_markdown(), part.table, digest, part.answer, part.contradictions))
    drawn = [
        Section(_FigureLines(part.to_markdown()), is_drawn=bool(part.figure)) for part in computed.figures
    ]
    return measured, drawn


def overview(
    result: Result, folder: Path, columns: Sequence[str] = (), against: Mapping[str, Any] | None = None
) -> tuple[FirstScreen, list[str]]:
    """Return the first screen, and the lines with further tables and figures."""
    first, table_sections, figures = build_overview(result, folder, columns, against)
    lines = [line for section in table_sections for line in section.to_markdown()]
    if figures:
        main_figure: Any = _FigureLines(figures[0].to_markdown())
        first = replace(first, figure=main_figure)
    further = [line for figure in figures[1:] for line in figure.to_markdown()]
    heading = ["## Figures", ""] if further else []
    return first, [*lines, *heading, *further]


def headline_figure(result: Result, folder: Path, cited: Sequence[str] = ()) -> list[str]:
    """Return the lines of the figure of the first headline result."""
    figure = draw_headline_figure(result, folder, cited)
    return _FigureLines(figure.to_markdown()) if figure else []


def figure_lines(page: Figure, title: str, caption: str, file: Path) -> list[str]:
    """Save a figure, and return its lines."""
    return _FigureLines(save_figure(page, title, caption, file).to_markdown())


def question_figure_lines(
    drawn: Figure | Axes, title: str, folder: Path, name: str, caption: str = ""
) -> list[str]:
    """Save a figure in the user's colours, and return its lines."""
    return _FigureLines(save_report_figure(drawn, title, folder, name, caption).to_markdown())


def write_interaction(result: Result, names: Sequence[str], baseline: Pairs, folder: Path) -> list[str]:
    """Save the differences of differences, and return their lines."""
    section = build_interaction_section(result, names, baseline, folder)
    return [] if section is None else section.to_markdown()


def comparison_line(comparison: Comparison) -> str:
    """Return a comparison in words."""
    return describe_comparison(comparison)


def comparison_table(comparison: Comparison) -> tuple[pd.DataFrame, str]:
    """Return the table of a comparison, and its title."""
    return tabulate_comparison(comparison)
