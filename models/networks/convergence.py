"""The convergence rate of linear averaging, from the spectrum of its weight matrix.

Each step replaces the opinions x by W x. The disagreement is the Euclidean norm of the opinions' deviations from their
mean. Let rho be the largest absolute eigenvalue of W, not counting the eigenvalue of the constant vector. In the long
run, a step multiplies the disagreement by at most rho on average. For symmetric W, this is true for every single step.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
"""

import math
from typing import Any

import numpy as np
from scipy.sparse import csr_array, eye_array
lazy from scipy.sparse.linalg import eigs

from ...core.errors import InputError
from .frame_axes import align_columns
from .spectrum import DENSE_LIMIT, extreme_eigenvalues

__all__ = ["spectral_rate", "steps_to"]

_SMALL = 200  # number of nodes up to which the computation of all eigenvalues takes less than 0.1 seconds


def spectral_rate(W: Any) -> float:  # noqa: N803
    """Return rho, the factor by which linear averaging with W shrinks the disagreement per step in the long run.

    Parameters
    ----------
    W : (n, n)
        Weight matrix, dense or sparse. Its rows sum to one. The columns of a DataFrame are matched to its rows by
        label.

    Returns
    -------
    float
        For symmetric W, the spectral radius of W - J, where all elements of J are 1/n. For other W, the largest
        absolute eigenvalue, not counting the eigenvalue 1 of the constant vector. If the result is 1 or more, the
        parties do not reach agreement.

    Raises
    ------
    InputError
        If the rows do not sum to one.

    Notes
    -----
    For symmetric W with more than 200 nodes, only the two eigenvalues that can determine rho are computed (see
    `accord.models.networks.spectrum.extreme_eigenvalues`). For other W with more than 1,000 nodes, Arnoldi iteration is
    used. In all other cases, all eigenvalues are computed.

    Examples
    --------
    >>> round(spectral_rate([[0.75, 0.25], [0.25, 0.75]]), 12)
    0.5
    """
    W = csr_array(align_columns(W))  # noqa: N806
    n = W.shape[0]
    if abs(W.sum(axis=1) - 1).max() > 1e-9:
        raise InputError("the rows of a weight matrix must sum to one", "divide each row by its sum")
    if abs(W - W.T).max() <= 1e-12:
        if n <= _SMALL:
            return float(np.abs(np.linalg.eigvalsh(W.toarray() - 1 / n)).max())
        lowest, largest = extreme_eigenvalues((eye_array(n, format="csr") - W).tocsr())
        return max(abs(1 - lowest), abs(1 - largest))
    if n <= DENSE_LIMIT:
        eigenvalues = np.linalg.eigvals(W.toarray())
    else:
        start = np.random.default_rng(0).random(n)
        eigenvalues = eigs(W, k=2, which="LM", v0=start, return_eigenvectors=False)
    others = np.delete(eigenvalues, np.argmin(abs(eigenvalues - 1)))
    return float(abs(others).max(initial=0.0))


def steps_to(tolerance: float, rate: float) -> float:
    """Return the number of steps until the disagreement is at most `tolerance` times its initial value.

    The disagreement shrinks by the factor `rate` per step. The result is infinite if this factor is 1 or more. For a
    symmetric weight matrix, the result is an upper bound for all initial opinions.

    Examples
    --------
    >>> steps_to(1e-6, rate=0.5)
    20
    """
    if not tolerance > 0:
        raise InputError(
            f"tolerance={tolerance} must be greater than 0; the disagreement never becomes exactly 0"
        )
    if tolerance >= 1:
        return 0
    if rate >= 1:
        return math.inf
    if rate <= 0:
        return 1
    return math.ceil(math.log(tolerance) / math.log(rate) - 1e-9)  # rounding errors must not add a step
