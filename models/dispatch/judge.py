"""The properties of a dispatch, and the function that judges a run by them."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from ..verdict import Judgement, Kind, Property, Status
from .economic_dispatch import Optimum
from .units import Units

__all__ = ["PROPERTIES", "Account", "judge"]

Values = NDArray[np.float64]

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "at the end of the run, all honest units have the same price, within the tolerance",
        "the prices of honest units differed at the start",
        violation="the run ended, and honest units still had different prices",
        success="all honest units had the same price",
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
    kept: NDArray[np.bool_]
    honest: NDArray[np.intp]
    tolerance: float
    at_rest: bool
    earlier: Sequence[Units] = ()

    @property
    def delivered(self) -> Values:
        """The delivered power of each unit, (n,)."""
        return np.where(self.kept, self.powers[-1], 0.0)

    def held(self, vacuous: bool) -> Judgement:
        """Return the judgement that a property holds now. `vacuous` is true if the property also held at the start."""
        return Judgement(Status.HELD, len(self.prices) - 1, vacuous=vacuous)

    def broken(self, witnesses: NDArray[np.bool_], reason: str) -> Judgement:
        """Return the judgement that a property does not hold now: a violation only if prices have stopped changing."""
        if not self.at_rest:
            return Judgement(
                Status.INCONCLUSIVE, reason=f"not finished at round {len(self.prices) - 1}; {reason}"
            )
        nodes = tuple(np.flatnonzero(witnesses).tolist())
        return Judgement(Status.VIOLATED, len(self.prices) - 1, nodes, reason)


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    balance = _balance(account)
    return [
        _agreement(account),
        _validity(account),
        balance,
        _optimality(account, balance.status is Status.HELD),
        _termination(account),
    ]


def _agreement(account: Account) -> Judgement:
    low, high = account.units.believed
    honest = account.honest
    if not len(honest):
        return Judgement(Status.HELD, vacuous=True)

    allowed = account.tolerance * (high - low)
    now = account.prices[-1]
    spread = np.ptp(now[honest])
    if not spread <= allowed:  # also true for NaN, after an overflow of prices
        apart = np.zeros(len(now), dtype=np.bool_)
        apart[honest] = np.abs(now[honest] - np.median(now[honest])) > allowed / 2
        return account.broken(apart, f"the prices of honest units differ by {spread:.4g}")
    return account.held(bool(np.ptp(account.prices[0][honest]) <= allowed))


def _validity(account: Account) -> Judgement:
    powers = account.powers
    for step, scheduled in enumerate(powers):
        units = account.earlier[step] if account.earlier else account.units
        beyond = (scheduled < units.low) | (scheduled > units.high)
        if beyond.any():
            reason = "a unit was scheduled outside its limits"
            return Judgement(Status.VIOLATED, step, tuple(np.flatnonzero(beyond).tolist()), reason)
    return Judgement(Status.HELD, vacuous=bool((powers[0] == powers[-1]).all()))


def _balance(account: Account) -> Judgement:
    demand = account.units.demand
    supply = float(account.delivered.sum())
    allowed = account.tolerance * max(abs(demand), 1.0)
    if abs(supply - demand) > allowed:
        reason = f"{supply:.6g} MW are delivered, but the demand is {demand:.6g} MW"
        return account.broken(~account.kept, reason)
    return account.held(bool(abs(account.powers[0].sum() - demand) <= allowed))


def _optimality(account: Account, balanced: bool) -> Judgement:
    units, best = account.units, account.best
    allowed = account.tolerance * max(abs(best.cost), 1.0)
    excess = units.cost(account.delivered) - best.cost
    if not balanced and excess <= allowed:
        return Judgement(Status.INCONCLUSIVE, reason="the demand is not met, so costs cannot be compared")
    if excess > allowed:
        away = np.abs(account.delivered - best.powers) > account.tolerance * units.demand
        reason = f"the dispatch costs {excess:.4g} per hour more than the least cost, {best.cost:.6g}"
        return account.broken(away, reason)
    return account.held(bool(abs(units.cost(account.powers[0]) - best.cost) <= allowed))


def _termination(account: Account) -> Judgement:
    if account.at_rest:
        return account.held(bool((account.prices[0] == account.prices[-1]).all()))
    return Judgement(Status.INCONCLUSIVE, reason=f"not finished at round {len(account.prices) - 1}")
