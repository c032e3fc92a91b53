"""An interior-point method for the stationary equilibrium, if each proposer chooses from a list of coalitions.

Members of one kind have the same weight, recognition probability p and discount factor d. The unknowns are the value v
of each kind, the cost C that a proposer of each kind pays, and the probability x of each coalition. They satisfy:

1. v = p (1 - C) + m d v, where m is the probability that another member buys the vote. It depends on x.
2. The probabilities x of each kind of proposer sum to one.
3. A coalition costs C + z with z >= 0, and x z = 0. A proposer therefore chooses only cheapest coalitions.

The method replaces x z = 0 by x z = t. It makes Newton steps while it lowers t towards 0. On the way,
condition 1 has the mean cost of the chosen coalitions in place of C, so that the values still sum to one dollar.
"""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

__all__ = ["Kinds", "restricted_equilibrium"]

Floats = NDArray[np.float64]

_STEPS = 300
_INSIDE = 0.9  # a step goes at most this part of the way to the nearest bound


class Kinds(NamedTuple):
    """The number of members of each kind, and the recognition probability and discount factor of one such member."""

    sizes: Floats
    probabilities: Floats
    discounts: Floats


def restricted_equilibrium(
    kinds: Kinds, owners: NDArray[np.intp], partners: Floats, precision: float
) -> tuple[Floats, Floats]:
    """Return the value of each kind, and the probability with which each coalition is chosen by its proposer.

    The result is the best point that the method reached. The caller must verify it.

    Parameters
    ----------
    kinds
        The kinds of members.
    owners
        The kind of the proposer of each coalition, (coalitions,), in ascending order. Every kind must occur.
    partners
        The number of partners of each kind in each coalition, (coalitions, kinds).
    precision
        The method stops if no condition has a greater error.
    """
    sizes, p, d = kinds
    starts = np.searchsorted(owners, np.arange(len(p)))
    often = (sizes * p)[owners]  # probability that the proposer is of the coalition's kind
    choices = np.bincount(owners)
    v, x = p.copy(), 1 / choices[owners]
    cost = np.minimum.reduceat(partners @ (d * v), starts) - 1
    z = partners @ (d * v) - cost[owners]
    best, length = (np.inf, v, x), 1.0
    for _ in range(_STEPS):
        bought, total = (often * x) @ partners / sizes, np.add.reduceat(x, starts)
        gaps = np.add.reduceat(x * z, starts)
        value_error = p * (1 - cost - gaps) + bought * d * v - v
        cost_error = partners @ (d * v) - cost[owners] - z
        gap = gaps.max()
        error = max(gap, abs(value_error).max(), abs(cost_error).max(), abs(total - 1).max())
        if error < best[0]:
            best = float(error), v, x / total[owners]
        if error < precision or gap < 1e-3 * precision:
            break
        # After a short step, or far from condition 1, the point first returns to the path.
        t = float(np.mean(x * z)) * (0.2 if length > 0.5 and abs(value_error).max() < gap else 0.7)
        # The changes of x, z and C are linear in the change of the prices. This leaves one equation for each kind.
        ratio = x / z
        ratios = np.add.reduceat(ratio, starts)
        mean = np.add.reduceat(ratio[:, None] * partners, starts) / ratios[:, None]
        centred = partners - mean[owners]
        pull = t / z - x - ratio * cost_error
        shift = (1 - total - np.add.reduceat(pull, starts)) / ratios
        drift = pull + ratio * shift[owners]
        scale = d * v / sizes
        response = scale[:, None] * (centred.T @ ((often * ratio)[:, None] * centred))
        matrix = np.diag(1 - bought * d) + (p[:, None] * mean + response) * d
        saved = gaps - t * choices - shift
        try:
            dv = np.linalg.solve(matrix, value_error + p * saved + scale * ((often * drift) @ partners))
        except np.linalg.LinAlgError:
            break
        dearer = centred @ (d * dv)
        dx, dz = drift - ratio * dearer, cost_error + dearer - shift[owners]
        fall = max((-dx / x).max(), (-dz / z).max(), (-dv[p > 0] / v[p > 0]).max())
        length = _INSIDE / max(fall, _INSIDE)
        cost = cost + length * (shift + mean @ (d * dv))
        v, x, z = v + length * dv, x + length * dx, z + length * dz
    return np.where(p > 0, best[1], 0.0), best[2]
