"""How often an attacker spends money twice in a chain with proof of work, compared with theory."""

from pandas import DataFrame

from ..runs.scenarios import described
from ..statistics.comparisons import mark_contradictions, mark_significant_rows
from ..statistics.digests import build_digest
from ..statistics.summary import factors, summarise
from ..statistics.tallies import judge_awaited_event
from ..subjects.chains import double_spend as predicted
from . import measure

__all__ = ["double_spending"]


@measure(
    theory=("mining",),
    needs=("share", "double_spent"),
    digest=lambda table: build_digest(table, "double_spent", across="share"),
    check=lambda table: mark_contradictions(table, "double_spent", "rosenfeld"),
)
def double_spending(runs: DataFrame) -> DataFrame:
    """Share of runs with a double spend, by the attacker's share of the computing power and by confirmations.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `share` (the attacker's share of the computing power),
        `confirmations` and the other settings that vary. `double_spent` is the share of runs with a double spend, with
        its interval. `rosenfeld` is Rosenfeld's exact probability, and `nakamoto` is Nakamoto's approximation; both are
        missing if blocks have delays. `within` is false if the share differs significantly from the exact probability
        (5 % level, with Holm's correction for the number of rows).
    """
    runs = described(runs)
    by = factors(runs, "share", "confirmations")

    def summary(confidence: float) -> DataFrame:
        shares = {"double_spent": judge_awaited_event(runs, runs["double_spent"])}
        return summarise(runs, by, shares=shares, confidence=confidence, is_known_random=True)

    theory = DataFrame(predicted.of(runs.drop_duplicates(by)).tolist(), columns=["rosenfeld", "nakamoto"])
    table = summary(0.95).assign(**theory)
    expected = theory["rosenfeld"]
    return table.assign(within=~mark_significant_rows(summary, "double_spent", expected, expected))
