"""The first screen of every report: the question, the answer with its cautions, one figure and one table.

Readers who stop here should know the result. The report begins with `FirstScreen.to_markdown`, and the terminal prints
from the same fields.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field

import pandas as pd

from ..statistics.cells import find_symbols
from ..statistics.ending_notes import RANGE_NOTE
from ..statistics.excerpts import describe_excerpt, select_excerpt
from .escaping import escape_markdown
from .line_kinds import Heading
from .tables import format_markdown_table
lazy from .exhibits import SavedFigure

__all__ = ["MAX_ROWS", "FirstScreen", "describe_symbols"]

# A dataclass evaluates its hints, which would import this class at once.
type _SavedFigure = SavedFigure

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
    subtitle
        The line below the title.
    main_means
        Sentences with the means of the main result. In the document, they take the place of the answer.
    sections
        Lines of Markdown that follow the cautions. They take the place of the table, the scope and the circumstances.
    """

    question: str
    answer: Sequence[str]
    figure: _SavedFigure | None = None
    table: pd.DataFrame = field(default_factory=pd.DataFrame)
    title: str = ""
    cautions: Sequence[str] = ()
    notes: Sequence[str] = ()
    answer_stands_alone: bool = False
    measure_answers: Sequence[str] = ()
    circumstances: Sequence[str] = ()
    scope: str = ""
    subtitle: str = ""
    main_means: str = ""
    sections: Sequence[str] = ()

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
        lines = [f"# {escape_markdown(self.question)}", ""]
        if self.subtitle:
            lines += [escape_markdown(self.subtitle), ""]
        lines += [Heading("Answer"), ""]
        answer = [self.main_means] if self.main_means else self.answer
        figure = self.figure.to_markdown() if self.figure else []
        is_list = len(answer) > 1
        has_figure_first = is_list or bool(self.main_means)  # it is quicker to read than many numbers
        if has_figure_first:
            lines += figure
        bullet = "- " if is_list else ""
        lines += [bullet + escape_markdown(line) for line in answer]
        lines.append("")
        if self.scope and not self.sections:
            lines += [escape_markdown(self.scope), ""]

        cautions = [
            f"**Caution:** {escape_markdown(caution.removesuffix('.'))}." for caution in self.cautions
        ]
        circumstances = () if self.sections else map(escape_markdown, self.circumstances)
        for paragraph in (*self.measure_answers, *cautions, *circumstances):
            lines += [paragraph, ""]

        if not has_figure_first:
            lines += figure
        return [*lines, *(self.sections or self.format_table())]

    def format_table(self) -> list[str]:
        """Return the lines of Markdown with the table and its notes."""
        lines = []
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
    symbols = table.attrs.get("symbols")
    if symbols is None:
        symbols = find_symbols(table, equal_decimals=equal_decimals)
    return [note for symbol, note in _NOTE_BY_SYMBOL.items() if symbol in symbols]
