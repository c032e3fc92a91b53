"""Properties of disks on servers that may lie, and a judge that checks them.

When a client needs a block, a server sends it a claim about the content of this block, which the client checks. The
judge needs these claims, and the writes that the servers executed.
"""

from collections.abc import Collection, Container, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ....agents.messages.machine import Value
from ....agents.stores.command import Command
from ....agents.stores.owner import Checked
from ...verdict import Judgement, Kind, Property, Status
from .. import judge as stores

__all__ = ["PROPERTIES", "Account", "CheckedClaim", "judge"]

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "any two honest servers execute the writes of an honest client in the same order",
        "two servers executed writes of the same honest client",
        violation="two honest servers had executed writes in a different order",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "honest servers execute only writes that clients asked for",
        "a server executed a write",
        violation="an honest server executed a write that no client had asked for",
    ),
    Property(
        "authenticity",
        Kind.SAFETY,
        "no honest client accepts a false claim about the content of a block",
        "a claim was accepted",
        violation="an honest client believed a lie about its data",
    ),
    *stores.PROPERTIES,
)


class CheckedClaim(NamedTuple):
    """A claim that a client checked, with the time of the check, the client and the true value."""

    time: float
    client: int
    claim: Checked
    truth: Value

    @property
    def is_lie(self) -> bool:
        """Whether the claimed value differs from the true one."""
        return self.claim.value != self.truth


@dataclass(frozen=True)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Parameters
    ----------
    answers
        The answers to the clients.
    asked
        The commands that clients have sent.
    owners
        The honest clients.
    written
        The writes that servers executed, by node: time, position and command, in order of time. Only servers whose
        disks are judged are included.
    checked
        The claims that honest clients checked, in order of time for each client.
    """

    answers: stores.Account
    asked: Container[Command]
    owners: Sequence[int]
    written: Mapping[int, Collection[tuple[float, int, Command]]]
    checked: Sequence[CheckedClaim]


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    return [
        _judge_agreement(account),
        _judge_validity(account),
        _judge_authenticity(account),
        *stores.judge(account.answers),
    ]


def _judge_agreement(account: Account) -> Judgement:
    """Judge whether servers execute each honest client's writes in the same order.

    The writes of a faulty client are ignored, because the client may send them in different orders.
    """
    writes: dict[int, dict[int, list[Command]]] = {owner: {} for owner in account.owners}
    for node, written in account.written.items():
        for _, _, command in written:
            if command.client in writes:
                writes[command.client].setdefault(node, []).append(command)
    found = [stores.same_order(ledgers) for ledgers in writes.values()]
    violated = [judgement for judgement in found if judgement.status is Status.VIOLATED]
    return next(iter(violated), Judgement(Status.HELD, vacuous=all(judgement.vacuous for judgement in found)))


def _judge_validity(account: Account) -> Judgement:
    invented = (
        (time, node, f"no client asked for {stores.describe_entry(command)}")
        for node, written in account.written.items()
        for time, _, command in written
        if command not in account.asked and command.client in account.owners
    )
    return Judgement.of_violations(invented, vacuous=not any(map(len, account.written.values())))


def _judge_authenticity(account: Account) -> Judgement:
    believed = [check for check in account.checked if check.claim.believed]
    lies = (
        (
            time,
            client,
            f"block {claim.command.key} held {truth}, but server {claim.server} claimed {claim.value}",
        )
        for time, client, claim, truth in believed
        if claim.value != truth
    )
    return Judgement.of_violations(lies, vacuous=not believed)
