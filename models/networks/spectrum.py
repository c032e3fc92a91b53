"""The spectrum of a network's Laplacian, which determines the speed of averaging.

Let L be the Laplacian, lambda_2 its second smallest eigenvalue and lambda_n its largest eigenvalue. If parties average
by x <- (I - alpha L) x, each step multiplies the slowest component of the disagreement by

    rho(alpha) = max(|1 - alpha lambda_2|, |1 - alpha lambda_n|).

Therefore the best step size alpha and its rate rho(alpha) depend only on these two eigenvalues.

References
----------
.. [1] L. Xiao, S. Boyd, "Fast linear iterations for distributed averaging", Systems & Control Letters
       53 (2004) 65-78, doi:10.1016/j.sysconle.2004.02.022.
.. [2] C. C. Paige, "Accuracy and effectiveness of the Lanczos algorithm for the symmetric eigenproblem",
       Linear Algebra and its Applications 34 (1980) 235-258, doi:10.1016/0024-3795(80)90167-6.
.. [3] W. N. Anderson, T. D. Morley, "Eigenvalues of the Laplacian of a graph", Linear and Multilinear
       Algebra 18 (1985) 141-145, doi:10.1080/03081088508817681.
"""

import math
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array, eye_array
lazy from scipy.linalg import eigh_tridiagonal
lazy from scipy.sparse.csgraph import connected_components, reverse_cuthill_mckee
lazy from scipy.sparse.linalg import LinearOperator, eigsh, splu
lazy from threadpoolctl import threadpool_limits

from ...core.errors import InputError
from .arguments import as_network, without_directions
from .laplacian import laplacian
from .topologies import Undirected

__all__ = ["Spectrum", "extreme_eigenvalues", "largest_eigenvalue_bound", "spectrum"]

DENSE_LIMIT = 1000
"""Maximum number of nodes for which a dense solver computes all eigenvalues. This takes a quarter of a second."""

_FACTOR_COST = 1e10  # maximum number of multiplications for a factorisation, which takes a few seconds
_LANCZOS_STEPS = (300, 50_000)  # maximum number of steps in the first and in the second attempt
_TOLERANCE = 1e-10


@dataclass(frozen=True)
class Spectrum:
    """The extreme eigenvalues of a (weighted) graph Laplacian, and the values that follow from them.

    Parameters
    ----------
    lambda_2
        The second smallest eigenvalue, which is also called algebraic connectivity; 0 if the network is disconnected.
    lambda_n
        The largest eigenvalue.
    eigenvalues : (n,) or None
        All eigenvalues, ascending, for networks of at most 1,000 nodes; otherwise None.
    """

    lambda_2: float
    lambda_n: float
    eigenvalues: NDArray[np.float64] | None = field(default=None, repr=False, compare=False)

    @property
    def condition_number(self) -> float:
        """Ratio kappa = lambda_n / lambda_2; infinite if the network is disconnected."""
        return self.lambda_n / self.lambda_2 if self.lambda_2 > 0 else math.inf

    @property
    def largest_stable_step(self) -> float:
        """Averaging converges if the step size is less than this limit, 2 / lambda_n; infinite without edges."""
        return 2 / self.lambda_n if self.lambda_n > 0 else math.inf

    @property
    def best_step(self) -> float:
        """The step size 2 / (lambda_2 + lambda_n) at which averaging is fastest; infinite without edges."""
        return 2 / (self.lambda_2 + self.lambda_n) if self.lambda_n > 0 else math.inf

    @property
    def best_rate(self) -> float:
        """With the best step size, each step multiplies disagreement by at most (kappa - 1) / (kappa + 1)."""
        if self.lambda_2 <= 0:
            return 1.0
        return (self.lambda_n - self.lambda_2) / (self.lambda_n + self.lambda_2)


def spectrum(network: Any, *, undirected: Undirected = None) -> Spectrum:
    """Return the spectrum of the network's (weighted) Laplacian.

    A disconnected network is allowed. It has lambda_2 = 0, an infinite condition number and a best rate of 1.

    Parameters
    ----------
    network
        A `Network`, a networkx graph, an adjacency matrix, or any other network that
        `accord.models.networks.network` accepts.
    undirected
        How to drop the directions of a directed network: "either" or "both". With None, each arc counts as an edge, and
        a warning says so. For the convergence rate on a directed network, use
        `accord.models.networks.convergence.spectral_rate`.

    Raises
    ------
    InputError
        If the network has a single node, because lambda_2 then does not exist.

    Notes
    -----
    For up to 1,000 nodes, a dense solver computes all eigenvalues to machine precision. For larger networks, see
    `extreme_eigenvalues`.

    Examples
    --------
    >>> import networkx
    >>> petersen = spectrum(networkx.petersen_graph())
    >>> round(petersen.lambda_2, 12), round(petersen.lambda_n, 12), round(petersen.best_rate, 12)
    (2.0, 5.0, 0.428571428571)
    """
    network = without_directions(as_network(network), undirected, "the spectrum of the Laplacian")
    if network.n < 2:
        raise InputError(f"{network.name}: a network of one node has no lambda_2", "use at least two nodes")
    if network.n > DENSE_LIMIT:
        return Spectrum(*extreme_eigenvalues(laplacian(network)))
    eigenvalues = np.linalg.eigvalsh(laplacian(network).toarray())
    eigenvalues[: network.components.max() + 1] = 0.0  # exact, because each component has one eigenvalue 0
    eigenvalues = np.maximum(eigenvalues, 0.0)
    return Spectrum(float(eigenvalues[1]), float(eigenvalues[-1]), eigenvalues)


def largest_eigenvalue_bound(matrix: csr_array) -> float:
    """Return an upper bound on the largest eigenvalue of a Laplacian, in one pass over its entries.

    The bound of Anderson and Morley [3]_ is the largest sum of the diagonal entries at the two ends of an edge.
    """
    strength = matrix.diagonal()
    rows = np.repeat(np.arange(matrix.shape[0]), np.diff(matrix.indptr))
    ends = strength[rows] + strength[matrix.indices]
    return float(ends.max(initial=0.0, where=(rows != matrix.indices) & (matrix.data != 0)))


def extreme_eigenvalues(matrix: csr_array) -> tuple[float, float]:
    """Return the second smallest and the largest eigenvalue of a large Laplacian.

    The CSR matrix is symmetric, (n, n), and its rows sum to zero. The error of each eigenvalue is about 1e-10 times the
    eigenvalue, or 1e-16 times lambda_n if this is larger. Raises ArithmeticError if the iteration does not converge in
    50,000 steps.

    Notes
    -----
    The Lanczos iteration is fast if the spectral gap is large, as in expanders, random and scale-free networks. It
    starts from a fixed vector, so results are reproducible. In narrow networks, such as rings, trees and grids, the gap
    is small, but the Laplacian has sparse factors. For these networks, inverse iteration is fast. The number of
    independent cycles, or the envelope in reverse Cuthill-McKee order, gives an upper bound on the work for the
    factors. A network counts as narrow if this bound is low enough.
    """
    connected = connected_components(matrix, directed=False)[0] == 1
    with threadpool_limits(1, user_api="blas"):  # threads make products with single vectors slower
        for steps in _LANCZOS_STEPS:
            ends = _lanczos(matrix, steps)
            if ends is None and connected and _is_narrow(matrix):
                ends = _by_factors(matrix)
            if ends is not None:
                return (ends[0] if connected else 0.0), ends[1]
    raise ArithmeticError(f"the extreme eigenvalues did not converge within {steps} Lanczos steps")


def _start(n: int) -> NDArray[np.float64]:
    vector: NDArray[np.float64] = np.random.default_rng(0).standard_normal(n)
    vector -= vector.mean()
    vector /= np.linalg.norm(vector)
    return vector


def _is_narrow(matrix: csr_array) -> bool:
    n = matrix.shape[0]
    rows = np.repeat(np.arange(n), np.diff(matrix.indptr))
    if matrix.data[rows != matrix.indices].max(initial=-1.0) > 0:
        return False  # with negative weights, factors without pivoting are unstable
    cycles = (matrix.nnz - n) // 2 - (n - 1)
    # The elimination of a node of degree 1 or 2 never increases the number of edges. After the elimination of all these
    # nodes, fewer than 2 * cycles nodes remain.
    if (2.0 * cycles) ** 3 / 3 <= _FACTOR_COST:
        return True
    place = np.empty(n, dtype=np.int64)
    place[reverse_cuthill_mckee(matrix, symmetric_mode=True)] = np.arange(n)
    first = np.minimum.reduceat(place[matrix.indices], matrix.indptr[:-1])
    return bool(np.sum((place - first).astype(np.float64) ** 2) <= _FACTOR_COST)


def _by_factors(matrix: csr_array) -> tuple[float, float]:
    """Return lambda_2 and lambda_n by inverse iteration.

    The pseudo-inverse of the Laplacian L gives lambda_2. The inverse of c I - L gives lambda_n, where c is an upper
    bound on lambda_n.
    """
    n = matrix.shape[0]
    held = _solver(matrix[:-1, :-1])  # removing one node makes the matrix nonsingular

    def pseudo_inverse(vector: NDArray[np.float64]) -> NDArray[np.float64]:
        solution = np.append(held(vector.ravel()[:-1] - vector.mean()), 0.0)
        solution -= solution.mean()
        return solution

    above = largest_eigenvalue_bound(matrix) * (1 + 1e-8)
    shifted = _solver(above * eye_array(n, format="csr") - matrix)
    return 1 / _largest(pseudo_inverse, n), above - 1 / _largest(shifted, n)


def _solver(matrix: csr_array) -> Callable[[NDArray[np.float64]], NDArray[np.float64]]:
    """Factorise a positive definite matrix, and return a function that solves linear systems with it.

    The factorisation does not pivot, so the factors stay sparse.
    """
    factors = splu(
        matrix.tocsc(), permc_spec="MMD_AT_PLUS_A", diag_pivot_thresh=0.0, options={"SymmetricMode": True}
    )
    return factors.solve


def _largest(multiply: Callable[[NDArray[np.float64]], NDArray[np.float64]], n: int) -> float:
    operator = LinearOperator((n, n), matvec=multiply, dtype=np.float64)
    return float(eigsh(operator, k=1, which="LA", v0=_start(n), return_eigenvectors=False)[0])


def _lanczos(matrix: csr_array, limit: int) -> tuple[float, float] | None:
    """Return lambda_2 and lambda_n from one Krylov space; None if they did not converge.

    The vectors are not reorthogonalised. The loss of orthogonality only creates copies of eigenvalues that were already
    found. It does not affect the extreme eigenvalues [2]_.
    """
    vector = _start(matrix.shape[0])
    previous = np.zeros_like(vector)
    diagonal: list[float] = []
    off_diagonal = [0.0]
    scale = 0.0
    look = 10
    for steps in range(1, limit + 1):
        after = matrix @ vector
        after -= off_diagonal[-1] * previous
        diagonal.append(float(after @ vector))
        after -= diagonal[-1] * vector
        after -= after.mean()  # remove the constant vector, which rounding errors bring back
        off_diagonal.append(float(np.linalg.norm(after)))
        scale = max(scale, abs(diagonal[-1]))
        exhausted = off_diagonal[-1] <= 1e-13 * scale  # the space is invariant, so its eigenvalues are exact
        if steps == look or exhausted:
            look = math.ceil(1.2 * look)
            ends, settled = [], True
            for end in (0, steps - 1):
                value, ritz = eigh_tridiagonal(
                    diagonal, off_diagonal[1:-1], select="i", select_range=(end, end)
                )
                residual = off_diagonal[-1] * abs(ritz[-1, 0])
                settled &= bool(residual <= max(_TOLERANCE * abs(value[0]), 1e-16 * scale))
                ends.append(float(value[0]))
            if settled or exhausted:
                return ends[0], ends[1]
        previous, vector = vector, after / off_diagonal[-1]
    return None
