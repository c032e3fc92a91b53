"""Batch: simulate several runs together if parties exchange money.

numpy needs about a microsecond for each call, which is most of the time of a run with few parties. The parties of all
runs therefore form one population, in which only parties of the same run meet. Each run uses its own random numbers,
so its results are exactly those of a single run.
"""

from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING

import numpy as np
from numpy.typing import NDArray

from ...agents.conducts._several import Several
from ...agents.exchange.exchanges import ExchangeRule
from ..deals.inequality import gini
from ..records import Detail
from .encounters import Encounters
from .pairs import waves
from .population import Population
from .scenario import ExchangeScenario
from .tax import redistribute

if TYPE_CHECKING:
    from ..catalogue.exchange import Exchange

__all__ = ["fits", "group_size", "play"]

_MAX_PARTIES = 10_000  # the arrays of larger populations do not fit into the processor's cache
_STEPS_PER_DRAW = 50  # random numbers are drawn for so many steps at once
# Floats represent smaller whole numbers exactly, so the order of summation does not matter.
_EXACT_FLOAT_LIMIT = 2**53


def fits(scenario: ExchangeScenario, record: Collection[str]) -> bool:
    """Return whether runs of a scenario can be simulated together.

    This is possible if parties exchange money, because such runs have the same length and no prices to check.
    """
    rule = scenario.exchange
    if rule.priced or type(rule).wealth is not ExchangeRule.wealth:
        return False
    if scenario.traitors and (scenario.conduct.quotes or isinstance(scenario.conduct, Several)):
        return False
    return Detail.TRAJECTORIES not in record and Detail.DEALS not in record


def group_size(units: NDArray[np.int64]) -> int:
    """Return how many runs with these holdings, (goods, n), can be simulated together; 1 for large networks."""
    return max(_MAX_PARTIES // int(units.shape[1]), 1)


def play(models: Sequence["Exchange"], limit: int, record: Collection[str], tax: float = 0.0) -> bool:
    """Run new models of one scenario to their end, which is after `limit` steps. Each step ends with the `tax`.

    Return False, and leave the models unfinished, if strangers met or the amount of money changed. The audits of single
    runs then show what happened.
    """
    runs = len(models)
    n = models[0].population.units.shape[1]
    population = Population.joined([model.population for model in models])
    # This is a view with the shape (goods, runs, n), so it follows the exchanges.
    holdings = population.units.reshape(-1, runs, n)
    money = holdings[0]
    totals = holdings.sum(axis=2)
    are_sums_exact = n * int(totals.max()) < _EXACT_FLOAT_LIMIT and not any(model.credit for model in models)

    # Each list gets one array for each step, with one number for each run.
    kept_counts, broken_counts, ginis = [], [], []
    for start in range(0, limit, _STEPS_PER_DRAW):
        steps = min(_STEPS_PER_DRAW, limit - start)
        drawn = [model.draw(steps) for model in models]
        for model, (first, second, *_) in zip(models, drawn, strict=True):
            if not model.pairs.linked(first, second).all():
                return False

        # `first`, `second` and `luck` get the shape (steps, runs, k) for k encounters, and `draws` (steps, 4, runs, k).
        first, second, luck, draws = (np.stack(arrays, axis=-2) for arrays in zip(*drawn, strict=True))
        offsets = np.arange(runs)[:, None] * n  # the first node of each run in the joined population
        for row in range(steps):
            encounters = Encounters((first[row] + offsets).ravel(), (second[row] + offsets).ravel())
            encounters.luck = luck[row].ravel()
            encounters.draws = draws[row].reshape(4, -1)
            # A wave is a group of encounters that have no party in common.
            for wave in waves(encounters.first, encounters.second, runs * n, runs):
                population.play(encounters, wave, start + row + 1)
            if tax:
                redistribute(money, tax)
            if holdings.min() < 0 or (holdings.sum(axis=2) != totals).any():
                return False
            kept_counts.append(np.count_nonzero(encounters.kept.reshape(runs, -1), axis=1))
            broken_counts.append(np.count_nonzero(encounters.broken.reshape(runs, -1), axis=1))
            if Detail.STEPS in record:
                if are_sums_exact:
                    ginis.append(_compute_ginis_at_once(money))
                else:
                    ginis.append(_compute_ginis_one_by_one(money, models))

    exchanges = np.array(kept_counts).T.tolist()
    breached = np.sum(broken_counts, axis=0).tolist()
    inequality = np.array(ginis).reshape(-1, runs).T.tolist()
    for run, model in enumerate(models):
        model.population.units[:] = holdings[:, run]
        model.population.flags[:] = population.flags[:, run * n : (run + 1) * n]
        model.ended(exchanges[run], breached[run], inequality[run])
    return True


def _compute_ginis_at_once(coins: NDArray[np.int64]) -> NDArray[np.float64]:
    """Return the Gini coefficient of each run, (runs,), for the coins of its parties, (runs, n)."""
    values = np.sort(coins, axis=1)
    n = coins.shape[1]
    ranks = 2 * np.arange(1, n + 1) - n - 1
    ginis: NDArray[np.float64] = (values @ ranks) / (n * values.sum(axis=1))
    return ginis


def _compute_ginis_one_by_one(money: NDArray[np.int64], models: Sequence["Exchange"]) -> NDArray[np.float64]:
    """Return the Gini coefficients one by one, so that sums are rounded in the same way as in single runs."""
    # A row counts multiples of `unit`, and includes the debt limit `credit`.
    return np.array(
        [gini((row - model.credit) * model.unit) for row, model in zip(money, models, strict=True)]
    )
