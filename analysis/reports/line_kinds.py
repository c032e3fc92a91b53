"""Subclasses of `str` that mark a line of Markdown as a heading or as a part of a table.

A report replaces a repeated table by "See the table under … above". These marks let it do so without parsing its text.
"""

from typing import Self

__all__ = ["Heading", "TableLine"]


class Heading(str):
    """The line that begins a section. The attribute `section` is the title alone.

    >>> Heading("Validity", level=3)
    '### Validity'
    """

    section: str

    def __new__(cls, title: str, level: int = 2) -> Self:
        """Return the line for a title."""
        line = super().__new__(cls, f"{'#' * level} {title}")
        line.section = title
        return line


class TableLine(str):
    """A line of a table."""
