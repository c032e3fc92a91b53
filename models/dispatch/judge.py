"""The properties of a dispatch, and the function that judges a run by them."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from ...core.array_types import Flags, Indices, Values
from ..verdict import Judgement, Kind, Property, Status
from .economic_dispatch import Optimum
from .units import Units

__all__ = ["PROPERTIES", "Account", "judge"]


# Each property has a name, a kind, a statement, and the condition under which a run puts it to the test. If this
# condition is false, the property holds trivially, and its judgement is called vacuous.
PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "at the end of the run, all honest units have the same price, within the tolerance",
        "the prices of honest units differed at the start",
        violation="the run ended, and honest units still had different prices",
        success="all honest units had the same price",
        dates_violation=False,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "no unit is ever scheduled outside its limits",
        "the scheduled power of some unit changed",
        violation="a unit was scheduled outside its limits",
    ),
    Property(
        "balance",
        Kind.SAFETY,
        "at the end of the run, the delivered power equals the demand, within the tolerance",
        "the scheduled power differed from the demand at the start",
        violation="the run ended, and the delivered power was not equal to the demand",
    ),
    Property(
        "optimality",
        Kind.SAFETY,
        "at the end of the run, the demand is met at the lowest cost, within the tolerance",
        "the first schedule did not have the least cost",
        violation="the run ended, and the power cost more than necessary",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "all prices stop changing",
        "some price changed",
        violation="the prices still changed",
        success="all prices came to rest",
    ),
)


@dataclass(frozen=True)
class Account:
    """The facts about a run, finished or not, that the judge needs.

    Parameters
    ----------
    units
        Units with their true costs, and with their limits and the demand after all events so far.
    best
        The least-cost dispatch of these units.
    prices, powers : sequences of (n,)
        Price and scheduled power of each unit, at the start and after each round.
    kept : (n,) array of bool
        True for units that deliver their scheduled power; the other units deliver nothing.
    honest : (k,) array
        Nodes of the honest units.
    tolerance
        Greatest relative error of prices, delivered power and costs with which a property still holds.
    at_rest
        Whether prices have stopped changing, and no event is left.
    earlier
        The units of each round, if events have changed them; by default `units` in all rounds.
    """

    units: Units
    best: Optimum
    prices: Sequence[Values]
    powers: Sequence[Values]
    kept: Flags
    honest: Indices
    tolerance: float
    at_rest: bool
    earlier: Sequence[Units] = ()

    @property
    def allowed_mismatch(self) -> float:
        """The greatest difference from the demand with which it still counts as met, in MW."""
        return self.tolerance * max(abs(self.units.demand), 1.0)

    @property
    def delivered(self) -> Values:
        """The delivered power of each unit, (n,)."""
        return np.where(self.kept, self.powers[-1], 0.0)

    def held(self, vacuous: bool) -> Judgement:
        """Return the judgement that a property holds now. `vacuous` is true if the property also held at the start."""
        return Judgement(Status.HELD, len(self.prices) - 1, vacuous=vacuous)

    def broken(self, witnesses: Flags, reason: str) -> Judgement:
        """Return the judgement that a property does not hold now: a violation only if prices have stopped changing."""
        if not self.at_rest:
            return Judgement(
                Status.INCONCLUSIVE, reason=f"not finished at round {len(self.prices) - 1}; {reason}"
            )
        nodes = tuple(np.flatnonzero(witnesses).tolist())
        return Judgement(Status.VIOLATED, len(self.prices) - 1, nodes, reason)


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    balance = _judge_balance(account)
    return [
        _judge_agreement(account),
        _judge_validity(account),
        balance,
        _judge_optimality(account, is_balanced=balance.status is Status.HELD),
        _judge_termination(account),
    ]


def _judge_agreement(account: Account) -> Judgement:
    low, high = account.units.believed  # the range of credible prices
    honest = account.honest
    if not len(honest):
        return Judgement(Status.HELD, vacuous=True)

    allowed_spread = account.tolerance * (high - low)
    prices = account.prices[-1]
    spread = np.ptp(prices[honest])
    if not spread <= allowed_spread:  # also true for NaN, after an overflow of prices
        # A violation names witnesses: here, the honest units whose prices are far from the median.
        is_outlier = np.zeros(len(prices), dtype=np.bool_)
        is_outlier[honest] = np.abs(prices[honest] - np.median(prices[honest])) > allowed_spread / 2
        return account.broken(is_outlier, f"the prices of honest units differ by {spread:.4g}")
    initial_spread = np.ptp(account.prices[0][honest])
    return account.held(vacuous=bool(initial_spread <= allowed_spread))


def _judge_validity(account: Account) -> Judgement:
    powers = account.powers
    for step, scheduled in enumerate(powers):
        units = account.earlier[step] if account.earlier else account.units
        is_outside_limits = (scheduled < units.low) | (scheduled > units.high)
        if is_outside_limits.any():
            reason = "a unit was scheduled outside its limits"
            return Judgement(Status.VIOLATED, step, tuple(np.flatnonzero(is_outside_limits).tolist()), reason)
    is_unchanged = bool((powers[0] == powers[-1]).all())
    return Judgement(Status.HELD, vacuous=is_unchanged)


def _judge_balance(account: Account) -> Judgement:
    demand = account.units.demand
    supply = float(account.delivered.sum())
    allowed_error = account.allowed_mismatch
    if abs(supply - demand) > allowed_error:
        reason = f"{supply:.6g} MW are delivered, but the demand is {demand:.6g} MW"
        fails_to_deliver = ~account.kept
        return account.broken(fails_to_deliver, reason)
    initial_error = abs(account.powers[0].sum() - demand)
    return account.held(vacuous=bool(initial_error <= allowed_error))


def _judge_optimality(account: Account, is_balanced: bool) -> Judgement:
    units, best = account.units, account.best
    allowed_excess = account.tolerance * max(abs(best.cost), 1.0)
    excess = units.cost(account.delivered) - best.cost
    if not is_balanced and excess <= allowed_excess:
        return Judgement(Status.INCONCLUSIVE, reason="the demand is not met, so costs cannot be compared")
    if excess > allowed_excess:
        is_off_optimum = np.abs(account.delivered - best.powers) > account.tolerance * units.demand
        reason = f"the dispatch costs {excess:.4g} per hour more than the least cost, {best.cost:.6g}"
        return account.broken(is_off_optimum, reason)
    initial_cost_gap = abs(units.cost(account.powers[0]) - best.cost)
    return account.held(vacuous=bool(initial_cost_gap <= allowed_excess))


def _judge_termination(account: Account) -> Judgement:
    if account.at_rest:
        are_unchanged = bool((account.prices[0] == account.prices[-1]).all())
        return account.held(vacuous=are_unchanged)
    return Judgement(Status.INCONCLUSIVE, reason=f"not finished at round {len(account.prices) - 1}")
