"""Exchange with savings: the long-run distribution of wealth if all parties can meet, with or without a wealth tax.

Wealth is measured as a multiple of the mean. Each party saves the share s in an exchange [1]_. With many parties and no
tax, wealth is close to a Gamma distribution with the shape 1 + 3 s / (1 - s) [2]_. This distribution has the exact
variance, but it is itself exact only for s = 0.

The exact variance V follows from the rule. Two random parties of n have the expected sum of squares 2 (V + 1), and the
square of their total has the expectation 4 + 2 V (n - 2) / (n - 1). An encounter therefore changes V linearly. A tax at
the rate t multiplies V by (1 - t)^2. The long-run variance is the fixed point of a whole step.

References
----------
.. [1] A. Chakraborti, B. K. Chakrabarti, "Statistical mechanics of money: how saving propensity affects its
       distribution", European Physical Journal B 17 (2000) 167-170, doi:10.1007/s100510070173.
.. [2] M. Patriarca, A. Chakraborti, K. Kaski, "Statistical model with a standard Gamma distribution", Physical Review
       E 70 (2004) 016104, doi:10.1103/PhysRevE.70.016104.
"""

from math import inf

import numpy as np
from scipy.special import poch

from ...core.errors import InputError

__all__ = ["gamma_gini", "savings_shape", "savings_variance"]


def savings_variance(n: int, propensity: float, tax: float = 0.0) -> float:
    """Return the exact expected variance of wealth among n parties in the long run, if the mean wealth is 1.

    A step has n // 2 encounters, and then the tax. The variance is that at the end of a step.

    Raises
    ------
    InputError
        If there are fewer than two parties, or the propensity or the tax is not a share.

    Examples
    --------
    >>> round(savings_variance(10**6, 0.5), 4), round(savings_variance(10**6, 0.5, tax=0.05), 4)
    (0.25, 0.181)
    """
    if n < 2 or not 0 <= propensity < 1 or not 0 <= tax <= 1:
        raise InputError(
            f"n={n}, propensity={propensity:g}, tax={tax:g}: use n >= 2, a propensity in [0, 1) and a tax in [0, 1]"
        )
    risked = 1 - propensity
    # Each encounter closes the share `pull` of the gap between the variance and `untaxed`.
    pull = 2 * risked * (n * (1 + 2 * propensity) + risked) / (3 * n * (n - 1))
    untaxed = (n - 1) * risked / (n * (1 + 2 * propensity) + risked)
    gap, kept = (1 - pull) ** (n // 2), (1 - tax) ** 2
    return untaxed * kept * (1 - gap) / (1 - kept * gap) if tax else untaxed


def savings_shape(n: int, propensity: float, tax: float = 0.0) -> float:
    """Return the shape of the Gamma distribution that has the exact variance: 1 + 3 s / (1 - s) without a tax.

    The total wealth is fixed. The wealth of n parties therefore corresponds to n Gamma variables that are divided by
    their mean. With the shape k, these have the variance (n - 1) / (n k + 1).

    >>> round(savings_shape(100, 0.5), 9), round(savings_shape(100, 0.5, tax=0.05), 2)
    (4.0, 5.51)
    """
    variance = savings_variance(n, propensity, tax)
    return ((n - 1) / variance - 1) / n if variance else inf


def gamma_gini(shape: float) -> float:
    """Return the Gini coefficient of a Gamma distribution with the shape k: Γ(k + 1/2) / (k Γ(k) √π).

    >>> round(gamma_gini(1), 9), round(gamma_gini(2), 9)
    (0.5, 0.375)
    """
    return float(poch(shape, 0.5) / (shape * np.sqrt(np.pi))) if shape < inf else 0.0
