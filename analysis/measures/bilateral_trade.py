"""Trades and gains of a buyer and a seller with sealed offers, compared with theory."""

from pandas import DataFrame

from ...core.errors import InputError
from ..runs.scenarios import described
from ..statistics.digests import build_digest
from ..statistics.endings import read_outcome
from ..statistics.summary import factors, summarise
from ..subjects.bargaining import auction_weight
from ..theory import bilateral_trade as theory
from . import measure

__all__ = ["bilateral_trade"]


@measure(
    features=("deals",),
    theory=("bargaining",),
    needs=("procedure", "domain", "deals", "welfare"),
    digest=lambda table: build_digest(table, "efficiency", "efficiency_formula", "traded", "trade_formula"),
)
def bilateral_trade(runs: DataFrame) -> DataFrame:
    """Trades and gains in a sealed double auction with values and costs from [0, 1], compared with the equilibrium.

    `k` is the weight of the bid in the price. `efficiency` is the realised share of the possible gain.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `k` (the weight of the bid in the price) and the other settings
        that vary. `traded` is the share of pairs that trade. `welfare` is the mean gain, and `efficiency` is its share
        of the greatest possible mean gain, which is 1/6. All three have intervals. `trade_formula` and
        `efficiency_formula` are the values in Chatterjee and Samuelson's equilibrium. The price of a trade is k b + (1
        - k) a for the bid b and the ask a.
    """
    runs = described(runs)
    weights = auction_weight.of(runs).astype(float)
    if weights.isna().all():
        raise InputError(
            "measure bilateral-trade needs procedure=sealed-offers, domain='trade(low=0, high=1)', and "
            "chatterjee-samuelson as tactic and rivals, with the k of the procedure",
            "run the study double-auction",
        )
    runs = runs[weights.notna()].assign(k=weights)
    runs = runs.assign(reached=6 * runs["welfare"], tables=runs.get("tables", 1))
    table = summarise(
        runs,
        factors(runs, "k", named=("procedure", "tactic", "rivals")),
        shares={"traded": read_outcome(runs, "deal_share")},
        means={"welfare": runs["welfare"], "efficiency": runs["reached"]},
    )
    return table.assign(
        trade_formula=table["k"].map(theory.trade_probability),
        efficiency_formula=table["k"].map(theory.efficiency),
    )
