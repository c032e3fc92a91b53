"""The first screen of every report: the question, the answer, one figure, one table and one line of caveats."""

from collections.abc import Sequence
from dataclasses import dataclass, field

import pandas as pd

from ...experiments.frames.outcomes import is_ok
from ..statistics.endings import RANGES, is_cut
from ..statistics.excerpts import excerpt, left_out
from .plain_text import escaped
from .tables import markdown, plain

__all__ = ["MOST_ROWS", "FirstScreen", "caveats_of"]

MOST_ROWS = 12
_SIGNS = {"≥": "≥ marks a lower bound.", "–": RANGES}


@dataclass(frozen=True)
class FirstScreen:
    """The beginning of a report. Its texts are plain, apart from code between backquotes.

    Parameters
    ----------
    question
        The title.
    answer
        One paragraph, or one line for each result.
    figure
        The lines of Markdown that show the figure and its caption.
    table, title
        The table, and one line that says what it compares. A long table is shortened to its `rows`.
    caveats
        Short sentences, such as the number of runs that reached the step limit.
    warnings
        The warnings about settings, which the terminal has shown before the runs.
    is_complete
        Whether the answer has its numbers, so that a terminal need not show the table.
    own_words
        The answers of users' measures, in Markdown.
    circumstances
        The lines with the sizes of the networks and the conduct of the traitors.
    """

    question: str
    answer: Sequence[str]
    figure: Sequence[str] = ()
    table: pd.DataFrame = field(default_factory=pd.DataFrame)
    title: str = ""
    caveats: Sequence[str] = ()
    warnings: Sequence[str] = ()
    is_complete: bool = False
    own_words: Sequence[str] = ()
    circumstances: Sequence[str] = ()

    @property
    def rows(self) -> pd.DataFrame:
        """The rows of the table that are shown: `MOST_ROWS`, or as many as the levels of its factors need."""
        return excerpt(self.table, MOST_ROWS)

    @property
    def heading(self) -> str:
        """The title of the table, with the number of its rows if some are left out."""
        return f"{self.title} {left_out(self.table, MOST_ROWS)}".rstrip()

    @property
    def signs(self) -> list[str]:
        """The caveats about signs in the table."""
        text = plain(self.rows) if len(self.table) else ""
        return [sentence for sign, sentence in _SIGNS.items() if sign in text]

    def lines(self) -> list[str]:
        """Return the lines of Markdown, from the question to the caveats."""
        answer = [f"{'- ' if len(self.answer) > 1 else ''}{escaped(line)}" for line in self.answer]
        table = [escaped(self.heading), "", *markdown(self.rows), ""] if len(self.table) else []
        caveats = [
            *(f"**Warning.** {escaped(warning)}." for warning in self.warnings),
            *map(escaped, [*self.caveats, *self.signs]),
        ]
        last = [" ".join(caveats), ""] if caveats else []
        answer += [
            line for words in (*self.own_words, *map(escaped, self.circumstances)) for line in ("", words)
        ]
        return [f"# {escaped(self.question)}", "", "## Answer", "", *answer, "", *self.figure, *table, *last]


def caveats_of(runs: pd.DataFrame) -> list[str]:
    """Return a sentence for the runs that failed, and one for those that a limit cut."""
    counts = {
        "failed": int((~is_ok(runs)).sum()),
        "reached a limit of steps or events": int(is_cut(runs).sum()),
    }
    return [f"{count:,} of {len(runs):,} runs {what}." for what, count in counts.items() if count]
