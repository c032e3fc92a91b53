"""Disks: clients store blocks on servers that can lie, and check every answer with a Merkle root hash.

Each client has its own disk, and all disks are on the same servers. A client stores only the root hash of its disk and
the number of its writes. It writes and reads blocks, waits for each answer, and accepts a block only if its proof leads
to the root hash. One honest server is enough: all others can crash, lose data or lie at the same time. One step of the
model is one round of the network. A run ends when all commands of honest clients are answered, when no events are left,
or when it reaches the limit of steps or events.

**Emergence.** The protocol and the lies of the servers determine together whether clients accept false blocks.
**Objectives.** Parties pursue no goal. Clients send random commands, and honest servers follow the protocol.
**Sensing.** A client sees only the answers that it receives. It does not know which servers lie.
**Names.** Merkle tree storage, authenticated data structure, untrusted storage.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator
from functools import cached_property
from heapq import merge
from math import nan
from operator import itemgetter
from typing import Annotated, Any, ClassVar, TypeGuard

import numpy as np
from pydantic import Field

from ...agents.messages.machine import Machine, Value
from ...agents.messages.protocols import Problem, Protocol, protocols
from ...agents.messages.relay import Relay
from ...agents.stores.command import Command
from ...agents.stores.owner import Owner, as_block
from ...core.columns import Column
from ..declarations import Theory
from ..messages.assumptions import MessageAssumptions
from ..stores.audit import Audit
from ..stores.base import StoreModel
from ..stores.disks.judge import PROPERTIES, Account, CheckedClaim, judge
from ..stores.scenario import StoreScenario
from ..verdict import Judgement, Property

__all__ = ["Disks"]


def _is_owner(machine: Machine) -> TypeGuard[Owner]:
    """Return whether a machine checks proofs as an `Owner` does. It need not derive from that class."""
    # A machine is the protocol's code for one party, and `Owner` is the usual machine of a client.
    return hasattr(machine, "hashing") and hasattr(machine, "compared")


class DisksScenario(StoreScenario):
    """Parameters of `Disks`."""

    problems: ClassVar[frozenset[Problem]] = frozenset({Problem.DISK})

    protocol: Annotated[Protocol, *protocols.choice] = protocols.option(
        "merkle-disk", "protocol by which servers store disks and clients check the answers"
    )
    clients: int = Field(1, ge=1, le=10_000, description="number of clients; each has its own disk")
    keys: int = Field(64, ge=1, le=1_000_000_000, description="number of blocks on each disk")


class Disks(StoreModel[DisksScenario]):
    """Clients that store blocks on servers, and check every answer because the servers can lie.

    Attributes
    ----------
    network : Network
        The network of the servers, which are the nodes 0..n-1. The node ids of the clients start at n.
    simulation : Simulation
        The event queue, with the machine and the state of each party.
    history : list of Operation
        The commands of the clients, with their results. Times are event numbers.
    operations : DataFrame
        The commands of the clients, with their results and their times in rounds.

    Examples
    --------
    >>> model = Disks(network="complete(n=2)", keys=10**6, traitors=1, conduct="corrupting", rng=1).run()
    >>> model.verdict.authenticity, model.outcome()["hashes_max"]
    (<Status.HELD: 'held'>, 21.0)
    """

    Scenario = DisksScenario
    party_nouns = ("server", "servers")
    headlines = ("served_share", "deceived", "all_answered", "latency_median")
    reported_assumptions = MessageAssumptions(choices=("protocol",))
    theory: ClassVar[Collection[str]] = (Theory.PROTOCOLS, Theory.HASHES)
    properties: ClassVar[tuple[Property, ...]] = PROPERTIES
    outcomes: ClassVar[dict[str, Column]] = {
        **StoreModel.outcomes,
        "claims": Column(
            "int64",
            "claims",
            "claims that honest clients checked; a claim is a server's answer with the content of a block",
            worse="neither",
        ),
        "rejected": Column(
            "int64",
            "claims",
            "claims that a client rejected, because they did not match its root hash",
            worse="neither",
        ),
        "old": Column(
            "int64", "claims", "rejected claims that refer to an earlier version of the disk", worse="neither"
        ),
        "lies": Column(
            "int64",
            "claims",
            "false claims, in which the content differs from the last write to the block",
            worse="neither",
        ),
        "accepted_false": Column("int64", "claims", "false claims that a client accepted", worse="higher"),
        "hashes": Column(
            "float64",
            "hashes / claim",
            "mean number of hashes to verify an accepted claim; missing if no claim was accepted",
            worse="neither",
            is_count=True,
        ),
        "hashes_max": Column(
            "float64",
            "hashes / claim",
            "largest number of hashes to verify an accepted claim; missing if no claim was accepted",
            worse="neither",
            is_count=True,
        ),
        "hashes_read": Column(
            "float64",
            "hashes / read",
            "mean number of hashes for an answered read, including the hashes for rejected claims; missing if no "
            "read was answered",
            worse="neither",
            is_count=True,
        ),
        "proof_bytes": Column(
            "float64",
            "bytes / claim",
            "mean size of the proof of an accepted claim; missing if no claim was accepted",
            worse="neither",
        ),
    }
    step_outcomes: ClassVar[dict[str, Column]] = {
        "disagreement": Column(
            "int64", "writes", "largest minus smallest number of writes on the honest servers"
        ),
        **StoreModel.step_outcomes,
    }

    # `simulation.ledgers[node]` has entries (time, index, content). The content is a write for a server, and a
    # checked claim for a client. A command is a read if its value is None, and otherwise a write. Its `key` is the
    # number of the block, and its `number` is its position among the commands of its client.

    def ledger(self, node: int) -> list[Command]:
        """Return the writes that a server has carried out, in order."""
        return [command for _, _, command in self.simulation.ledgers[node]]

    def disagreement(self) -> float:
        """Return the largest minus the smallest number of writes on the honest servers."""
        lengths = [len(self.simulation.ledgers[node]) for node in self.honest_servers]
        return max(lengths, default=0) - min(lengths, default=0)

    # Claims that clients checked ------------------------------------------------------------------

    def told(self) -> Iterator[CheckedClaim]:
        """Yield each claim that an honest client checked, with the true content of the block."""
        # `party_setup.work` has the commands of each client, and `party_setup.liars` are the faulty clients
        for client, commands in zip(self.party_setup.clients, self.party_setup.work, strict=True):
            if client in self.party_setup.liars:
                continue
            # The true content of a block is the client's last write to it before the command that the claim answers.
            # A block that was never written contains 0.
            true_blocks: dict[int, Value] = {}
            applied = 0  # the number of commands that `true_blocks` already reflects
            for time, _, claim in self.simulation.ledgers[client]:
                for command in commands[applied : claim.command.number]:
                    if command.value is not None:
                        true_blocks[command.key] = command.value
                applied = claim.command.number
                yield CheckedClaim(time, client, claim, true_blocks.get(claim.command.key, 0))

    def audits(self) -> Iterator[Audit]:
        """Yield each claim that an honest client checked, with its proof. The latest claim comes first."""

        def list_claims(client: int) -> Iterator[tuple[float, int, Any]]:
            for time, _, claim in reversed(self.simulation.ledgers[client]):
                yield time, client, claim

        claims_by_client = [list_claims(client) for client in self._honest_clients]
        latest_first = merge(*claims_by_client, key=itemgetter(0), reverse=True)  # sorted by time
        for time, client, claim in latest_first:
            machine = self.simulation.machines[client]
            # a `Relay` forwards messages, and wraps the machine of the protocol
            owner = machine.machine if isinstance(machine, Relay) else machine
            assert _is_owner(owner), "an audit needs a client with the attributes hashing and compared"
            yield Audit(
                time,
                verifier=client,
                prover=claim.server,
                index=claim.command.key,
                size=owner.seat.size,  # the number of blocks on the disk
                leaf=as_block(claim.value),
                path=claim.path,
                root=claim.root,
                hashing=owner.hashing,
                compared=owner.compared,
                believed=claim.believed,  # whether the client accepted the claim
                told=f"block {claim.command.key} = {claim.value}",
                old=claim.old,  # whether the claim refers to an earlier version of the disk
            )

    def judge(self) -> list[Judgement]:
        account = Account(
            answers=self.answers(),
            asked=self.simulation.invoked,
            owners=self._honest_clients,
            written={node: self.simulation.ledgers[node] for node in self.truthful_servers},
            checked=list(self.told()),
        )
        return judge(account)

    @cached_property
    def _honest_clients(self) -> list[int]:
        return [client for client in self.party_setup.clients if client not in self.party_setup.liars]

    def outcome(self) -> dict[str, Any]:
        checked = list(self.told())
        accepted = [check.claim for check in checked if check.claim.believed]
        rejected = [check.claim for check in checked if not check.claim.believed]
        lies = [check.claim for check in checked if check.is_lie]
        hashes = [claim.hashes for claim in accepted]
        proof_lengths = [claim.length for claim in accepted]  # in bytes

        hashes_by_read: defaultdict[Command, int] = defaultdict(int)
        for check in checked:
            if check.claim.command.value is None:
                hashes_by_read[check.claim.command] += check.claim.hashes
        # `self.returned` has the commands that got an answer
        hashes_of_answered_reads = [total for read, total in hashes_by_read.items() if read in self.returned]

        return {
            **super().outcome(),
            "claims": len(checked),
            "rejected": len(rejected),
            "old": sum(claim.old for claim in rejected),
            "lies": len(lies),
            "accepted_false": sum(claim.believed for claim in lies),
            "hashes": _mean(hashes),
            "hashes_max": max(map(float, hashes), default=nan),
            "hashes_read": _mean(hashes_of_answered_reads),
            "proof_bytes": _mean(proof_lengths),
        }


def _mean(numbers: list[int]) -> float:
    return float(np.mean(numbers)) if numbers else nan
