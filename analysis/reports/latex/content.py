"""The content of a table for a paper, as plain texts that are not yet fitted to the page."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

__all__ = ["Column", "Table", "contain_intervals", "join_cell", "split_cell"]


class Column(NamedTuple):
    """A heading and its cells. Numeric cells come from `format_cells`, as in "0.5 (0.2 to 0.8; 2 missing)"."""

    heading: str
    cells: Sequence[str]
    is_numeric: bool = False
    spanner: str = ""  # in a grid, the heading above all columns of values


class Table(NamedTuple):
    """The columns of a table, and the texts around them."""

    keys: Sequence[Column]  # they name the rows, so each part of a wide table repeats them
    values: Sequence[Column]
    caption: str
    notes: Sequence[str] = ()
    cautions: Sequence[str] = ()
    panels: Sequence[str] = ()  # for each row, the title of its panel
    comments: Sequence[str] = ()  # exact settings and methods, which only the author sees

    def list_keys(self, row: int, *, follows_row: bool = True) -> list[str]:
        """Return the headings of a row. If it follows another row of its panel, those that it repeats are blank.

        >>> keys = [Column("Rule", ["a", "a", "b"]), Column("f", ["1", "2", "2"])]
        >>> [Table(keys, [], "").list_keys(row) for row in range(3)]
        [['a', '1'], ['', '2'], ['b', '2']]
        """
        texts = [column.cells[row] for column in self.keys]
        begins_panel = bool(self.panels) and self.panels[row] != self.panels[row - 1]
        if row == 0 or begins_panel or not follows_row:
            return texts
        for position, column in enumerate(self.keys[:-1]):
            if column.cells[row] != column.cells[row - 1]:
                break
            texts[position] = ""
        return texts


def split_cell(cell: str) -> list[str]:
    """Return the value of a numeric cell, followed by the lines that can stand below it.

    >>> split_cell("0.5 (0.2 to 0.8; 2 missing)")
    ['0.5', '[0.2, 0.8]', '2 missing']
    """
    value, _, details = cell.removesuffix(")").partition("(")
    lines = [value.strip()]
    for detail in filter(None, details.split("; ")):
        low, _, high = detail.partition(" to ")
        lines.append(f"[{low}, {high}]" if high else detail)
    return lines


def join_cell(cell: str) -> str:
    """Return a numeric cell in one line.

    >>> join_cell("0.5 (0.2 to 0.8; no deal in 2)")
    '0.5 [0.2, 0.8] (no deal in 2)'
    """
    value, *details = split_cell(cell)
    intervals = [detail for detail in details if detail.startswith("[")]
    counts = "; ".join(detail for detail in details if detail not in intervals)
    return " ".join(filter(None, [value, *intervals, counts and f"({counts})"]))


def contain_intervals(columns: Iterable[Column]) -> bool:
    """Return whether some cell shows an interval."""
    numeric = [column for column in columns if column.is_numeric]
    return any(" to " in cell for column in numeric for cell in column.cells)
