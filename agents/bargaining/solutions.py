"""Benchmarks for negotiations: the Pareto frontier and the bargaining solutions of a finite set of outcomes.

The functions take the utilities of all outcomes, (size, parties). Most of them also take the utilities of no deal,
(parties,), which are zero by default. Except for `opposition`, they return outcome numbers. The Nash, Kalai-Smorodinsky
and egalitarian solutions are *rational* outcomes: no party gets less than without a deal. If there is no rational
outcome, these solutions are None.

A party's *gain* from an outcome is the utility of the outcome minus the utility of no deal. Its *share* is the gain
divided by the party's greatest gain from a rational outcome.

**Ties.** Each solution maximises a criterion, such as the product of gains. Two outcomes tie if the relative difference
of their criteria is at most 1e-12. Among tied outcomes, the functions choose the outcome whose worst-off party gets the
most. If a tie remains, they compare the second worst-off parties, and so on (leximin [3]_). If all these comparisons
end in a tie, the functions choose the undominated outcome with the lowest number. The leximin rule compares shares for
the Nash and the Kalai-Smorodinsky solution, gains for the egalitarian solution, and utilities for the utilitarian
solution. The Nash and the Kalai-Smorodinsky solution are therefore scale invariant even in ties. All solutions are
Pareto optimal, even if the criterion alone does not ensure it.

**Cost.** The functions first search a sample for a few outcomes that dominate many others. For each of these few
outcomes, one pass over the utilities then removes all outcomes that it dominates. Except in zero-sum domains, only a
small part of a million outcomes remains. `solve` does this only once for all solutions.

References
----------
.. [1] J. F. Nash, "The bargaining problem", Econometrica 18 (1950) 155-162, doi:10.2307/1907266.
.. [2] E. Kalai, M. Smorodinsky, "Other solutions to Nash's bargaining problem", Econometrica 43 (1975) 513-518,
       doi:10.2307/1914280.
.. [3] H. Imai, "Individual monotonicity and lexicographic maxmin solution", Econometrica 51 (1983) 389-402,
       doi:10.2307/1911997.
.. [4] E. Kalai, "Proportional solutions to bargaining situations: interpersonal utility comparisons", Econometrica 45
       (1977) 1623-1630, doi:10.2307/1913954.
.. [5] T. Baarslag et al., "Evaluating practical negotiating agents: results and analysis of the 2011 international
       competition", Artificial Intelligence 198 (2013) 73-103, doi:10.1016/j.artint.2012.09.004.
"""

from typing import NamedTuple

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ...core.errors import InputError, quote_value

__all__ = [
    "Solutions",
    "egalitarian",
    "kalai_smorodinsky",
    "nash",
    "opposition",
    "pareto",
    "rational",
    "solve",
    "utilitarian",
]

Floats = NDArray[np.float64]
Numbers = NDArray[np.intp]

_SAME = 1e-12  # relative difference up to which numbers count as equal, because of rounding
_SAMPLE = 2_000  # size of the sample of outcomes; sets of up to twice this size are not filtered
_PAIRS = 256  # larger sets of outcomes are split into two halves
_WORTHWHILE = 0.02  # share of the sample that an outcome must dominate to be used as a filter


class Solutions(NamedTuple):
    """The Pareto frontier and the solutions of a negotiation, as outcome numbers."""

    frontier: Numbers
    nash: int | None
    kalai_smorodinsky: int | None
    egalitarian: int | None
    utilitarian: int


def solve(
    utilities: ArrayLike, disagreement: ArrayLike | None = None, *, by_party: bool = False
) -> Solutions:
    """Return the Pareto frontier and all solutions.

    This costs little more than the frontier alone, because all solutions lie on the frontier. With `by_party`, a tie
    that leximin leaves goes to the outcome that the earlier party prefers, so that the numbers decide no utility.

    >>> solve([[1, 4], [3, 3], [2, 2], [4, 0]])
    Solutions(frontier=array([3, 1, 0]), nash=1, kalai_smorodinsky=1, egalitarian=1, utilitarian=1)
    """
    frontier = pareto(utilities)
    numbers = frontier if by_party else np.sort(frontier)
    table = np.asarray(utilities, dtype=np.float64)[numbers]

    def numbered(found: int | None) -> int | None:
        return None if found is None else int(numbers[found])

    return Solutions(
        frontier,
        nash=numbered(nash(table, disagreement)),
        kalai_smorodinsky=numbered(kalai_smorodinsky(table, disagreement)),
        egalitarian=numbered(egalitarian(table, disagreement)),
        utilitarian=int(numbers[utilitarian(table)]),
    )


def pareto(utilities: ArrayLike) -> Numbers:
    """Return the Pareto frontier, from the best to the worst outcome for the first party.

    The frontier contains the outcomes that no other outcome dominates. An outcome dominates another if it gives no
    party less and at least one party more. If several outcomes have the same utilities for all parties, the frontier
    contains all of them or none. Outcomes that are equally good for the first party are ordered by the utilities of the
    second party, and so on, and finally by their numbers.

    Parameters
    ----------
    utilities : (size, parties)

    Notes
    -----
    For two parties and N outcomes, the function sorts the outcomes and goes through them once, in O(N log N). For more
    parties, it splits the outcomes into two halves, computes the frontier of each half recursively, and compares all
    pairs of outcomes from the two frontiers. This comparison takes O(F^2), where F is the size of the larger frontier.
    With three parties and a million outcomes that are mostly near the frontier, the function takes minutes.

    Examples
    --------
    >>> pareto([[1, 4], [3, 3], [2, 2], [4, 0], [1, 3]])
    array([3, 1, 0])
    """
    columns, numbers = _candidates(utilities)
    return numbers[_find_frontier(columns)]


def rational(utilities: ArrayLike, disagreement: ArrayLike | None = None) -> Numbers:
    """Return the zone of agreement: the outcomes that are at least as good as no deal for every party.

    The zone can be empty.

    >>> rational([[1, 4], [3, 3], [4, 0]], [2, 1])
    array([1])
    """
    columns = _columns(utilities)
    return _rational(columns, _point(disagreement, columns))


def nash(
    utilities: ArrayLike, disagreement: ArrayLike | None = None, powers: ArrayLike | None = None
) -> int | None:
    """Return the outcome with the greatest product of the parties' gains compared with no deal [1]_.

    Parameters
    ----------
    utilities : (size, parties)
    disagreement : (parties,)
    powers : (parties,)
        Positive exponents of the gains (bargaining power); equal by default.

    Examples
    --------
    >>> nash([[1, 4], [3, 3], [4, 2]]), nash([[1, 4], [3, 3], [4, 2]], [2, 1]), nash([[1, 4]], [2, 1])
    (1, 1, None)
    """
    columns, numbers = _candidates(utilities)
    point = _point(disagreement, columns)
    exponents = np.ones(len(columns)) if powers is None else np.asarray(powers, dtype=np.float64)
    if exponents.shape != point.shape or not ((exponents > 0) & np.isfinite(exponents)).all():
        raise InputError(
            f"powers={quote_value(powers)} must be {len(columns)} positive numbers, one for each party"
        )
    kept, shares = _shares(columns, point)
    product = np.multiply.reduce(
        shares if powers is None else shares ** (exponents / exponents.max())[:, None]
    )
    return _first(numbers[kept], product, shares, columns[:, kept])


def kalai_smorodinsky(utilities: ArrayLike, disagreement: ArrayLike | None = None) -> int | None:
    """Return the outcome that maximises the smallest share of any party [2]_.

    A party's share is its gain divided by its greatest gain from a rational outcome. All shares are equal on the line
    from no deal to the ideal point. A finite set may have no outcome on this line, so the function maximises the
    smallest share instead.

    >>> kalai_smorodinsky([[0, 10], [2, 6], [3, 3], [4, 0]])
    1
    """
    columns, numbers = _candidates(utilities)
    kept, shares = _shares(columns, _point(disagreement, columns))
    return _first(numbers[kept], np.minimum.reduce(shares), shares, columns[:, kept])


def egalitarian(utilities: ArrayLike, disagreement: ArrayLike | None = None) -> int | None:
    """Return the outcome that maximises the smallest gain of any party [4]_.

    The parties' utilities must be comparable.

    >>> egalitarian([[0, 10], [2, 6], [3, 3], [4, 0]])
    2
    """
    columns, numbers = _candidates(utilities)
    point = _point(disagreement, columns)
    kept = _rational(columns, point)
    gains = columns[:, kept] - point[:, None]
    return _first(numbers[kept], np.minimum.reduce(gains), gains, columns[:, kept])


def utilitarian(utilities: ArrayLike) -> int:
    """Return the outcome with the greatest sum of utilities.

    The utilities of no deal do not matter.

    >>> utilitarian([[0, 10], [2, 6], [3, 3], [4, 0]])
    0
    """
    columns, numbers = _candidates(utilities)
    best = _first(numbers, np.add.reduce(columns), columns, columns)
    assert best is not None
    return best


def opposition(utilities: ArrayLike, disagreement: ArrayLike | None = None) -> float:
    """Return the opposition of the parties: the least distance of an outcome from the ideal point [5]_.

    Each utility u is scaled to (u - d) / (max u - d), where d is the party's utility of no deal. The ideal point is (1,
    ..., 1), and the distance is Euclidean. The opposition is 0 if one outcome is best for all parties, and 0.7071 if
    two parties divide a pie and their utilities are linear. The literature uses d = 0, which is also the default.

    Raises
    ------
    InputError
        If a party gains nothing from any outcome. Its utilities cannot be scaled then.

    Examples
    --------
    >>> round(opposition([[1, 0.16], [0.16, 1], [0.299, 0.299]]), 6)  # the domain Nice or Die of [5]_
    0.84
    """
    columns, _ = _candidates(utilities)
    point = _point(disagreement, columns)
    ideal = columns.max(axis=1)
    for party, (most, none) in enumerate(zip(ideal, point, strict=True)):
        if most <= none:
            raise InputError(
                f"party {party} gets at most {most:g} from a deal and {none:g} without a deal; "
                "each party must gain from at least one outcome"
            )
    missing = (ideal[:, None] - columns) / (ideal - point)[:, None]
    return float(np.sqrt(np.add.reduce(missing**2).min()))


def _columns(utilities: ArrayLike) -> Floats:
    """Return the utilities transposed to (parties, size), because numpy is slow along a short last axis."""
    table = np.asarray(utilities, dtype=np.float64)
    if table.ndim != 2 or not table.size:
        raise InputError(
            f"utilities have the shape {table.shape}",
            "give the shape (outcomes, parties), with at least one of each",
        )
    if not np.isfinite(table).all():
        number, party = np.argwhere(~np.isfinite(table))[0]
        raise InputError(
            f"the utility of outcome {number} for party {party} is {table[number, party]}; "
            "utilities must be finite numbers"
        )
    return np.ascontiguousarray(table.T)


def _candidates(utilities: ArrayLike) -> tuple[Floats, Numbers]:
    """Remove the outcomes that a few good outcomes dominate, and return the rest.

    Returns
    -------
    (parties, left)
        Utilities of the remaining outcomes.
    (left,)
        Numbers of the remaining outcomes, in increasing order.
    """
    columns = _columns(utilities)
    numbers = np.arange(columns.shape[1])
    while len(numbers) > 2 * _SAMPLE:
        pivots = _pivots(columns[:, :: len(numbers) // _SAMPLE | 1])
        if not len(pivots):
            break
        for pivot in pivots:
            keep = np.flatnonzero(_undominated_by(columns, pivot))
            columns, numbers = columns[:, keep], numbers[keep]
    return columns, numbers


def _pivots(sample: Floats) -> Floats:
    """Return the utilities of a few outcomes that dominate many others in a sample, (pivots, parties).

    Each pivot is the outcome that dominates the most outcomes among those that no earlier pivot dominates.
    """
    best = sample[:, _find_frontier(sample)]
    over = np.logical_and.reduce([mine[:, None] >= theirs for mine, theirs in zip(best, sample, strict=True)])
    chosen = []
    while (gain := over.sum(axis=1)).max() > _WORTHWHILE * sample.shape[1]:
        chosen.append(int(gain.argmax()))
        over &= ~over[chosen[-1]]
    return best[:, chosen].T


def _undominated_by(columns: Floats, pivot: Floats) -> NDArray[np.bool_]:
    """Return, for each outcome, whether the pivot does not dominate it."""
    keep: NDArray[np.bool_] = columns[0] > pivot[0]
    for utility, bound in zip(columns[1:], pivot[1:], strict=True):
        keep |= utility > bound
    as_good = np.flatnonzero(columns[0] == pivot[0])
    keep[as_good[(columns[:, as_good] == pivot[:, None]).all(axis=0)]] = True
    return keep


def _find_frontier(columns: Floats) -> Numbers:
    """Return the Pareto frontier, from the best to the worst outcome for the first party."""
    if len(columns) == 1:
        return np.flatnonzero(columns[0] == columns[0].max())
    return _sweep_two(*columns) if len(columns) == 2 else _find_frontier_by_halving(columns)


def _sweep_two(first: Floats, second: Floats) -> Numbers:
    """Return the Pareto frontier of two parties.

    The function goes from the best to the worst outcome for the first party. If outcomes are equally good for the first
    party, it considers only those that are best for the second party. It selects them if they give the second party
    more than all outcomes that the first party prefers.
    """
    order = np.argsort(-first)
    first, second = first[order], second[order]
    # start of each group with the same utility for the first party
    is_start = np.concatenate(([True], first[1:] != first[:-1]))
    tops = np.maximum.reduceat(second, np.flatnonzero(is_start))
    before = np.concatenate(([-np.inf], np.maximum.accumulate(tops)[:-1]))
    wanted = np.where(tops > before, tops, np.inf)
    groups = is_start.cumsum() - 1
    on = second == wanted[groups]
    found: Numbers = order[on]
    worth = first[on]
    if (worth[1:] == worth[:-1]).any():
        found = found[np.lexsort((found, -worth))]
    return found


def _find_frontier_by_halving(columns: Floats) -> Numbers:
    """Return the Pareto frontier of any number of parties.

    The function first sorts the outcomes in descending order of their sums of utilities. Outcomes with equal sums are
    in the descending lexicographic order of their utilities. In this order, no outcome dominates an earlier outcome,
    because a dominating outcome has at least the same sum, even after rounding.
    """
    order = np.lexsort((*columns[::-1], np.add.reduce(columns)))[::-1]
    found = order[_first_half_first(columns[:, order])]
    return found[np.lexsort((found, *-columns[:0:-1, found], -columns[0, found]))]


def _first_half_first(columns: Floats) -> Numbers:
    """Return the Pareto frontier of outcomes that are in the order of `_find_frontier_by_halving`.

    The function finds the frontier of each half. It then removes the outcomes of the second frontier that an outcome of
    the first frontier dominates.
    """
    size = columns.shape[1]
    if size <= _PAIRS:
        return _unbeaten(columns, columns)
    before = _first_half_first(columns[:, : size // 2])
    after = size // 2 + _first_half_first(columns[:, size // 2 :])
    return np.concatenate((before, after[_unbeaten(columns[:, after], columns[:, before])]))


def _unbeaten(columns: Floats, by: Floats) -> Numbers:
    """Return the outcomes that no outcome in `by` dominates. The function compares all pairs."""
    left = np.arange(columns.shape[1])
    start = 0
    while start < by.shape[1] and left.size:
        some = by[:, start : start + max(1, _PAIRS**2 * 16 // left.size), None]
        start += some.shape[1]
        pairs = list(zip(some, columns[:, left], strict=True))
        as_good = np.logical_and.reduce([theirs >= mine for theirs, mine in pairs])
        better = np.logical_or.reduce([theirs > mine for theirs, mine in pairs])
        left = left[~(as_good & better).any(axis=0)]
    return left


def _point(disagreement: ArrayLike | None, columns: Floats) -> Floats:
    parties = len(columns)
    point = np.zeros(parties) if disagreement is None else np.asarray(disagreement, dtype=np.float64)
    if point.shape != (parties,) or not np.isfinite(point).all():
        raise InputError(
            f"disagreement={quote_value(disagreement)} must be {parties} finite numbers, one for each party"
        )
    return point


def _rational(columns: Floats, point: Floats) -> Numbers:
    return np.flatnonzero((columns >= point[:, None]).all(axis=0))


def _shares(columns: Floats, point: Floats) -> tuple[Numbers, Floats]:
    """Return the numbers of the rational outcomes, and the parties' shares in them.

    If a party gains nothing from any rational outcome, its shares are 0.
    """
    kept = _rational(columns, point)
    gains = columns[:, kept] - point[:, None]
    most = gains.max(axis=1, initial=0.0)
    return kept, gains / np.where(most > 0, most, 1.0)[:, None]


def _first(numbers: Numbers, criterion: Floats, amounts: Floats, columns: Floats) -> int | None:
    """Return the outcome with the greatest criterion, or None if there are no outcomes.

    The leximin rule breaks ties. If a tie remains, the function returns the undominated outcome with the lowest number.
    """
    if not numbers.size:
        return None
    tied = _greatest(criterion)
    if len(tied) == 1:
        return int(numbers[tied[0]])

    ranked = np.sort(amounts[:, tied], axis=0)
    for rank in range(len(ranked)):
        keep = _greatest(ranked[rank])
        tied, ranked = tied[keep], ranked[:, keep]
    return int(numbers[tied[_find_frontier(columns[:, tied])].min()])


def _greatest(amounts: Floats) -> Numbers:
    most = amounts.max()
    return np.flatnonzero(amounts >= most - _SAME * abs(most))
