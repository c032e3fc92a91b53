"""Properties of a replicated ledger, and a judge that checks them.

The judge needs the servers' entries and the clients' results. If servers can lie, only the ledgers of honest servers
are judged. A run ends with its last answer, which the other servers may give before the honest ones have committed its
command. Durability therefore also counts truthful copies of the command.
"""

from collections.abc import Callable, Collection, Container, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from math import ceil

from ....agents.stores.command import Command
from ...verdict import Judgement, Kind, Property, Status
from .. import judge as stores
from ..histories import Operation
from ..linearizability import linearizable

__all__ = ["PROPERTIES", "Account", "judge"]

_ENTERED = "a server made an entry"

PROPERTIES = (
    Property(
        "agreement",
        Kind.SAFETY,
        "for any two servers, one ledger is a prefix of the other; if servers can lie, only honest servers count",
        "two servers made entries",
        violation="two servers had different entries in their ledgers",
    ),
    Property(
        "validity",
        Kind.SAFETY,
        "ledgers contain only commands that clients asked for",
        _ENTERED,
        violation="a ledger contained a command that no client had sent",
    ),
    Property(
        "integrity",
        Kind.SAFETY,
        "ledgers have no gaps, and no entry is ever replaced",
        _ENTERED,
        violation="an entry of a ledger was replaced or missing",
    ),
    Property(
        "linearizability",
        Kind.SAFETY,
        "all answers are possible for a store that executes one command at a time",
        "a read was answered",
        violation="a client got a wrong answer",
    ),
    Property(
        "durability",
        Kind.SAFETY,
        "when the run ends, every answered command is in a ledger; Raft is judged by its present logs, including "
        "those that a leader may still overwrite, but other protocols by all that their servers have committed, even "
        "if they have since lost it",
        "a client was answered",
        violation="a client got a confirmation for a command that is now in no ledger",
    ),
    *stores.PROPERTIES,
)


@dataclass(frozen=True)
class Account:
    """The data of a run that the judge needs. The run may be unfinished.

    Parameters
    ----------
    answers
        The answers to the clients.
    history
        The operations of the clients. Times are event numbers.
    asked
        The commands that clients have sent.
    liars
        The faulty clients.
    entered
        The entries of each server, by node: time, position and command, in order of time.
    ledgers
        The ledgers that are judged, by node: the commands in the order of their positions.
    faulty
        The servers that can fail, and may thus have lost entries that they had made.
    name_client
        A function that returns the name of the client at a node.
    logged
        The commands that are now in the log of a judged server; None if the logs are unknown.
    early_copies
        Truthful logs or ledgers that can have the last answered commands before the judged ledgers do.
    """

    answers: stores.Account
    history: Sequence[Operation]
    asked: Container[Command | None]
    liars: Container[int]
    entered: Sequence[Collection[tuple[float, int, Command | None]]]
    ledgers: Mapping[int, Sequence[Command | None]]
    faulty: Container[int] = ()
    name_client: Callable[[int], str] = "node {}".format
    logged: Collection[Command | None] | None = None
    early_copies: Collection[Sequence[Command | None]] = ()

    @property
    def idle(self) -> bool:
        """Whether no server made an entry."""
        return not any(map(len, self.entered))


def judge(account: Account) -> list[Judgement]:
    """Return the judgements on `PROPERTIES`, in their order."""
    return [
        _judge_agreement(account),
        _judge_validity(account),
        _judge_integrity(account),
        stores.in_rounds(linearizable(account.history, initial=0), account.answers),
        _judge_durability(account),
        *stores.judge(account.answers),
    ]


def _judge_agreement(account: Account) -> Judgement:
    """Judge whether ledgers agree. A violation begins when the second of two different entries is made."""
    judgement = stores.same_order(account.ledgers)
    if judgement.status is not Status.VIOLATED:
        return judgement

    ledgers = [account.ledgers[node] for node in judgement.witnesses]
    place = next(place for place, (one, other) in enumerate(zip(*ledgers, strict=False)) if one != other)
    commit_times = [
        next(time for time, index, _ in account.entered[node] if index == place)
        for node in judgement.witnesses
    ]
    step = ceil(max(commit_times))

    holders = tuple(_find_reliable_holder(account, node, place, step) for node in judgement.witnesses)
    clauses = []
    for node in holders:
        verb = "had committed" if node in account.faulty else "has"
        entry = stores.describe_entry(account.ledgers[node][place], account.name_client)
        clauses.append(f"server {node} {verb} {entry}")
    return replace(
        judgement, step=step, reason=f"entry {place} differs: {', but '.join(clauses)}", named=holders
    )


def _find_reliable_holder(account: Account, node: int, place: int, step: int) -> int:
    """Return a server that had made the same entry as `node` by a step, and cannot have lost it; or else `node`."""
    entry = account.ledgers[node][place]
    for other in (node, *account.ledgers):
        ledger = account.ledgers[other]
        if other in account.faulty or len(ledger) <= place or ledger[place] != entry:
            continue
        if any(index == place and time <= step for time, index, _ in account.entered[other]):
            return other
    return node


def _judge_validity(account: Account) -> Judgement:
    invented = (
        (time, node, f"no client asked for {stores.describe_entry(command, account.name_client)}")
        for node in account.ledgers
        for time, _, command in account.entered[node]
        if command is not None and command not in account.asked and command.client not in account.liars
    )
    return Judgement.of_violations(invented, vacuous=account.idle)


def _judge_integrity(account: Account) -> Judgement:
    return Judgement.of_violations(_find_misplaced_entries(account), vacuous=account.idle)


def _find_misplaced_entries(account: Account) -> Iterator[tuple[float, int, str]]:
    """Yield time, server and reason of the first gap or replacement in each ledger."""
    for node in account.ledgers:
        entries: list[Command | None] = []
        for time, place, command in account.entered[node]:
            if place > len(entries):
                reason = f"entry {place} was made while entry {len(entries)} was still missing"
            elif place == len(entries):
                entries.append(command)
                continue
            elif entries[place] != command:
                old = stores.describe_entry(entries[place], account.name_client)
                new = stores.describe_entry(command, account.name_client)
                reason = f"entry {place} was {old}, and was replaced by {new}"
            else:
                continue
            yield time, node, reason
            break


def _judge_durability(account: Account) -> Judgement:
    """Judge whether every answered command is in a ledger when the run ends.

    Servers can lose entries in a crash, so an answered command can disappear. The step of a violation is the time of
    the first answer to such a command.
    """
    answered = account.answers.returned
    if account.logged is None:
        entries = {entry for ledger in account.ledgers.values() for entry in ledger}
    else:  # `ledgers` keeps the first entry of each place, even if it was lost and replaced
        committed = {command for node in account.ledgers for _, _, command in account.entered[node]}
        entries = committed.intersection(account.logged)
    # a run can end before the judged servers learn of the last commits
    entries.update(_find_undisputed_entries(account))
    lost = [command for command in answered if command not in entries]
    if not lost:
        return Judgement(Status.HELD, vacuous=not answered)

    clients = tuple(dict.fromkeys(command.client for command in lost))
    commands = ", ".join(stores.describe_entry(command, account.name_client) for command in lost)
    return Judgement(
        Status.VIOLATED,
        step=ceil(min(answered[command][0] for command in lost)),
        witnesses=clients,
        reason=f"no ledger has these answered commands: {commands}",
    )


def _find_undisputed_entries(account: Account) -> Iterator[Command | None]:
    """Yield the entries of the early copies, as far as nothing contradicts them.

    Only copies that fit all judged ledgers can supply an entry. If two of them differ at some place, one must lose all
    entries from there on, so none of these count. An outdated copy, such as the log of a deposed leader, disputes only
    the places that it fills.
    """
    copies = account.early_copies
    fitting = [copy for copy in copies if _fits_all_ledgers(copy, account)]
    for place in range(max(map(len, fitting), default=0)):
        if len(_collect_entries_at(place, fitting)) > 1:
            return
        entries = _collect_entries_at(place, copies)
        if len(entries) == 1:
            yield from entries


def _collect_entries_at(place: int, copies: Collection[Sequence[Command | None]]) -> set[Command | None]:
    return {copy[place] for copy in copies if place < len(copy)}


def _fits_all_ledgers(copy: Sequence[Command | None], account: Account) -> bool:
    """Return whether a copy has the same entries as the judged ledgers, as far as both reach."""
    pairs = chain.from_iterable(zip(copy, ledger, strict=False) for ledger in account.ledgers.values())
    return all(copied == committed for copied, committed in pairs)
