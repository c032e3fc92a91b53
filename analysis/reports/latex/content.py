"""The content of a table for a paper, which is not yet fitted to the page."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ...runs.cautions import format_caution
from ...statistics.cells import Cell

__all__ = ["Column", "Table", "build_text_column", "contain_intervals", "list_lines", "write_in_line"]


class Column(NamedTuple):
    """A heading and its cells. Only numeric cells have details."""

    heading: str
    cells: Sequence[Cell]
    is_numeric: bool = False
    spanner: str = ""  # in a grid, the heading above all columns of values


def build_text_column(heading: str, texts: Iterable[str]) -> Column:
    """Return a column of words."""
    return Column(heading, list(map(Cell, texts)))


class Table(NamedTuple):
    """The columns of a table, and the texts around them."""

    keys: Sequence[Column]  # they name the rows, so each part of a wide table repeats them
    values: Sequence[Column]
    caption: str
    notes: Sequence[str] = ()
    cautions: Sequence[str] = ()  # their findings, without the word "Caution"
    panels: Sequence[str] = ()  # for each row, the title of its panel
    comments: Sequence[str] = ()  # exact settings and methods, which only the author sees

    def write_cautions(self) -> list[str]:
        """Return a sentence for each caution. A finding that can begin a sentence shares the heading of the first.

        >>> Table([], [], "", cautions=["runs failed", "runs were cut", "3 runs stalled"]).write_cautions()
        ['Caution: runs failed.', 'Runs were cut.', 'Caution: 3 runs stalled.']
        """
        sentences: list[str] = []
        for finding in self.cautions:
            first_letter = finding[:1]
            if sentences and first_letter.isascii() and first_letter.isalpha():
                sentences.append(f"{first_letter.upper()}{finding[1:].removesuffix('.')}.")
            else:
                sentences.append(format_caution(finding))
        return sentences

    def list_keys(self, row: int, *, follows_row: bool = True) -> list[Cell]:
        """Return the headings of a row. If it follows another row of its panel, those that it repeats are blank.

        >>> keys = [build_text_column("Rule", ["a", "a", "b"]), build_text_column("f", ["1", "2", "2"])]
        >>> [[cell.value for cell in Table(keys, [], "").list_keys(row)] for row in range(3)]
        [['a', '1'], ['', '2'], ['b', '2']]
        """
        cells = [column.cells[row] for column in self.keys]
        begins_panel = bool(self.panels) and self.panels[row] != self.panels[row - 1]
        if row == 0 or begins_panel or not follows_row:
            return cells
        for position, column in enumerate(self.keys[:-1]):
            if column.cells[row] != column.cells[row - 1]:
                break
            cells[position] = Cell()
        return cells


def list_lines(cell: Cell, *, breaks_interval: bool = False) -> list[str]:
    """Return the value of a numeric cell, followed by the lines that can stand below it.

    >>> cell = Cell("0.5", ("0.2", "0.8"))
    >>> list_lines(cell), list_lines(cell, breaks_interval=True)
    (['0.5', '[0.2, 0.8]'], ['0.5', '[0.2,', '0.8]'])
    """
    lines = [cell.value]
    if cell.interval:
        low, high = cell.interval
        lines += [f"[{low},", f"{high}]"] if breaks_interval else [f"[{low}, {high}]"]
    return [*lines, *(count.text for count in cell.counts)]


def write_in_line(cell: Cell) -> str:
    """Return a numeric cell in one line.

    >>> from accord.analysis.statistics.cells import RunCount
    >>> write_in_line(Cell("0.5", ("0.2", "0.8"), (RunCount("no deal", 2, "no deal in 2"),)))
    '0.5 [0.2, 0.8] (no deal in 2)'
    """
    parts = list_lines(cell._replace(counts=()))
    if cell.counts:
        parts.append(f"({'; '.join(count.text for count in cell.counts)})")
    return " ".join(filter(None, parts))


def contain_intervals(columns: Iterable[Column]) -> bool:
    """Return whether some cell shows an interval."""
    return any(cell.interval for column in columns for cell in column.cells)
