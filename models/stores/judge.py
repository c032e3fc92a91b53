"""Properties that all kinds of stores have, and a judge that checks them.

Ledgers, registers and disks make different promises about their data. Each kind therefore has its own properties and
its own judge, in the file `judge.py` of its folder. The properties of each kind include those of this file.
"""

from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import dataclass, replace
from math import ceil
from typing import Any

from ...agents.stores.command import Command
from ..verdict import Judgement, Kind, Property, Status
from .histories import Finding

__all__ = ["PROPERTIES", "Account", "describe_entry", "in_rounds", "judge", "same_order"]

PROPERTIES = (
    Property(
        "termination",
        Kind.LIVENESS,
        "every command of an honest client is answered",
        "an honest client sent a command",
        violation="a command had no answer",
        success="all commands were answered",
    ),
)


@dataclass(frozen=True)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Parameters
    ----------
    returned
        The answers to honest clients, by command: time, event number and result.
    waiting
        The honest clients that lack an answer.
    over
        Whether the run is over, because no pending event matters to an honest party.
    unguaranteed
        The reason why the fault model does not guarantee termination; empty if it does.
    """

    returned: Mapping[Command, tuple[float, int, Any]]
    waiting: tuple[int, ...]
    over: bool
    unguaranteed: str


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    return [_judge_termination(account)]


def _judge_termination(account: Account) -> Judgement:
    if not account.waiting:
        return Judgement(Status.HELD, ceil(max(time for time, _, _ in account.returned.values())))
    if account.unguaranteed:
        return Judgement(Status.INCONCLUSIVE, reason=account.unguaranteed)
    if not account.over:
        return Judgement(Status.INCONCLUSIVE, reason="some honest clients still wait for an answer")
    return Judgement(
        Status.VIOLATED, witnesses=account.waiting, reason="no events are left for these parties"
    )


def in_rounds(finding: Finding, account: Account) -> Finding:
    """Convert the step of a finding from an event number to the round of this event."""
    if finding.step is None:
        return finding
    time = next(time for time, event, _ in account.returned.values() if event == finding.step)
    return replace(finding, step=ceil(time))


def describe_entry(entry: Hashable, name_client: Callable[[int], str] = "node {}".format) -> str:
    """Return an entry of a ledger in plain words, for the reason of a verdict."""
    if entry is None:
        return "an empty entry"
    if not isinstance(entry, Command):
        return str(entry)

    origin = f"command {entry.number} from {name_client(entry.client)}"
    if entry.value is None:
        return f"a read of key {entry.key} ({origin})"
    return f"a write of {entry.value:g} to key {entry.key} ({origin})"


def same_order(ledgers: Mapping[int, Sequence[Hashable]]) -> Judgement:
    """Judge whether, for any two ledgers, one is a prefix of the other.

    The ledgers are given by node. The witnesses of a violation are two servers that have different entries at the first
    position where ledgers differ. The judgement is vacuous if fewer than two ledgers have entries.

    Examples
    --------
    >>> print(same_order({0: "abc", 1: "ab", 2: "abd"}).reason)
    entry 2 differs: server 2 has d, but server 0 has c
    """
    filled = {node: ledger for node, ledger in ledgers.items() if len(ledger)}
    if len(filled) < 2:
        return Judgement(Status.HELD, vacuous=True)

    # a comparison with the longest ledger is enough: of any two of its prefixes, one is a prefix of the other
    longest = max(filled, key=lambda node: len(filled[node]))
    differences = [
        (place, node)
        for node, ledger in filled.items()
        for place, (mine, theirs) in enumerate(zip(ledger, filled[longest], strict=False))
        if mine != theirs
    ]
    if not differences:
        return Judgement(Status.HELD)

    place, node = min(differences)
    one = describe_entry(filled[node][place])
    other = describe_entry(filled[longest][place])
    reason = f"entry {place} differs: server {node} has {one}, but server {longest} has {other}"
    return Judgement(Status.VIOLATED, witnesses=(node, longest), reason=reason)
