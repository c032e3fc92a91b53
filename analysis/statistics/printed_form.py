"""The texts of a table with notes, which a terminal and a notebook show alike."""

from collections.abc import Sequence
from html import escape
from typing import NamedTuple

import pandas as pd

from .cells import align_columns

__all__ = ["PrintedForm"]


class PrintedForm(NamedTuple):
    """The text of each cell, and the paragraphs below the rows."""

    cells: pd.DataFrame
    notes: list[str]
    assumptions: str = ""
    cautions: Sequence[str] = ()
    heading: str = ""

    def format_rows(self) -> list[str]:
        """Return the names of the columns, and the rows."""
        return align_columns((str(name), texts.tolist()) for name, texts in self.cells.items())

    def format_html(self) -> str:
        """Return the table and its paragraphs for a notebook."""
        notes = [f"<p>{escape(text)}</p>" for text in (*self.notes, self.assumptions) if text]
        cautions = [f"<p><b>{escape(text)}</b></p>" for text in self.cautions]
        heading = f"<p><b>{escape(self.heading)}</b></p>" if self.heading else ""
        return "".join([heading, self.cells.to_html(index=False, border=0), *notes, *cautions])
