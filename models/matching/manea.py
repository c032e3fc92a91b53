"""Bargaining in which parties are replaced after a deal: Manea's stationary equilibrium and its limit.

In each period, one of the m links is drawn uniformly. A fair coin decides which of the two linked parties proposes a
division of the link's value w. If the other party accepts, both leave, and identical parties take their positions. All
equilibria have the same payoffs v [1]_. With the discount factor d, the value of waiting is u = d v, and for each i,

    (1 - d) v_i = 1/(2m) sum over links ij of max(w_ij - u_i - u_j, 0).

Multiplied by 2m, this equation is the first-order condition for the minimum of a strictly convex function of u:
lambda/2 |u|^2 + 1/2 sum over links of max(w_ij - u_i - u_j, 0)^2, with lambda = 2m (1 - d) / d. Newton's method finds
the vector u that minimises this function. As d goes to 1, this vector tends to the shortest vector with u_i + u_j >=
w_ij on every link.

If all links have the value 1, Manea's algorithm computes the limit by counting nodes [1]_. Consider all sets M of nodes
without links between them, and let L be the neighbours of M. Choose the set with the lowest shortage ratio r = |L| /
|M|. If several sets have this ratio, choose the largest. Each node of M gets r / (1 + r), and each node of L gets the
rest of the value. Remove M and L and repeat until r >= 1. All remaining nodes get 1/2.

The implementation also allows sets M with internal links. This does not change the result: if a ratio is below 1, it
becomes even lower when the nodes that are in both M and L are removed from M. Therefore, a minimum cut can compute M.

References
----------
.. [1] M. Manea, "Bargaining in stationary networks", American Economic Review 101 (2011) 2042-2080,
       doi:10.1257/aer.101.5.2042.
.. [2] T. Nguyen, "Coalitional bargaining in networks", Operations Research 63 (2015) 501-511 (equilibria with
       replacement as solutions of a convex programme).
"""

from fractions import Fraction

import numpy as np
from scipy.sparse import coo_array, csr_array, diags_array, eye_array
from scipy.sparse.csgraph import breadth_first_order, maximum_flow, reverse_cuthill_mckee
from scipy.sparse.linalg import cg, spsolve

from ...core.array_types import Flags, Indices, Values
from ...core.errors import InputError
from .links import Links

__all__ = ["equilibrium", "limit_shares"]

_HALVINGS = 60  # maximum number of halvings of a Newton step; smaller steps would be lost in rounding
_DIRECT = 2e10  # greatest number of operations for which a direct solver is used


def equilibrium(links: Links, discount: float) -> Values:
    """Return the payoff of each party in the stationary equilibrium, before a link is drawn, (n,).

    Parameters
    ----------
    links
        The links, with the values of deals.
    discount
        Discount factor for each period, in (0, 1).

    Raises
    ------
    InputError
        If the discount factor is outside (0, 1).

    Examples
    --------
    >>> from accord.models.networks import network
    >>> equilibrium(Links.of(network("path(n=3)")), 0.99).round(3).tolist()
    [0.332, 0.664, 0.332]
    """
    if not 0 < discount < 1:
        raise InputError(
            f"discount={discount:g}: the equilibrium needs a discount factor between 0 and 1",
            "use 0 < discount < 1",
        )
    price = 2 * links.m * (1 - discount) / discount

    def left(waiting: Values) -> Values:
        return np.maximum(links.worths - waiting[links.sources] - waiting[links.targets], 0.0)

    def height(waiting: Values) -> float:
        return float(price * waiting @ waiting + (left(waiting) ** 2).sum() / 2)

    waiting, is_direct = np.zeros(links.n), _is_direct(links)
    while links.m:
        gain = left(waiting)
        slope = price * waiting - np.bincount(links.sources, gain, links.n)
        agreed = gain > 0
        ends = links.sources[agreed], links.targets[agreed]
        pairs = coo_array((np.ones(len(ends[0])), ends), shape=(links.n, links.n))
        degree = np.bincount(ends[0], minlength=links.n)
        matrix = pairs + eye_array(links.n).multiply(price + degree)
        if is_direct:
            step = -np.asarray(spsolve(csr_array(matrix).tocsc(), slope))
        else:
            step = -cg(
                csr_array(matrix), slope, rtol=1e-14, maxiter=links.n, M=diags_array(1 / (price + degree))
            )[0]
        here, scale = height(waiting), 1.0
        for _ in range(_HALVINGS):
            if height(waiting + scale * step) < here:
                break
            scale /= 2
        else:
            break  # only rounding errors remain
        waiting = waiting + scale * step
    return np.maximum(waiting, 0.0) / discount


def _is_direct(links: Links) -> bool:
    """Return whether a direct solver can solve equations with one variable for each node in reasonable time.

    In a random network, the solver creates an entry for nearly each pair of nodes. The conjugate gradient method needs
    only the links, but its results differ in the last digits. Small networks, and large ones such as trees and grids,
    therefore use the direct solver. Its number of operations follows from the greatest distance of an entry from the
    diagonal, if nodes are sorted so that neighbours are close to each other.
    """
    if links.n**3 <= _DIRECT:
        return True
    pairs = csr_array((np.ones(2 * links.m), links.targets, links.starts), shape=(links.n, links.n))
    place = np.empty(links.n, dtype=np.intp)
    place[reverse_cuthill_mckee(pairs, symmetric_mode=True)] = np.arange(links.n)
    width = int(np.abs(place[links.sources] - place[links.targets]).max(initial=0))
    return links.n * width**2 <= _DIRECT


def limit_shares(links: Links) -> tuple[Fraction, ...]:
    """Return the exact share of each party as the discount factor goes to 1; 0 for a party without links.

    Parameters
    ----------
    links
        The links, which must all have the same value.

    Raises
    ------
    InputError
        If links have different values. Use `equilibrium` for such networks.

    Examples
    --------
    >>> from accord.models.networks import network
    >>> [str(share) for share in limit_shares(Links.of(network("path(n=5)")))]
    ['2/5', '3/5', '2/5', '3/5', '2/5']
    """
    if links.m and links.worths.min() < links.top:
        raise InputError(
            f"links have values from {links.worths.min():g} to {links.top:g}, but the limit needs equal values",
            "use a discount factor below 1, or a network without weights",
        )
    shares = [Fraction(0)] * links.n
    left = np.zeros(links.n, dtype=bool)
    left[links.linked] = True
    while left.any():
        strangers, partners = _scarcest(links, left)
        if not len(strangers):
            for node in np.flatnonzero(left).tolist():
                shares[node] = Fraction(1, 2)
            break
        for node in strangers.tolist():
            shares[node] = Fraction(len(partners), len(partners) + len(strangers))
        for node in partners.tolist():
            shares[node] = Fraction(len(strangers), len(partners) + len(strangers))
        left[strangers] = left[partners] = False
    return tuple(shares)


def _scarcest(links: Links, left: Flags) -> tuple[Indices, Indices]:
    """Return the largest set of remaining nodes with the lowest shortage ratio, and the neighbours of this set.

    Both arrays are empty if no set has fewer neighbours than members.
    """
    ids = np.flatnonzero(left)
    inside = left[links.sources] & left[links.targets]
    place = np.cumsum(left) - 1
    ends = place[links.sources[inside]], place[links.targets[inside]]
    found = np.arange(0)
    shortage = Fraction(1)
    while True:
        members, partners = _cheapest(ends, len(ids), shortage)
        ratio = Fraction(len(partners), len(members)) if len(members) else Fraction(1)
        if ratio == shortage:
            return (ids[members], ids[partners]) if ratio < 1 else (found, found)
        shortage = ratio


def _cheapest(ends: tuple[Indices, Indices], n: int, price: Fraction) -> tuple[Indices, Indices]:
    """Return the largest set that minimises |partners| - price |set|, and its partners.

    The partners of a set are its neighbours. A minimum cut of a flow network finds the set. Each node occurs twice in
    this network, as a member and as a partner. Edges from the source to members have the capacity `price`, and edges
    from partners to the sink have the capacity 1. Both are multiplied by the denominator of the price. Edges between
    members and partners are never cut, because their capacity is greater than the flow that can reach a member.
    """
    worth, cost = price.numerator, price.denominator
    nodes = np.arange(n)
    source, sink = 2 * n, 2 * n + 1
    tails = np.concatenate([np.full(n, source), ends[0], n + nodes])
    heads = np.concatenate([nodes, n + ends[1], np.full(n, sink)])
    never = worth + 1
    room = np.concatenate([np.full(n, worth), np.full(len(ends[0]), never), np.full(n, cost)])
    capacity = csr_array((room.astype(np.int32), (tails, heads)), shape=(2 * n + 2, 2 * n + 2))
    spare = csr_array(capacity - maximum_flow(capacity, source, sink).flow)
    spare.eliminate_zeros()
    reaching = breadth_first_order(csr_array(spare.T), sink, return_predecessors=False)
    kept = np.ones(2 * n + 2, dtype=bool)
    kept[reaching] = False
    members = np.flatnonzero(kept[:n])
    partners = np.unique(ends[1][kept[ends[0]]])
    return members, partners
