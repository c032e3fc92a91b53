"""Legislative bargaining: the equilibrium shares under Baron and Ferejohn's closed rule.

The n parties divide a pie of size one. One party proposes a division. The proposal passes if q parties vote for it,
including the proposer. Otherwise, all gains shrink by the discount factor d, and the next proposer is chosen. A
proposer needs q - 1 votes besides its own, and buys the cheapest ones. A vote costs d times the share that the voter
expects in the next round. This share depends on how the next proposer is chosen:

* At random: every party expects 1/n, so a vote costs d/n [1]_.
* In turn: the parties know who proposes next. If q < n, the next proposer would also take all, so n - 2 other parties
  expect nothing. Their votes are free, and there are enough of them. The first proposer therefore takes all, even if
  the others are patient [2]_. If q = n, the proposer must pay for every vote. The share of the party that proposes k
  rounds later is then proportional to d^k.
* Always the same party: this party takes all, because no other party can ever make an offer.

These are the stationary equilibria in which identical parties are treated equally. Every first proposal passes. With a
deadline, the last proposer takes all, and the shares in earlier rounds are those above. The only exception is q = n
with proposers in turn, where the deadline changes the shares in all rounds.

References
----------
.. [1] D. P. Baron, J. A. Ferejohn, "Bargaining in legislatures", American Political Science Review 83 (1989) 1181-1206,
       doi:10.2307/1961664.
.. [2] S. N. Ali, B. D. Bernheim, X. Fan, "Predictability and power in legislative bargaining", Review of Economic
       Studies 86 (2019) 500-525, doi:10.1093/restud/rdy007.
"""

import numpy as np
from numpy.typing import NDArray

from ...core.errors import InputError

__all__ = ["one_proposer", "proposers_by_lot", "proposers_in_turn"]

Floats = NDArray[np.float64]


def proposers_by_lot(n: int, quota: int, discount: float) -> Floats:
    """Return the shares if the next proposer is drawn at random [1]_.

    The proposer gets 1 - d (q - 1) / n. Its q - 1 partners get d / n each, and the others get nothing. All sets of
    q - 1 partners are equally likely.

    Parameters
    ----------
    n
        Number of parties.
    quota
        Number of votes that pass a proposal, including the proposer's vote, from 1 to n.
    discount
        Discount factor d per round, the same for all, in (0, 1].

    Returns
    -------
    (n,) array
        Shares of the proposer, of its partners, and of the others, in this order; they sum to one.

    Examples
    --------
    >>> proposers_by_lot(3, 2, 1.0).round(4).tolist()
    [0.6667, 0.3333, 0.0]
    >>> proposers_by_lot(5, 3, 0.8).round(4).tolist()
    [0.68, 0.16, 0.16, 0.0, 0.0]
    """
    _check(n, quota, discount)
    shares = np.zeros(n)
    shares[1:quota] = discount / n
    shares[0] = 1 - discount * (quota - 1) / n
    return shares


def proposers_in_turn(n: int, quota: int, discount: float) -> Floats:
    """Return the shares if the parties propose in turn: the first proposer gets all, unless the quota is n [2]_.

    If the quota is n, the shares are proportional to 1, d, d^2, ..., d^(n - 1).

    `proposers_by_lot` explains the parameters.

    Returns
    -------
    (n,) array
        Shares in the order in which the parties propose; they sum to one.

    Examples
    --------
    >>> proposers_in_turn(3, 2, 0.9).tolist()
    [1.0, 0.0, 0.0]
    >>> proposers_in_turn(3, 3, 0.5).round(4).tolist()
    [0.5714, 0.2857, 0.1429]
    """
    _check(n, quota, discount)
    if quota < n:
        return one_proposer(n, quota, discount)
    turn: Floats = np.power(discount, np.arange(n))
    shares: Floats = turn / turn.sum()
    return shares


def one_proposer(n: int, quota: int, discount: float) -> Floats:
    """Return the shares if the same party proposes in every round: it gets all.

    `proposers_by_lot` explains the parameters.

    Returns
    -------
    (n,) array
        Shares of the proposer and of the others; they sum to one.

    Examples
    --------
    >>> one_proposer(3, 3, 0.9).tolist()
    [1.0, 0.0, 0.0]
    """
    _check(n, quota, discount)
    shares = np.zeros(n)
    shares[0] = 1
    return shares


def _check(n: int, quota: int, discount: float) -> None:
    if n < 1:
        raise InputError(f"n={n}: there must be at least one party", "use n >= 1")
    if not 1 <= quota <= n:
        raise InputError(f"quota={quota}, n={n}: a quota is from 1 to n votes", f"use quota=1..{n}")
    if not 0 < discount <= 1:
        raise InputError(
            f"discount={discount:g}: a discount factor must be in (0, 1]; use 1 if waiting costs nothing"
        )
