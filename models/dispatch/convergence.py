"""Convergence of price consensus: the feedback with which prices come to rest, and the time that they need."""

from math import inf, log

import numpy as np
from scipy.linalg import eigvalsh

from ...core.array_types import Values
from .economic_dispatch import optimum
from .supply import MEMORY, Supply
from .units import Units

__all__ = ["LARGEST", "expected_rounds", "feedback_limit", "growth"]


LARGEST = 500
"""The number of units for which `growth` takes about a second."""


def feedback_limit(units: Units, weights: Values) -> float:
    """Return the limit of the feedback, below which prices converge in price consensus without a leader.

    The feedback is the change of a unit's price for each megawatt that is missing. If it is above the limit, prices
    oscillate with growing amplitude.

    Let x be the prices, and y the units' estimates of the missing power. In the next round, they are x' = W x + e y and
    y' = W y - S (x' - x), where W is the matrix of weights and e is the feedback. S is diagonal: its entry 1/(2a) is
    the power that a unit adds if its price rises by one. A mode that grows by the factor m in each round satisfies
    (m - W)^2 x = -e (m - 1) S x. Let W be symmetric, with all eigenvalues but one inside the unit circle. Then m can
    leave the unit circle only at -1, where (1 + W)^2 x = 2 e S x. The limit of e is therefore half the smallest
    eigenvalue l of the problem (1 + W)^2 x = l S x. This derivation assumes that no unit is at a limit of its power.
    Units at a limit do not react to prices, which makes convergence easier. For a unit without curvature, S has the
    slope of `Supply`. Its moving reference turns the factor m - 1 into m - 1 + `MEMORY`, so the limit is still safe.

    Parameters
    ----------
    units
        The generating units.
    weights : (n, n)
        Matrix whose rows sum to one. If the matrix is asymmetric, its symmetric part is used as an approximation.

    Returns
    -------
    float
        The limit, in money per MWh for each missing megawatt; 0 if prices oscillate even without feedback.

    Examples
    --------
    A single unit knows the missing power exactly. The limit is then twice the feedback that corrects the mismatch in
    one step:

    >>> round(feedback_limit(Units.of([(0.25, 0, 0, 0, 9)], demand=5), np.ones((1, 1))), 9)
    1.0
    """
    root = np.eye(units.n) + (weights + weights.T) / 2
    return max(float(eigvalsh(root @ root, np.diag(Supply(units).slopes))[0]) / 2, 0.0)


def expected_rounds(units: Units, weights: Values, feedback: float, rest: float) -> float:
    """Return the approximate number of rounds until prices rest in price consensus without a leader.

    The state (x, y) of `feedback_limit` is multiplied by a matrix in each round. One of its eigenvalues is 1, because
    the sum of all estimates and powers is constant. The next largest one determines how fast prices converge. Units at
    a limit of their power in the least-cost dispatch do not react to prices.

    The units of measure are those of `feedback_limit`. Prices rest if they change by less than `rest` in a round. The
    result is infinite if prices do not converge.
    """
    rate = growth(units, weights, feedback)
    return log(rest) / log(rate) if 0 < rate < 1 - 1e-12 and rest < 1 else inf


def growth(
    units: Units, weights: Values, feedback: float, leader: int | None = None, slopes: Values | None = None
) -> float:
    """Return the factor by which a small distance from the least-cost dispatch changes in each round.

    If the factor is greater than 1, linear averaging cannot converge to this dispatch. Without a `leader`, all units
    estimate the mismatch. `slopes` are the `Supply.slopes` of the run, by default those of these units.

    Examples
    --------
    The feedback 1/2 corrects the mismatch of this unit in one step, and three times as much doubles it:

    >>> growth(Units.of([(0.25, 0, 0, 0, 9)], demand=5), np.ones((1, 1)), 1.5, leader=0)
    2.0
    """
    powers, slack = optimum(units).powers, 1e-9 * units.demand
    reacts = (powers > units.low + slack) & (powers < units.high - slack)
    for unit, curve in units.curves.items():  # a corner of the costs holds a unit like a limit
        reacts[unit] &= np.abs(curve.powers - powers[unit]).min() > slack
    strength = np.diag(np.where(reacts, Supply(units).slopes if slopes is None else slopes, 0.0))
    own = np.eye(units.n)
    # The power of a unit without curvature also depends on its reference, which is a further part of the state.
    flat = own[:, reacts & (units.a == 0)]
    moves, kept = MEMORY * flat.T @ strength, np.eye(flat.shape[1])
    if leader is None:
        after = np.block(
            [
                [weights, feedback * own, 0 * flat],
                [strength @ (own - weights) - flat @ moves, weights - feedback * strength, 0 * flat],
                [moves, 0 * flat.T, kept],
            ]
        )
    else:
        measured = feedback * np.outer(own[leader], np.ones(units.n))
        after = np.block([[weights - measured @ strength, -measured @ flat], [moves, kept]])
    # Some eigenvalues are 1, and belong to quantities that need not converge: the sum of all estimates and powers, and
    # the division of power among units with the same constant marginal cost.
    constant = (leader is None) + max(len(kept) - 1, 0)
    values = np.linalg.eigvals(after)
    return float(np.abs(values[np.argsort(np.abs(values - 1))[constant:]]).max())
