"""Adopt the opinion of the most trusted neighbour.

**Rule.** The new opinion is that of the neighbour with the greatest weight. If several neighbours have this weight, it
is the greatest of their opinions.
**Guarantee.** Every opinion is one of the initial opinions. Agreement is not guaranteed.
**Cost.** One opinion per edge and direction in each step.
**Names.** Following the leader; a voter model without chance.

Examples
--------
>>> float(Imitation()(0.5, heard=[0.1, 0.9], weights=[0.4, 0.2]))
0.1
"""

from typing import ClassVar

import numpy as np
from accord.agents import Rule
from numpy.typing import ArrayLike, NDArray

__all__ = ["Imitation"]


class Imitation(Rule):
    """Copy the most trusted neighbour."""

    takes_arrays: ClassVar[bool] = True

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the opinion of the most trusted neighbour, or the own opinion if all neighbours are silent."""
        heard = np.asarray(heard, dtype=float)
        trust = np.where(np.isnan(heard), -np.inf, weights)
        followed = ~np.isnan(heard) & (trust == trust.max(axis=0, initial=-np.inf))
        opinion = np.where(followed, heard, -np.inf).max(axis=0, initial=-np.inf)
        return np.where(followed.any(axis=0), opinion, own)
