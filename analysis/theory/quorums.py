"""Quorums: how large quorums must be so that any two of them share enough parties.

Among n parties, two quorums of the sizes q1 and q2 share at least q1 + q2 - n parties. The fault model determines how
many parties they must share. If parties only crash, one shared party is enough. If up to b parties lie but cannot forge
signatures, at least one shared party must be honest. This needs b + 1 shared parties (*dissemination*). If up to b
parties lie about anything, most shared parties must be honest. This needs 2b + 1 shared parties (*masking*) [1]_. Some
protocols use different quorums for reads and writes, or for their two phases. A quorum must then intersect only the
quorums of the other kind [2]_, [3]_.

References
----------
.. [1] D. Malkhi, M. Reiter, "Byzantine quorum systems", Distributed Computing 11 (1998) 203-213,
       doi:10.1007/s004460050050.
.. [2] D. K. Gifford, "Weighted voting for replicated data", SOSP 1979, 150-162, doi:10.1145/800215.806583.
.. [3] H. Howard, D. Malkhi, A. Spiegelman, "Flexible Paxos: quorum intersection revisited", OPODIS 2016, LIPIcs 70,
       25:1-25:14, doi:10.4230/LIPIcs.OPODIS.2016.25.
"""

from collections.abc import Callable, Mapping
from math import comb, fsum

lazy from scipy.stats import binom

from ...core.errors import InputError

__all__ = [
    "QUORUMS",
    "availability",
    "available",
    "dissemination",
    "flexible",
    "majority",
    "masking",
    "overlap",
]


def overlap(n: int, one: int, other: int) -> int:
    """Return the smallest number of parties that two quorums of sizes `one` and `other` share, among n parties.

    >>> overlap(5, 3, 3), overlap(4, 2, 2)
    (1, 0)
    """
    return max(0, one + other - n)


def majority(n: int) -> int:
    """Return the smallest quorum size with which any two quorums share a party: floor(n / 2) + 1.

    If f parties are down, the others contain a quorum as long as n >= 2f + 1.

    >>> majority(4), majority(5)
    (3, 3)
    """
    return n // 2 + 1


def dissemination(n: int, b: int) -> int:
    """Return the smallest quorum size with which any two quorums share b + 1 parties: ceil((n + b + 1) / 2).

    If b parties are down, the others contain a quorum as long as n >= 3b + 1. For n = 3b + 1, the quorum size is
    2b + 1, as usual in Byzantine agreement.

    >>> dissemination(4, 1), dissemination(7, 2)
    (3, 5)
    """
    return -(-(n + b + 1) // 2)  # division that rounds up


def masking(n: int, b: int) -> int:
    """Return the smallest quorum size with which any two quorums share 2b + 1 parties: ceil((n + 2b + 1) / 2).

    If b parties are down, the others contain a quorum as long as n >= 4b + 1.

    >>> masking(5, 1), masking(9, 2)
    (4, 7)
    """
    return -(-(n + 2 * b + 1) // 2)  # division that rounds up


def flexible(n: int, other: int) -> int:
    """Return the smallest quorum size that shares a party with every quorum of size `other`.

    >>> flexible(5, 3), flexible(5, 5), flexible(5, 1)
    (3, 1, 5)
    """
    return n - other + 1


def availability(n: int, quorum: int, p: float) -> float:
    """Return the probability that a quorum is up if each of n parties is down independently with probability p.

    Parameters
    ----------
    n
        Number of parties.
    quorum
        Number of parties that must be up. If one party is enough, the result is 1 - p^n.
    p
        Probability that a party is down.

    Examples
    --------
    >>> round(availability(5, 3, 0.1), 5)
    0.99144
    """
    if not 0 <= p <= 1:
        raise InputError(f"p={p:g} must be a probability", "give one from 0 to 1")
    try:
        return fsum(comb(n, up) * (1 - p) ** up * p ** (n - up) for up in range(max(0, quorum), n + 1))
    except OverflowError:  # from 1,030 parties on, a binomial coefficient can exceed the greatest float
        return float(binom.cdf(n - quorum, n, p))


QUORUMS: Mapping[str, Callable[[int, int], int]] = {
    "read-one": lambda n, f: 1,
    "abd": lambda n, f: majority(n),
    "raft": lambda n, f: majority(n),
    "pbft": dissemination,
    "hotstuff": lambda n, f: n - f,
}
"""For each protocol, the number of running servers that it needs to answer clients, as a function of n and f."""


def available(protocol: str, n: int, f: int | None, p: float) -> float | None:
    """Return the probability that the servers of a protocol can answer clients: the `availability` of its quorum.

    Parameters
    ----------
    protocol
        Name of the protocol. Its parameters are ignored, and quorums have their default sizes.
    n, f
        Number of servers, and number of faulty servers that the protocol is set up to tolerate. None if this number is
        unknown or differs between runs.
    p
        Probability that a server is down.

    Returns
    -------
    float or None
        None if `QUORUMS` does not contain the protocol, or if its quorum depends on `f` and `f` is None.

    Examples
    --------
    >>> available("raft", 5, None, 0.1) == availability(5, 3, 0.1), available("pbft", 5, None, 0.1)
    (True, None)
    """
    compute_quorum = QUORUMS.get(protocol.partition("(")[0])
    if compute_quorum is None:
        return None
    # An unknown f does no harm if all its values give the same quorum.
    possible_faults = range(n) if f is None else (f,)
    sizes = {compute_quorum(n, faults) for faults in possible_faults}
    return availability(n, sizes.pop(), p) if len(sizes) == 1 else None
