"""The cost of agreement: the exact number of messages that a protocol sends, and its message delays.

The formulas count all messages between two different parties. Messages of a party to itself do not count, so a
broadcast to all takes n - 1 messages. The formulas hold for runs without traitors in which all inputs are equal and
every message takes one round. The parameter f is the number of traitors that the protocol is set up to tolerate.
Published formulas may differ: if messages of a party to itself count, Bracha's broadcast takes n(2n + 1) messages.

For a ledger on n servers, the cost is the number of messages for one additional command, if a client waits for each
answer before it sends the next command. It includes all messages that the command causes, from the request to the
replies. Message delays are counted until the client accepts the answer. Messages that do not depend on commands are
excluded, such as elections and heartbeats. PBFT's checkpoints are excluded too; they take n(n - 1) messages after a
fixed number of commands.

References
----------
.. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming
       Languages and Systems 4 (1982) 382-401, doi:10.1145/357172.357176.
.. [2] D. Dolev, H. R. Strong, "Authenticated algorithms for Byzantine agreement", SIAM Journal on Computing 12
       (1983) 656-666, doi:10.1137/0212045.
.. [3] P. Berman, J. A. Garay, K. J. Perry, "Towards optimal distributed consensus", FOCS 1989, 410-415,
       doi:10.1109/SFCS.1989.63511.
.. [4] M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols", PODC 1983, 27-30,
       doi:10.1145/800221.806707.
.. [5] G. Bracha, "Asynchronous Byzantine agreement protocols", Information and Computation 75 (1987) 130-143,
       doi:10.1016/0890-5401(87)90054-X.
.. [6] D. Dolev, N. A. Lynch, S. S. Pinter, E. W. Stark, W. E. Weihl, "Reaching approximate agreement in the
       presence of faults", Journal of the ACM 33 (1986) 499-516, doi:10.1145/5925.5931.
.. [7] L. Lamport, "The part-time parliament", ACM Transactions on Computer Systems 16 (1998) 133-169,
       doi:10.1145/279227.279229.
.. [8] J. N. Gray, "Notes on data base operating systems", in: Operating Systems, LNCS 60 (1978) 393-481,
       doi:10.1007/3-540-08755-9_9.
.. [9] D. Ongaro, J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014, 305-319.
.. [10] M. Castro, B. Liskov, "Practical Byzantine fault tolerance", OSDI 1999, 173-186.
.. [11] M. Yin, D. Malkhi, M. K. Reiter, G. Golan Gueta, I. Abraham, "HotStuff: BFT consensus with linearity and
       responsiveness", PODC 2019, 347-356, doi:10.1145/3293611.3331591.
.. [12] M. K. Reiter, "Secure agreement protocols: reliable and atomic group multicast in Rampart", CCS 1994, 68-80,
        doi:10.1145/191177.191194.
"""

from collections.abc import Callable, Mapping
from itertools import accumulate
from math import ceil, log
from operator import mul

__all__ = [
    "DELAYS",
    "MESSAGES",
    "approximate",
    "approximate_rounds",
    "ben_or",
    "berman_garay_perry",
    "bracha",
    "delays",
    "dolev_strong",
    "hotstuff",
    "messages",
    "oral_messages",
    "paxos",
    "pbft",
    "phase_king",
    "raft",
    "ratification",
    "signed_messages",
    "two_phase_commit",
]


def oral_messages(n: int, m: int) -> int:
    """Return the number of messages of OM(m): the sum over k = 0..m of (n - 1)(n - 2)...(n - 1 - k) [1]_.

    >>> oral_messages(4, 1), oral_messages(7, 2)
    (9, 156)
    """
    return sum(accumulate((n - 1 - k for k in range(m + 1)), mul))


def signed_messages(n: int, m: int) -> int:
    """Return the number of messages of SM(m): each party forwards the order to all that have not signed it [1]_.

    With m = 0, the order is not forwarded.
    """
    return (n - 1) ** 2 if m else n - 1


def dolev_strong(n: int, f: int) -> int:
    """Return the number of messages of a Dolev-Strong broadcast: each party sends the value to all, n(n - 1) [2]_.

    With f = 0, only the sender sends the value.
    """
    return n * (n - 1) if f else n - 1


def phase_king(n: int, f: int) -> int:
    """Return the number of messages of the phase-king protocol with two rounds per phase [3]_.

    In each of f + 1 phases, all parties send to all. Then the king sends to all.
    """
    return (f + 1) * (n - 1) * (n + 1)


def berman_garay_perry(n: int, f: int) -> int:
    """Return the number of messages of the phase-king protocol with three rounds per phase [3]_.

    In each of f + 1 phases, all parties send to all twice. Then the king sends to all.
    """
    return (f + 1) * (n - 1) * (2 * n + 1)


def ben_or(n: int, rounds: int = 1) -> int:
    """Return the number of messages of Ben-Or's consensus if all parties decide in the same round [4]_.

    All parties send to all twice in each round, and twice more after the decision. If all inputs are equal, the parties
    decide in the first round.
    """
    return 2 * n * (n - 1) * (rounds + 1)


def bracha(n: int) -> int:
    """Return the number of messages of a reliable broadcast: one party sends to all, then all send to all twice [5]_.

    >>> bracha(4)
    27
    """
    return (n - 1) * (2 * n + 1)


def ratification(n: int) -> int:
    """Return the number of messages of a ratification: proposals, votes, and certificates from all to all [12]_.

    >>> ratification(4)
    18
    """
    return (n - 1) * (n + 2)


def approximate_rounds(n: int, f: int, epsilon: float = 0.01) -> int:
    """Return the number of rounds of approximate agreement for inputs in [0, 1].

    Each round divides the range of the values by at least c = (n - 2f - 1) // f + 1. The result is the smallest
    number of rounds that guarantees a range of at most epsilon [6]_. With f = 0, one round is enough.

    >>> approximate_rounds(7, 2)
    7
    """
    # rounding errors must not add a round
    return ceil(log(1 / epsilon) / log((n - 2 * f - 1) // f + 1) - 1e-9) if f else 1


def approximate(n: int, f: int, epsilon: float = 0.01) -> int:
    """Return the number of messages of approximate agreement for inputs in [0, 1]: all to all in every round [6]_."""
    return approximate_rounds(n, f, epsilon) * n * (n - 1)


def paxos(n: int) -> int:
    """Return the number of messages of Paxos if the first ballot succeeds [7]_.

    The leader sends a prepare message to all, receives their promises, and sends an accept message to all. Then all
    parties send to all.
    """
    return (n - 1) * (n + 3)


def two_phase_commit(n: int) -> int:
    """Return the number of messages of a commit: a request, a vote and an outcome for each participant [8]_."""
    return 3 * (n - 1)


def raft(n: int) -> int:
    """Return the number of messages of a command: request, reply, and an entry and an answer for each follower [9]_.

    >>> raft(5)
    10
    """
    return 2 * (n - 1) + 2


def pbft(n: int) -> int:
    """Return the number of messages of a command: 1 + (n - 1) + (n - 1)^2 + n(n - 1) + n = 2n^2 - n + 1 [10]_.

    The terms are the request, the primary's pre-prepare, a prepare from each of the others to all, a commit from all to
    all, and a reply from each server.

    >>> pbft(4), pbft(7), pbft(10)
    (29, 92, 191)
    """
    return 2 * n * n - n + 1


def hotstuff(n: int) -> int:
    """Return the number of messages of a command: 4 proposals to all, votes for them, n requests and n replies [11]_.

    Three empty blocks follow the block with the command. The last empty block carries the third consecutive
    certificate, which commits the command. The count includes the votes for this block, but not the votes that the
    leader sends to itself. The sum is 8(n - 1) + 2n.

    >>> hotstuff(4)
    32
    """
    return 8 * (n - 1) + 2 * n


MESSAGES: Mapping[str, Callable[[int, int], int]] = {
    "oral-messages": oral_messages,
    "signed-messages": signed_messages,
    "dolev-strong": dolev_strong,
    "phase-king": phase_king,
    "berman-garay-perry": berman_garay_perry,
    "ben-or": lambda n, f: ben_or(n),
    "ben-or-byzantine": lambda n, f: ben_or(n),
    "bracha": lambda n, f: bracha(n),
    "flood-set": lambda n, f: (f + 1) * n * (n - 1),
    "minimum": lambda n, f: n * (n - 1),
    "ratification": lambda n, f: ratification(n),
    "approximate": approximate,
    "paxos": lambda n, f: paxos(n),
    "two-phase-commit": lambda n, f: two_phase_commit(n),
    "raft": lambda n, f: raft(n),
    "pbft": lambda n, f: pbft(n),
    "hotstuff": lambda n, f: hotstuff(n),
}
"""The formula for the number of messages of each protocol, as a function of n and f; see `messages`."""


def messages(protocol: str, n: int, f: int) -> int | None:
    """Return the number of messages of a run without traitors and with equal inputs, or of one command in a ledger.

    Parameters
    ----------
    protocol
        Name of the protocol, without parameters. The formulas are only for the default parameters.
    n, f
        Number of parties, and number of traitors that the protocol is set up to tolerate. n must not be below the
        protocol's proven bound.

    Returns
    -------
    int or None
        None if `MESSAGES` does not contain the protocol.
    """
    count = MESSAGES.get(protocol)
    return None if count is None else count(n, f)


DELAYS: Mapping[str, Callable[[int, int], int]] = {
    "oral-messages": lambda n, f: f + 1,
    "signed-messages": lambda n, f: f + 1,
    "dolev-strong": lambda n, f: f + 1,
    "phase-king": lambda n, f: 2 * (f + 1),
    "berman-garay-perry": lambda n, f: 3 * (f + 1),
    "ben-or": lambda n, f: 2,
    "ben-or-byzantine": lambda n, f: 2,
    "bracha": lambda n, f: 3 if f else 2,  # with f = 0, a party delivers after its own ready message
    "flood-set": lambda n, f: f + 1,
    "minimum": lambda n, f: 1,
    "ratification": lambda n, f: 3,
    "approximate": approximate_rounds,
    "paxos": lambda n, f: 4,
    "two-phase-commit": lambda n, f: 3,
    "raft": lambda n, f: 4,
    "pbft": lambda n, f: 5,
    # with f = 0, the client accepts the reply of the leader alone, which comes one delay before the others
    "hotstuff": lambda n, f: 9 if f else 8,
}
"""The formula for the message delays of each protocol, as a function of n and f (n >= 4); see `delays`."""


def delays(protocol: str, n: int, f: int) -> int | None:
    """Return the number of message delays until all parties have decided, or until the client has its answer.

    The parameters and the assumptions are those of `messages`.
    """
    count = DELAYS.get(protocol)
    return None if count is None else count(n, f)
