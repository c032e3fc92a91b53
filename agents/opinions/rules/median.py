"""Move to the median of the party's own opinion and its neighbours' opinions.

**Rule.** x_i <- the median of x_i and of the opinions x_j that the neighbours j sent. If the number of opinions is
even, the median is the mean of the two middle opinions. Weights are not used.
**Guarantee.** A party stays between the smallest and the largest honest opinion if fewer than half of the opinions that
it counts, including its own, come from traitors. Agreement is not guaranteed: on sparse networks the update has many
fixed points, and opinions can stop at different values even without traitors. If opinions are vectors, the rule takes
the median of each coordinate. Under the same condition, the result lies in the smallest box that contains all honest
opinions.
**Cost.** One opinion per edge and direction in each step; one median in each neighbourhood.
**Names.** Median consensus, median rule; coordinate-wise median in distributed learning.

References
----------
.. [1] B. Doerr, L. A. Goldberg, L. Minder, T. Sauerwald, C. Scheideler, "Stabilizing consensus with the
       power of two choices", SPAA 2011, 149-158, doi:10.1145/1989493.1989516.

Examples
--------
>>> float(Median()(0.5, heard=[0.1, 100.0], weights=[0.2, 0.2]))
0.5
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Rule

__all__ = ["Median"]


class Median(Rule):
    """Move to the median of the party's own opinion and its neighbours' opinions."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    ranks_opinions: ClassVar[bool] = True
    uses_weights: ClassVar[bool] = False

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the median. Neighbours that sent nothing are not counted."""
        own = np.asarray(own, dtype=float)
        opinions = np.sort(np.concatenate([own[None], np.asarray(heard, dtype=float)]), axis=0)
        count = np.sum(~np.isnan(opinions), axis=0)  # NaN sorts last

        low = np.take_along_axis(opinions, ((count - 1) // 2)[None], axis=0)[0]
        high = np.take_along_axis(opinions, (count // 2)[None], axis=0)[0]
        middle: NDArray[np.float64] = low + (high - low) / 2
        return middle

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return the median for one party."""
        low = high = own
        for k in (count // 2, (count + 1) // 2):
            # entry k of the ascending list of all opinions, including the party's own
            low = high
            high = heard[k] if k < count and heard[k] <= own else own
            if k > 0 and heard[k - 1] > own:
                high = heard[k - 1]
        return low + (high - low) / 2
