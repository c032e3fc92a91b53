"""Chained HotStuff: a ledger that tolerates Byzantine servers, with O(n) messages for each block.

**Rule.** The protocol runs in views. The leader of view v is server ``v // tenure`` mod n. It proposes a block of
requests to all servers. The parent of this block is the latest certified block that the leader knows. The new block
contains the parent's certificate. A certificate is one threshold signature of `quorum` servers. Servers send their
votes for the block to the leader of the next view. That leader combines a quorum of votes into a certificate, and
proposes the next block with it. So each block is also a phase of the agreement on earlier blocks:

- A server that sees a certificate for a block is locked on that block's parent.
- If the block, its parent and its grandparent are from consecutive views, the grandparent and all blocks before it are
  committed.
- A server votes at most once in each view, and only in increasing views. It votes only for a block that extends its
  locked block, or whose parent is from a later view than its locked block.

If requests are pending and there is no progress for `patience` rounds, a server moves to the first view of the next
leader. This timeout is doubled after each such move, until a block is committed. The server sends the next leader its
latest certificate and its oldest pending requests. The next leader may propose a block when it has these messages from
a quorum. If a server receives a message about a block that it lacks, it asks the sender for the block.
**Idle.** While no requests are pending, there are no proposals and no timers. If a request is not committed yet and
there are no new requests, leaders propose empty blocks, because only later blocks can commit it.
**Guarantee.** The protocol needs n >= 3f + 1 servers, of which up to f may be Byzantine. Clients may be Byzantine too.
Messages may be lost, late or duplicated. For any two honest servers, the ledger of one is a prefix of the ledger of the
other. Once messages arrive within a bound, all requests of honest clients are answered. For this progress, HotStuff
assumes reliable links: proposals and votes are never sent again, so lasting message loss can stall it.
**Cost.** Messages of a server to itself are not counted. While new requests arrive, each block takes 2(n - 1) messages.
A single request takes four blocks. From its arrival at the leader until all servers have committed it, there are
7(n - 1) messages and 7 message delays. Then n - 1 more votes for the fourth block arrive at the next leader. The
client's request takes n messages, and the replies take another n, so the total is 10n - 8. If a leader fails, the move
to the next leader takes at most n messages. The last proposals of the failed leader and the votes for them may also be
wasted. A certificate has 49 bytes for any n.
**Names.** Chained or pipelined HotStuff, three-chain; the consensus of LibraBFT (DiemBFT).

A block is committed only after leaders have made valid proposals in four consecutive views. In the paper [1]_, the
leader changes with each view (``tenure=1``). If one of four servers has crashed or makes no valid proposals, every
fourth view then fails, and nothing is committed. By default, a leader therefore leads four consecutive views.

The rules for locks, certificates and commits are those of the paper's event-driven version (algorithm 4). In this
version, a server may still vote in a view that it has left. A server is locked on a block when the block and its child
are certified, even if other views lie between the two. The paper numbers blocks by height. Here, the view takes the
place of the height, so a direct parent is a block from the previous view.

The paper's pacemaker (algorithm 5) does not define when a server changes its view, or which view comes next. This
implementation uses the timeout described above. If the parent of a proposed block is not from the previous view, the
leader must also prove that a quorum wanted the new view. Clients send requests to all servers, so every server knows
whether requests are pending, and can be idle if there are none. Certificates are threshold signatures, as in the paper.
If they contained one signature of each voter, the number of messages would still be linear in n, but their total length
would not.

References
----------
.. [1] M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham, "HotStuff: BFT consensus with linearity and
       responsiveness", PODC 2019, 347-356, doi:10.1145/3293611.3331591; arXiv:1803.05069.

Examples
--------
>>> from accord.agents.messages.machine import Seat
>>> machine = HotStuff().machine(Seat(node=1, n=4, f=1, servers=4))
>>> machine.start()
(State(view=1, ...), ())
"""

from collections.abc import Mapping
from typing import ClassVar

from pydantic import Field, PositiveFloat

from ....core.fields import declare_optional_count
from ...messages.base import Faults, Problem, Protocol, Timing, at_least, exactly
from ...messages.machine import Machine, Message, Seat, Value
from ..client import Client, Reply, Request
from ..command import Command
from ..hotstuff.blocks import CERTAIN, Ask, Block, Blocks, NewView, Proposal, Vote, voted
from ..hotstuff.tree import State
from ..hotstuff.validator import Validator

__all__ = ["HotStuff"]


class HotStuff(Protocol):
    """A replicated ledger with chained certificates, in which the leader changes every few views."""

    problem: ClassVar[Problem] = Problem.LEDGER
    timing: ClassVar[Timing] = Timing.EVENTUAL
    first_node_leads: ClassVar[bool] = True
    faults: ClassVar[Faults] = Faults.BYZANTINE
    client_faults: ClassVar[Faults] = Faults.BYZANTINE
    concurrent: ClassVar[bool] = True
    persists: ClassVar[bool] = True

    quorum: int | None = declare_optional_count(
        "number of votes in a certificate; None: n - f", title="Quorum size"
    )
    chain: int = Field(
        3,
        ge=2,
        le=3,
        title="Length of the commit chain (blocks)",
        description="number of certified blocks from consecutive views that are needed to commit the first of them",
    )
    locking: bool = Field(
        True, title="Locking rule", description="whether a server's locked block restricts its votes"
    )
    tenure: int = Field(
        4,
        ge=1,
        title="Leader's tenure (views)",
        description="number of consecutive views with the same leader",
    )
    batch: int = Field(
        100, ge=1, title="Maximum batch size (commands)", description="greatest number of requests in a block"
    )
    patience: PositiveFloat = Field(
        10.0,
        title="Timeout (rounds)",
        description="rounds without progress before a server moves to the next leader; doubled after each such move",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"quorum": at_least((n + f) // 2 + 1), "chain": exactly(3), "locking": exactly(True)}

    def least(self, f: int) -> int:
        """Return 3f + 1, or `quorum` + f if this is more."""
        return max(3 * f + 1, (self.quorum or 0) + f)

    def reign(self, state: State) -> int:
        """Return the number of the current leader's turn, counted from 1. A turn has `tenure` views."""
        return state.view // self.tenure + 1

    def count_quorum(self, n: int, f: int) -> int:
        return self.quorum or n - f

    def machine(self, seat: Seat) -> Machine:
        servers = seat.servers
        if seat.node >= servers:
            return Client(seat, patience=2 * self.patience, matching=seat.f + 1, signed=True, broadcast=True)
        quorum = self.count_quorum(servers, seat.f)
        return Validator(
            seat, servers, quorum, self.chain, self.locking, self.tenure, self.batch, self.patience
        )

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages of every kind for the first views, signed by each party for which the seat has keys."""
        signers = sorted(seat.keys.owners)
        servers = seat.servers
        blocks = [Block(view, CERTAIN) for view in (1, self.tenure)]
        requests = tuple(
            Request(command, seat.keys.sign(command.client, command))
            for command in (Command(client, 0, 0, value) for client in signers for value in values)
            if command.client >= servers
        )
        blocks += [Block(1, CERTAIN, (request,)) for request in requests]
        return (
            *requests,
            *(Proposal(block) for block in blocks),
            *(
                Vote(block.view, block.digest, voted(seat, node, block))
                for node in signers
                for block in blocks
            ),
            *(
                NewView(view, CERTAIN, 1, requests, seat.keys.sign(node, ("new-view", view)))
                for node in signers
                for view in (self.tenure, 2 * self.tenure)
            ),
            Ask(1, CERTAIN),
            Blocks(tuple(blocks[:1]), CERTAIN),
            *(Reply(0, value) for value in values),
        )
