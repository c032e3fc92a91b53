"""Lines of Markdown that know their role, so that a document finds its sections and tables without parsing them."""

from typing import Self

__all__ = ["Heading", "TableLine"]


class Heading(str):
    """The line that begins a section. `section` is its title in Markdown, which references use.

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
