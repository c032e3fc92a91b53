"""Read one, write all: registers that all servers store, so a read asks only one server.

**Rule.** To read, a client asks one server. If no answer arrives within two rounds, which is the time for a request and
its answer, it asks the next server. To write, a client asks one server for its stamp, and sends its value with a
greater stamp to all servers. It waits for the answers of all servers, but at most two rounds. A server that has not
answered after two rounds has crashed.
The ids determine which server a client asks first, so renumbering the servers can change the results.
**Guarantee.** The protocol needs synchronous rounds and n > f servers, of which up to f may crash. Any number of
clients may crash. Registers are then regular, and every command is answered. During a write, some servers have the new
value and others do not. One read may then return the new value, and a later read the old one. With `repair`, a read
stores its result at all servers before it returns the result, so registers are atomic. If messages can be late or lost,
a server can miss a write. A later read from this server then returns the old value.
**Cost.** A read takes 2 message delays and 2 messages, and a write takes 4 delays and 2n + 2 messages. Each crashed
server that the client asks for a value or a stamp adds two rounds.
**Names.** ROWA, read-one write-all-available, available copies.

References
----------
.. [1] P. A. Bernstein, V. Hadzilacos, N. Goodman, "Concurrency control and recovery in database systems",
       Addison-Wesley 1987, chapter 8 (available copies).

Examples
--------
>>> ReadOne().least(2), ReadOne().promise
(3, <Consistency.REGULAR: 1>)
"""

from collections.abc import Mapping
from typing import ClassVar

from pydantic import Field

from ....core.errors import InputError
from ....core.fields import declare_optional_count
from ...messages.base import Faults, Timing, at_least
from ...messages.machine import Machine, Seat, Step
from ..registers.base import Consistency, RegisterProtocol
from ..registers.client import Progress, RegisterClient
from ..registers.quorums import Threshold

__all__ = ["ReadOne"]

_ROUND_TRIP = 2.0


class ReadOne(RegisterProtocol):
    """Registers that all servers store."""

    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    faults: ClassVar[Faults] = Faults.CRASH

    quorum: int | None = declare_optional_count(
        "number of servers whose answers are enough to end a write; None: all servers that have not crashed"
    )
    repair: bool = Field(
        False, description="whether a read stores its result at all servers before it returns"
    )

    @property
    def promise(self) -> Consistency:
        """The guarantee for reads: regular registers, or atomic registers with `repair`."""
        return Consistency.ATOMIC if self.repair else Consistency.REGULAR

    def count_quorum(self, n: int, f: int) -> int:
        return self.quorum or n

    def least(self, f: int) -> int:
        return f + 1

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"quorum": at_least(n)}

    def client(self, seat: Seat, servers: int) -> Machine:
        if self.quorum is not None and self.quorum > servers:
            raise InputError(
                f"quorum={self.quorum}, n={servers}: there are only {servers} servers",
                f"use quorum <= {servers}",
            )
        one, all_ = Threshold(servers, 1), Threshold(servers, self.quorum or servers)
        return _Client(seat, one, all_, _ROUND_TRIP, self.repair)


class _Client(RegisterClient):
    def audience(self, state: Progress) -> tuple[int, ...]:
        if state.writing is not None:
            return super().audience(state)
        return ((self.seat.node + state.attempt) % self.seat.servers,)

    def again(self, state: Progress) -> Step:
        if state.writing is not None and state.heard:  # all servers that have not crashed have answered
            return self.ended(state)
        return super().again(state)
