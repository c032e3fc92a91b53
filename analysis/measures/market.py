"""Surplus, prices and profits in markets, compared with the competitive equilibrium."""

from math import inf

from pandas import DataFrame

from ...models.market.institutions import WithReserve, institutions
from ..runs.scenarios import described
from ..statistics.digests import build_digest, split_into_parameters
from ..statistics.summary import factors, summarise
from ..statistics.summary_tables import drop_intervals
from ..subjects.market import auction_revenue, forecast
from . import measure

__all__ = ["market"]

_MEANS = (
    *("efficiency", "price", "off_price", "alpha", "alpha_first", "alpha_last", "spread"),
    *("profit_dispersion", "trades", "shouts_made"),
)
_NOT_NEGATIVE = ("alpha", "alpha_first", "alpha_last", "spread", "profit_dispersion", "trades", "shouts_made")
_RANGES = {"efficiency": (-inf, 1.0), **dict.fromkeys(_NOT_NEGATIVE, (0.0, inf))}
_LOSSES = ("tax_revenue", "realised_loss", "deadweight_loss")


def _is_auction(institution: str) -> bool:
    """Return whether only buyers bid under an institution. Institutions of the user count as auctions."""
    name = institution.partition("(")[0]
    return name not in institutions or issubclass(institutions[name], WithReserve)


def _build_main_table(table: DataFrame) -> DataFrame:
    """Return efficiency and prices. Losses are shown if interventions have an effect, and the revenue for auctions."""
    columns = ["efficiency", "price", "alpha_first", "alpha_last"]
    if table.filter(["tax_revenue", "deadweight_loss"]).any(axis=None):
        columns += _LOSSES
    if table.filter(["revenue_theory"]).any(axis=None):
        columns += ["revenue", "revenue_theory"]
    elif any(map(_is_auction, table["institution"].unique())):
        columns.append("revenue")
    without_interval = [name for name in (*_MEANS, *_LOSSES) if name != "efficiency"]
    shown = drop_intervals(split_into_parameters(table, "valuation"), *without_interval)
    return build_digest(shown, *columns)


@measure(
    features=("deals",),
    needs=("efficiency", "price", "equilibrium_price", "alpha", "profit_dispersion", "trades", "shouts_made"),
    needs_steps=("run", "step", "disagreement", "alpha"),
    digest=_build_main_table,
)
def market(runs: DataFrame, steps: DataFrame) -> DataFrame:
    """Efficiency and prices of markets compared with the equilibrium, by valuation, institution and trader.

    `off_price` is the mean price minus the equilibrium price. Alpha is the root mean squared distance of prices from
    the equilibrium price, in percent of that price. `alpha_first` and `alpha_last` are this distance in the first and
    in the last trading period. `spread` is the mean range of the prices in a period. At the equilibrium price, supply
    meets demand. It is not the price that rational bidders pay in an auction.

    Returns
    -------
    DataFrame
        The table has one row for each combination of `valuation`, `institution`, `trader` and the other settings that
        vary. `efficiency`, `price`, `off_price`, `alpha` (Smith's alpha), `alpha_first`, `alpha_last`, `spread`,
        `profit_dispersion` (distance of profits from the equilibrium profits), `trades` (number of deals) and
        `shouts_made` (number of turns to name a price) are means with intervals. `efficiency_theory` and
        `price_theory` are the theoretical values. `tax_revenue`, `realised_loss` (of surplus) and `deadweight_loss`
        (the theoretical loss from a ceiling, a floor, a reserve price or a tax) are also means with intervals. So is
        `revenue`, the money that the sellers received in all periods. `revenue_theory` is its expected value in an
        auction with private values and equilibrium bids.
    """
    runs = described(runs)
    # Each step after step 0 is one trading period. Its `disagreement` is the range of its prices.
    periods = steps[steps["step"] > 0].sort_values(["run", "step"]).groupby("run")
    runs = runs.assign(
        off_price=runs["price"] - runs["equilibrium_price"],
        alpha_first=runs["run"].map(periods["alpha"].first(skipna=False)),
        alpha_last=runs["run"].map(periods["alpha"].last(skipna=False)),
        spread=runs["run"].map(periods["disagreement"].mean()),
    )

    by = factors(runs, "valuation", "institution", "trader")
    # stored runs can lack these columns
    money_columns = [name for name in (*_LOSSES, "revenue") if name in runs.columns]
    table = summarise(runs, by, means=(*_MEANS, *money_columns), ranges=_RANGES)

    theory = runs.drop_duplicates(by).copy()  # one run for each row of the table
    forecasts = forecast.of(theory)
    if "revenue" in money_columns:
        theory["revenue_theory"] = auction_revenue.of(theory).astype(float)
    theory["efficiency_theory"] = [predicted.efficiency for predicted in forecasts]
    theory["price_theory"] = [predicted.price for predicted in forecasts]
    theory_columns = theory.filter(["revenue_theory", "efficiency_theory", "price_theory"]).columns
    return table.merge(theory[[*by, *theory_columns]], on=by)
