"""Balanced outcomes of bargaining on networks, and a message-passing algorithm that finds them.

Each party makes at most one deal and then leaves. An outcome is a matching, with the two parties' shares of each deal.
It is stable if no two neighbours could both gain more from a deal with each other. It is balanced if, in each deal,
both parties gain the same amount compared with their best alternatives [1]_.

Neighbours find such outcomes by exchanging messages about their best alternatives [2]_. Let w be the value of the link
between i and j, and a_ij the value that i could get without j. The offer of i to j is

    m_ij = max(w - a_ij, 0) - max(w - a_ij - a_ji, 0) / 2.

In each round, a_ij moves part of the way towards the best offer that i has from its neighbours other than j. When the
messages stop changing, the gain g_i of each party is the best offer that it receives.

These gains always satisfy g_i + g_j >= w. However, an outcome with these gains exists only if the gains sum to the
value of some matching. This matching then has the greatest value. The condition can fail for two reasons:

* An odd cycle excludes all stable outcomes. For example, three parties that are all linked ask for 1/2 each, but only
  two of them can get it.
* Ties can give too many parties the same claim. For example, if two parties can choose among the same three partners,
  all five ask for 1/2, but only four of them can get it.

`balanced` distinguishes these cases, and finds a balanced outcome if there is one.

References
----------
.. [1] J. Kleinberg, E. Tardos, "Balanced outcomes in social exchange networks", STOC 2008, 295-304,
       doi:10.1145/1374376.1374417.
.. [2] Y. Kanoria, M. Bayati, C. Borgs, J. Chayes, A. Montanari, "Fast convergence of natural bargaining dynamics in
       exchange networks", SODA 2011, 1518-1537 (arXiv:1004.2079).
"""

from collections.abc import Iterable
from functools import lru_cache
from itertools import chain
from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray
from scipy.optimize import linprog
from scipy.sparse import coo_array
lazy import networkx as nx

from ...core.compiled import is_worthwhile
from ...core.loop_cache import Loops
from .links import Links
from .offers import offer
from .settling import settled
lazy from .cardinality import matched

__all__ = ["Balanced", "balanced", "offers", "pairs"]

Values = NDArray[np.float64]
Nodes = NDArray[np.intp]

# When the messages stop, they are assumed to be at most so many times their last change away from the fixed point.
_SLACK_FACTOR = 10

# `Links` lists each of the m links twice, once in each direction. Its arrays `sources`, `targets` and `worths` have the
# two nodes and the value of a deal, (2m,). `reverse` has the index of the opposite direction, and `once` selects each
# link in the direction from its lower to its higher node. `top` is the greatest value of a deal.


class Balanced(NamedTuple):
    """The fixed point of the messages.

    Each party asks for its share in `gains`, (n,). If `stable`, an outcome with these gains exists, and it is stable
    and balanced. `partners` has the partner of each party, or -1 without a deal, (n,). `cycle` has the nodes of an odd
    cycle that excludes all stable outcomes, in order, or is empty. `rounds` counts the rounds of messages.
    """

    gains: Values
    partners: Nodes
    stable: bool
    cycle: tuple[int, ...]
    rounds: int


def offers(links: Links, claimed: Values) -> Values:
    """Return the offer of each link's source to its target, (2m,).

    `claimed` has the alternative that the source of each link claims to have, (2m,). NaN means silence. Both offers on
    this link are then 0.
    """
    offered: Values = offer(links.worths, claimed, claimed[links.reverse])
    return offered


def balanced(
    links: Links, *, damping: float = 0.9, tolerance: float = 1e-10, rounds: int = 20_000
) -> Balanced:
    """Return a balanced outcome, or the reason why no balanced outcome exists.

    In each round, a message moves the share `damping` of the way to its new value, which follows from the latest
    offers. This share must lie in (0, 1). Messages have converged if none changes by more than `tolerance` times the
    greatest value of a deal. There are at most two attempts, each with up to `rounds` rounds.

    Examples
    --------
    >>> from accord.models.networks import network
    >>> balanced(Links.of(network("path(n=4)"))).gains.round(4).tolist()
    [0.3333, 0.6667, 0.6667, 0.3333]
    >>> balanced(Links.of(network("ring(n=3)"))).cycle
    (0, 1, 2)
    """
    # Amounts that differ by at most `slack` count as equal.
    slack = _SLACK_FACTOR * tolerance * links.top
    first_attempt = _find_fixed_point(links, np.zeros(2 * links.m), damping, tolerance, rounds)
    if first_attempt.stable:
        return first_attempt

    cycle, gains = _find_odd_cycle_or_stable_gains(links, slack)
    if cycle:
        return first_attempt._replace(cycle=cycle)

    # Start again from a stable outcome. The messages then only have to balance it. A party's alternative to a link is
    # the most that it could get on one of its other links, after the neighbour there has taken its gain.
    left_for_source = np.maximum(links.worths - gains[links.targets], 0.0)
    alternatives = links.greatest_of_others(left_for_source)
    second_attempt = _find_fixed_point(links, alternatives, damping, tolerance, rounds)
    return second_attempt._replace(rounds=first_attempt.rounds + second_attempt.rounds)


def _find_fixed_point(
    links: Links, alternatives: Values, damping: float, tolerance: float, rounds: int
) -> Balanced:
    """Return the fixed point that the messages reach from the given initial alternatives."""
    alternatives, round_count = _settle_alternatives(
        links, alternatives, damping, tolerance * links.top, rounds
    )
    received_offers = offers(links, alternatives)[links.reverse]
    gains = links.greatest(received_offers)  # the best offer to each party
    slack = _SLACK_FACTOR * tolerance * links.top
    partners = pairs(links, gains, slack)
    # An outcome with these gains exists if the deals are worth enough to pay all of them.
    is_stable = bool(gains.sum() <= _sum_deal_values(links, partners) + links.n * slack)
    return Balanced(gains, partners, is_stable, cycle=(), rounds=round_count)


def _sum_deal_values(links: Links, partners: Nodes) -> float:
    """Return the total value of the deals in a matching."""
    has_deal = partners[links.sources] == links.targets
    return float(links.worths[has_deal].sum() / 2)  # each link occurs in both directions


def _settle_alternatives(
    links: Links, alternatives: Values, damping: float, tolerance: float, rounds: int
) -> tuple[Values, int]:
    """Exchange messages until no alternative changes by more than the tolerance.

    Return the last alternatives and the number of rounds.
    """
    # If numba is available and saves time, use `settled`, which is the compiled form of the loop below.
    if links.loops:
        return settled(links, alternatives, damping, tolerance, rounds)
    for round_count in range(1, rounds + 1):
        received_offers = offers(links, alternatives)[links.reverse]
        change = links.greatest_of_others(received_offers) - alternatives
        if np.abs(change).max(initial=0.0) <= tolerance:
            return alternatives, round_count
        alternatives = alternatives + damping * change
    return alternatives, rounds


def pairs(links: Links, asked: Values, slack: float) -> Nodes:
    """Return the partner of each party if parties ask for these shares, (n,); -1 without a deal.

    Two neighbours can sign a deal if the value of their link covers both demands. If a party with a positive demand has
    only one possible partner left, it signs with this partner. The remaining parties are matched so that the total
    value of their deals is as great as possible.
    """
    low, high = links.sources[links.once], links.targets[links.once]
    worths = links.worths[links.once]
    can_sign = (asked[low] + asked[high] <= worths + slack) & (worths > 0)
    is_demanding = asked > slack
    arrays_as_bytes = [
        array.tobytes() for array in (low[can_sign], high[can_sign], worths[can_sign], is_demanding)
    ]
    return _match_willing_pairs(*arrays_as_bytes).copy()  # the cache keeps the original


@lru_cache(maxsize=4)
def _match_willing_pairs(lows: bytes, highs: bytes, worths: bytes, demands: bytes) -> Nodes:
    """Return the partner of each party, (n,), for the links on which both parties want to sign.

    The arguments are arrays as bytes, so that the results can be cached. A run and its theory usually need the same
    matching, and networkx takes most of the time of a run.

    `lows`, `highs` and `worths` have the two nodes of each link and the value of a deal. `demands` says for each party
    whether it demands a positive share.
    """
    is_demanding = np.frombuffer(demands, dtype=bool)
    partners = np.full(len(is_demanding), -1)
    low, high = (np.frombuffer(ends, dtype=np.intp).tolist() for ends in (lows, highs))
    graph: nx.Graph[int] = nx.Graph()
    graph.add_weighted_edges_from(zip(low, high, np.frombuffer(worths).tolist(), strict=True))

    # First match each demanding party that has only one possible partner. This saves work for the general algorithm
    # below, which is slow for thousands of nodes.
    waiting = list(graph)
    while waiting:
        one = waiting.pop()
        if one in graph and len(graph[one]) == 1 and is_demanding[one]:
            (other,) = graph[one]
            waiting += graph[other]  # these neighbours lose a possible partner, so look at them again
            partners[one], partners[other] = other, one
            graph.remove_nodes_from([one, other])

    for component in nx.connected_components(graph):
        for one, other in _matching(graph, component):
            partners[one], partners[other] = other, one
    return partners


def _matching(graph: Any, component: set[int]) -> Iterable[tuple[int, int]]:
    """Return the result of `networkx.max_weight_matching` for a component, faster if all links have the same value."""
    subgraph = graph.subgraph(component)
    distinct_worths = {worth for _, _, worth in graph.edges(component, data="weight")}
    # If all links have the same value, the best matching is one with the most links, which a compiled loop can find.
    # But numba takes time to start. The formula roughly estimates the time that the loop saves for so many nodes.
    saved_microseconds = len(component) ** 2 / 10
    if len(distinct_worths) != 1 or not is_worthwhile(saved_microseconds, Loops.MATCHINGS):
        return nx.max_weight_matching(subgraph)
    nodes = list(subgraph)
    index_of = {node: index for index, node in enumerate(nodes)}
    # Read the neighbours from the whole graph. They have the same order there, and each access to a subgraph is slow.
    neighbours = [[index_of[other] for other in graph[node]] for node in nodes]
    # `matched` takes all neighbours in one array, and the index at which those of each node start.
    starts = np.cumsum([0, *map(len, neighbours)])
    partners = matched(starts, np.array([*chain.from_iterable(neighbours)], dtype=np.intp))
    return [(nodes[one], nodes[other]) for one, other in enumerate(partners.tolist()) if other > one]


def _find_odd_cycle_or_stable_gains(links: Links, slack: float) -> tuple[tuple[int, ...], Values]:
    """Return an odd cycle if no outcome is stable; otherwise an empty cycle and the gains of a stable outcome, (n,).

    A fractional matching can use parts of links, and the parts at each node sum to at most 1. A stable outcome exists
    if and only if no fractional matching has a greater value than every matching. One of the best fractional matchings
    consists only of whole links, and of half links around odd cycles.
    """
    # Find the best fractional matching. There is one variable for each link, and one constraint for each node.
    once = links.once
    ends = np.concatenate([links.sources[once], links.targets[once]])
    link_of_end = np.tile(np.arange(links.m), 2)
    incidence: Any = coo_array((np.ones(2 * links.m), (ends, link_of_end)), shape=(links.n, links.m))
    # `linprog` minimises, so the values are negated. Its simplex method sets each variable to 0, 1/2 or 1.
    solution: Any = linprog(
        -links.worths[once], A_ub=incidence.tocsr(), b_ub=np.ones(links.n), method="highs-ds"
    )

    is_half = (solution.x > 0.25) & (solution.x < 0.75)
    half_links = once[is_half]
    if len(half_links):
        # If nobody demands anything, `pairs` returns a matching with the greatest value.
        partners = pairs(links, np.zeros(links.n), 0.0)
        fractional_value = -solution.fun
        if fractional_value > _sum_deal_values(links, partners) + slack:
            graph: nx.Graph[int] = nx.Graph()
            graph.add_edges_from(
                zip(links.sources[half_links].tolist(), links.targets[half_links].tolist(), strict=True)
            )
            cycle = nx.find_cycle(graph, min(graph))
            return tuple(int(edge[0]) for edge in cycle), np.full(links.n, np.nan)

    # The dual variables of the nodes are the gains of a stable outcome.
    return (), -solution.ineqlin.marginals
