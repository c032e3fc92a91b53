"""Markets: the predicted efficiency, price and revenue, the prices of the deals, and the last prices of long runs."""

from dataclasses import replace
from math import nan
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray
from pandas import DataFrame
lazy from scipy.stats import binom

from ...agents.market.beliefs import Format, Private
from ...agents.market.traders import Trader
from ...agents.market.traders.equilibrium import Equilibrium
from ...agents.market.traders.truthful import Truthful
from ...agents.market.traders.zero_intelligence import ZeroIntelligence
from ...core.frame_types import BoolSeries
from ...models.agreement import AgreementModel
from ...models.deals.deal import Deal, Ending
from ...models.declarations import Theory
from ...models.market.institutions import Institution
from ...models.market.institutions.call_auction import CallAuction
from ...models.market.institutions.continuous_double_auction import ContinuousDoubleAuction
from ...models.market.interventions import Interventions
from ...models.market.strategies import Mix, OwnStrategies
from ...models.market.supply_demand import Schedules
from ...models.market.valuations import Valuation
from ...models.market.valuations.private_values import PrivateValues
from ...models.networks.topologies import Topology
from ..theory.auctions import revenue
from ..theory.zero_intelligence import unconstrained_efficiency
from . import prediction

__all__ = ["LAST", "DealPrices", "Forecast", "auction_revenue", "forecast", "is_last", "last_prices"]

LAST = 1000
"""Number of periods at the end of a run that show what the traders have learned."""

# the auctions in which the equilibrium bid is the value
_TRUTHFUL_FORMATS = (Format.SECOND_PRICE, Format.ENGLISH, Format.UNIFORM_PRICE)
# Auction theory assumes continuous bids, so the range of values must have at least this many ticks (price steps).
_FEWEST_TICKS = 100
_MIN_SETTLED_PERIODS = 950  # a price has settled if it is the same in this many of the `LAST` periods


class Forecast(NamedTuple):
    """The predicted efficiency and price of a market; NaN if they are unknown.

    Parameters
    ----------
    efficiency
        Surplus as a share of the greatest possible surplus. If the traders have enough time, every run has this
        efficiency.
    price
        Mean price of the deals.
    """

    efficiency: float = nan
    price: float = nan


# `@prediction` lets a function be applied to a table of runs, whose settings become its arguments. `otherwise` is the
# result for runs to which the theory does not apply.
@prediction(Theory.MARKET, otherwise=Forecast())
def forecast(
    valuation: Valuation,
    institution: Institution,
    trader: Trader,
    traitors: int = 0,
    sellers: Trader | None = None,
    network: Topology | None = None,
    mix: Mix | None = None,
    traders: OwnStrategies | None = None,
    ceiling: float | None = None,
    floor: float | None = None,
    tax: float = 0.0,
    tick: float = 0.01,
    periods: int = 5,
    max_steps: int = 1000,
    accidents: float = 0.0,
) -> Forecast:
    """Return the prediction for a market without traitors, in which every buyer can deal with every seller.

    Buyers and sellers must have the same strategy, and their values and costs must not be random. There are predictions
    for two cases:

    * Truthful traders in a call auction reach the equilibrium of each period, also under a tax. If a ceiling, a floor
      or a reserve price binds, only the price is known, because chance decides who trades.
    * Zero-intelligence traders that accept losses trade every unit in a continuous double auction, if there is enough
      time. This prediction needs a market without shocks and interventions.

    There is no prediction for traders that never accept losses.
    `accord.analysis.theory.zero_intelligence.constrained_price` applies only if quotes do not stay open, but in
    accord's continuous double auction they do.

    Examples
    --------
    >>> from accord.models.market.valuations.gode_sunder import GodeSunder
    >>> from accord.models.market.valuations.smith import Smith
    >>> forecast(GodeSunder(market=4), ContinuousDoubleAuction(), ZeroIntelligence(constrained=False))
    Forecast(efficiency=0.4878..., price=nan)
    >>> forecast(Smith(), CallAuction(), Truthful())
    Forecast(efficiency=1.0, price=2.0)
    """
    # `trader` is the strategy of all traders, unless `sellers`, `mix` or `traders` gives some of them another one.
    is_mixed = sellers is not None or _is_mixed(mix, traders)
    if traitors or accidents or is_mixed or network is not None or valuation.is_random:
        return Forecast()

    schedules = valuation.build()  # supply and demand; their `shocks` change them in later periods
    interventions = Interventions(ceiling, floor, tax, institution.reserve_price)
    last_period = min(periods, max_steps) if schedules.shocks else 1  # without shocks, all periods are alike
    markets = [schedules.at(period) for period in range(1, last_period + 1)]
    if any(market.signals for market in markets):  # the buyers do not know their values exactly
        return Forecast()

    if isinstance(institution, CallAuction) and isinstance(trader, Truthful):
        predicted = _predict_call_auctions(markets, interventions, tick, institution.k)
        if institution.price_rule == "pairs":  # the predicted price assumes one price for all deals
            return Forecast(efficiency=predicted.efficiency)
        return predicted

    accepts_losses = isinstance(trader, ZeroIntelligence) and not trader.constrained
    has_interventions = bool(interventions)
    is_undisturbed = not has_interventions and not schedules.shocks
    if isinstance(institution, ContinuousDoubleAuction) and accepts_losses and is_undisturbed:
        return Forecast(efficiency=unconstrained_efficiency(schedules))
    return Forecast()


def _predict_call_auctions(
    markets: list[Schedules], interventions: Interventions, tick: float, k: float
) -> Forecast:
    """Return the prediction for truthful traders in call auctions. `markets` has the supply and demand of each period.

    The efficiency is unknown if a period is `rationed`, so that chance decides who trades.
    """
    periods = [interventions.applied(market, tick) for market in markets]
    equilibria = [period.equilibrium for period in periods]

    efficiency = nan
    greatest_surplus = sum(period.greatest for period in periods)
    if greatest_surplus and not any(period.rationed for period in periods):
        efficiency = sum(equilibrium.surplus for equilibrium in equilibria) / greatest_surplus

    quantity = sum(equilibrium.quantity for equilibrium in equilibria)
    if not quantity:
        return Forecast(efficiency)
    # Supply meets demand at all prices from `low` to `high`, and `k` chooses one. Each period counts by its quantity.
    weighted_prices = []
    for equilibrium in equilibria:
        price = equilibrium.low + k * (equilibrium.high - equilibrium.low)
        weighted_prices.append(equilibrium.quantity / quantity * price)
    return Forecast(efficiency, sum(weighted_prices))


@prediction(Theory.MARKET, otherwise=nan)
def auction_revenue(
    valuation: Valuation,
    institution: Institution,
    trader: Trader,
    traitors: int = 0,
    sellers: Trader | None = None,
    network: Topology | None = None,
    mix: Mix | None = None,
    traders: OwnStrategies | None = None,
    ceiling: float | None = None,
    floor: float | None = None,
    tax: float = 0.0,
    tick: float = 0.01,
    periods: int = 5,
    max_steps: int = 1000,
    accidents: float = 0.0,
) -> float:
    """Return the seller's expected revenue in all periods of an auction with private values; NaN if it is unknown.

    All buyers must play the equilibrium, and the seller must ask its cost. There must be no traitors, networks,
    price limits or taxes, and a tick must be at most 1 % of the range of values. The reserve price is the seller's cost
    or the auction's `reserve`, whichever is higher.

    Examples
    --------
    >>> from accord.models.market.institutions.second_price import SecondPrice
    >>> auction_revenue(PrivateValues(buyers=3), SecondPrice(), Truthful(), periods=1)
    50.0
    """
    # `Interventions` is true if there is a price limit or a tax.
    is_disturbed = traitors or accidents or network is not None or Interventions(ceiling, floor, tax)
    if is_disturbed or _is_mixed(mix, traders) or not isinstance(valuation, PrivateValues):
        return nan

    auction_format = getattr(institution, "format", None)
    beliefs = valuation.beliefs  # the distribution of values, which all bidders know
    is_truthful_equilibrium = isinstance(trader, Truthful) and auction_format in _TRUTHFUL_FORMATS
    plays_equilibrium = isinstance(trader, Equilibrium) or is_truthful_equilibrium
    seller_asks_cost = isinstance(sellers, Equilibrium | Truthful | None)
    if not (plays_equilibrium and seller_asks_cost):
        return nan
    if auction_format is None or auction_format not in beliefs.formats:  # the equilibrium is unknown
        return nan
    if _FEWEST_TICKS * tick > beliefs.high - beliefs.low:
        return nan

    beliefs = replace(beliefs, reserve=max(beliefs.reserve, institution.reserve_price or 0.0))
    if beliefs.reserve > beliefs.high:  # the model refuses a reserve price above all values
        return nan
    # By revenue equivalence, the format matters only through the lowest value with which a buyer takes part.
    beliefs = replace(beliefs, reserve=beliefs.least_bidder(auction_format))
    return min(periods, max_steps) * _compute_revenue(beliefs)


def _compute_revenue(beliefs: Private) -> float:
    """Return the expected revenue of one auction, by scaling the result for values on [0, 1]."""
    n = beliefs.bidders
    units = beliefs.units
    width = beliefs.high - beliefs.low
    if units == n and beliefs.reserve < beliefs.low:  # no bid loses, so all buyers pay the reserve price
        return n * beliefs.reserve
    scaled_reserve = max(beliefs.reserve - beliefs.low, 0) / width
    # Unit j + 1 is sold if more than j bidders have values above the reserve price. `sf` returns this probability.
    sale_probabilities = binom.sf(np.arange(units), n, 1 - scaled_reserve)
    mean_units_sold = float(np.sum(sale_probabilities))
    # Each price is `low` plus `width` times the price in the auction on [0, 1].
    return beliefs.low * mean_units_sold + width * revenue(n, units, scaled_reserve)


def _is_mixed(mix: Mix | None, traders: OwnStrategies | None) -> bool:
    """Return whether a share of the traders, or some named traders, have strategies of their own."""
    if mix and mix.shares:
        return True
    return bool(traders and traders.by_name)


class DealPrices(NamedTuple):
    """The recorded deals of a run that have a price, in the order in which they were made.

    Parameters
    ----------
    deals
        The deals.
    prices : (deals,)
        The price of each deal.
    kept : (deals,) of bool
        Whether both parties honoured the deal.
    closes
        For each step, the number of deals from the start of the run to the end of the step. None if the model does not
        record these numbers.
    """

    deals: list[Deal]
    prices: NDArray[np.float64]
    kept: NDArray[np.bool_]
    closes: list[int] | None

    @classmethod
    def of(cls, model: AgreementModel) -> DealPrices:
        """Return the deals of a run that have a price. The run may still be in progress."""
        deals = [deal for deal in getattr(model, "deals", ()) if isinstance(deal.outcome, float)]
        return cls(
            deals,
            np.array([deal.outcome for deal in deals], dtype=np.float64),
            np.array([deal.ending is Ending.AGREED for deal in deals], dtype=np.bool_),
            getattr(model, "closes", None),
        )


def is_last(steps: DataFrame) -> BoolSeries:
    """Return whether each step is one of the last periods of its run."""
    final_step = steps.groupby("run")["step"].transform("max")
    return steps["step"] > final_step - LAST


def last_prices(steps: DataFrame) -> DataFrame:
    """Return the mean `price` of the last periods of each run, and whether it has `settled`. The index is the run."""
    prices = steps.loc[is_last(steps), ["run", "price"]].groupby("run")["price"]
    settled = prices.apply(lambda run_prices: run_prices.value_counts().max() >= _MIN_SETTLED_PERIODS)
    return DataFrame({"price": prices.mean(), "settled": settled.astype(bool)})
