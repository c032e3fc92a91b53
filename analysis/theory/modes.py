"""Linear averaging: the exact disagreement at any step, from the eigenvectors of the weight matrix.

Let x be the initial opinions, and let the weight matrix W be symmetric, with the eigenvalues lambda_i and the
orthonormal eigenvectors v_i. After k steps, the opinions are the sum of the modes lambda_i^k (v_i . x) v_i. One of
these modes is the mean opinion, which stays constant. The disagreement is the norm of the sum of all other modes [1]_.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
"""

from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import ArrayLike, NDArray
from scipy.sparse import csr_array

from ...core.errors import InputError
from .matrix_cache import cached_by_matrix

__all__ = ["modal_disagreement"]

_BLOCK = 256  # number of steps whose powers are computed and stored together


def modal_disagreement(W: csr_array, opinions: ArrayLike, steps: ArrayLike) -> NDArray[np.float64]:  # noqa: N803
    """Return the Euclidean norm of the opinions' deviations from their mean after the given numbers of steps.

    Parameters
    ----------
    W : (n, n) CSR
        Symmetric weight matrix, whose rows sum to one. All its eigenvectors are computed.
    opinions : (n,)
        Initial opinions.
    steps
        Numbers of steps.

    Returns
    -------
    Disagreement, in the shape of `steps`.

    Raises
    ------
    InputError
        If W is not symmetric.

    Examples
    --------
    >>> modal_disagreement(csr_array([[0.75, 0.25], [0.25, 0.75]]), [0.0, 2.0], [0, 1, 2]) / 2**0.5
    array([1.  , 0.5 , 0.25])
    """
    deviation = np.asarray(opinions, dtype=float)
    deviation = deviation - deviation.mean()
    values, vectors = _modes(W)
    shares = (vectors.T @ deviation) ** 2
    powers = _powers(np.abs(values), np.asarray(steps))
    found: NDArray[np.float64] = np.sqrt(np.tensordot(shares, powers, axes=1))
    return found


def _powers(sizes: NDArray[np.float64], steps: NDArray[Any]) -> NDArray[np.float64]:
    """Return the factor by which the square of each mode shrinks in each number of steps, (n, ...).

    The powers take most of the time. All runs with the same matrix share them, if they ask for the steps 0, 1, 2, ....
    """
    if not steps.size or not np.array_equal(steps, np.arange(steps.size)):
        factors: NDArray[np.float64] = np.power.outer(sizes, 2.0 * steps)
        return factors
    key = sizes.tobytes()
    return np.hstack([_block(key, first)[:, : steps.size - first] for first in range(0, steps.size, _BLOCK)])


@lru_cache(maxsize=64)  # with 500 nodes, this takes at most 66 MB
def _block(sizes: bytes, first: int) -> NDArray[np.float64]:
    powers: NDArray[np.float64] = np.power.outer(np.frombuffer(sizes), 2.0 * np.arange(first, first + _BLOCK))
    return powers


@cached_by_matrix
def _modes(W: csr_array) -> tuple[NDArray[np.float64], NDArray[np.float64]]:  # noqa: N803
    """Return the eigenvalues and eigenvectors of W. The eigenvalue of the constant vector is 0 instead of 1.

    Otherwise, rounding errors in the mean of the deviations would never vanish.
    """
    if abs(W - W.T).max() > 1e-12:
        raise InputError(
            "the modes are orthogonal only if the weight matrix is symmetric", "use a symmetric scheme"
        )
    values, vectors = np.linalg.eigh(W.toarray() - 1 / W.shape[0])
    return values, vectors
