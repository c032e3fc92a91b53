"""The figures that a report shows after its first screen.

Figures have two sources. A *study* names figures of the catalogue, and the *overview* draws the model's main results.
The first screen, at the top of the report, takes the study's first figure, or else that of the overview. This module
orders the rest, so that none appears twice.
"""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from ...experiments.result import Result
from ..figures import figures
from .document import SavedFigure
from .line_kinds import Heading
from .methods import describe_random_numbers, describe_replicates
from .overview import Overview
from .sections import FigureSection

__all__ = ["FurtherFigures", "choose_further_figures", "explain_figures"]


class FurtherFigures(NamedTuple):
    """The figures that follow the tables, in the order of the report."""

    after_tables: Sequence[SavedFigure]  # these precede the heading "Figures"
    of_overview: Sequence[SavedFigure]
    of_study: Sequence[FigureSection]
    earlier: Sequence[str]  # names of the figures that an earlier report left in the folder

    @property
    def has_section(self) -> bool:
        """Whether the report needs the section "Figures"."""
        return bool(self.of_overview or self.of_study or self.earlier)

    def to_markdown(self, notes: Sequence[str]) -> Iterator[str]:
        """Yield the lines of the figures. If they have a section, the `notes` precede those of the study."""
        for figure in self.after_tables:
            yield from figure.to_markdown()
        if not self.has_section:
            return

        yield from (Heading("Figures"), "")
        for figure in self.of_overview:
            yield from figure.to_markdown()
        yield from notes
        for section in self.of_study:
            yield from section.to_markdown()
        if self.earlier:
            links = ", ".join(f"[{name}](figures/{name}.png)" for name in self.earlier)
            yield from (f"Figures from an earlier report, which were not drawn again: {links}.", "")


def choose_further_figures(
    sections: list[FigureSection], overview: Overview, main: SavedFigure | None, folder: Path
) -> FurtherFigures:
    """Return all figures apart from the `main` one, which the first screen shows."""
    # compare titles too, because different figures of the overview and the study can have the same file name
    shown = {(figure.title, figure.png) for figure in (main, *overview.figures) if figure}
    of_study = [
        section
        for section in sections
        if section.figure is None or (section.figure.title, section.figure.png) not in shown
    ]
    current = {section.name for section in sections} | {png.stem for _, png in shown}
    earlier = [
        name
        for name in (*figures, *figures.synonyms)
        if name not in current and (folder / "figures" / f"{name}.png").exists()
    ]

    # If the first screen shows a figure of the study, the overview's first figure still needs a place. It follows
    # the overview's other figures, or the tables if there are no others.
    displaced = [figure for figure in overview.figures[:1] if figure is not main]
    if len(overview.figures) > 1:
        return FurtherFigures(
            after_tables=[],
            of_overview=[*overview.figures[1:], *displaced],
            of_study=of_study,
            earlier=earlier,
        )
    return FurtherFigures(after_tables=displaced, of_overview=[], of_study=of_study, earlier=earlier)


def explain_figures(result: Result, sections: list[FigureSection]) -> list[str]:
    """Return what a reader must know about all figures of a study, including the one on the first screen."""
    notes = []
    if sections and result.manifest["plan"]["replicates"] > 1:
        notes += [
            f"Each setting has {describe_replicates(result)}. {describe_random_numbers(result)} "
            + ("" if result.design.own_seeds else "The points of a figure are therefore not independent. ")
            + "Marks that would hide each other are drawn next to each other.",
            "",
        ]
    if any(section.hides_levels for section in sections):
        notes += [
            "Some figures show only some levels of a factor, or combine them. To draw others, use "
            "`accord plot FOLDER --set FACTOR=LEVEL`.",
            "",
        ]
    return notes
