"""The current leader cannot talk to the other servers. The partition moves whenever another server becomes leader.

**Fault.** The partition separates the server that became leader last from all other servers. When another server
becomes leader, the partition moves to it, and the previous leader is connected again. Clients reach every server.
Before the first election, and in protocols without leaders, the partition separates party 0. Everything else is the
same as in a `partition`.
**Promise.** The promises are the same as for a `partition`.
**Effect.** A leader that is alone cannot commit any command, but may believe that it still leads. The other servers
elect a new leader. If the partition still exists, the new leader is cut off too, so no command is answered before the
partition ends. A partition that is shorter than an election hits only one leader. With `every`, it returns and hits the
leader of that time.
**Names.** Isolated leader, partitioned leader or primary; the nemesis of Jepsen that isolates primaries.

References
----------
.. [1] K. Kingsbury, "Jepsen: a framework for distributed systems verification", https://github.com/jepsen-io/jepsen.

Examples
--------
>>> from accord.models import Servers
>>> model = Servers(protocol="raft", channel="leader-partition(at=30, until=60)", commands=20, rng=1).run()
>>> len(model.simulation.led) > 1, model.outcome()["answered"], model.verdict.violated
(True, 40, ())
"""

from collections.abc import Sequence
from typing import Self

from ..borders import Border

__all__ = ["LeaderPartition"]


class LeaderPartition(Border):
    """Separate the current leader from the other servers."""

    _servers: int | None = None
    _led: Sequence[tuple[float, int, int]] = ()

    def among(self, servers: int, parties: int) -> Self:
        """Return this channel for a given number of servers. Clients have the node ids after the servers."""
        made = self._copy_for_run()
        made._servers = servers
        return made

    def following(self, led: Sequence[tuple[float, int, int]]) -> Self:
        """Return this channel for a run with the given history of leaders."""
        made = self._copy_for_run()
        made._led = led
        return made

    def crosses(self, sender: int, recipient: int) -> bool:
        """Return whether a message is between the current leader and another server."""
        leader = self._led[-1][1] if self._led else 0
        other = recipient if sender == leader else sender
        return leader in (sender, recipient) and (self._servers is None or other < self._servers)
