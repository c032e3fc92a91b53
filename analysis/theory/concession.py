"""Time-dependent concession: how much a negotiator has conceded, and when a buyer and a seller agree.

A time-dependent tactic moves from its best price to its reservation price as the deadline T approaches. At time t, it
has conceded the share alpha(t) of the distance between these prices. The parameter beta determines the speed. With
beta < 1, the tactic concedes only shortly before the deadline (*Boulware*). With beta > 1, it concedes early
(*Conceder*).

Other software uses other conventions. Genius uses the name e for beta. In NegMAS, a tactic asks for the utility
1 - t^(1 / beta), and its parameter is the exponent 1 / beta. This exponent is 4 for "boulware" (beta = 1/4), and 1/4
for "conceder" (beta = 4).

References
----------
.. [1] P. Faratin, C. Sierra, N. R. Jennings, "Negotiation decision functions for autonomous agents", Robotics and
       Autonomous Systems 24 (1998) 159-182, doi:10.1016/S0921-8890(98)00029-3.
"""

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.optimize import brentq

from ...core.errors import InputError

__all__ = ["crossing", "exponential", "polynomial"]

Floats = NDArray[np.float64]


def polynomial(time: ArrayLike, beta: float, *, k: float = 0.0, deadline: float = 1.0) -> Floats:
    """Return the conceded share alpha(t) = k + (1 - k) (min(t, T) / T)^(1 / beta) [1]_.

    Parameters
    ----------
    time
        Times t >= 0, in rounds or as shares of the deadline.
    beta
        The parameter beta, greater than 0. With a greater beta, the party concedes earlier.
    k
        Share conceded at the start, in [0, 1].
    deadline
        The deadline T, in the unit of `time`, greater than 0. After the deadline, everything is conceded.

    Returns
    -------
    The conceded share alpha, from k to 1, in the shape of `time`.

    Examples
    --------
    >>> polynomial([0.25, 0.5, 0.75], beta=2).round(5).tolist()
    [0.5, 0.70711, 0.86603]
    """
    passed = _compute_elapsed_share(time, beta, deadline)
    if not 0 <= k <= 1:
        raise InputError(f"k={k:g}: the share conceded at the start must be in [0, 1]", "use k=0..1")
    return k + (1 - k) * passed ** (1 / beta)


def exponential(time: ArrayLike, beta: float, *, k: float = 0.1, deadline: float = 1.0) -> Floats:
    """Return the conceded share alpha(t) = exp((1 - min(t, T) / T)^beta ln k) [1]_.

    `polynomial` explains the parameters. Here, k must be greater than 0. Otherwise, the party would
    never concede anything before the deadline.

    Returns
    -------
    The conceded share alpha, from k to 1, in the shape of `time`.

    Examples
    --------
    >>> exponential([0.0, 0.25, 0.5, 0.75], beta=1).round(5).tolist()
    [0.1, 0.17783, 0.31623, 0.56234]
    """
    passed = _compute_elapsed_share(time, beta, deadline)
    if not 0 < k <= 1:
        raise InputError(f"k={k:g}: the exponential curve needs 0 < k <= 1", "use a small k, such as 0.01")
    grown: Floats = np.exp((1 - passed) ** beta * np.log(k))
    return grown


def crossing(
    buyer: tuple[float, float], seller: tuple[float, float], betas: tuple[float, float] = (1.0, 1.0)
) -> tuple[float, float] | None:
    """Return the time and the price at which a buyer and a seller agree if both concede polynomially with k = 0.

    If both have the same beta, the price does not depend on beta, because both have conceded the same share.

    Parameters
    ----------
    buyer
        The buyer's first and last price, in ascending order.
    seller
        The seller's last and first price, in ascending order.
    betas
        The parameters beta of the buyer and the seller, greater than 0.

    Returns
    -------
    (float, float) or None
        Time as a share of the deadline, and price. None if the buyer's last price is below the seller's last price. If
        the buyer's first price is not below the seller's first price, they agree at time 0 at the buyer's price.

    Examples
    --------
    >>> crossing((10, 20), (15, 25))
    (0.75, 17.5)
    >>> crossing((10, 20), (21, 25)) is None
    True
    """
    for name, (low, high) in (("buyer", buyer), ("seller", seller)):
        if not -np.inf < low <= high < np.inf:
            raise InputError(
                f"{name}=({low:g}, {high:g}): prices must be finite and ascending", "give the lower one first"
            )

    def bids(time: float) -> float:
        return buyer[0] + (buyer[1] - buyer[0]) * float(polynomial(time, betas[0]))

    def gap(time: float) -> float:
        return seller[1] - (seller[1] - seller[0]) * float(polynomial(time, betas[1])) - bids(time)

    if gap(1.0) > 0:
        return None
    time = 0.0 if gap(0.0) <= 0 else float(brentq(gap, 0.0, 1.0, xtol=1e-15, rtol=1e-14))
    return time, bids(time)


def _compute_elapsed_share(time: ArrayLike, beta: float, deadline: float) -> Floats:
    """Return the share of the deadline that has passed, at most 1."""
    times = np.asarray(time, dtype=float)
    if not 0 < beta < np.inf:
        raise InputError(f"beta={beta:g}: beta must be finite and greater than 0", "use a value such as 1")
    if not 0 < deadline < np.inf:
        raise InputError(
            f"deadline={deadline:g}: a deadline must be finite and greater than 0",
            "use 1 for times from 0 to 1",
        )
    if not (times >= 0).all():
        raise InputError(f"time={times[~(times >= 0)].flat[0]:g}: times start at 0", "use time >= 0")
    passed: Floats = np.minimum(times, deadline) / deadline
    return passed
