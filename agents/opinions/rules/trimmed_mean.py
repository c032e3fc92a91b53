"""Drop the f largest and the f smallest opinions, then move to the mean of the rest.

**Rule.** Sort the party's own opinion and its neighbours' opinions. Drop f opinions at each end. Move to the unweighted
mean of the rest. If there are 2f opinions or fewer, keep the party's own opinion. A neighbour that says nothing is a
traitor, and counts as dropped at both ends. Weights are not used.
**Guarantee.** Assume synchronous steps on a complete network of n > 3f parties, of which at most f are traitors. Then
honest parties stay between the smallest and the largest honest opinion, and this range shrinks in every step. On sparse
networks, honest parties stay in this range if each of them has at most f traitors among its neighbours, but agreement
is not guaranteed.
**Cost.** One opinion per edge and direction in each step; one sort of each neighbourhood.
**Names.** Mean-subsequence-reduced (MSR), f-trimmed mean, approximate agreement by averaging.

References
----------
.. [1] D. Dolev, N. A. Lynch, S. S. Pinter, E. W. Stark, W. E. Weihl, "Reaching approximate agreement in
       the presence of faults", Journal of the ACM 33 (1986) 499-516, doi:10.1145/5925.5931.

Examples
--------
>>> float(TrimmedMean(f=1)(0.5, heard=[0.1, 0.3, 100.0, 0.7], weights=[0.2] * 4))
0.5
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from ..resilient import ResilientRule
from . import speaking_traitors

__all__ = ["TrimmedMean"]


class TrimmedMean(ResilientRule):
    """Move to the mean of the opinions that remain after f are dropped at each end."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    uses_weights: ClassVar[bool] = False

    f: int | None = Field(
        None,
        ge=0,
        title="Number of values trimmed per side",
        description="number of opinions dropped at each end; by default, the number of traitors",
    )

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the trimmed mean. Neighbours that sent nothing count as dropped."""
        own, heard = np.asarray(own, dtype=float), np.asarray(heard, dtype=float)
        f = speaking_traitors(self.trimmed_per_side, heard, weights)
        opinions = np.sort(np.concatenate([own[None], heard]), axis=0)
        count = np.sum(~np.isnan(opinions), axis=0)  # NaN sorts last

        rank = np.arange(len(opinions)).reshape(-1, *[1] * own.ndim)
        kept = (rank >= f) & (rank < count - f)
        left = count - 2 * f
        total = np.sum(np.where(kept, opinions, 0.0), axis=0)
        return np.where(left > 0, total / np.maximum(left, 1), own)

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return the trimmed mean for one party."""
        f, total = max(int(parameters[0]) - silent, 0), 0.0
        left = count + 1 - 2 * f

        for k in range(f, f + left):
            # entry k of the ascending list of all opinions, including the party's own
            if k < count and heard[k] <= own:
                total += heard[k]
            elif k > 0 and heard[k - 1] > own:
                total += heard[k - 1]
            else:
                total += own
        return total / left if left > 0 else own
