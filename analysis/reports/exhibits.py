"""The figures and tables of a report: their files, and the Markdown that shows them."""

from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from matplotlib.figure import Figure
from pandas import DataFrame

from ..statistics.excerpts import describe_excerpt
from ..styles.style import save
from .escaping import escape_markdown, format_image, format_link
from .table_captions import TableCaption
from .tables import format_markdown_table, typeset_table, write_csv, write_latex

__all__ = ["SavedFigure", "SavedTable", "save_figure", "save_table"]


class SavedFigure(NamedTuple):
    """A figure that has been saved as PNG and PDF."""

    title: str
    caption: str  # can contain code and links, so it is not escaped
    note: str  # the text that was above the panels
    png: Path
    pdf: Path

    def to_markdown(self) -> list[str]:
        """Return the lines with the picture and its caption."""
        title = escape_markdown(self.title)
        begins_with_title = self.caption.startswith((f"{title}, by ", f"{title}. "))
        caption = f"**{title}.** {self.caption}".rstrip()
        if begins_with_title:
            caption = f"**{title}**{self.caption.removeprefix(title)}"
        parts = (caption, escape_markdown(self.note), f"({format_link('PDF', self.pdf)})")
        return [format_image(self.title, self.png), "", " ".join(filter(None, parts)), ""]


class SavedTable(NamedTuple):
    """A table that has been saved as CSV and LaTeX."""

    rows: DataFrame
    caption: str
    name: str  # of both files, without their suffixes
    is_condensed: bool  # whether the CSV file has a more detailed table

    def to_markdown(self) -> list[str]:
        """Return the lines with the table and its caption."""
        lines = [*format_markdown_table(self.rows), ""] if len(self.rows) else []
        return [*lines, self.format_caption(), ""]

    def format_caption(self) -> str:
        """Return the caption, with a sentence about any omitted rows, and links to the files."""
        omission = escape_markdown(f" {describe_excerpt(self.rows)}".rstrip())
        csv = "complete table as CSV" if self.is_condensed else "CSV"
        links = f"[{csv}](tables/{self.name}.csv), [LaTeX](tables/{self.name}.tex)"
        return f"{self.caption}{omission} ({links})"


def save_figure(page: Figure, title: str, caption: str, file: Path) -> SavedFigure:
    """Save a figure as PNG and PDF. The note above its panels moves to the caption."""
    note = " ".join(page.get_suptitle().split())
    if note:
        page.suptitle("")
    png, pdf = save(page, file)
    return SavedFigure(title, caption, note, png, pdf)


def save_table(
    table: DataFrame,
    caption: TableCaption,
    folder: Path,
    name: str,
    complete: DataFrame | None = None,
    *,
    assumptions: Sequence[str] = (),
    comments: Sequence[str] = (),
    cautions: Sequence[str] = (),
) -> SavedTable:
    """Save a table as CSV and LaTeX in the subfolder `tables`. The CSV file has the `complete` table, if given.

    The LaTeX file is read without the report, so it repeats the `assumptions`, `comments` and `cautions`.
    """
    write_csv(table if complete is None else complete, folder / "tables" / f"{name}.csv")
    latex = typeset_table(
        table, caption, name, complete=complete, assumptions=assumptions, comments=comments, cautions=cautions
    )
    write_latex(latex, folder / "tables" / f"{name}.tex")
    return SavedTable(table, str(caption), name, is_condensed=complete is not None)
