"""Distributed optimisation: the point to which gradient descent with a constant step size converges.

References
----------
.. [1] K. Yuan, Q. Ling, W. Yin, "On the convergence of decentralized gradient descent", SIAM Journal on Optimization
       26 (2016) 1835-1854, doi:10.1137/130943170.
"""

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...models.networks.frame_axes import align_columns

__all__ = ["gradient_descent_limit"]


def gradient_descent_limit(matrix: ArrayLike, targets: ArrayLike, step: float) -> NDArray[np.float64]:
    """Return the estimates to which distributed gradient descent converges, if party i has the loss (x - b_i)² / 2.

    The estimates x solve x = W x - a (x - b). They differ from the optimum, which is the mean of b, by a distance that
    is proportional to a small step size a.

    Parameters
    ----------
    matrix : (n, n)
        The weights W. The columns of a DataFrame are matched to its rows by label.
    targets : (n,)
        The numbers b, in the order of the rows.
    step
        The step size a.

    Examples
    --------
    >>> gradient_descent_limit([[0.5, 0.5], [0.5, 0.5]], [0, 1], step=0.25)
    array([0.4, 0.6])
    """
    weights = np.asarray(align_columns(matrix), dtype=float)
    shifted = (1 + step) * np.eye(len(weights)) - weights
    limit: NDArray[np.float64] = np.linalg.solve(shifted, step * np.asarray(targets, dtype=float))
    return limit
