"""Random pairs of neighbours adopt the mean of their opinions.

**Rule.** A random party i and a random neighbour j meet. Both adopt (x_i + x_j) / 2.
**Guarantee.** The average is conserved, but only without delays. On connected networks without traitors, all opinions
then converge to it with probability 1. On complete networks, each meeting multiplies the expected variance of the
opinions by exactly 1 - 1 / (n - 1). One stubborn traitor can lead all parties to its opinion.
**Cost.** Two opinions for each meeting. No clock is needed that all parties share.
**Names.** Randomised gossip, asynchronous averaging, pairwise averaging.

References
----------
.. [1] S. Boyd, A. Ghosh, B. Prabhakar, D. Shah, "Randomized gossip algorithms", IEEE Transactions on
       Information Theory 52 (2006) 2508-2530, doi:10.1109/TIT.2006.874516.

Examples
--------
>>> float(PairwiseGossip()(0.0, heard=[1.0], weights=[0.5]))
0.5
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Contact, Rule, meetings_per_step

__all__ = ["PairwiseGossip"]


class PairwiseGossip(Rule):
    """Pairs adopt the mean of their opinions."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.PAIR
    conserves_average: ClassVar[bool | None] = True

    meetings: int | None = meetings_per_step()

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the means. If the neighbour says nothing, the party keeps its own opinion."""
        own, other = np.asarray(own, dtype=float), np.asarray(heard, dtype=float)[0]
        return np.where(np.isnan(other), own, own + (other - own) / 2)

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return the mean for one party."""
        return own + (heard[0] - own) / 2 if count else own
