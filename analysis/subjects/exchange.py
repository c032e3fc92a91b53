"""Random exchanges of money: the predicted inequality and wealth of traitors, and the runs that figures show.

Parties treat their credit like their own money. Wealth plus the debt limit therefore has the distribution of an economy
without debt, in which each party starts with this much more money.
"""

from collections.abc import Callable, Iterator
from math import isnan, nan
from typing import NamedTuple

import numpy as np
from pandas import DataFrame
from scipy.special import betaincc

from ...agents.conducts import Conduct
from ...agents.conducts.bluff import Bluff
from ...agents.conducts.breach import Breach
from ...agents.conducts.misreport import Misreport
from ...agents.conducts.ring import Ring
from ...agents.exchange.exchanges import ExchangeRule
from ...agents.exchange.exchanges._base import Values
from ...agents.exchange.exchanges.coin import Coin
from ...agents.exchange.exchanges.savings import Savings
from ...agents.exchange.exchanges.split import Split
from ...agents.exchange.exchanges.yard_sale import YardSale
from ...experiments.result import Result
from ...models.declarations import Theory
from ...models.networks.topologies import Topology
from ...models.networks.topologies.complete import Complete
from ..labels import number
from ..runs.scenarios import require_finished_runs
from ..theory.savings import gamma_gini, savings_shape
from ..theory.wealth import coin_distribution, coin_gini, mean_wealth_beside_defaulters
from ..theory.yard_sale import RATIOS, condensed_gini, taxed_distribution, taxed_gini
from ..vocabulary.text_forms import level_labels
from . import prediction

__all__ = ["Wealth", "economies", "pays", "runs_with_wealth", "tail", "wealth"]

# The distributions of divisible money are approximations. Within these limits, their Gini coefficients are close to
# those of runs. The last three limits concern only yard-sale exchange; the ratio is tax / stake^2.
_GREATEST_TAX, _GREATEST_STAKE, _FEWEST_PARTIES, _LEAST_RATIO = 0.05, 0.25, 50, 0.1


class Wealth(NamedTuple):
    """The long-run distribution of wealth under random exchanges of money; unknown values are NaN.

    Parameters
    ----------
    gini
        Expected Gini coefficient.
    broke
        Expected share of parties without money, including those with debts.
    traitor
        Expected wealth of a traitor.
    """

    gini: float = nan
    broke: float = nan
    traitor: float = nan


@prediction(Theory.MONEY, otherwise=None)
def pays(exchange: ExchangeRule, conduct: Conduct, traitors: int) -> float | None:
    """Return the probability that a traitor pays a coin that it should pay.

    The result is 1 if there are no traitors, and None if the theory does not apply.

    >>> pays(Coin(), Breach(p=0.25), 1), pays(Coin(), Breach(p=0.25), 0), pays(Coin(), Misreport(), 1)
    (0.75, 1.0, 1.0)
    """
    if not isinstance(exchange, Coin | Split) or (traitors and conduct.quotes):
        return None
    if traitors and isinstance(conduct, Breach):
        return 1 - conduct.p if isinstance(exchange, Coin) else None
    return 1.0 if _harmless(conduct, traitors) else None


@prediction(Theory.MONEY, otherwise=Wealth())
def wealth(
    exchange: ExchangeRule,
    conduct: Conduct,
    traitors: int,
    network: Topology,
    nodes: int,
    mean_wealth: float,
    debt: float = 0.0,
    tax: float = 0.0,
) -> Wealth:
    """Return the predicted distribution of wealth for random exchange of money on a connected network.

    >>> round(wealth(Coin(), Misreport(), 0, Complete(n=2), 2, 0.5).gini, 9)
    0.5
    >>> wealth(Coin(), Breach(), 1, Complete(n=2), 2, 0.5).traitor
    1.0
    """
    if getattr(network, "connected", None) == "any" or not mean_wealth > 0:
        return Wealth()
    n, mean = int(nodes), mean_wealth + debt
    scale = mean / mean_wealth  # debt keeps the differences between parties, but lowers their mean
    known, probability = Wealth(), pays(exchange, conduct, traitors)
    if probability is not None:
        coins = round(n * mean)
        if traitors:
            defaulters = mean_wealth_beside_defaulters(n - traitors, traitors, coins, probability)
            known = known._replace(traitor=defaulters[1] - debt)
        if probability == 1:
            broke = float(coin_distribution(n, coins)[: int(debt) + 1].sum())
            known = known._replace(gini=scale * coin_gini(n, coins), broke=broke)
    elif isinstance(network, Complete) and _harmless(conduct, traitors):
        above = tail(exchange, conduct, traitors, network, nodes, mean_wealth, debt, tax)
        if above is not None:
            broke = 1 - float(above(np.array(debt)))
            gini = scale * _stationary_gini(exchange, n, tax)
            known = Wealth(gini, broke, mean_wealth if traitors else nan)
        elif isinstance(exchange, YardSale) and not tax:
            known = Wealth(gini=scale * condensed_gini(n))
    return known


@prediction(Theory.MONEY, otherwise=None)
def tail(
    exchange: ExchangeRule,
    conduct: Conduct,
    traitors: int,
    network: Topology,
    nodes: int,
    mean_wealth: float,
    debt: float = 0.0,
    tax: float = 0.0,
) -> Callable[[Values], Values] | None:
    """Return a function that gives the long-run share of the parties with at least each level of wealth.

    Levels are counted from the debt limit. The result is None if no stationary distribution is known.

    >>> tail(Coin(), Misreport(), 0, Complete(n=2), 2, 1.5)(np.arange(5)).round(9).tolist()
    [1.0, 0.75, 0.5, 0.25, 0.0]
    """
    if getattr(network, "connected", None) == "any" or isnan(mean_wealth):
        return None
    n, mean = int(nodes), mean_wealth + debt
    if pays(exchange, conduct, traitors) == 1:
        shares = np.cumsum(coin_distribution(n, round(n * mean))[::-1])[::-1]
        return lambda levels: np.interp(np.ceil(levels), np.arange(len(shares)), shares, right=0)
    if not isinstance(network, Complete) or not _harmless(conduct, traitors) or tax > _GREATEST_TAX:
        return None
    if isinstance(exchange, Savings):
        shape = savings_shape(n, exchange.propensity, tax)
        # the share that one of n Gamma variables has of their total has a Beta distribution
        return lambda levels: betaincc(shape, (n - 1) * shape, np.minimum(levels / (n * mean), 1))
    if isinstance(exchange, YardSale) and exchange.stake <= _GREATEST_STAKE and n >= _FEWEST_PARTIES:
        ratio = tax / exchange.stake**2
        if _LEAST_RATIO <= ratio <= RATIOS[1]:
            multiples, above = taxed_distribution(ratio)
            return lambda levels: np.interp(levels / mean, multiples, above)
    return None


def _stationary_gini(exchange: ExchangeRule, n: int, tax: float) -> float:
    """Return the expected Gini coefficient of n parties with divisible money and without debt."""
    others = 1 - 1 / n  # the coefficient also compares each party with itself
    if isinstance(exchange, Savings):
        return others * gamma_gini(savings_shape(n, exchange.propensity, tax))
    assert isinstance(exchange, YardSale)
    return others * taxed_gini(tax / exchange.stake**2)


def _harmless(conduct: Conduct, traitors: int) -> bool:
    """Return whether all parties exchange money as honest parties do."""
    return not traitors or (isinstance(conduct, Misreport | Bluff | Ring) and not conduct.quotes)


def runs_with_wealth(result: Result) -> DataFrame:
    """Return the finished runs with all their settings. Raise an InputError if the model has no wealth."""
    return require_finished_runs(result, ("mean_wealth",), "a figure of wealth")


def economies(frame: DataFrame) -> Iterator[tuple[str, DataFrame]]:
    """Yield a label and the rows for each combination of the columns `exchange` and `debt`."""
    rules = level_labels(frame["exchange"])
    for _, part in frame.groupby(["exchange", "debt"], sort=False):
        debt = part["debt"].iloc[0]
        yield rules[part["exchange"].iloc[0]] + (f", debt up to {number(debt)}" if debt else ""), part
