"""Which checks catch the lies in a settlement."""

from pandas import DataFrame

from ...models.settlement.lies import Check
from ..runs.scenarios import described
from ..statistics.intervals import compute_ratio_terms
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.settlement import DEFENCES, with_lies
from . import measure

__all__ = ["lie_checks"]


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return the rows with lies, without intervals."""
    rows = drop_intervals(table[table["lies"] > 0])
    return rows.sort_values("traitors", kind="stable").reset_index(drop=True)


@measure(
    needs=(*DEFENCES, "traitors", "lies", "lies_caught", *(f"caught_{check}" for check in Check)),
    digest=_build_main_table,
)
def lie_checks(runs: DataFrame) -> DataFrame:
    """Lies in a settlement, and the share of them that each check caught, by defences and attack.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `defences`, `traitors` and the other settings that vary. `lies` is
        the number of lies in a run, and `caught` the share of them that was caught. The other columns are the shares
        that the single checks caught: `ownership` (proofs of ownership), `comparison` (neighbours that compare quotes),
        `partner` (the other party of a deal), `quorum` (the votes of other servers), `ledger` (rejected transfers) and
        `receipt` (receipts of servers). All of these are means with intervals.
    """
    runs = with_lies(described(runs))
    by = factors(runs, "defences", "traitors", named=DEFENCES)
    groups = [runs[name] for name in by]
    lies = runs["lies"].astype(float)
    count_columns = {"caught": "lies_caught", **{str(check): f"caught_{check}" for check in Check}}
    # Each share is a ratio of two means. Every run gets a term, and the mean of the terms in a group is this ratio.
    shares = {
        name: compute_ratio_terms(runs[column].astype(float), lies, groups)
        for name, column in count_columns.items()
    }
    return summarise(runs, by, means={"lies": lies, **shares}, ranges=dict.fromkeys(shares, (0.0, 1.0)))
