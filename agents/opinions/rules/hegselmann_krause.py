"""Move to the mean of all opinions that are close to the party's own opinion.

**Rule.** x_i <- the unweighted mean of x_i and of the neighbours' opinions x_j with |x_j - x_i| <= epsilon. Weights are
not used. Each party can have its own epsilon.
**Guarantee.** Opinions stay within their initial range. On complete networks, they stop changing after a finite number
of steps, in clusters that are more than epsilon apart. From uniform opinions in [0, 1], about 1 / (2.6 epsilon)
clusters remain if epsilon is at most 0.2.
**Cost.** One opinion per edge and direction in each step. On complete networks without traitors, accord sorts the
opinions instead of comparing all pairs.
**Names.** Hegselmann-Krause model, HK model, bounded confidence with synchronous updates.

References
----------
.. [1] R. Hegselmann, U. Krause, "Opinion dynamics and bounded confidence: models, analysis and simulation",
       Journal of Artificial Societies and Social Simulation 5 (2002) 3, 2, https://www.jasss.org/5/3/2.html.
.. [2] J. Lorenz, "Continuous opinion dynamics under bounded confidence: a survey", International Journal of
       Modern Physics C 18 (2007) 1819-1838, doi:10.1142/S0129183107011789.

Examples
--------
>>> float(HegselmannKrause(epsilon=0.2)(0.5, heard=[0.4, 0.6, 0.9], weights=[0.2] * 3))
0.5
"""

from collections.abc import Callable
from functools import cache
from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from ....core.compiled import compiled, is_worthwhile
from ....core.loop_cache import Loops
from ..confidence import BoundedConfidence
from . import within

__all__ = ["HegselmannKrause"]


class HegselmannKrause(BoundedConfidence):
    """Move to the mean of all close opinions."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    uses_weights: ClassVar[bool] = False

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the mean of the party's own opinion and the close opinions."""
        return self._after(own, heard, within(self.epsilon))

    def facing(self, traitors: int) -> Any:
        """Return the rule, in another form if each party has its own bound."""
        return self if self.bounds is None else _OwnBounds(**dict(self))

    def _after(self, own: ArrayLike, heard: ArrayLike, reach: Any) -> NDArray[np.float64]:
        own = np.asarray(own, dtype=float)
        difference = np.asarray(heard, dtype=float) - own
        close = np.abs(difference) <= reach
        total = np.sum(np.where(close, difference, 0.0), axis=0)
        after: NDArray[np.float64] = own + total / (1 + np.sum(close, axis=0))
        return after

    def on_complete_network(self, opinions: NDArray[np.float64]) -> NDArray[np.float64]:
        """Return the next opinions of parties that all hear each other, without comparing all pairs.

        The close opinions of a party are next to its own in ascending order, so differences of cumulative sums give
        their means.
        """
        middle = opinions[len(opinions) // 2]  # sums of small numbers have smaller rounding errors
        reach = within(self.epsilon)
        if is_worthwhile(len(opinions) / 10, Loops.BOUNDED_CONFIDENCE):
            return _compile_averaging()(np.ascontiguousarray(opinions), reach, middle)

        last = np.searchsorted(opinions, opinions + reach, side="right")
        # party j is above the reach of all parties i with last[i] <= j
        first = np.cumsum(np.bincount(last, minlength=len(opinions) + 1))[:-1]
        sums = np.concatenate([[0.0], np.cumsum(opinions - middle)])
        means: NDArray[np.float64] = middle + (sums[last] - sums[first]) / (last - first)
        return means

    @property
    def numbers(self) -> tuple[float, ...]:
        """The greatest difference that counts as close."""
        return (within(self.epsilon),)

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return the mean of one party's own opinion and the close opinions."""
        total, close = 0.0, 0
        for k in range(count):
            difference = heard[k] - own
            is_close = abs(difference) <= parameters[0]
            total += difference if is_close else 0.0
            close += is_close
        return own + total / (1 + close)


class _OwnBounds(HegselmannKrause):
    """The rule for parties with their own bounds."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True

    def __call__(
        self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike, *, node: ArrayLike = 0
    ) -> NDArray[np.float64]:
        return self._after(own, heard, self.reach(node))


@cache
def _compile_averaging() -> Callable[[NDArray[np.float64], float, float], NDArray[np.float64]]:
    return compiled(_average_close_opinions)


def _average_close_opinions(
    opinions: NDArray[np.float64], reach: float, middle: float
) -> NDArray[np.float64]:
    """Return the mean of all close opinions for each party. The opinions are in ascending order.

    The first and the last close opinion of a party never lie before those of the party before it.
    """
    n = len(opinions)
    sums, means = np.zeros(n + 1), np.empty(n)
    for i in range(n):
        sums[i + 1] = sums[i] + (opinions[i] - middle)

    first = last = 0
    for i in range(n):
        while opinions[first] + reach < opinions[i]:
            first += 1
        while last < n and opinions[last] <= opinions[i] + reach:
            last += 1
        means[i] = middle + (sums[last] - sums[first]) / (last - first)
    return means
