"""Ignore the f most extreme neighbours on each side of the party's own opinion, then average.

**Rule.** Take the neighbours' opinions that are above the party's own opinion. Remove the f largest of them, or all of
them if there are fewer than f. In the same way, remove the f smallest of the opinions below the party's own opinion.
Then move to the weighted mean of the party's own opinion and the remaining opinions. The weight of each removed
neighbour is added to the party's own weight. A neighbour that says nothing is a traitor, and counts as removed on both
sides. With f = 0 this is linear averaging.
**Guarantee.** Assume synchronous steps, positive weights (including the party's own weight), and at most f traitors
among the neighbours of each party. Then honest parties stay between the smallest and the largest initial honest
opinion. Their convergence to one value depends on the network and on the traitors. If the whole network has at most f
traitors, and each traitor sends the same opinion to all neighbours, honest parties converge if and only if the network
is (f+1, f+1)-robust. If each party can have f traitors among its neighbours, (2f+1)-robustness is sufficient and
(f+1)-robustness is necessary, whether or not the traitors equivocate. The average is not conserved. These guarantees do
not hold for weight schemes with negative weights, such as `fastest`.
**Cost.** One opinion per edge and direction in each step; one sort of each neighbourhood.
**Names.** Weighted mean-subsequence-reduced, W-MSR, resilient asymptotic consensus.

References
----------
.. [1] H. J. LeBlanc, H. Zhang, X. Koutsoukos, S. Sundaram, "Resilient asymptotic consensus in robust
       networks", IEEE Journal on Selected Areas in Communications 31 (2013) 766-781,
       doi:10.1109/JSAC.2013.130413.

Examples
--------
The rule ignores the neighbours with the opinions 100 and 0.1.

>>> float(WMSR(f=1)(0.5, heard=[0.1, 0.3, 0.9, 100.0], weights=[0.2, 0.2, 0.2, 0.2]))
0.54
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from ..resilient import ResilientRule
from . import speaking_traitors

__all__ = ["WMSR"]


class WMSR(ResilientRule):
    """Ignore the f most extreme neighbours on each side, then average."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True

    f: int | None = Field(
        None,
        ge=0,
        title="Number of values trimmed per side",
        description="number of neighbours ignored on each side of the party's opinion; by default, the number of "
        "traitors",
    )

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the weighted mean of the party's own opinion and the remaining neighbours' opinions."""
        own, heard = np.asarray(own, dtype=float), np.asarray(heard, dtype=float)
        f = speaking_traitors(self.trimmed_per_side, heard, weights)

        # a stable sort keeps the order of neighbours with equal opinions, so padding changes nothing; NaN sorts last
        order = np.argsort(heard, axis=0, kind="stable")
        heard = np.take_along_axis(heard, order, axis=0)
        weights = np.take_along_axis(np.broadcast_to(weights, heard.shape), order, axis=0)

        rank = np.arange(len(heard)).reshape(-1, *[1] * own.ndim)
        count = np.sum(~np.isnan(heard), axis=0)
        below = (heard < own) & (rank < f)
        above = (heard > own) & (rank >= count - f)
        kept = ~(below | above | np.isnan(heard))
        after: NDArray[np.float64] = own + np.sum(np.where(kept, weights * (heard - own), 0.0), axis=0)
        return after

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return the weighted mean for one party."""
        f, total = int(parameters[0]) - silent, 0.0
        for k in range(count):
            is_extreme = (heard[k] < own and k < f) or (heard[k] > own and k >= count - f)
            if not is_extreme:
                total += weights[k] * (heard[k] - own)
        return own + total
