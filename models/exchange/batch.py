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

_PARTIES = 10_000  # the arrays of larger populations do not fit into the processor's cache
_STEPS = 50  # random numbers are drawn for so many steps at once
_EXACT = 2**53  # floats represent smaller whole numbers exactly, so the order of summation does not matter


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
    return max(_PARTIES // int(units.shape[1]), 1)


def play(models: Sequence["Exchange"], limit: int, record: Collection[str], tax: float = 0.0) -> bool:
    """Run new models of one scenario to their end, which is after `limit` steps. Each step ends with the `tax`.

    Return False, and leave the models unfinished, if strangers met or the amount of money changed. The audits of single
    runs then show what happened.
    """
    runs = len(models)
    n = models[0].population.units.shape[1]
    population = Population.joined([model.population for model in models])
    held = population.units.reshape(-1, runs, n)
    totals = held.sum(axis=2)
    exact = n * int(totals.max()) < _EXACT and not any(model.credit for model in models)

    kept, broken, ginis = [], [], []
    for start in range(0, limit, _STEPS):
        steps = min(_STEPS, limit - start)
        drawn = [model.draw(steps) for model in models]
        for model, (first, second, *_) in zip(models, drawn, strict=True):
            if not model.pairs.linked(first, second).all():
                return False

        first, second, luck, draws = (np.stack(arrays, axis=-2) for arrays in zip(*drawn, strict=True))
        offsets = np.arange(runs)[:, None] * n
        for number in range(steps):
            step = Encounters((first[number] + offsets).ravel(), (second[number] + offsets).ravel())
            step.luck = luck[number].ravel()
            step.draws = draws[number].reshape(4, -1)
            for wave in waves(step.first, step.second, runs * n, runs):
                population.play(step, wave, start + number + 1)
            if tax:
                redistribute(held[0], tax)
            if held.min() < 0 or (held.sum(axis=2) != totals).any():
                return False
            kept.append(np.count_nonzero(step.kept.reshape(runs, -1), axis=1))
            broken.append(np.count_nonzero(step.broken.reshape(runs, -1), axis=1))
            if Detail.STEPS in record:
                ginis.append(_ginis(held[0]) if exact else _rounded_ginis(held[0], models))

    exchanges = np.array(kept).T.tolist()
    breached = np.sum(broken, axis=0).tolist()
    inequality = np.array(ginis).reshape(-1, runs).T.tolist()
    for run, model in enumerate(models):
        model.population.units[:] = held[:, run]
        model.population.flags[:] = population.flags[:, run * n : (run + 1) * n]
        model.ended(exchanges[run], breached[run], inequality[run])
    return True


def _ginis(coins: NDArray[np.int64]) -> NDArray[np.float64]:
    """Return the Gini coefficient of each run, (runs,), for the coins of its parties, (runs, n)."""
    values = np.sort(coins, axis=1)
    n = coins.shape[1]
    ranks = 2 * np.arange(1, n + 1) - n - 1
    ginis: NDArray[np.float64] = (values @ ranks) / (n * values.sum(axis=1))
    return ginis


def _rounded_ginis(money: NDArray[np.int64], models: Sequence["Exchange"]) -> NDArray[np.float64]:
    """Return the Gini coefficients one by one, so that sums are rounded in the same way as in single runs."""
    return np.array([gini((row - run.credit) * run.unit) for row, run in zip(money, models, strict=True)])
