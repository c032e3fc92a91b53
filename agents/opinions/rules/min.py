"""Adopt the smallest opinion in the neighbourhood.

**Rule.** x_i <- the smallest of x_i and of the opinions x_j that the neighbours j sent. Weights are not used.
**Guarantee.** On strongly connected networks without traitors, all parties have the smallest initial opinion after as
many steps as the longest distance between two parties. One traitor can impose any opinion that is smaller.
**Cost.** One opinion per edge and direction in each step.
**Names.** Min-consensus, flooding of the minimum; used for leader election.

References
----------
.. [1] J. Cortes, "Distributed algorithms for reaching consensus on general functions", Automatica 44 (2008)
       726-737, doi:10.1016/j.automatica.2007.07.022.

Examples
--------
>>> float(Min()(2.0, heard=[1.0, 4.0], weights=[0.25, 0.25]))
1.0
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Rule

__all__ = ["Min"]


class Min(Rule):
    """Adopt the smallest opinion in the neighbourhood."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    uses_weights: ClassVar[bool] = False

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the smallest opinions. Neighbours that sent nothing are not counted."""
        after: NDArray[np.float64] = np.fmin(own, np.fmin.reduce(np.asarray(heard, dtype=float), axis=0))
        return after
