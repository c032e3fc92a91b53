"""Judge: whether the honest servers of a price ledger all recorded the true prices."""

from dataclasses import dataclass

import numpy as np

from ..verdict import Judgement, Kind, Property, Status
from .audit import Audit

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "the prices that honest servers record for a deal differ by at most twice the tolerance",
        "an honest server recorded a price that it had not witnessed",
        "ledgers differ",
        violation="honest servers held different prices for the same deal",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "no honest server records a false price",
        "an honest server recorded a price that it had not witnessed",
        "false price",
        violation="an honest server held a false price",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "every honest server records a price for every deal",
        "there was a deal, and an honest server had to learn its price",
        "missing price",
        violation="the prices had stopped spreading, and some servers still had none",
        success="every honest server had recorded a price for every deal",
    ),
)


@dataclass(frozen=True, kw_only=True)
class Account:
    """The facts by which a run is judged.

    Parameters
    ----------
    audit
        The ledgers, beside the true prices.
    step
        The round in which an entry last changed.
    is_over
        Whether the ledgers have come to rest.
    is_binding
        Whether the entries count already. Opinions that are still converging do not.
    """

    audit: Audit
    step: int
    is_over: bool
    is_binding: bool


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`."""
    if not account.is_binding:
        return [Judgement(Status.INCONCLUSIVE, reason="the ledgers have not come to rest")] * 3
    return [
        _agreement(account.audit, account.step),
        _validity(account.audit, account.step),
        _termination(account),
    ]


def _agreement(audit: Audit, step: int) -> Judgement:
    for deal in np.flatnonzero(audit.ranges > 2 * audit.limits):
        farthest = audit.learners[np.nanargmax(audit.errors[:, deal])]
        reason = f"the prices of deal {deal} differ by {audit.ranges[deal]:.4g}"
        return Judgement(Status.VIOLATED, step, (farthest,), reason)
    return Judgement(Status.HELD, vacuous=bool(audit.is_missing.all()))


def _validity(audit: Audit, step: int) -> Judgement:
    for row, deal in np.argwhere(audit.is_false):
        reason = (
            f"deal {deal} was recorded at {audit.recorded[row, deal]:.4g}, not at {audit.prices[deal]:.4g}"
        )
        return Judgement(Status.VIOLATED, step, (audit.learners[row],), reason)
    return Judgement(Status.HELD, vacuous=bool(audit.is_missing.all()))


def _termination(account: Account) -> Judgement:
    audit = account.audit
    lacking = [audit.learners[row] for row in np.flatnonzero(audit.is_missing.any(axis=1))]
    if not lacking:
        return Judgement(Status.HELD, account.step, vacuous=not audit.recorded.size)
    reason = f"{len(lacking)} of the {len(audit.learners)} servers that must learn the prices lack one"
    if account.is_over:
        return Judgement(Status.VIOLATED, account.step, (lacking[0],), reason)
    return Judgement(Status.INCONCLUSIVE, reason=reason)
