"""The answer to the question at which level a share crosses a target."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Self

import pandas as pd

from ...core.cautions import Caution
from ...core.frame_copies import ReturnsFrameCopies
from ...core.printing import escape_unprintable_text
from ...experiments.folders.kept_path import KeptPath
from ...experiments.result import Result
from ..runs.cautions import format_caution
from ..runs.quantities import quantities
from ..vocabulary.factors import name_factor
from ..vocabulary.levels import name_levels_in_words
from ..vocabulary.title import Title, write_own_name
from .response_names import name_response
from .tally import count_undecided, describe_tally

__all__ = ["OUTAGE_ADVICE", "Threshold", "Words"]

OUTAGE_ADVICE = (
    'A cluster that stops answering violates nothing. To find where it stops, use response="unanswered == 0".'
)


class Words(NamedTuple):
    """The words for the figure of a search: the titles of its factors and its response, and the factors' levels."""

    titles: Mapping[str, Title]
    levels: Mapping[str, Mapping[Any, str]]

    @classmethod
    def of(cls, result: Result | None, response: str) -> Self:
        """Look the words up in a round of the search."""
        if result is None:
            return cls({}, {})
        titles = {factor: name_factor(result.runs, factor) for factor in result.factors}
        levels = {factor: name_levels_in_words(result, factor) for factor in result.factors}
        return cls(titles | {response: name_response(result, response)}, levels)

    def get_title(self, name: str) -> Title:
        """Return the title of a factor or of the response."""
        return self.titles.get(name) or write_own_name(name)


@escape_unprintable_text
@dataclass(frozen=True)
class Threshold(ReturnsFrameCopies):
    """The result of a search. `print` shows its table, with any notes and cautions.

    Parameters
    ----------
    table
        One row for each combination of the other factors that vary. `runs` is the number of runs that decided the
        response, and `failed` the number of those that failed or lack a value. `untested` and `inconclusive` count
        the others; these columns exist only if they are not all 0. `threshold` is the level at which the share crosses
        the target, with its interval. For whole numbers, it is the first number beyond the crossing. `trend` says how
        the share depends on the factor: "falls", "rises", "above" or "below" (it does not reach the target), "unclear",
        "several crossings", or "undecided" (it can only cross at levels at which no run decided the response).
        `theory` is the threshold for the share that theory guarantees or predicts; it is missing if accord knows none.
    shares
        The runs at each level: `runs`, which decided the response, and the number of `successes`. `undecided` counts
        all other runs, if there are any.
    factor, response, target, confidence
        The question.
    grid
        Number of runs of the full grid.
    folder
        The folder with the results; None if they were not kept.
    tally
        The numbers of runs that did not end normally, as in `accord.analysis.questions.tally`.
    setting_cautions
        The cautions about the settings, of which the search warned before its first run.
    has_clients
        Whether the model serves the commands of clients. A dead cluster then runs until any limit.
    """

    table: pd.DataFrame
    shares: pd.DataFrame
    factor: str
    response: str
    target: float
    confidence: float
    grid: int
    folder: KeptPath = KeptPath()  # noqa: RUF009  # a descriptor
    tally: Mapping[str, int] = field(default_factory=dict)
    setting_cautions: tuple[Caution, ...] = ()
    has_clients: bool = False
    _notes: tuple[str, ...] = ()  # sentences for the report and the figure
    _words: Words = field(default=Words({}, {}), repr=False)

    def __str__(self) -> str:
        cautions = [format_caution(caution) for caution in (*self.setting_cautions, self.caution) if caution]
        return "\n".join([self.table.to_string(index=False), *self._notes, *cautions])

    @property
    def runs(self) -> int:
        """Number of runs of the search."""
        decided_or_failed = int(self.table["runs"].sum() + self.table["failed"].sum())
        return decided_or_failed + count_undecided(self.tally)

    @property
    def caution(self) -> str:
        """How many runs did not end normally, and what to do about them; empty if all did."""
        has_undecided_runs = count_undecided(self.tally) > 0
        # A cluster that has stopped answering runs until any limit, so the advice to allow more steps would mislead.
        may_be_outage = self.has_clients and has_undecided_runs
        tally_text = describe_tally(self.tally, advice=not may_be_outage)
        if not has_undecided_runs:
            return tally_text

        sentences = [tally_text]
        is_undecided = self.shares["runs"] == 0  # `runs` counts only the runs that decided the response
        undecided_levels = sorted(set(self.shares.loc[is_undecided, self.factor]))
        if undecided_levels:
            start = "In some settings, no" if len(self.table) > 1 else "No"
            levels = ", ".join(f"{level:g}" for level in undecided_levels)
            sentences.append(f"{start} run decided it at {self.factor} = {levels}.")

        # Only a plain column can be compared with 'held', and not a condition or one of the derived `quantities`.
        is_column = self.response.isidentifier() and self.response not in quantities
        if may_be_outage:
            sentences.append(OUTAGE_ADVICE)
        elif self.tally.get("inconclusive") and is_column:
            sentences.append(
                f"To count inconclusive runs as failures, use the response \"{self.response} == 'held'\"."
            )
        return " ".join(sentences)
