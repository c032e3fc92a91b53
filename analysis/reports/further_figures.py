"""The figures that follow the tables of a report.

There are two kinds: those that the study asks for, and the default figures of the model's main outcomes. One of them is
the main figure at the top of the report. This module orders the rest, so that none appears twice.

The first default figure is meant to be the main one. If a figure of the study takes this place, the first default
figure is *displaced*. With the default figures A, B and C, the section "Figures" then begins with B, C and A. If A is
the only default figure, it follows the tables directly.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ...experiments.result import Result
from ..figures import figures as figure_catalogue
from ..runs.replicates import describe_replicates
from .exhibits import SavedFigure
from .line_kinds import Heading
from .sections import FigureSection

__all__ = ["FurtherFigures", "choose_further_figures", "explain_figures"]


class FurtherFigures(NamedTuple):
    """The figures that follow the tables, in the order of the report."""

    after_tables: Sequence[SavedFigure]  # the displaced figure, if it is the only default figure
    defaults: Sequence[SavedFigure]
    of_study: Sequence[FigureSection]
    earlier: Sequence[str]  # names of the figures that an earlier report left in the folder

    @property
    def has_section(self) -> bool:
        """Whether the report needs the section "Figures"."""
        return bool(self.defaults or self.of_study or self.earlier)

    def to_markdown(self, notes: Sequence[str]) -> Iterator[str]:
        """Yield the lines of the figures. The `notes` appear under "Figures", before the study's figures."""
        for figure in self.after_tables:
            yield from figure.to_markdown()
        if not self.has_section:
            return

        yield from (Heading("Figures"), "")
        for figure in self.defaults:
            yield from figure.to_markdown()
        yield from notes
        for section in self.of_study:
            yield from section.to_markdown()
        if self.earlier:
            links = ", ".join(f"[{name}](figures/{name}.png)" for name in self.earlier)
            yield from (f"Figures from an earlier report, which were not drawn again: {links}.", "")


def choose_further_figures(
    study_sections: list[FigureSection],
    defaults: Sequence[SavedFigure],
    main: SavedFigure | None,
    existing_names: Sequence[str],
) -> FurtherFigures:
    """Return all figures apart from the `main` one. Earlier reports drew the figures with the `existing_names`."""
    main_and_defaults = [main, *defaults] if main else defaults
    of_study = [section for section in study_sections if not _is_among(section.figure, main_and_defaults)]

    current_names = {section.name for section in study_sections}
    current_names |= {figure.png.stem for figure in main_and_defaults}
    earlier = [name for name in figure_catalogue if name in existing_names and name not in current_names]

    displaced = [figure for figure in defaults[:1] if figure is not main]
    if len(defaults) == 1:
        return FurtherFigures(after_tables=displaced, defaults=[], of_study=of_study, earlier=earlier)
    return FurtherFigures([], defaults=[*defaults[1:], *displaced], of_study=of_study, earlier=earlier)


def _is_among(figure: SavedFigure | None, others: Sequence[SavedFigure]) -> bool:
    if figure is None:
        return False
    # compare titles too, because a default figure and a different one of the study can have the same file name
    return any(figure.png == other.png and figure.title == other.title for other in others)


def explain_figures(result: Result, sections: list[FigureSection]) -> list[str]:
    """Return what a reader must know about all figures of a study, including the main one."""
    notes = []
    if sections and result.manifest["plan"]["replicates"] > 1:
        sentences = [f"Each setting has {describe_replicates(result)}."]
        if not result.design.own_seeds:
            sentences.append(
                "The points of a figure share their random numbers, so they are not independent."
            )
        sentences.append("Marks that would hide each other are drawn next to each other.")
        notes += [" ".join(sentences), ""]
    if any(section.hides_levels for section in sections):
        notes += [
            "Some figures show only some levels of a factor, or combine them. To draw others, use "
            "`accord plot FOLDER --set FACTOR=LEVEL`.",
            "",
        ]
    return notes
