"""Properties of registers, and a judge that checks them with the clients' results."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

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
        "the last reads of a key do not all miss a write that was acknowledged before them; only these reads decide, "
        "whatever the servers still store",
        "a read followed a write",
        violation="the last reads of a key missed a confirmed write",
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
    history = account.history
    return [
        stores.in_rounds(CHECKS[account.promise](history, initial=0), account.answers),
        _if_promised(read_your_writes(history, initial=0), Consistency.REGULAR, account),
        _if_promised(monotonic_reads(history, initial=0), Consistency.ATOMIC, account),
        _judge_durability(account),
        *stores.judge(account.answers),
    ]


def _judge_durability(account: Account) -> Judgement:
    finding = durable(account.history, initial=0, overlapping=account.promise > Consistency.SAFE)
    judgement = stores.in_rounds(finding, account.answers)
    if judgement.status is not Status.VIOLATED:
        return judgement
    return replace(judgement, reason=f"the last reads missed a write: {judgement.reason}")


def _if_promised(finding: Finding, least: Consistency, account: Account) -> Judgement:
    """Return the judgement on a property that registers guarantee only if their consistency is at least `least`."""
    if finding.status is Status.VIOLATED and account.promise < least:
        promise = account.promise.name.lower()
        return Judgement(
            Status.INCONCLUSIVE, reason=f"{promise} registers do not guarantee it: {finding.reason}"
        )
    return stores.in_rounds(finding, account.answers)
