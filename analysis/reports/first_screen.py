"""The first screen of every report: the question, the answer with its cautions, one figure and one table.

Readers who stop here should know the result. The report begins with `FirstScreen.to_markdown`, and the terminal prints
from the same fields.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

import pandas as pd

from ..statistics.cells import find_symbols
from ..statistics.ending_notes import RANGE_NOTE
from ..statistics.excerpts import describe_excerpt, select_excerpt
from .escaping import escape_markdown
from .line_kinds import Heading
from .tables import format_markdown_table

if TYPE_CHECKING:
    from .exhibits import SavedFigure

__all__ = ["MAX_ROWS", "FirstScreen", "describe_symbols"]

MAX_ROWS = 12  # a longer table is shortened
_NOTE_BY_SYMBOL = {"≥": "≥ marks a lower bound.", "–": RANGE_NOTE}


@dataclass(frozen=True)
class FirstScreen:
    """The beginning of a report. Its texts are plain, apart from code between backquotes.

    Parameters
    ----------
    question
        The title of the report.
    answer
        One paragraph, or one line for each result.
    figure
        The main figure, if there is one.
    table, title
        The table, and one line that says what it compares. A long table is shortened to its `rows`.
    cautions
        What can make the answer false, such as runs that reached the step limit.
    notes
        Short sentences below the table, which say how it was made.
    answer_stands_alone
        Whether the answer can stand alone, so that a terminal need not print the table.
    measure_answers
        Further paragraphs of the answer, which the user's own code has written in Markdown.
    circumstances
        The lines with the sizes of the networks and the conduct of the traitors.
    scope
        Which factors an automatic answer compares, and how to choose another.
    """

    question: str
    answer: Sequence[str]
    figure: "SavedFigure | None" = None
    table: pd.DataFrame = field(default_factory=pd.DataFrame)
    title: str = ""
    cautions: Sequence[str] = ()
    notes: Sequence[str] = ()
    answer_stands_alone: bool = False
    measure_answers: Sequence[str] = ()
    circumstances: Sequence[str] = ()
    scope: str = ""

    @property
    def rows(self) -> pd.DataFrame:
        """The rows of the table that are shown: `MAX_ROWS`, or as many as the levels of its factors need."""
        return select_excerpt(self.table, MAX_ROWS)

    @property
    def table_caption(self) -> str:
        """The title of the table, with the number of its rows if some are left out."""
        return f"{self.title} {describe_excerpt(self.table, MAX_ROWS)}".rstrip()

    def explain_symbols(self) -> list[str]:
        """Return a note for each symbol in the table."""
        return describe_symbols(self.rows)

    def to_markdown(self) -> list[str]:
        """Return the lines of Markdown, from the question to the notes."""
        lines = [f"# {escape_markdown(self.question)}", "", Heading("Answer"), ""]
        figure = self.figure.to_markdown() if self.figure else []
        is_list = len(self.answer) > 1
        if is_list:  # a figure is quicker to read than a list of comparisons
            lines += figure
        bullet = "- " if is_list else ""
        lines += [bullet + escape_markdown(line) for line in self.answer]
        lines.append("")
        if self.scope:
            lines += [escape_markdown(self.scope), ""]

        cautions = [
            f"**Caution:** {escape_markdown(caution.removesuffix('.'))}." for caution in self.cautions
        ]
        for paragraph in (*self.measure_answers, *cautions, *map(escape_markdown, self.circumstances)):
            lines += [paragraph, ""]

        if not is_list:
            lines += figure
        if len(self.table):
            lines += [escape_markdown(self.table_caption), "", *format_markdown_table(self.rows), ""]
        notes = " ".join(map(escape_markdown, [*self.notes, *self.explain_symbols()]))
        if notes:
            lines += [notes, ""]
        return lines


def describe_symbols(table: pd.DataFrame, *, equal_decimals: bool = False) -> list[str]:
    """Return a note for each symbol that the printed table has.

    A table whose numbers are already formatted can list its symbols in ``attrs["symbols"]``. Pass `equal_decimals` if
    each column is printed with a fixed number of decimals, because rounding can turn a range into a single number.

    >>> describe_symbols(pd.DataFrame({"steps": [3], "steps_unfinished": [2]}))
    ['≥ marks a lower bound.']
    """
    if len(table) == 0:
        return []
    symbols = (
        table.attrs["symbols"]
        if "symbols" in table.attrs
        else find_symbols(table, equal_decimals=equal_decimals)
    )
    return [note for symbol, note in _NOTE_BY_SYMBOL.items() if symbol in symbols]
