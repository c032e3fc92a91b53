"""The network splits into two halves, and only one server can talk to both.

**Fault.** Server n // 2 of the n servers is the bridge. The servers with lower ids cannot talk to the servers with
higher ids, but both groups can talk to the bridge. Clients reach every server. Everything else is the same as in a
`partition`.
**Promise.** The promises are the same as for a `partition`.
**Effect.** If n is odd, each half has a majority together with the bridge, so each half may elect a leader. The bridge
has only one vote in each term, so the two leaders have different terms. If servers follow the leader from which they
heard last, the bridge can alternate between the two leaders.
**Names.** Bridge nemesis of Jepsen; a partial partition with one node in both parts.

References
----------
.. [1] K. Kingsbury, "Jepsen: a framework for distributed systems verification", ``jepsen.nemesis/bridge``,
       https://github.com/jepsen-io/jepsen.
.. [2] M. Alfatafta, B. Alkhatib, A. Alquraan, S. Al-Kiswany, "Toward a generic fault tolerance technique for partial
       network partitioning", OSDI 2020, 351-368.

Examples
--------
>>> Bridge().among(servers=5, parties=6).groups
((0, 1, 2, 5), (2, 3, 4, 5))
"""

from ....core.errors import InputError
from ..fixed_splits import FixedSplit

__all__ = ["Bridge"]


class Bridge(FixedSplit):
    """Split the servers into two halves that share one server."""

    def group_servers(self, servers: int) -> list[range]:
        """Return the two halves, which both contain the bridge.

        Raises
        ------
        InputError
            If there are fewer than three servers.
        """
        if servers < 3:
            raise InputError(
                f"channel={self}: a bridge needs at least 3 servers, and there are {servers}",
                "use n >= 3",
                changes=[("network.n", 3)],
            )
        middle = servers // 2
        return [range(middle + 1), range(middle, servers)]
