"""The prices at which repeated markets end, and whether these prices have settled.

**Measures.** The price of a run is the mean price of its last 1,000 periods. The run has settled if 950 of these
periods have the same price.
**Input columns.** `institution` and `trader` of the runs, and `step` and `price` of the steps.
"""

from pandas import DataFrame

from ..drawing.labels import level_labels, plural
from ..runs.scenarios import described
from ..statistics.summary import factors, row_name, summarise
from ..subjects.market import LAST, last_prices
from . import measure

__all__ = ["collusion"]


def _answer(table: DataFrame) -> str:
    lines = [
        f"These are the mean prices of the last {LAST:,} periods, or of all periods of shorter runs.",
        "",
    ]
    names = level_labels(table["institution"])
    for row in table[table["runs"] > 0].to_dict("records"):
        price = f"{row['price']:.3g}" if row["price"] == row["price"] else "no deals"
        if row["price_high"] - row["price_low"] > 1e-9:
            price += f" (95 % interval: {row['price_low']:.3g} to {row['price_high']:.3g})"
        line = f"- {row_name(table, row, names[row['institution']], but=['institution'])}: {price}."
        if moving := round(row["runs"] * (1 - row["settled"])):
            line += f" The price has not settled in {moving} of {plural(row['runs'], 'run')}, so learning may go on."
        lines.append(line)
    if table["trader"].nunique() == 1:
        lines[0] += f" The buyers have the strategy `{table['trader'].iloc[0]}`."
    return "\n".join(lines)


@measure(
    features=("deals",),
    theory=("market",),
    needs=("institution", "trader"),
    needs_steps=("step", "price"),
    answer=_answer,
)
def collusion(runs: DataFrame, steps: DataFrame) -> DataFrame:
    """Prices at the end of repeated markets, by institution.

    `price` is the mean price of the last 1,000 periods of a run, or of all periods of a shorter run. `settled` is the
    share of runs in which 950 of these periods have the same price. A shorter run therefore never counts as settled.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `institution`, `trader` and the other settings that vary. `runs`
        is the number of finished runs, and `failed` the number of all others. `price` and `settled` have intervals.
    """
    runs = described(runs)
    last = last_prices(steps).reindex(runs["run"]).set_axis(runs.index)
    by = factors(runs, "institution", "trader")
    return summarise(runs, by, means={"price": last["price"]}, shares={"settled": last["settled"].eq(True)})
