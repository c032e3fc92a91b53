"""Properties of registers, and a judge that checks them with the clients' results."""

from collections.abc import Sequence
from dataclasses import dataclass

from ....agents.stores.registers.base import Consistency
from ...verdict import Judgement, Kind, Property, Status
from .. import judge as stores
from ..histories import Finding, Operation
from .consistency import CHECKS, durable, monotonic_reads, read_your_writes

__all__ = ["PROPERTIES", "Account", "judge"]

PROPERTIES = (
    Property(
        "consistency",
        Kind.SAFETY,
        "all reads have the consistency that the protocol promises: safe, regular or atomic",
        "a read was answered",
        violation="a client read a wrong or outdated value",
    ),
    Property(
        "read_your_writes",
        Kind.SAFETY,
        "no client reads a value that is older than its own last write",
        "a client read a key that it had written",
        violation="a client did not see its own last write",
    ),
    Property(
        "monotonic_reads",
        Kind.SAFETY,
        "no client reads a value that is older than a value that it has read before",
        "a client read a key twice",
        violation="a client read a value that is older than one that it had read before",
    ),
    Property(
        "durability",
        Kind.SAFETY,
        "when the run ends, no acknowledged write has been lost",
        "a read followed a write",
        violation="the run ended, and a confirmed write was lost",
    ),
    *stores.PROPERTIES,
)


@dataclass(frozen=True)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Times in `history` are event numbers. `promise` is the consistency that the protocol promises for reads.
    """

    answers: stores.Account
    history: Sequence[Operation]
    promise: Consistency


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    history, overlapping = account.history, account.promise > Consistency.SAFE
    return [
        stores.in_rounds(CHECKS[account.promise](history, initial=0), account.answers),
        _if_promised(read_your_writes(history, initial=0), Consistency.REGULAR, account),
        _if_promised(monotonic_reads(history, initial=0), Consistency.ATOMIC, account),
        stores.in_rounds(durable(history, initial=0, overlapping=overlapping), account.answers),
        *stores.judge(account.answers),
    ]


def _if_promised(finding: Finding, least: Consistency, account: Account) -> Judgement:
    """Return the judgement on a property that registers guarantee only if their consistency is at least `least`."""
    if finding.status is Status.VIOLATED and account.promise < least:
        promise = account.promise.name.lower()
        return Judgement(
            Status.INCONCLUSIVE, reason=f"{promise} registers do not guarantee it: {finding.reason}"
        )
    return stores.in_rounds(finding, account.answers)
