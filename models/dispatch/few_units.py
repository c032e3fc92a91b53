"""Few units: the rounds of a long run with Python's numbers in place of arrays.

Traitors that never stop changing their quotes keep a run going until its step limit. With few units, numpy then spends
nearly all of the time on starting its functions. The rounds here have the same results as those of `Dispatch`, to the
last bit, because they add the same numbers in the same order.
"""

from collections import deque

import numpy as np
from scipy.sparse import csr_array

from ...agents.conducts import Conduct
from ...agents.conducts.drift import Drift
from ...agents.conducts.random import Random
from ...agents.opinions.rules import Rule
from ...agents.opinions.rules.linear import Linear
from ...core.array_types import Values
from ..deals.quotes import Quotes
from .units import Units

__all__ = ["FewUnits"]

_Row = list[tuple[int, float]]  # pairs of an index and a weight
_UnitData = tuple[int, _Row, list[int], _Row, list[float]]  # see `FewUnits.__init__`

_MOST_WEIGHTS = 100  # with more entries in the matrix of weights, numpy is faster
_AT_ONCE = 1024  # number of rounds whose quotes are computed together
_BLIND_CONDUCTS = Drift, Random
"""Conducts whose quotes do not depend on the current prices, and that also work with an array of steps."""


class FewUnits:
    """The rounds of units with quadratic costs that average their prices linearly, after the last event.

    The units have their claimed costs. `opening` has the first prices, and `step` is the step of the next quotes. From
    now on, only this object may ask the traitors for `quotes`.
    """

    def __init__(
        self, units: Units, quotes: Quotes, matrix: csr_array, *, feedback: float, opening: Values, step: int
    ) -> None:
        self._lies = quotes.lies
        self._feedback = feedback
        self._future_quotes = _FutureQuotes(quotes, opening, step)

        # `_units` has a tuple for each unit, with the plain numbers that the method `after` needs.
        self._units: list[_UnitData] = []
        weights = matrix.toarray()
        matrix_rows = _list_sparse_rows(matrix)
        # The marginal cost of a unit is b + curvature * power, for powers from `low` to `high`.
        curvatures = 2 * units.a
        costs = np.array([units.b, curvatures, units.low, units.high]).T.tolist()
        for node in range(units.n):
            heard = _list_heard_quotes(quotes, weights, node)
            # A traitor has one quote for each neighbour in the array of all false quotes. An honest unit has none.
            lie_indices = np.flatnonzero(quotes.lies.speakers == node).tolist()
            self._units.append((node, heard, lie_indices, matrix_rows[node], costs[node]))

    @staticmethod
    def fits(units: Units, rule: Rule, conduct: Conduct, quotes: Quotes, matrix: csr_array) -> bool:
        """Return whether these rounds can replace those of `Dispatch`, and are faster."""
        return (
            type(rule) is Linear
            and (type(conduct) in _BLIND_CONDUCTS or not len(quotes.lies.speakers))
            and units.is_quadratic
            and matrix.nnz <= _MOST_WEIGHTS
            and _rounds_alike(matrix)
        )

    def after(self, prices: Values, powers: Values, mismatches: Values) -> tuple[Values, Values, Values]:
        """Return the prices, powers and mismatches after the next round, each (n,)."""
        said = prices.tolist() + self._lies.quoted.tolist()  # all prices, then the latest false quotes
        old_powers = powers.tolist()
        old_mismatches = mismatches.tolist()
        # `note` stores the false quotes of this round as the latest ones, and returns them
        new_lies = self._lies.note(next(self._future_quotes)).tolist()

        new_prices, new_powers, new_mismatches = [], [], []
        for node, heard, lie_indices, row, (b, curvature, low, high) in self._units:
            total = 0.0
            if lie_indices:  # a traitor holds the mean of its quotes
                for index in lie_indices:
                    total += new_lies[index]
                price = total / len(lie_indices)
            else:  # an honest unit moves towards the quotes of its neighbours, and reacts to its mismatch
                own_price = said[node]
                for source, weight in heard:
                    pull = weight * (said[source] - own_price)
                    if pull == pull:  # a silent neighbour quotes NaN, which differs from itself
                        total += pull
                price = own_price + total + self._feedback * old_mismatches[node]

            # The unit schedules the power at which its marginal cost equals its price, within its limits.
            wanted = (price - b) / curvature
            if wanted < low:
                scheduled = low
            elif wanted > high:
                scheduled = high
            else:
                scheduled = wanted

            new_prices.append(price)
            new_powers.append(scheduled)
            # The mismatch is the unit's estimate of the missing power. It is averaged with those of the neighbours, and
            # falls by the power that the unit has added.
            new_mismatches.append(_multiply_row(row, old_mismatches) + old_powers[node] - scheduled)
        return np.array(new_prices), np.array(new_powers), np.array(new_mismatches)


def _list_heard_quotes(quotes: Quotes, weights: Values, node: int) -> _Row:
    """Return for each neighbour of a node the index of its quote in the list `said` of `after`, and its weight."""
    # The arrays of `quotes` have a column for each node, and a slot (a row) for each neighbour. `silent` marks the
    # unused slots of nodes with few neighbours.
    heard = []
    for slot in np.flatnonzero(~quotes.silent[:, node]):
        neighbour = quotes.neighbours[slot, node]
        heard.append((int(quotes.sources[slot, node]), float(weights[node, neighbour])))
    return heard


class _FutureQuotes:
    """The false quotes of each step from `step` on. Unlike a generator, this object can be copied and pickled."""

    def __init__(self, quotes: Quotes, opening: Values, step: int) -> None:
        self._quotes = quotes
        self._opening = opening
        self._next_steps = np.arange(step, step + _AT_ONCE)
        self._ready: deque[Values] = deque()

    def __next__(self) -> Values:
        """Return one quote for each traitor and neighbour."""
        if not self._ready:
            self._ready.extend(self._quotes.in_advance(self._next_steps, self._opening))
            self._next_steps = self._next_steps + _AT_ONCE
        return self._ready.popleft()


def _list_sparse_rows(matrix: csr_array) -> list[_Row]:
    """Return the columns and entries of each row, in the order in which scipy adds them."""
    entries = [*zip(matrix.indices.tolist(), matrix.data.tolist(), strict=True)]
    return [entries[matrix.indptr[row] : matrix.indptr[row + 1]] for row in range(matrix.shape[0])]


def _multiply_row(row: _Row, values: list[float]) -> float:
    total = 0.0  # the function `sum` would round differently, and change stored runs
    for column, entry in row:
        total += entry * values[column]
    return total


def _rounds_alike(matrix: csr_array) -> bool:
    """Return whether scipy rounds like Python. On some processors, it multiplies and adds with only one rounding."""
    rows = _list_sparse_rows(matrix)
    for probe in np.random.default_rng(0).standard_normal((20, matrix.shape[0])):
        if (matrix @ probe).tolist() != [_multiply_row(row, probe.tolist()) for row in rows]:
            return False
    return True
