"""The disagreement in linear averaging, with and without momentum, from the spectral rate of the weight matrix.

`accord.models.networks.convergence` defines the rate, because models use it to choose their step limit.

References
----------
.. [1] S. Muthukrishnan, B. Ghosh, M. H. Schultz, "First- and second-order diffusive methods for rapid,
       coarse, distributed load balancing", Theory of Computing Systems 31 (1998) 331-354,
       doi:10.1007/s002240000092.
"""

import math

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.errors import InputError
from ...models.networks.convergence import spectral_rate, steps_to

__all__ = ["momentum_rate", "predicted_disagreement", "spectral_rate", "steps_to"]


def momentum_rate(rate: float) -> float:
    """Return the convergence rate with momentum: rho / (1 + sqrt(1 - rho^2)).

    This is the rate of second-order diffusion [1]_, x(k+1) = omega W x(k) + (1 - omega) x(k-1), with the optimal
    omega = 2 / (1 + sqrt(1 - rho^2)). If rho = (kappa - 1) / (kappa + 1) for a condition number kappa, momentum
    improves the rate to (sqrt(kappa) - 1) / (sqrt(kappa) + 1).

    Examples
    --------
    >>> round(momentum_rate(3 / 7), 6)
    0.225148
    """
    if not 0 <= rate <= 1:
        raise InputError(f"rate={rate} must lie between 0 and 1; without convergence, momentum does not help")
    return rate / (1 + math.sqrt(1 - rate**2))


def predicted_disagreement(initial: float, rate: float, steps: ArrayLike) -> NDArray[np.float64]:
    """Return the bound initial * rate^k on the disagreement after k steps, for each k in `steps`.

    Examples
    --------
    >>> predicted_disagreement(8.0, 0.5, [0, 1, 2, 3])
    array([8., 4., 2., 1.])
    """
    return np.asarray(initial * np.power(float(rate), np.asarray(steps)))
