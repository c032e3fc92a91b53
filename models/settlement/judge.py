"""The properties of a settlement, and the function that judges a run by them."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from ...core.array_types import Indices, Values
from ..market.supply_demand import Equilibrium
from ..verdict import Judgement, Kind, Property, Status

__all__ = ["PROPERTIES", "Account", "Violation", "judge"]

Violation = tuple[int, tuple[int, ...], str]
"""The period, the traders that are the reason for the violation, and an explanation."""

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "at the end of the run, all honest traders hold the same price, within the tolerance",
        "the prices of honest traders differed at the start",
        violation="the run ended, and honest traders had different prices",
        success="all honest traders had the same price",
        dates_violation=False,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "at the end of the run, supply meets demand at the traders' median price, within the tolerance",
        "supply did not meet demand at the first median price",
        violation="the run ended, and supply did not meet demand",
    ),
    Property(
        "balance",
        Kind.SAFETY,
        "at the price of every honest trader, the demand and the supply of all honest traders differ by at most the "
        "units of the lying traders",
        "some trader lied",
        "demand far from supply",
        violation="an honest trader had a price at which demand is far from supply",
    ),
    Property(
        "conservation",
        Kind.SAFETY,
        "no period changes the total of goods or of money",
        "some transfer was settled",
        violation="the total of goods or of money changed",
    ),
    Property(
        "uniqueness",
        Kind.SAFETY,
        "no transfer is settled twice",
        "some transfer was sent again",
        "settled twice",
        violation="a transfer was settled twice",
    ),
    Property(
        "atomicity",
        Kind.SAFETY,
        "nobody pays without delivery, or delivers without payment: each deal is settled completely or not at all",
        "some half of a deal was invalid or missing",
        "half of a deal settled",
        violation="somebody paid without delivery, or delivered without payment",
    ),
    Property(
        "soundness",
        Kind.SAFETY,
        "traders and the ledger reject all false claims: about property, transfers and the ledger",
        "somebody made a false claim",
        "lie believed",
        violation="a lie was believed",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "the servers commit the block of each period in time",
        "there was a deal to settle",
        violation="the servers had not committed all blocks in time",
        success="the servers had committed all blocks in time",
    ),
)


@dataclass(frozen=True)
class Account:
    """The facts about a run, finished or not, that the judge needs.

    Parameters
    ----------
    prices : sequence of (n,)
        The price of each trader, at the start and after each period.
    honest : (k,) array
        Nodes of the honest traders.
    equilibrium
        The competitive equilibrium.
    tolerance
        Greatest error of a price with which a property still holds, in money.
    running
        Whether the run continues.
    settled, repeated, undone, lies
        Number of settled transfers, of transfers that were sent again, of transfers whose deal was not complete, and of
        false claims.
    imbalances
        For each period, the number of units by which honest demand and supply differed, at the worst honest price.
    lying_units
        Number of units of the lying traders.
    unbounded
        The reason why no theorem limits the imbalance to `lying_units`; empty if one does.
    created, doubled, halved, believed
        The violations of conservation, uniqueness, atomicity and soundness.
    missing
        The periods whose blocks were not committed in time.
    unguaranteed
        The reason why the protocol does not guarantee that blocks are committed; empty if it does.
    """

    prices: Sequence[Values]
    honest: Indices
    equilibrium: Equilibrium
    tolerance: float
    running: bool
    settled: int
    repeated: int
    undone: int
    lies: int
    imbalances: Sequence[int]
    lying_units: int
    unbounded: str
    created: Sequence[Violation]
    doubled: Sequence[Violation]
    halved: Sequence[Violation]
    believed: Sequence[Violation]
    missing: Sequence[int]
    unguaranteed: str


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    return [
        _agreement(account),
        _validity(account),
        _balance(account),
        _never(account.created, vacuous=not account.settled),
        _never(account.doubled, vacuous=not account.repeated),
        _never(account.halved, vacuous=not account.undone),
        _never(account.believed, vacuous=not account.lies),
        _termination(account),
    ]


def _never(violations: Sequence[Violation], vacuous: bool) -> Judgement:
    """Return the judgement on a property, given its violations in order of time."""
    if not violations:
        return Judgement(Status.HELD, vacuous=vacuous)
    period, nodes, reason = violations[0]
    return Judgement(Status.VIOLATED, period, nodes, reason)


def _final(account: Account, holds: bool, vacuous: bool, witnesses: Sequence[int], reason: str) -> Judgement:
    """Return the judgement on a property of the final prices."""
    step = len(account.prices) - 1
    if holds:
        return Judgement(Status.HELD, step, vacuous=vacuous)
    if account.running:
        return Judgement(Status.INCONCLUSIVE, reason=f"not finished at period {step}; {reason}")
    return Judgement(Status.VIOLATED, step, tuple(witnesses), reason)


def _agreement(account: Account) -> Judgement:
    if not len(account.honest):
        return Judgement(Status.HELD, vacuous=True)
    first, now = (account.prices[place][account.honest] for place in (0, -1))
    spread, allowed = float(np.ptp(now)), 2 * account.tolerance
    away = account.honest[np.abs(now - np.median(now)) > account.tolerance].tolist()
    reason = f"the prices of honest traders differ by {spread:.4g}"
    return _final(account, spread <= allowed, bool(np.ptp(first) <= allowed), away, reason)


def _validity(account: Account) -> Judgement:
    first, now = (float(np.median(account.prices[place])) for place in (0, -1))
    low, high = account.equilibrium.low - account.tolerance, account.equilibrium.high + account.tolerance
    lowest, highest = f"{account.equilibrium.low:.6g}", f"{account.equilibrium.high:.6g}"
    clearing = lowest if lowest == highest else f"prices from {lowest} to {highest}"
    reason = f"the price is {now:.6g}, but supply meets demand at {clearing}"
    return _final(account, low <= now <= high, low <= first <= high, (), reason)


def _balance(account: Account) -> Judgement:
    units = account.lying_units
    for period, found in enumerate(account.imbalances, 1):
        if found > units:
            reason = f"honest demand and supply differ by {found} units, and the lying traders have {units}"
            if account.unbounded:
                reason += f"; this is not guaranteed: {account.unbounded}"
            return Judgement(Status.VIOLATED, period, (), reason)
    return Judgement(Status.HELD, vacuous=not units)


def _termination(account: Account) -> Judgement:
    step = len(account.prices) - 1
    if not account.missing:
        if account.running:
            return Judgement(Status.INCONCLUSIVE, reason=f"not finished at period {step}")
        return Judgement(Status.HELD, step, vacuous=not account.settled)
    reason = f"the servers did not commit the block of period {account.missing[0]} in time"
    if account.unguaranteed:
        return Judgement(
            Status.INCONCLUSIVE, reason=f"{reason}; this is not guaranteed: {account.unguaranteed}"
        )
    reason += "; they may need longer, for example to replace faulty leaders, so raise patience"
    return Judgement(Status.VIOLATED, account.missing[0], reason=reason)
