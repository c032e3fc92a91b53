"""Validity: honest opinions stay within the range of the initial honest opinions.

**Measures.** The table has the share of runs with traitors in which no honest opinion left the range of the initial
honest opinions, with its interval.
**Input columns.** `rule`, `traitors`, `validity`.
"""

from pandas import DataFrame

from ...agents.errors import InputError
from ..drawing.labels import level_labels
from ..runs.frames import require
from ..runs.scenarios import described
from ..statistics.endings import held
from ..statistics.summary import factors, spread, summarise
from ..statistics.tallies import tally
from . import measure

__all__ = ["validity"]


def _answer(table: DataFrame) -> str:
    labels = level_labels(table["rule"])
    phrases = "; ".join(
        f"{labels[rule]} in {tally(part, 'valid')}" for rule, part in table.groupby("rule", sort=False)
    )
    return f"With traitors, the honest parties stayed within the range of their initial opinions: {phrases}."


def _digest(table: DataFrame) -> DataFrame:
    """Return the shares with a column for each number of traitors."""
    return spread(table, "traitors", "valid")


@measure(features=("opinions",), needs=("validity",), answer=_answer, digest=_digest)
def validity(runs: DataFrame) -> DataFrame:
    """Share of runs with traitors in which all honest opinions stayed within their initial range.

    A run in which no honest opinion changed did not test this.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `rule`, `network`, `traitors` and the other settings that vary.
        `runs` is the number of finished runs, and `failed` the number of all others. `valid` is the share, with its
        interval.
    """
    runs = described(runs)
    require(runs, ("traitors", "rule"), "measure validity")
    runs = runs[runs["traitors"] > 0]
    if runs.empty:
        raise InputError(
            "measure validity needs runs with traitors, and the frame has none; sweep traitors=1"
        )
    return summarise(
        runs, factors(runs, "rule", "network", "traitors"), shares={"valid": held(runs, "validity")}
    )
