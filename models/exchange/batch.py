"""Batch: simulate several runs together if parties exchange money.

numpy needs about a microsecond for each call, which is most of the time of a run with few parties. The parties of all
runs therefore form one population, in which only parties of the same run meet. Each run uses its own random numbers,
so its results are exactly those of a single run.
"""

from collections.abc import Collection, Iterator, Sequence

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts._several import Several
from ...agents.exchange.exchanges import ExchangeRule
from ...agents.exchange.exchanges._base import Values
from ..deals.inequality import gini
from ..records import Detail
from .encounters import Encounters
from .pairs import Nodes, waves
from .population import Population
from .scenario import ExchangeScenario
from .tax import redistribute
lazy from ..catalogue.exchange import Exchange

__all__ = ["fits", "group_size", "play"]

_MAX_PARTIES = 10_000  # the arrays of larger populations do not fit into the processor's cache
_STEPS_PER_DRAW = 50  # random numbers are drawn for so many steps at once
# Floats represent all whole numbers below this limit exactly, so sums below it have no rounding errors.
_EXACT_FLOAT_LIMIT = 2**53


def fits(scenario: ExchangeScenario, record: Collection[str]) -> bool:
    """Return whether runs of a scenario can be simulated together.

    This is possible if parties exchange money, because such runs have the same length and no prices to check.
    """
    rule = scenario.exchange
    if rule.priced:  # parties barter goods at a price, and do not exchange money
        return False
    # `play` takes a party's money as its wealth, which is wrong if the rule overrides the method `wealth`.
    overrides_wealth = type(rule).wealth is not ExchangeRule.wealth
    if overrides_wealth:
        return False
    if scenario.traitors:
        # In the joined population, all traitors must have the same conduct, and it must not quote prices.
        quotes_prices = scenario.conduct.quotes
        differs_between_traitors = isinstance(scenario.conduct, Several)
        if quotes_prices or differs_between_traitors:
            return False
    return Detail.TRAJECTORIES not in record and Detail.DEALS not in record


def group_size(units: NDArray[np.int64]) -> int:
    """Return how many runs with these holdings, (goods, n), can be simulated together; 1 for large networks."""
    return max(_MAX_PARTIES // int(units.shape[1]), 1)


def play(models: Sequence[Exchange], limit: int, record: Collection[str], tax: float = 0.0) -> bool:
    """Run new models of one scenario to their end, which is after `limit` steps. Each step ends with the `tax`.

    Return False, and leave the models unfinished, if strangers met or the amount of money changed. The audits of single
    runs then show what happened.
    """
    runs = len(models)
    n = models[0].population.units.shape[1]
    population = Population.joined([model.population for model in models])
    # This is a view with the shape (goods, runs, n), so it follows the exchanges.
    holdings = population.units.reshape(-1, runs, n)
    money = holdings[0]  # money is the first good, and is counted in whole units, which this file calls coins
    initial_totals = holdings.sum(axis=2)
    can_compute_ginis_at_once = _are_ginis_exact(models, n, int(initial_totals.max()))

    # Each list gets one array for each step, with one number for each run. A signed deal is either kept or broken.
    kept_counts, broken_counts, ginis = [], [], []
    for steps_done in range(0, limit, _STEPS_PER_DRAW):
        steps = min(_STEPS_PER_DRAW, limit - steps_done)
        draws_by_run = [model.draw(steps) for model in models]
        for model, (first_parties, second_parties, _, _) in zip(models, draws_by_run, strict=True):
            are_neighbours = model.pairs.linked(first_parties, second_parties)
            if not are_neighbours.all():
                return False

        for step, encounters in enumerate(_join_encounters(draws_by_run, n), start=steps_done + 1):
            # A wave is a group of encounters that have no party in common.
            for wave in waves(encounters.first, encounters.second, runs * n, runs):
                population.play(encounters, wave, step)
            if tax:
                redistribute(money, tax)
            if holdings.min() < 0 or (holdings.sum(axis=2) != initial_totals).any():
                return False
            kept_counts.append(np.count_nonzero(encounters.kept.reshape(runs, -1), axis=1))
            broken_counts.append(np.count_nonzero(encounters.broken.reshape(runs, -1), axis=1))
            if Detail.STEPS in record:
                if can_compute_ginis_at_once:
                    ginis.append(_compute_ginis_at_once(money))
                else:
                    ginis.append(_compute_ginis_one_by_one(money, models))

    # Give each model its share of the results.
    kept_by_run = np.array(kept_counts).T.tolist()  # (runs, steps)
    broken_by_run = np.sum(broken_counts, axis=0).tolist()  # (runs,)
    ginis_by_run = np.array(ginis).reshape(-1, runs).T.tolist()  # (runs, steps), or (runs, 0) if not recorded
    for run, model in enumerate(models):
        model.population.units[:] = holdings[:, run]
        # The flags have a column for each party, and record what traitors did to honest parties.
        model.population.flags[:] = population.flags[:, run * n : (run + 1) * n]
        model.ended(kept_by_run[run], broken_by_run[run], ginis_by_run[run])
    return True


def _join_encounters(
    draws_by_run: Sequence[tuple[Nodes, Nodes, Values, Values]], n: int
) -> Iterator[Encounters]:
    """Yield the encounters of all runs in each step, given the result of `Exchange.draw` for each run of n parties."""
    # A run has k encounters in each step. Each encounter has a first and a second party, a random number for the
    # exchange rule (its luck), and four random numbers for the choices of traitors.
    first_by_run, second_by_run, luck_by_run, traitor_draws_by_run = zip(*draws_by_run, strict=True)
    first_parties = np.stack(first_by_run, axis=1)  # (steps, runs, k)
    second_parties = np.stack(second_by_run, axis=1)  # (steps, runs, k)
    luck = np.stack(luck_by_run, axis=1)  # (steps, runs, k)
    traitor_draws = np.stack(traitor_draws_by_run, axis=2)  # (steps, 4, runs, k); empty without traitors

    # Party i of run r is party r * n + i of the joined population.
    steps, runs, _ = first_parties.shape
    offsets = np.arange(runs)[:, None] * n  # (runs, 1)
    for step in range(steps):
        first = first_parties[step] + offsets
        second = second_parties[step] + offsets
        encounters = Encounters(first.ravel(), second.ravel())
        encounters.luck = luck[step].ravel()
        encounters.draws = traitor_draws[step].reshape(4, -1)
        yield encounters


def _are_ginis_exact(models: Sequence[Exchange], n: int, most_coins: int) -> bool:
    """Return whether `_compute_ginis_at_once` agrees with single runs that have n parties and at most so many coins."""
    # If parties may run into debt, their holdings include the debt limit `credit`, and so differ from their wealth.
    if any(model.credit for model in models):
        return False
    # The Gini coefficient is a ratio of two sums. Neither exceeds n times the number of coins in the run.
    return n * most_coins < _EXACT_FLOAT_LIMIT


def _compute_ginis_at_once(coins: NDArray[np.int64]) -> NDArray[np.float64]:
    """Return the Gini coefficient of each run, (runs,), for the coins of its parties, (runs, n)."""
    # For the sorted holdings x_1 <= ... <= x_n, the coefficient is sum((2i - n - 1) * x_i) / (n * sum(x_i)).
    sorted_coins = np.sort(coins, axis=1)
    n = coins.shape[1]
    weights = 2 * np.arange(1, n + 1) - n - 1
    ginis: NDArray[np.float64] = (sorted_coins @ weights) / (n * sorted_coins.sum(axis=1))
    return ginis


def _compute_ginis_one_by_one(money: NDArray[np.int64], models: Sequence[Exchange]) -> NDArray[np.float64]:
    """Return the Gini coefficients one by one, so that sums are rounded in the same way as in single runs."""
    # A party's wealth is its number of coins, less the debt limit `credit`, times the value `unit` of a coin.
    return np.array(
        [gini((coins - model.credit) * model.unit) for coins, model in zip(money, models, strict=True)]
    )
