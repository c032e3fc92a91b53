"""One round of plain or trimmed averaging with numpy.

`numpy.bincount` adds its weights one after the other, so its sums equal those of `Averaging.learn` to the last bit.
Trimming can differ only after sums have overflowed to both infinities, because Python gives NaN no place in an order.
"""

import numpy as np

from .layout import Hearing, Values

__all__ = ["Means"]


class Means:
    """The rule by which servers revise their opinions while they hear the same links.

    A negative `trim` means plain averaging. A server that hears nothing keeps its opinion.
    """

    def __init__(self, hearing: Hearing, trim: int) -> None:
        counts = np.diff(hearing.starts)
        self._trim = trim
        self._sources = hearing.sources
        self._listeners = np.arange(len(counts)).repeat(counts)
        self._terms = counts + 1.0

        if trim >= 0:
            ranks = np.arange(len(self._sources)) - hearing.starts[self._listeners]
            self._is_lowest = ranks < trim
            self._is_highest = ranks >= counts[self._listeners] - trim

    def revise_opinions(self, opinions: Values, latest: Values) -> Values:
        """Return the next opinions, given the latest price on each link."""
        heard = latest[self._sources]
        terms = self._terms
        if self._trim >= 0:
            heard = self._sort_for_each_listener(heard)
            own = opinions[self._listeners]
            is_dropped = (self._is_lowest & (heard < own)) | (self._is_highest & (heard > own))
            dropped = is_dropped.nonzero()[0]
            heard[dropped] = 0.0
            terms = terms - np.bincount(self._listeners[dropped], minlength=len(opinions))

        with np.errstate(over="ignore", invalid="ignore"):  # Python's numbers also overflow silently
            means: Values = (opinions + np.bincount(self._listeners, heard, len(opinions))) / terms
        return means

    def _sort_for_each_listener(self, heard: Values) -> Values:
        # Complex numbers are sorted by their real parts first, which is much faster than `lexsort`.
        keys = self._listeners.astype(complex)
        keys.imag = heard
        order = keys.argsort(kind="stable")
        self._sources = self._sources[order]  # the next round then has little to sort
        return heard[order]
