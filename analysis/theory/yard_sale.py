"""Yard-sale exchange: condensation without a tax, and the stationary distribution of wealth with a tax.

All parties can meet, and wealth w is measured as a multiple of the mean. Without a tax, the Gini coefficient grows
until one party has everything [2]_. With many parties, a small stake and a small tax, the density P of wealth follows a
Fokker-Planck equation [1]_. In one step, the tax moves a party's wealth by tax (1 - w). Its bet against a party with
the wealth x has the variance stake^2 min(w, x)^2. The stationary density therefore solves

    d(D P)/dw = r (1 - w) P,  where  D(w) = E[min(w, x)^2] / 2  and  r = tax / stake^2.

References
----------
.. [1] B. M. Boghosian, "Kinetics of wealth and the Pareto law", Physical Review E 89 (2014) 042804,
       doi:10.1103/PhysRevE.89.042804.
.. [2] B. M. Boghosian, M. Johnson, J. A. Marcq, "An H theorem for Boltzmann's equation for the yard-sale model of asset
       exchange", Journal of Statistical Physics 161 (2015) 1339-1350, doi:10.1007/s10955-015-1316-8.
"""

import numpy as np
from numpy.typing import NDArray
from scipy.integrate import cumulative_trapezoid

from ...core.errors import InputError

__all__ = ["RATIOS", "condensed_gini", "taxed_distribution", "taxed_gini"]

Floats = NDArray[np.float64]

RATIOS = (0.05, 1000.0)
"""The smallest and the greatest ratio tax / stake^2 for which the equation is solved."""

_POINTS, _ITERATIONS, _TOLERANCE = 4001, 1000, 1e-10


def condensed_gini(n: int) -> float:
    """Return the limit of the Gini coefficient of n parties without a tax, in which one party has everything.

    >>> condensed_gini(10)
    0.9
    """
    return 1 - 1 / n


def taxed_distribution(ratio: float) -> tuple[Floats, Floats]:
    """Return ascending levels of wealth, and the share of the parties above each level, for the ratio tax / stake^2.

    Raises
    ------
    InputError
        If the ratio is outside `RATIOS`.

    Examples
    --------
    >>> wealth, above = taxed_distribution(1.0)
    >>> round(float(np.interp(1.0, wealth, above)), 2)  # share of the parties that have more than the mean
    0.41
    """
    if not RATIOS[0] <= ratio <= RATIOS[1]:
        raise InputError(
            f"tax / stake^2 = {ratio:g}: the distribution is not computed for this ratio",
            f"use one from {RATIOS[0]:g} to {RATIOS[1]:g}",
        )
    width = 12 / np.sqrt(ratio)  # both tails are negligible beyond this distance from the mean, in logarithms
    logs = np.linspace(-min(width, 8), min(width, 12), _POINTS)
    wealth = np.exp(logs)
    above: Floats = np.exp(-wealth)
    for _ in range(_ITERATIONS):
        # For a given D, the equation is linear and has an explicit solution. This solution gives the next D.
        diffusion = wealth[0] ** 2 / 2 + cumulative_trapezoid(wealth**2 * above, logs, initial=0)
        exponent = cumulative_trapezoid(ratio * (1 - wealth) * wealth / diffusion, logs, initial=0)
        density = np.exp(exponent - exponent.max()) * wealth / diffusion  # of the logarithm of wealth
        tail = -cumulative_trapezoid(density[::-1], logs[::-1], initial=0)[::-1]
        before, above = above, tail / tail[0]
        if abs(above - before).max() < _TOLERANCE:
            return wealth, above
    raise ArithmeticError(f"the stationary distribution for the ratio {ratio:g} did not converge")


def taxed_gini(ratio: float) -> float:
    """Return the Gini coefficient of the stationary distribution for the ratio tax / stake^2.

    >>> round(taxed_gini(1.0), 3)
    0.298
    """
    wealth, above = taxed_distribution(ratio)
    return float(np.trapezoid(above * (1 - above), wealth))
