"""Statistics of the honest opinions in several runs, after one or several steps."""

from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...core.array_types import Flags, Indices, Values
from .layout import Layout
from .reductions import from_each_node, over_nodes
lazy from .loops import statistics

__all__ = ["Lies", "Statistics"]


class Lies(NamedTuple):
    """How the traitors' quotes differed from their own opinions in the last steps."""

    lied: Flags
    """Whether a traitor stayed silent or quoted another opinion than its own, (s, R)."""
    sizes: Values
    """The greatest difference between a quote and the traitor's own opinion, (s, R)."""
    silent: NDArray[np.int64]
    """Number of listeners that heard nothing in each of these steps, (s, R)."""


class Statistics:
    """Statistics of the honest opinions. `honest` has the shape (n, R)."""

    def __init__(self, layout: Layout, honest: Flags) -> None:
        self._layout, self._honest = layout, honest
        self._all_honest = bool(honest.all())
        self._honest_counts = honest.sum(axis=0)

    def of(self, states: Values, *, is_compiled: bool) -> Values:
        """Return minimum, maximum, mean and disagreement in each state, (4, s, R).

        The disagreement is the Euclidean norm of the deviations from the mean. With `is_compiled`, a compiled loop
        computes the same numbers.
        """
        layout, steps = self._layout, len(states)
        if is_compiled:
            found = np.empty((4, steps, layout.runs))
            statistics(states, self._honest, layout.n, found)
            return found

        if steps == 1:  # the same as below, but faster
            now, count = layout.by_run(states[0]), self._honest_counts
        else:
            now = layout.each_by_run(states).swapaxes(0, 1).reshape(layout.n, -1)
            count = np.tile(self._honest_counts, steps)

        low = over_nodes(np.minimum, self._mask_traitors(now, np.inf))
        high = over_nodes(np.maximum, self._mask_traitors(now, -np.inf))
        mean = over_nodes(np.add, self._mask_traitors(now, 0.0)) / count

        deviation = self._mask_traitors(from_each_node(now, mean), 0.0)
        np.multiply(deviation, deviation, out=deviation)
        disagreement = np.sqrt(over_nodes(np.add, deviation))
        return np.stack([low, high, mean, disagreement]).reshape(4, steps, layout.runs)

    def _mask_traitors(self, values: Values, otherwise: float) -> Values:
        """Replace the values of traitors. The columns are the runs in one state after another."""
        if self._all_honest:
            return values
        steps = values.shape[1] // self._layout.runs
        return np.where(self._honest if steps == 1 else np.tile(self._honest, steps), values, otherwise)

    def greatest(self, changes: Values, runs: Indices) -> Values:
        """Return the greatest absolute change of an honest opinion in each column, (k,).

        `changes` has the shape (n, k), and `runs` has the run of each column.
        """
        if not self._all_honest:
            changes = np.where(self._honest[:, runs], changes, 0.0)
        return np.maximum(over_nodes(np.maximum, changes), -over_nodes(np.minimum, changes))

    def lies(self, quotes: Values, own: Values, runs: Indices) -> tuple[Flags, Values]:
        """Compare the traitors' quotes with their own opinions.

        Parameters
        ----------
        quotes : (k,) or (s, k)
            The quotes, ordered by run. At least one is needed.
        own : (s, k)
            The opinion of the traitor that made the quote, in each of several steps.
        runs : (k,)
            The run of each quote.

        Returns
        -------
        lied : (s, R)
            Whether a quote differs from the traitor's own opinion.
        sizes : (s, R)
            The greatest difference between the two.
        """
        lied = np.zeros((len(own), self._layout.runs), dtype=np.bool_)
        sizes = np.zeros(lied.shape)

        first = np.flatnonzero(np.diff(runs, prepend=-1))  # the first quote of each run that has any
        difference = np.abs(quotes - own)
        lied[:, runs[first]] = np.logical_or.reduceat(quotes != own, first, axis=1)
        finite = np.where(np.isfinite(difference), difference, 0.0)
        sizes[:, runs[first]] = np.maximum.reduceat(finite, first, axis=1)
        return lied, sizes
