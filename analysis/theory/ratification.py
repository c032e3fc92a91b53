"""Ratification: how many liars a quorum tolerates, and how likely it is that enough countries approve of a deal.

A quorum of q votes among n parties is safe against f liars if any two quorums share an honest party, that is, if
2q - n > f. Two different deals can then never both be ratified, because an honest party votes only once. The
quorum is live if the n - f honest parties can reach it alone, that is, if q <= n - f. A quorum can be both safe and
live if n > 3f [1]_. Its size is a compromise: a majority is live but hardly safe, and unanimity is safe but gives every
party a veto.

References
----------
.. [1] D. Malkhi, M. Reiter, "Byzantine quorum systems", Distributed Computing 11 (1998) 203-213,
       doi:10.1007/s004460050050.
"""

from math import comb, fsum

lazy from scipy.stats import binom

from ...core.errors import InputError

__all__ = ["approval", "most_borne", "most_safe", "passes"]


def most_safe(n: int, quorum: int) -> int:
    """Return the greatest number of liars that cannot get two deals ratified: 2q - n - 1.

    The result is -1 if two deals can be ratified even without liars.

    >>> [most_safe(10, quorum) for quorum in (5, 6, 7, 10)]
    [-1, 1, 3, 9]
    """
    return max(2 * quorum - n - 1, -1)


def most_borne(n: int, quorum: int) -> int:
    """Return the greatest number of liars that cannot block ratification: n - q.

    >>> [most_borne(10, quorum) for quorum in (6, 7, 10)]
    [4, 3, 0]
    """
    return n - quorum


def approval(levels: int, reservation: float) -> float:
    """Return the probability that a country approves of a deal that others have chosen, if the deal has only one issue.

    The country's values for the L levels of the issue are random and scaled to [0, 1]: one level has the value 1, one
    level has the value 0, and the values of all other levels are uniform between 0 and 1. With a reservation value r in
    (0, 1], the probability is 1/L + (1 - 2/L)(1 - r).

    Parameters
    ----------
    levels
        Number of levels of the issue, L >= 2.
    reservation
        The country's utility without a deal.

    Examples
    --------
    >>> round(approval(10, 0.25), 9), approval(2, 0.9), approval(10, 0), approval(10, 1.5)
    (0.7, 0.5, 1.0, 0.0)
    """
    if reservation <= 0:
        return 1.0
    return 1 / levels + (1 - 2 / levels) * (1 - reservation) if reservation <= 1 else 0.0


def passes(n: int, quorum: int, p: float, *, silent: int = 0, willing: int = 0) -> float:
    """Return the probability that a deal is ratified.

    The proposer approves. Each other honest party approves with probability p.

    Parameters
    ----------
    n
        Number of parties, including the proposer.
    quorum
        Number of votes that ratify a deal.
    p
        Probability that a party approves, independently of the others.
    silent, willing
        Numbers of liars that never vote, and of liars that vote for every deal.

    Raises
    ------
    InputError
        If p is not a probability, or there are more liars than parties other than the proposer.

    Examples
    --------
    >>> round(passes(10, 7, 0.7), 4), round(passes(10, 7, 0.7, silent=3), 4), passes(10, 10, 1, silent=1)
    (0.7297, 0.1176, 0.0)
    """
    drawn = n - 1 - silent - willing
    if not 0 <= p <= 1:
        raise InputError(f"p={p:g} must be a probability", "give one from 0 to 1")
    if drawn < 0:
        raise InputError(
            f"silent={silent}, willing={willing}: besides the proposer, there are only {n - 1} parties",
            "use fewer liars",
        )
    least = max(0, quorum - 1 - willing)
    enough = range(least, drawn + 1)
    try:
        return fsum(comb(drawn, votes) * p**votes * (1 - p) ** (drawn - votes) for votes in enough)
    except OverflowError:  # from 1,030 parties on, a binomial coefficient can exceed the greatest float
        return float(binom.sf(enough.start - 1, drawn, p))
