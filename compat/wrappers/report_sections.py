"""The sections and the overview of a report as lines of Markdown."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from ...analysis.reports.first_screen import FirstScreen
from ...analysis.reports.overview import build_overview, draw_headline_figure
from ...analysis.reports.sections import compute_sections
from ...experiments.result import Result
from ...experiments.study import Study

__all__ = ["Section", "headline_figure", "overview", "sections"]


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
    drawn = [Section(part.to_markdown(), is_drawn=bool(part.figure)) for part in computed.figures]
    return measured, drawn


def overview(
    result: Result, folder: Path, columns: Sequence[str] = (), against: Mapping[str, Any] | None = None
) -> tuple[FirstScreen, list[str]]:
    """Return the first screen, and the lines with further tables and figures."""
    first, lines, figures = build_overview(result, folder, columns, against)
    if figures:
        first = replace(first, figure=figures[0].to_markdown())
    further = [line for figure in figures[1:] for line in figure.to_markdown()]
    heading = ["## Figures", ""] if further else []
    return first, [*lines, *heading, *further]


def headline_figure(result: Result, folder: Path, cited: Sequence[str] = ()) -> list[str]:
    """Return the lines of the figure of the first headline result."""
    figure = draw_headline_figure(result, folder, cited)
    return figure.to_markdown() if figure else []
