"""The number of traitors that a network tolerates under W-MSR: exact r-robustness and (r, s)-robustness.

With the averaging rule W-MSR, each party ignores the most extreme opinions of its neighbours: up to f above its own
opinion, and up to f below it [1]_.

A network is r-robust if, for any two disjoint nonempty sets of nodes, at least one set has a node with r or more
neighbours outside this set. Call such nodes well connected. In a directed network, only the neighbours that a node
hears count. A network is (r, s)-robust if, for any two such sets, one
set contains only well-connected nodes, or both sets together contain at least s well-connected nodes.

Both properties are coNP-hard to decide [3]_. For up to 20 nodes, all sets are enumerated in n 2^n operations. Each set
gets a value, such as its number of well-connected nodes. Pairs of sets need not be enumerated: it is enough to combine
the value of each set with the smallest value of any subset of its complement. For larger networks, a mixed-integer
program is solved [2]_, which takes seconds to minutes at 30 nodes.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413.
.. [2] J. Usevitch, D. Panagou, "Determining r- and (r,s)-robustness of digraphs using mixed integer linear
       programming", Automatica 111 (2020) 108586, doi:10.1016/j.automatica.2019.108586.
.. [3] H. Zhang, E. Fata, S. Sundaram, "A notion of robustness in complex networks", IEEE Transactions on
       Control of Network Systems 2 (2015) 310-320, doi:10.1109/TCNS.2015.2413551.
"""

import math
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_array, diags_array, eye_array, hstack, kron
lazy from scipy.optimize import Bounds, LinearConstraint, milp

from ...core.errors import InputError
from ...models.networks.arguments import as_network
from ...models.networks.laplacian import laplacian
from ...models.networks.network import Network

__all__ = ["is_rs_robust", "largest_s", "r_robustness", "tolerated_traitors"]

ENUMERABLE = 20
"""Largest number of nodes for which all sets are enumerated; larger networks need a mixed-integer program."""


def r_robustness(network: Any, *, time_limit: float | None = None) -> int:
    """Return the largest r for which the network is r-robust.

    The result is 0 if the network is disconnected. In a directed network, it is 0 if no party influences all others.

    Parameters
    ----------
    network
        A `Network`, a networkx graph, an adjacency matrix, or any other network that
        `accord.models.networks.network` accepts. Weights are ignored.
    time_limit
        Maximum time in seconds. It applies only to networks of more than 20 nodes.

    Raises
    ------
    InputError
        If the network has a single node.
    TimeoutError
        If the time limit is reached. The message contains the best known lower bound.

    Examples
    --------
    >>> r_robustness("complete(n=5)")
    3
    """
    network = _at_least_two(network)
    if network.n <= ENUMERABLE:
        reach = np.full(1 << network.n, -1, dtype=np.int8)
        for node, outside in _outside_neighbours(network):
            own = _with(node, reach)
            np.maximum(own, outside, out=own)
        return _least_over_pairs(reach, np.maximum)
    return _least_reach(network, time_limit)


def largest_s(network: Any, r: int, *, time_limit: float | None = None) -> int:
    """Return the largest s for which the network is (r, s)-robust; 0 if it is not even r-robust.

    The result is at most n. It is n if, in every pair of sets, one set contains only nodes with r neighbours outside
    it.

    Raises
    ------
    InputError
        If r is below 1, or the network has a single node.
    TimeoutError
        If the time limit is reached. It applies only to networks of more than 20 nodes.
    """
    network = _at_least_two(network)
    if r < 1:
        raise InputError(f"r={r} must be at least 1: every network is 0-robust")
    if network.n <= ENUMERABLE:
        connected = np.zeros(1 << network.n, dtype=np.int8)  # nodes with r neighbours outside their set
        for node, outside in _outside_neighbours(network):
            own = _with(node, connected)
            own += outside >= r
        sizes = np.bitwise_count(np.arange(1 << network.n, dtype=np.uint32))
        connected[connected == sizes] = network.n  # a set with only such nodes satisfies every s
        return min(_least_over_pairs(connected, np.add), int(network.n))
    return _least_well_connected(network, r, time_limit)


def is_rs_robust(network: Any, r: int, s: int, *, time_limit: float | None = None) -> bool:
    """Return whether the network is (r, s)-robust; (r, 1) is the same as r-robust."""
    return largest_s(network, r, time_limit=time_limit) >= s


def tolerated_traitors(
    network: Any, *, equivocating: bool = False, time_limit: float | None = None, r: int | None = None
) -> int:
    """Return the greatest number F of traitors, anywhere in the network, that W-MSR with f = F provably tolerates.

    Parameters
    ----------
    network
        A connected network, in any form that `r_robustness` accepts.
    equivocating
        Whether traitors may send different opinions to different neighbours.
    time_limit
        Maximum time in seconds for each mixed-integer program. It applies only to networks of more than 20 nodes.
    r
        The network's `r_robustness`, if you know it. It is then not computed again.

    Returns
    -------
    int
        The largest F for which the network is (F + 1, F + 1)-robust. This is sufficient and necessary against F
        traitors that send the same opinion to all neighbours [1]_. For equivocating traitors, the result is the largest
        F for which the network is (2F + 1)-robust. This is sufficient even if every party has F traitors among its
        neighbours. If the time limit is reached, the result is a lower bound.

    Raises
    ------
    InputError
        If the network is disconnected, no party influences all others, or there is a single node.
    TimeoutError
        If the time limit is reached before r-robustness is known.
    """
    network = as_network(network)
    r = r_robustness(network, time_limit=time_limit) if r is None else r
    if r == 0:
        reason = "no party influences all others" if network.is_connected else "the network is disconnected"
        raise InputError(
            f"{network.name}: {reason}, so no rule can reach agreement", "use its giant component"
        )
    traitors = (r - 1) // 2
    try:
        while not equivocating and traitors + 2 <= r:
            if not is_rs_robust(network, traitors + 2, traitors + 2, time_limit=time_limit):
                break
            traitors += 1
    except TimeoutError:
        pass
    return traitors


def _at_least_two(given: Any) -> Network:
    network = as_network(given)
    if network.n < 2:
        raise InputError(
            f"{network.name}: robustness compares two sets of nodes", "use a network with two nodes or more"
        )
    return network


def _outside_neighbours(network: Network) -> Iterator[tuple[int, NDArray[np.int8]]]:
    """Yield each node, and its number of neighbours outside each set that contains it, in the order of `_with`."""
    others = ~np.arange(1 << network.n, dtype=np.uint32)  # the complement of each set
    for node in range(network.n):
        neighbours = np.uint32(
            np.bitwise_or.reduce(1 << network.neighbours(node).astype(np.int64), initial=0)
        )
        yield node, np.bitwise_count(neighbours & _with(node, others)).view(np.int8)


def _with(node: int, values: NDArray[Any]) -> NDArray[Any]:
    """Return a view of the values that belong to the sets with a node. Bit i of a set's index is 1 if it has node i."""
    return values.reshape(-1, 2, 1 << node)[:, 1]


def _least_over_pairs(worth: NDArray[np.int8], combine: np.ufunc) -> int:
    """Return the minimum of combine(worth[S], worth[T]) over disjoint nonempty sets S and T."""
    best = worth.copy()
    best[0] = np.iinfo(np.int8).max // 2  # excludes the empty set
    for bit in range(len(best).bit_length() - 1):
        halves = best.reshape(-1, 2, 1 << bit)
        np.minimum(halves[:, 1], halves[:, 0], out=halves[:, 1])
    complement = best[::-1]
    return int(combine(worth[1:-1], complement[1:-1]).min())


def _least_reach(network: Network, time_limit: float | None) -> int:
    """Return the minimum, over pairs of sets, of the greatest number of neighbours that a node has outside its set."""
    n = network.n
    outside = _outside_counts(network)
    most = csr_array(np.ones((2 * n, 1)))
    rows = [(hstack([outside, -most]), -np.inf, 0.0)]
    return _minimise(network, np.append(np.zeros(2 * n), 1), np.append(np.ones(2 * n), n), rows, time_limit)


def _least_well_connected(network: Network, r: int, time_limit: float | None) -> int:
    """Return the smallest number of nodes with r neighbours outside their own set, over pairs of sets.

    Each set must also have a node with fewer than r neighbours outside it.
    """
    n = network.n
    outside, pair = _outside_counts(network), eye_array(2)
    surplus = kron(pair, diags_array(np.maximum(network.in_degrees - (r - 1.0), 0)))
    size = kron(pair, np.ones((1, n)))
    rows = [
        (hstack([outside, -surplus]), -np.inf, r - 1.0),  # a node with r neighbours outside is counted
        (hstack([size, -size]), 1.0, np.inf),  # each set has a node that is not counted
    ]
    return _minimise(network, np.repeat([0.0, 1.0], 2 * n), np.ones(4 * n), rows, time_limit)


def _outside_counts(network: Network) -> csr_array:
    """Return the matrix that maps the indicators of two sets to the number of neighbours that each member has outside.

    It consists of two copies of the Laplacian. For nodes that are not members, the result is zero or negative.
    """
    return kron(eye_array(2), laplacian(replace(network, edge_weights=None)), format="csr")


def _minimise(
    network: Network,
    cost: NDArray[np.float64],
    largest: NDArray[np.float64],
    rows: list[tuple[Any, float, float]],
    time_limit: float | None,
) -> int:
    """Minimise a linear cost over two disjoint nonempty sets and further integers.

    The first 2n variables describe the sets. Each entry of `rows` is a matrix with a lower and an upper bound on its
    product with the variables. All variables are integers from 0 to `largest`. The result is n if no two sets satisfy
    the constraints.
    """
    n = network.n
    rest = csr_array((n, len(cost) - 2 * n))
    disjoint = (hstack([eye_array(n), eye_array(n), rest]), -np.inf, 1.0)
    nonempty = (hstack([kron(eye_array(2), np.ones((1, n))), rest[:2]]), 1.0, np.inf)
    found = milp(
        cost,
        integrality=np.ones(len(cost), dtype=np.int8),
        bounds=Bounds(0, largest),
        constraints=[LinearConstraint(*row) for row in (disjoint, nonempty, *rows)],
        options={} if time_limit is None else {"time_limit": time_limit},
    )
    if found.status == 0:
        return round(found.fun)
    if found.status == 2:
        return n
    least = 0 if found.mip_dual_bound is None else max(0, math.ceil(found.mip_dual_bound - 1e-6))
    raise TimeoutError(
        f"{network.name}: robustness is undecided after {time_limit} s (at least {least}); increase "
        "time_limit, or use a network of at most 20 nodes"
    )
