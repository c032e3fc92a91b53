"""The state of rest of linear averaging: the limit of x, W x, W² x, ..., without making the steps.

A *group* is a largest set of nodes that all hear each other, directly or not. It is *closed* if it hears nobody else,
like a single node that never moves. A closed group agrees on a weighted mean of its present values. The values of all
other nodes then follow from the sparse linear system x = W x.
"""

from collections.abc import Callable

import numpy as np
from scipy.sparse import csr_array, diags_array, eye_array
lazy from scipy.sparse.csgraph import connected_components, dijkstra
lazy from scipy.sparse.linalg import bicgstab, splu
lazy from threadpoolctl import threadpool_limits

from ...core.array_types import Flags, Indices, Values

__all__ = ["SOLVED_REASON", "solve_state_of_rest"]

SOLVED_REASON = "solved for the state of rest, so the step is a lower bound"
"""The reason in the judgement on the termination of a solved run."""

_ROUNDING = 1e-12  # a smaller difference between weights is a rounding error
_MAX_NODES_FOR_EIGENVALUES = 400
# Elimination is slow on large networks that mix well, and iteration on those that do not, so we try it first.
_MAX_NODES_WITHOUT_ITERATION = 1_000
_MAX_ITERATIONS = 1_500
_REFINEMENTS = 3
_RESIDUAL_PER_REFINEMENT = 1e-6


def solve_state_of_rest(links: csr_array, values: Values) -> Values | None:
    """Return the limits of the values, (n,); None if the weights may let them oscillate or diverge.

    The entry (i, j) of `links` is the weight that node i gives to node j. The diagonal is ignored, because each node
    gives the remaining weight to itself.

    >>> path = csr_array([[0, 0, 0], [0.125, 0, 0.375], [0, 0, 0]])
    >>> solve_state_of_rest(path, np.array([0.0, 9.0, 4.0])).tolist()
    [0.0, 3.0, 4.0]
    >>> solve_state_of_rest(csr_array([[0, 1.0], [1.0, 0]]), np.array([0.0, 1.0])) is None
    True
    """
    links = csr_array(links - diags_array(links.diagonal()))
    links.eliminate_zeros()
    laplacian = csr_array(diags_array(links.sum(axis=1)) - links)  # W = I - laplacian

    groups = connected_components(links, connection="strong")[1].astype(np.intp)
    listeners, speakers = links.nonzero()
    is_closed = ~np.isin(groups, groups[listeners[groups[listeners] != groups[speakers]]])

    with threadpool_limits(1, user_api="blas"):  # the number of threads would change the last digits
        if _may_keep_moving(links, laplacian, groups, is_closed):
            return None
        limits = values.copy()
        limits[is_closed] = _average_closed_groups(laplacian, groups, is_closed, values)
        if not is_closed.all():
            limits[~is_closed] = _solve_for_followers(laplacian, is_closed, limits)
    return limits if np.isfinite(limits).all() else None


def _average_closed_groups(laplacian: csr_array, groups: Indices, is_closed: Flags, values: Values) -> Values:
    """Return the consensus of its group for each node of a closed group."""
    block = laplacian[is_closed][:, is_closed]
    _, leaders, members = np.unique(groups[is_closed], return_index=True, return_inverse=True)

    # The influences satisfy p L = 0. They are equal if the weights conserve the mean, and else relative to a leader's.
    influences = np.ones(len(members))
    is_unknown = np.isin(members, members[np.abs(block.sum(axis=0)) > _ROUNDING])
    is_unknown[leaders] = False
    if is_unknown.any():
        incoming = csr_array(block.T)[is_unknown]
        known = -incoming[:, ~is_unknown].sum(axis=1)
        influences[is_unknown] = _solve_system(incoming[:, is_unknown], known, influences[is_unknown])

    totals = np.bincount(members, influences * values[is_closed])
    consensus: Values = (totals / np.bincount(members, influences))[members]
    return consensus


def _solve_for_followers(laplacian: csr_array, is_closed: Flags, values: Values) -> Values:
    """Return the limits of the nodes outside the closed groups, whose values are already at rest."""
    rows = laplacian[~is_closed]
    system, pulls = rows[:, ~is_closed], -rows[:, is_closed]
    sources = values[is_closed]
    low, high = sources[pulls.indices].min(), sources[pulls.indices].max()
    if low == high:  # rounding must not spoil an agreement
        return np.full(system.shape[0], low)

    limits: Values = low + _solve_system(system, pulls @ (sources - low), values[~is_closed] - low)
    has_negative_weight = (rows - diags_array(laplacian.diagonal()).tocsr()[~is_closed]).max() > 0
    return limits if has_negative_weight else limits.clip(low, high)


def _solve_system(system: csr_array, known: Values, guess: Values) -> Values:
    """Return the solution of a sparse linear system."""
    if len(known) > _MAX_NODES_WITHOUT_ITERATION:
        solution = _refine_solution(system, known, guess, lambda residual: _iterate(system, residual))
        if solution is not None:
            return solution

    # The diagonal is a safe pivot, because the steps converge, and it keeps the factors sparse.
    factors = splu(system.tocsc(), "MMD_AT_PLUS_A", diag_pivot_thresh=1e-3, options={"SymmetricMode": True})
    solution = _refine_solution(system, known, guess, factors.solve)
    assert solution is not None
    return solution


def _refine_solution(
    system: csr_array, known: Values, guess: Values, solve: Callable[[Values], Values | None]
) -> Values | None:
    """Correct a guess several times by the solution for its residual; None if this fails."""
    solution = guess
    for _ in range(_REFINEMENTS):
        correction = solve(known - system @ solution)
        if correction is None:
            return None
        solution = solution + correction
    return solution


def _iterate(system: csr_array, known: Values) -> Values | None:
    """Return a rough solution by the method BiCGSTAB; None if it does not converge."""
    size = np.abs(known).max() or 1.0  # the method takes tiny numbers for a breakdown
    scaling = diags_array(1 / system.diagonal())
    with np.errstate(all="ignore"):
        solution, failure = bicgstab(
            system, known / size, rtol=_RESIDUAL_PER_REFINEMENT, maxiter=_MAX_ITERATIONS, M=scaling
        )
        # the method only estimates its residual
        residual = np.linalg.norm(known / size - system @ solution)
    is_accurate = residual <= 100 * _RESIDUAL_PER_REFINEMENT * np.linalg.norm(known / size)
    return size * solution if is_accurate and not failure else None


def _may_keep_moving(links: csr_array, laplacian: csr_array, groups: Indices, is_closed: Flags) -> bool:
    """Return whether some group is not known to come to rest."""
    own_weights = 1 - laplacian.diagonal()
    entries = links.tocoo()
    is_signed = np.isin(groups, [*groups[own_weights < -_ROUNDING], *groups[entries.row[entries.data < 0]]])
    for group in np.unique(groups[is_signed]):
        nodes = np.flatnonzero(groups == group)
        if not _is_stable(laplacian[nodes][:, nodes], is_closed=bool(is_closed[nodes[0]])):
            return True

    # without negative weights, only a closed group in which nobody heeds itself can oscillate
    may_cycle = is_closed & ~is_signed & ~np.isin(groups, groups[own_weights > _ROUNDING])
    return bool(may_cycle.any()) and _has_periodic_group(links[may_cycle][:, may_cycle], groups[may_cycle])


def _has_periodic_group(links: csr_array, groups: Indices) -> bool:
    """Return whether the lengths of all cycles in some closed group have a common divisor."""
    _, leaders, members = np.unique(groups, return_index=True, return_inverse=True)
    depths = dijkstra(links != 0, indices=leaders, unweighted=True, min_only=True).astype(np.int64)
    listeners, speakers = links.nonzero()
    periods = np.zeros(len(leaders), dtype=np.int64)
    np.gcd.at(periods, members[listeners], depths[listeners] + 1 - depths[speakers])
    return bool((periods > 1).any())


def _is_stable(laplacian: csr_array, *, is_closed: bool) -> bool:
    """Return whether each step shrinks all deviations from rest in a group with negative weights."""
    identity = eye_array(laplacian.shape[0], format="csr")
    if laplacian.shape[0] <= _MAX_NODES_FOR_EIGENVALUES:
        rates = np.abs(np.linalg.eigvals((identity - laplacian).toarray()))
        lasting = np.count_nonzero(rates > 1 - _ROUNDING)
        return bool(lasting <= int(is_closed) and rates.max() < 1 + _ROUNDING)  # a consensus may last
    if abs(laplacian - laplacian.T).max() > _ROUNDING:
        return False

    # the eigenvalues of the Laplacian must lie between 0 and 2, except for the 0 of a consensus
    grounded = laplacian[1:, 1:] if is_closed else laplacian
    has_negative_link = (laplacian - diags_array(laplacian.diagonal())).max() > 0
    if has_negative_link and not _is_positive_definite(grounded):
        return False
    return _is_positive_definite((2 - _ROUNDING) * identity - laplacian)


def _is_positive_definite(matrix: csr_array) -> bool:
    """Return whether conjugate gradients solve a symmetric system without meeting a direction of negative curvature.

    They could not remove the part of a random residual that belongs to an eigenvalue below 0.
    """
    residual = np.random.default_rng(0).standard_normal(matrix.shape[0])
    direction = residual
    size = residual @ residual
    for _ in range(_MAX_ITERATIONS + 2 * len(residual)):
        image = matrix @ direction
        curvature = direction @ image
        if curvature <= 0:
            return False
        residual = residual - size / curvature * image
        size, earlier = residual @ residual, size
        if size < _ROUNDING:
            return True
        direction = residual + size / earlier * direction
    return False
