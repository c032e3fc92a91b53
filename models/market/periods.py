"""The periods of a market: their equilibria, and the results that follow from their deals.

A long run is summed in stretches of `STRETCH` periods. A sweep can then forget the deals of each finished stretch.
"""

from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

import numpy as np
from numpy.typing import NDArray

from ..deals.deal import Ending
from .community import Community
from .competitive import greatest_surplus, rank_orders
from .interventions import Regulated
from .judge import Checked, prices
from .results import Benchmark, Results, Totals, early_periods
from .scenario import MarketScenario
from .session import Session
from .supply_demand import Equilibrium, Schedules
from .theft import Thefts
from .ticks import digits

__all__ = ["Periods"]

Values = NDArray[np.float64]


@dataclass(frozen=True)
class _Summed:
    """The stretches of a long run that are summed: their periods, the totals, the gains at the end, and the thefts."""

    periods: int = 0
    totals: Totals = field(default_factory=dict)
    gains: Values | float = 0.0
    thefts: dict[str, float] = field(default_factory=dict)


@dataclass(eq=False, repr=False)
class Periods:
    """The periods of a run so far. `traders` has the trader at each node, and `Market` describes the other fields."""

    scenario: MarketScenario
    session: Session
    community: Community | None
    traitors: NDArray[np.intp]
    traders: NDArray[np.intp]
    changes: bool  # whether the periods can have different equilibria
    forgets: bool = False
    closes: list[int] = field(default_factory=list)
    predictions: list[Regulated] = field(default_factory=list)
    summed: _Summed = field(default_factory=_Summed)
    forgotten: Checked = field(default_factory=Checked)
    _gained: list[Values] = field(default_factory=list)  # total gain of each trader after each period
    _network_surpluses: list[float] = field(default_factory=list)  # the greatest in each period
    _old_steps: list[dict[str, NDArray[Any]]] = field(default_factory=list)  # of each forgotten stretch

    def apply_schedules(self, schedules: Schedules) -> Equilibrium:
        """Let new schedules apply from the next period on, and return their equilibrium."""
        self.schedules = schedules
        self._predicted = self.scenario.interventions.applied(schedules, self.scenario.tick)
        self._network_surplus = (
            self._compute_network_surplus() if self._lacks_links else self._predicted.greatest
        )
        return self._predicted.equilibrium

    @cached_property
    def _lacks_links(self) -> bool:
        """Whether some buyer and some seller are no neighbours."""
        return sum(map(len, self.session.opposite)) < 2 * self.schedules.buyers * self.schedules.sellers

    def _compute_network_surplus(self) -> float:
        worths = (*self.schedules.values, *self.schedules.costs)
        orders = [
            (worth, node) for node, trader in enumerate(self.traders.tolist()) for worth in worths[trader]
        ]
        return greatest_surplus(*rank_orders(orders, self.session.buys.tolist()), self.session.opposite)

    def record_period(self) -> None:
        """Record the end of a period."""
        self.closes.append(len(self.session.deals))
        self.predictions.append(self._predicted)
        self._network_surpluses.append(self._network_surplus)
        self._gained.append(self.session.gains.copy())

    def add_finished_periods_to_totals(
        self, gains: Values, checked: Checked | None, *, keeps_steps: bool
    ) -> None:
        """Add a finished stretch to the totals. Every run does so, so that forgetting changes no bit of its row.

        If the judge has `checked` the stretch, forget its deals.
        """
        results = self._build_results(self.summed)
        finished = self.forgotten.periods + len(self.closes)
        self.summed = _Summed(finished, results.totals(), gains, self._sum_thefts())

        if checked is not None:
            if keeps_steps:
                self._old_steps.append(results.step_columns())
            self.forgotten = checked
            self.session.forget()
            for records in (self.closes, self.predictions, self._network_surpluses, self._gained):
                records.clear()

    def dues(self, clock: int) -> Values:
        """Return the gain that each trader would have in the equilibria of the periods up to `clock`, (n,)."""
        summed = self.summed
        latest = self._build_benchmark(summed.periods - self.forgotten.periods).due
        due: Values = (summed.totals.get("due", 0) + Benchmark.total(latest, clock - summed.periods))[0]
        return due

    def outcomes(self) -> dict[str, Any]:
        """Return the columns of the frame `runs` about prices, gains and thefts."""
        own = {name: column.item() for name, column in self._build_results(self.summed).outcomes().items()}
        return {**own, **self.thefts().outcomes(), **self._sum_thefts()}

    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the results and the equilibrium of each period, including the forgotten ones."""
        latest = self._build_results(self.summed if self.forgets else _Summed())
        # Each column is (1 run, periods + 1). Only the first stretch keeps its entry for step 0.
        first, *later = *self._old_steps, latest.step_columns()
        return {
            name: np.concatenate([first[name][0], *(steps[name][0, 1:] for steps in later)]) for name in first
        }

    def thefts(self, first: int = 0) -> Thefts:
        """Return the broken deals from the index `first` on, and the bans."""
        return Thefts(self.session, self.community, frozenset(self.traitors.tolist()), self.closes, first)

    def _sum_thefts(self) -> dict[str, float]:
        """Return the columns about broken deals that are sums over periods."""
        summed = self.summed.periods - self.forgotten.periods
        first = self.closes[summed - 1] if summed else 0
        own = self.thefts(first).outcomes()
        own["breached"] = sum(deal.ending is Ending.BREACHED for deal in self.session.deals[first:])
        names = "stolen", "cheated", "mishaps", "breached"
        return {name: self.summed.thefts.get(name, 0) + own[name] for name in names}

    def _build_benchmark(self, first: int) -> Benchmark:
        differ = self.changes and self.closes
        periods = self.predictions[first:] if differ else [self._predicted]
        return Benchmark(
            due=np.array([[period.dues[self.traders] for period in periods]]),
            price=np.array([[period.equilibrium.price for period in periods]]),
            quantity=np.array([[period.equilibrium.quantity for period in periods]]),
            surplus=np.array([[period.equilibrium.surplus for period in periods]]),
            greatest=np.array([[period.greatest for period in periods]]),
            linked=np.array([self._network_surpluses[first:] if differ else [self._network_surplus]]),
        )

    def _build_results(self, summed: _Summed) -> Results:
        """Return the results of the periods after those that are summed."""
        session = self.session
        first = summed.periods - self.forgotten.periods
        closes = np.array([0, *self.closes][first:])
        deals = self.session.deals[closes[0] : closes[-1]]

        honoured = np.cumsum([0, *(deal.ending is Ending.AGREED for deal in deals)], dtype=np.intp)
        trades = np.diff(honoured[closes - closes[0]])
        received = np.add(session.money, session.accounts.fines)[~session.buys].sum(keepdims=True)

        # `Results` also serves batches, so each array gets a first axis for this one run.
        return Results(
            paid=prices(deals),
            trades=trades[None],
            gained=np.array(self._gained[first:]).reshape(1, len(trades), len(self.traders)),
            benchmark=self._build_benchmark(first),
            shouted=np.array([self.session.shouted]),
            revenue=np.round(received * self.scenario.tick, digits(self.scenario.tick)),
            tax=self.scenario.tax,
            early=early_periods(self.scenario.held_periods) - summed.periods,
            earlier=summed.totals,
            start=summed.gains,
            buys=self.session.buys,
        )
