"""The audit of an exchange: it checks the properties after each step, and decides when the run is over."""

from math import inf, nan

import numpy as np
from numpy.typing import NDArray

from ...agents.exchange.exchanges._base import Units, Values
from .encounters import Encounters, Terms
from .judge import Account

__all__ = ["Audit"]

_ROUNDING = 1e-12  # tolerance for logarithms of utilities


class Audit:
    """Records the steps of a run, checks its properties, and decides when it is over.

    Parameters
    ----------
    terms
        The terms of the exchange, which determine the prices and results of encounters.
    tolerance
        Greatest difference between the logarithms of two prices that counts as agreement.
    units : (goods, n)
        Initial holdings, in units. They are counted from the debt limit, so a negative number exceeds this limit.

    Attributes
    ----------
    kept : list of int
        Number of deals in each step that were signed and honoured.
    breached : int
        Total number of deals that were signed and then breached.
    apart : list of float
        The disagreement at the start and after each step; NaN if parties exchange money. It is the logarithm of the
        ratio between the highest and the lowest marginal rate of substitution of connected honest parties.
    settled : str
        The reason why the run is over; empty if it continues or ended only because of the step limit.
    """

    def __init__(self, terms: Terms, tolerance: float, units: Units) -> None:
        self._terms, self._tolerance, self._priced = terms, tolerance, terms.rule.priced
        self._totals, self._utility = units.sum(axis=1), self._log_utility(units)
        self._wrong: dict[str, tuple[int, tuple[int, ...]]] = {}
        self.kept: list[int] = []
        self.apart = [self._disagreement(units)]
        self.breached, self.settled = 0, ""

    def note(self, units: Units, step: Encounters, clock: int) -> None:
        """Record a step and its violations, and check whether the run is over."""
        terms = self._terms
        self.kept.append(int(np.count_nonzero(step.kept)))
        self.breached += int(np.count_nonzero(step.broken))
        self.apart.append(self._disagreement(units))
        strangers = step.signed & ~terms.pairs.linked(step.first, step.second)
        self._check("validity", step.parties_of(strangers), clock)
        below = (units < 0).any(axis=0)
        self._check("conservation", np.flatnonzero(below | (units.sum(axis=1) != self._totals).any()), clock)
        if self._priced:
            before, self._utility = self._utility, self._log_utility(units)
            worse = self._utility < before - _ROUNDING
            self._check("rationality", np.flatnonzero(~terms.lies)[worse], clock)
            agreed = self.apart[-1] <= self._tolerance
            # Small differences between neighbours add up along a path, so near agreement they are not negligible.
            parties = units.shape[1]
            is_near = not agreed and self.apart[-1] <= parties * self._tolerance
            negligible = self._tolerance / parties if is_near else self._tolerance
            if agreed and not terms.lies.any():
                self.settled = "prices agree"
            elif (agreed or not step.signed.any()) and terms.nothing_left(units, negligible, clock):
                self.settled = "no two parties can both gain from an exchange"

    def _check(self, name: str, witnesses: NDArray[np.integer], clock: int) -> None:
        if len(witnesses) and name not in self._wrong:
            self._wrong[name] = clock, tuple(witnesses[:10].tolist())

    def _log_utility(self, units: Units) -> Values:
        """Return the logarithms of the honest parties' utilities; empty if parties exchange money."""
        if not self._priced:
            return np.empty(0)
        logs = np.log(units)
        utility: Values = (logs[1] + self._terms.exponents * (logs[0] - logs[1]))[~self._terms.lies]
        return utility

    def _disagreement(self, units: Units) -> float:
        terms, network = self._terms, self._terms.pairs.network
        if not self._priced:
            return nan
        if network.is_connected:
            low, high, _ = terms.honest_rates(units)
            return float(np.log(high / low))
        logs, component = np.log(terms.rates(units)[terms.honest]), network.components[terms.honest]
        ends = np.full((2, component.max() + 1), -inf)
        np.maximum.at(ends[0], component, logs)
        np.maximum.at(ends[1], component, -logs)
        return float(ends.sum(axis=0).max())

    def build_account_for_judge(self) -> Account:
        """Return the facts that the judge needs."""
        return Account(
            priced=self._priced,
            tolerance=self._tolerance,
            kept=self.kept,
            breached=self.breached,
            apart=self.apart[-1],
            settled=self.settled,
            wrong=self._wrong,
        )
