"""Linear averaging with stubborn parties: how fast all other opinions approach the opinion of the stubborn parties.

Some parties always hold the same opinion v. Let x be the opinions of all other parties. Each step multiplies the
difference x - v by a block of the weight matrix W: the rows and columns of these other parties. If the spectral radius
of this block is below 1, all opinions therefore converge to v, and the spectral radius is the rate. If W = I - alpha L
with the Laplacian L, the block is I minus alpha times the grounded Laplacian [1]_.

References
----------
.. [1] M. Pirani, S. Sundaram, "On the smallest eigenvalue of grounded Laplacian matrices", IEEE Transactions
       on Automatic Control 61 (2016) 509-514, doi:10.1109/TAC.2015.2444191.
"""

from typing import Any

import numpy as np
from numpy.typing import ArrayLike
from scipy.sparse import csr_array
lazy from scipy.sparse.linalg import eigs, eigsh

from ...models.networks.spectrum import DENSE_LIMIT

__all__ = ["captured_rate"]


def captured_rate(W: csr_array, stubborn: ArrayLike) -> float:  # noqa: N803
    """Return the factor by which the distance to the stubborn nodes' opinion shrinks per step in the long run.

    Parameters
    ----------
    W : (n, n) CSR
        Weight matrix, whose rows sum to one.
    stubborn
        The nodes that never change their opinion.

    Returns
    -------
    float
        Spectral radius of W on the other nodes; 1 if the stubborn nodes cannot influence every node. For symmetric W,
        every step multiplies the Euclidean distance by at most this factor.

    Examples
    --------
    With equal weights on a complete network of four nodes, each step shortens the distance by a quarter:

    >>> round(captured_rate(csr_array(np.full((4, 4), 0.25)), [0]), 12)
    0.75
    """
    others = np.setdiff1d(np.arange(W.shape[0]), np.asarray(stubborn))
    if not others.size:
        return 0.0
    # to select rows of a small matrix, numpy is much faster than scipy
    block: Any = (W.toarray() if W.shape[0] <= DENSE_LIMIT else W)[others][:, others]
    symmetric = abs(block - block.T).max() <= 1e-12
    if len(others) <= DENSE_LIMIT:
        dense = block if isinstance(block, np.ndarray) else block.toarray()
        return float(np.abs(np.linalg.eigvalsh(dense) if symmetric else np.linalg.eigvals(dense)).max())
    find = eigsh if symmetric else eigs
    return float(
        np.abs(find(block, k=1, which="LM", v0=np.ones(len(others)), return_eigenvectors=False)).max()
    )
