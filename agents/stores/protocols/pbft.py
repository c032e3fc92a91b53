"""PBFT: a ledger on which servers agree although some of them lie.

**Rule.** The protocol runs in views. The primary of view v is server v mod n. Clients sign their requests and send them
to the server that they believe to be the primary. If a request arrives at another server, that server forwards it to
the primary, and waits for its execution. A view has three phases for each batch of requests:

- Pre-prepare: the primary assigns the next sequence number to the batch, and sends both to all servers.
- Prepare: a server accepts the first batch that the primary of a view proposes for a sequence number. It then sends a
  signed prepare message to all servers.
- Commit: a server that has prepare messages from a quorum sends a commit message to all servers.

A server that has commit messages from a quorum executes the batch, after all batches with smaller sequence numbers. It
then answers the clients. A client accepts a result that f + 1 servers report.

After every `checkpoint` batches, servers make a checkpoint: each server signs a digest of all batches that it has
executed. The checkpoint is stable when a quorum has signed it. Servers then delete the messages about the batches up to
this checkpoint. They ignore messages with sequence numbers that are more than two checkpoint intervals after the last
stable checkpoint.

If a request waits too long at a server, this server first asks the other servers for messages that it may have missed.
If the request still waits after that, the server leaves the view, and sends a signed view change to all servers. A view
change contains the server's last stable checkpoint, and the later batches for which the server has prepare messages
from a quorum. It also contains the signatures that prove this. If a server receives view changes from f + 1 other
servers, it leaves the view too. The next primary can start its view when it has view changes from a quorum. From these
view changes, every server can compute which batches must be prepared again. For each sequence number, this is the batch
that was prepared in the latest view, or an empty batch if none was prepared. If a view does not start in time, servers
leave it too, and wait twice as long for the next view.
**Guarantee.** The protocol needs n > 3f servers. Up to f servers and any number of clients may be Byzantine. Honest
servers execute the same commands in the same order, whatever the network does. Once messages arrive within a bound well
below `patience`, all requests of honest clients are executed.
**Cost.** A request takes 5 message delays, including the reply. A batch of one command takes 2n^2 - n + 1 messages.
This is the sum 1 + (n - 1) + (n - 1)^2 + n(n - 1) + n, which includes the request and n replies. Messages of a server
to itself are not counted. A checkpoint takes n(n - 1) messages.
**Names.** Practical Byzantine fault tolerance, BFT state machine replication; viewstamped replication for Byzantine
faults.

This is the algorithm of [1]_, sections 4.1 to 4.5, with quorums for any n > 3f. It differs from the paper in these
points:

- The primary's signature of a pre-prepare message also counts as its prepare message. A batch is therefore prepared
  when a quorum has signed the same data.
- Commit messages are not signed, because channels authenticate the sender, and servers do not forward these messages.
- Certificates contain the batches, and not only their digests. A new view therefore has all batches that it needs.
- A server waits only for requests that clients sent or other servers forwarded to it. It does not wait for requests
  that it knows only from a pre-prepare message. This is sufficient because clients send a repeated request to all
  servers.
- Messages may be lost. A server therefore asks the others for missed messages when half of its timeout has passed. They
  send their last stable checkpoint, its proof, and the missed batches up to it. The digest in the checkpoint proves
  that these batches are correct. A server that was disconnected can therefore catch up with the help of a single
  server, even a faulty one.
- Replies do not name the view, so clients do not learn from them which server is the primary. A client that gets no
  answer in time asks all servers.
- Servers persist nothing. A server that restarts has lost its state, and counts as one of the f faulty servers.

The guarantee does not hold if a quorum is smaller than ``(n + f) // 2 + 1``, or with ``keep=False``. These settings
show how the protocol can fail.

References
----------
.. [1] M. Castro, B. Liskov, "Practical Byzantine fault tolerance", OSDI 1999, 173-186.
.. [2] M. Castro, B. Liskov, "Practical Byzantine fault tolerance and proactive recovery", ACM Transactions on Computer
       Systems 20 (2002) 398-461, doi:10.1145/571637.571640.

Examples
--------
>>> from accord.agents.messages.keys import Keys
>>> from accord.agents.messages.machine import Seat
>>> primary = PBFT().machine(Seat(0, n=5, f=1, servers=4, keys=Keys((0,))))
>>> client = PBFT().machine(Seat(4, n=5, f=1, servers=4, keys=Keys((4,)), commands=(Command(4, 0, 0, 7),)))
>>> request = client.start()[1][1].message
>>> primary.receive(primary.start()[0], 4, request)[1][0].to
(1, 2, 3)
"""

from collections.abc import Mapping
from typing import ClassVar

from pydantic import Field

from ....core.fields import declare_optional_count
from ...messages.base import Faults, Problem, Protocol, Timing, at_least, exactly
from ...messages.machine import Machine, Message, Seat, State, Value
from ..client import Client, Reply, Request
from ..command import Command
from ..pbft.certificates import (
    Checkpoint,
    Commit,
    Fetch,
    NewView,
    Notary,
    Prepare,
    PrePrepare,
    Stable,
    Transfer,
    ViewChange,
    digest,
)
from ..pbft.replica import Replica

__all__ = ["PBFT"]


class PBFT(Protocol):
    """A replicated ledger that does not depend on an honest primary."""

    problem: ClassVar[Problem] = Problem.LEDGER
    all_to_all: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.EVENTUAL
    first_node_leads: ClassVar[bool] = True
    client_faults: ClassVar[Faults] = Faults.BYZANTINE
    concurrent: ClassVar[bool] = True

    patience: int = Field(
        10,
        ge=2,
        title="Timeout (rounds)",
        description="rounds that a request can wait before a server leaves the view; doubled after each successive "
        "view without progress, except the first",
    )
    batch: int = Field(
        64, ge=1, title="Maximum batch size (commands)", description="greatest number of commands in a batch"
    )
    pipeline: int = Field(
        8,
        ge=1,
        title="Pipeline depth (batches)",
        description="greatest number of batches in progress at the same time; further requests wait",
    )
    checkpoint: int = Field(
        32,
        ge=1,
        title="Checkpoint interval (batches)",
        description="number of batches between two checkpoints",
    )
    prepare: int | None = declare_optional_count(
        "number of servers that must accept a batch before servers send commit messages; "
        "None: (n + f) // 2 + 1",
        title="Prepare quorum size",
    )
    commit: int | None = declare_optional_count(
        "number of servers that must send commit messages before a batch is executed; None: (n + f) // 2 + 1",
        title="Commit quorum size",
    )
    change: int | None = declare_optional_count(
        "number of servers that must ask for a view before it starts; None: (n + f) // 2 + 1",
        title="View-change quorum size",
    )
    keep: bool = Field(
        True,
        title="New views keep prepared batches",
        description="whether a new view keeps the batches that were prepared in earlier views",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        quorum = at_least((n + f) // 2 + 1)
        return {"prepare": quorum, "commit": quorum, "change": quorum, "keep": exactly(True)}

    def least(self, f: int) -> int:
        """Return 3f + 1, or f plus the largest given quorum if this is more."""
        return max(3 * f + 1, *((quorum or 0) + f for quorum in (self.prepare, self.commit, self.change)))

    def reign(self, state: State) -> int:
        """Return the number of the server's view, counted from 1."""
        return int(state.view) + 1

    def count_quorum(self, n: int, f: int) -> int:
        return self.commit or (n + f) // 2 + 1

    def machine(self, seat: Seat) -> Machine:
        servers = seat.servers
        if seat.node >= servers:
            return Client(seat, patience=2.0 * self.patience, matching=seat.f + 1, signed=True)
        return Replica(
            seat, servers, self.patience, self.pipeline, self.checkpoint, self._notary(seat, servers)
        )

    def _notary(self, seat: Seat, servers: int) -> Notary:
        quorum = (servers + seat.f) // 2 + 1
        prepare = self.prepare or quorum
        commit = self.count_quorum(servers, seat.f)
        change = self.change or quorum
        window = 2 * self.checkpoint
        return Notary(seat, servers, prepare, commit, change, window, self.batch, self.keep)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages about the first sequence numbers and views, except those that the keys cannot sign."""
        servers = seat.servers
        if not seat.keys.owners:
            return tuple(Reply(0, value) for value in values)
        client = seat.node if seat.node >= servers else seat.n - 1
        me = seat.keys.owners[0]
        sign = seat.keys.sign
        vouching = client if client in seat.keys.owners else me
        made: list[Message] = []
        for value in values:
            command = Command(client, 0, 0, value)
            vouched = sign(vouching, command)
            made += [Request(command, vouched), Reply(0, value), Transfer(Stable(), 0, ((command,),))]
            for view, number in ((0, 1), (0, 2), (1, 1)):
                name = digest((command,))
                prepare = sign(me, ("prepare", view, number, name))
                primary = view % servers
                if primary in seat.keys.owners:
                    signature = sign(primary, ("prepare", view, number, name))
                    made.append(PrePrepare(view, number, (command,), signature, (vouched,)))
                made += [Prepare(view, number, name, prepare), Commit(view, number, name)]
        for view in (1, 2):
            changed = ViewChange(view, Stable(), (), sign(me, ("view-change", view, Stable(), ())))
            made += [changed, NewView(view, (changed,), (), sign(me, ("new-view", view, (changed,), ())))]
        number = self.checkpoint
        made.append(Checkpoint(number, digest(()), sign(me, ("checkpoint", number, digest(())))))
        return (*made, Fetch(0, True, 0))
