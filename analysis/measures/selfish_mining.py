"""What a selfish miner earns in a chain with proof of work, compared with theory.

**Measures.** The table has the share of the blocks in the longest chain that miner 0 found, its theoretical value, and
the miner's income for each intended interval of blocks. The share matters if the difficulty adjusts, because the chain
then always grows at the same speed.
**Input columns.** `share`, `gamma`, `revenue` and `income`.
"""

from pandas import DataFrame

from ..drawing.labels import number, plural
from ..runs.scenarios import described
from ..statistics.comparisons import significant
from ..statistics.summary import factors, summarise
from ..subjects.chains import revenue as predicted
from . import measure

__all__ = ["selfish_mining"]


def _answer(table: DataFrame) -> str:
    gains = table[table["revenue_low"] > table["share"]]
    text = "Miner 0 never gets significantly more than its share of the computing power."
    if len(gains):
        text = (
            f"Miner 0 gets significantly more than its share of the computing power at {len(gains)} of "
            f"{plural(len(table), 'point')}. The smallest such share is {number(gains['share'].min())}."
        )
    known = table[table["revenue_theory"].notna() & table["revenue_low"].notna()]
    if known.empty:
        return text
    differ = int((~known["within"]).sum())
    return (
        f"{text} The revenue differs significantly from theory at {differ} of {plural(len(known), 'point')} (5 % "
        "level, Holm's correction)."
    )


@measure(theory=("mining",), needs=("share", "revenue", "income"), answer=_answer)
def selfish_mining(runs: DataFrame) -> DataFrame:
    """Revenue and income of miner 0, with theory.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `share` (the miner's share of the computing power), `gamma` and
        the other settings that vary. `runs` is the number of finished runs, and `failed` the number of all others.
        `revenue` is the mean share of blocks in the longest chain that the miner found, and `income` the mean number of
        these blocks per intended interval. Both have intervals. `revenue_theory` is the theoretical share of a very
        long run; it is missing if blocks have delays. `within` is false if the revenue differs significantly from
        theory (5 % level, with Holm's correction for the number of rows).
    """
    runs = described(runs)
    by = factors(runs, "share", "gamma")

    def summary(confidence: float) -> DataFrame:
        return summarise(
            runs, by, means=["revenue", "income"], ranges={"revenue": (0, 1)}, confidence=confidence
        )

    theory = predicted.of(runs.drop_duplicates(by)).astype(float).to_numpy()
    table = summary(0.95).assign(revenue_theory=theory)
    return table.assign(within=~significant(summary, "revenue", theory, theory))
