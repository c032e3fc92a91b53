"""Alternating offers over a pie of size one: the first proposer's share in equilibrium.

One party proposes a division. If all accept it, the game ends. Otherwise another party proposes in the next round. For
a party with the discount factor d, a share is worth only d times as much if it comes one round later. With perfect
information, the first proposer offers each of the others exactly what this party could get by refusing, and all accept.
The parties therefore agree immediately.

References
----------
.. [1] A. Rubinstein, "Perfect equilibrium in a bargaining model", Econometrica 50 (1982) 97-109, doi:10.2307/1912531.
.. [2] I. Stahl, "Bargaining Theory", Stockholm School of Economics 1972.
.. [3] V. Krishna, R. Serrano, "Multilateral bargaining", Review of Economic Studies 63 (1996) 61-80,
       doi:10.2307/2298115.
"""

from ...core.errors import InputError

__all__ = ["rubinstein", "stahl", "unanimity"]


def rubinstein(own: float, other: float) -> float:
    """Return the first proposer's share for two parties without a deadline: (1 - d2) / (1 - d1 d2) [1]_.

    Parameters
    ----------
    own, other
        Discount factors per round, in (0, 1] and not both 1: d1 of the first proposer and d2 of the other party.

    Returns
    -------
    float
        The first proposer's share; the other one gets the rest.

    Examples
    --------
    >>> rubinstein(0.5, 0.5)
    0.6666666666666666
    >>> round(rubinstein(0.9, 0.8), 7), round(rubinstein(0.8, 0.9), 7)
    (0.7142857, 0.3571429)
    """
    _check(own=own, other=other)
    if own == other == 1:
        raise InputError(
            "own=1, other=1: without a cost of waiting every division is an equilibrium",
            "use a smaller discount factor",
        )
    return (1 - other) / ((1 - own) + own * (1 - other))  # 1 - d1 d2, written so that no digits cancel


def stahl(rounds: int, own: float, other: float) -> float:
    """Return the first proposer's share for two parties with a deadline [2]_.

    After the last round, there is nothing left to divide, so the last proposer takes all. In every earlier round, the
    proposer keeps 1 - d v, where d is the other party's discount factor, and v is the share that this party would keep
    as the next proposer. Backward induction gives R (1 - (d1 d2)^m) for 2m rounds, and R (1 - (d1 d2)^m) + (d1 d2)^m
    for 2m + 1 rounds. R is Rubinstein's share, which is the limit for many rounds.

    Parameters
    ----------
    rounds
        Maximum number of proposals.
    own, other
        Discount factors per round of the first proposer and of the other party, in (0, 1].

    Returns
    -------
    float
        The first proposer's share; the other one gets the rest.

    Examples
    --------
    >>> [round(stahl(rounds, 0.9, 0.9), 6) for rounds in (1, 2, 3, 4, 10, 100)]
    [1.0, 0.1, 0.91, 0.181, 0.342801, 0.526302]
    """
    if rounds < 1:
        raise InputError(f"rounds={rounds}: there must be at least one proposal", "use rounds >= 1")
    _check(own=own, other=other)
    pairs, last = divmod(rounds, 2)
    if own == other == 1:
        return float(last)
    late = (own * other) ** pairs
    return rubinstein(own, other) * (1 - late) + last * late


def unanimity(n: int, discount: float) -> float:
    """Return the proposer's share if all n parties must accept: 1 / (1 + (n - 1) d) [3]_.

    This result holds for two rules. Under the first rule, parties that accept leave with their shares, and only those
    that refuse continue to bargain. The equilibrium is then unique. Under the second rule, all parties continue to
    bargain, and the party that refused proposes next. The result is then the stationary equilibrium. In both cases,
    each party except the proposer gets d times the proposer's share. For two parties, the result is Rubinstein's.

    Parameters
    ----------
    n
        Number of parties.
    discount
        Discount factor d per round, the same for all, in (0, 1].

    Returns
    -------
    float
        The proposer's share; the others divide the rest equally.

    Examples
    --------
    >>> round(unanimity(3, 0.9), 7)
    0.3571429
    """
    if n < 1:
        raise InputError(f"n={n}: there must be at least one party", "use n >= 1")
    _check(discount=discount)
    return 1 / (1 + (n - 1) * discount)


def _check(**discounts: float) -> None:
    for name, discount in discounts.items():
        if not 0 < discount <= 1:
            raise InputError(
                f"{name}={discount:g}: a discount factor must be in (0, 1]; use 1 if waiting costs nothing"
            )
