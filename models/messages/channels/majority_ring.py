"""Each server can talk to a majority of the servers, but no two servers have the same majority.

**Fault.** The servers form a ring 0, 1, ..., n - 1. Each server can talk only to its k nearest neighbours on each side,
where k is the smallest number for which 2k + 1 servers are a majority. Clients reach every server. Everything else is
the same as in a `partition`.
**Promise.** The promises are the same as for a `partition`.
**Effect.** Every server can reach a majority and may become leader. But the servers have different majorities. Servers
that a leader cannot reach receive nothing from it, and start new elections again and again.
**Names.** Majorities ring, the nemesis of Jepsen; a non-transitive partition.

References
----------
.. [1] K. Kingsbury, "Jepsen: a framework for distributed systems verification", ``jepsen.nemesis/majorities-ring``,
       https://github.com/jepsen-io/jepsen.

Examples
--------
>>> MajorityRing().among(servers=5, parties=6).groups
((0, 1, 5), (1, 2, 5), (2, 3, 5), (3, 4, 5), (4, 0, 5))
"""

from ....core.errors import InputError
from ..fixed_splits import FixedSplit

__all__ = ["MajorityRing"]


class MajorityRing(FixedSplit):
    """Give each server a different majority."""

    def group_servers(self, servers: int) -> list[list[int]]:
        """Return the arcs of the ring within which servers can talk.

        Raises
        ------
        InputError
            If there are fewer than four servers, because each would then reach all others.
        """
        if servers < 4:
            raise InputError(
                f"channel={self}: with {servers} servers, each would reach all others",
                "use n >= 4",
                changes=[("network.n", 4)],
            )
        side = (servers // 2 + 1) // 2  # the number k of neighbours on each side
        return [[(first + step) % servers for step in range(side + 1)] for first in range(servers)]
