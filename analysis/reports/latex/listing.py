"""The listing: a table that has the rows and columns of its DataFrame. A long one is shortened to an excerpt."""

from collections.abc import Sequence

import pandas as pd

from ...statistics.cells import drop_empty_columns
from ...statistics.excerpts import describe_excerpt
from ..column_words import build_cells_in_words, write_headings
from .content import Column, Table, build_text_column
from .proper_names import spell_classes, spell_levels

__all__ = ["build_listing"]


def build_listing(frame: pd.DataFrame, caption: str, *, equal_decimals: bool = False) -> Table:
    """Return the content of a table. Its note says if rows were left out."""
    frame = drop_empty_columns(frame)
    cells = build_cells_in_words(frame, equal_decimals=equal_decimals)
    columns = []
    for name, heading in write_headings(frame, cells).items():
        texts = list(map(str, cells[name]))
        if pd.api.types.is_numeric_dtype(frame[name]):
            columns.append(Column(heading, cells[name], is_numeric=True))
        elif name in frame.attrs.get("levels", ()):
            columns.append(build_text_column(heading, spell_classes(texts)))
        else:
            columns.append(build_text_column(heading, spell_levels(texts, heading)))
    key_count = list(cells).index("runs") if "runs" in cells else _count_keys(columns)
    return Table(columns[:key_count], columns[key_count:], caption, notes=[describe_excerpt(frame)])


def _count_keys(columns: Sequence[Column]) -> int:
    """Return how many of the first columns it takes to tell the rows apart."""
    for count in range(1, len(columns)):
        rows = list(zip(*(column.cells for column in columns[:count]), strict=True))
        if len(set(rows)) == len(rows):
            return count
    return len(columns)
