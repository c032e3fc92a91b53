"""The properties of an exchange, and the function that judges a run by them.

A run can have millions of exchanges. For this reason, an audit checks the properties after each step, and records only
the first violation of each property.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np

from ..verdict import Judgement, Kind, Property, Status

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.LIVENESS,
        "connected honest parties reach the same marginal rate of substitution, within the tolerance",
        "something was exchanged",
        "no common rate",
        violation="the run ended without a common price",
        success="all parties valued the goods at the same price",
        dates_violation=False,
        times_success=True,
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "only neighbours deal with each other",
        "a deal was signed",
        violation="two parties dealt with each other although they are not neighbours",
    ),
    Property(
        "termination",
        Kind.LIVENESS,
        "the run ends because prices agree, or because no two parties can both gain from an exchange",
        "something was exchanged",
        violation="the parties had not finished their exchanges",
        success="no exchange was left that could help both parties",
    ),
    Property(
        "conservation",
        Kind.SAFETY,
        "the total amount of each good never changes, and no party holds a negative amount beyond the debt limit",
        "something was exchanged",
        violation="the total amount of a good changed",
    ),
    Property(
        "rationality",
        Kind.SAFETY,
        "no step reduces the utility of an honest party",
        "something was exchanged",
        violation="an exchange made an honest party worse off",
    ),
)


@dataclass(frozen=True)
class Account:
    """The facts about a run, finished or not, that the judge needs.

    If `priced`, parties exchange goods at a price, and otherwise money. For each violated property, `wrong` has the
    first step that violated it, and some of the parties involved. `Audit` explains the other fields. Here, `apart` has
    only the value after the latest step.
    """

    priced: bool
    tolerance: float
    kept: Sequence[int]
    breached: int
    apart: float
    settled: str
    wrong: Mapping[str, tuple[int, tuple[int, ...]]]

    @property
    def idle(self) -> bool:
        """Whether nothing was exchanged."""
        return not any(self.kept)


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    return [
        _agreement(account),
        _judge_invariant("validity", account, vacuous=account.idle and not account.breached),
        _termination(account),
        _judge_invariant("conservation", account, vacuous=account.idle),
        _rationality(account),
    ]


def _judge_invariant(name: str, account: Account, vacuous: bool) -> Judgement:
    """Return the judgement on a property that was checked in every step."""
    if name in account.wrong:
        step, witnesses = account.wrong[name]
        return Judgement(Status.VIOLATED, step, witnesses)
    return Judgement(Status.HELD, vacuous=vacuous)


def _agreement(account: Account) -> Judgement:
    if not account.priced:
        return _inconclusive("money has no price to agree on", account)
    steps = len(account.kept)
    if account.apart <= account.tolerance:
        return Judgement(Status.HELD, steps, vacuous=account.idle)
    text = f"marginal rates differ by the factor {np.exp(account.apart):.6g}"
    if account.settled:
        return Judgement(
            Status.VIOLATED, steps, reason=f"{account.settled}, but {text}", vacuous=account.idle
        )
    return _inconclusive(f"the exchange is not over at step {steps}: {text}", account)


def _termination(account: Account) -> Judgement:
    if not account.priced:
        return _inconclusive("exchanges of money never end, so the run lasts until max_steps", account)
    if account.settled:
        return Judgement(Status.HELD, len(account.kept), reason=account.settled, vacuous=account.idle)
    return _inconclusive(
        f"the exchange is not over at step {len(account.kept)}; a run stops at max_steps", account
    )


def _rationality(account: Account) -> Judgement:
    if not account.priced:
        return _inconclusive("parties give money and receive nothing in return", account)
    return _judge_invariant("rationality", account, vacuous=account.idle)


def _inconclusive(reason: str, account: Account) -> Judgement:
    return Judgement(Status.INCONCLUSIVE, reason=reason, vacuous=account.idle)
