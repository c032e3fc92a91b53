"""Adopt the opinion of a random neighbour.

**Rule.** A random party hears a random neighbour, and adopts its opinion. Opinions can be categories.
**Guarantee.** On connected networks, the parties reach agreement with probability 1. The common opinion is one of the
initial opinions. Each party's opinion wins with a probability that is its entry in the left eigenvector of the matrix
with the probabilities of all neighbours. On undirected networks, this is the party's share of all ends of links, or of
their weights.
**Cost.** One opinion for each meeting. On complete networks, agreement takes about n ln 2 steps of n meetings each if
half of the parties start with each of two opinions.
**Names.** Voter model, imitation dynamics, copying.

References
----------
.. [1] R. A. Holley, T. M. Liggett, "Ergodic theorems for weakly interacting infinite systems and the voter
       model", Annals of Probability 3 (1975) 643-663, doi:10.1214/aop/1176996306.
.. [2] V. Sood, S. Redner, "Voter model on heterogeneous graphs", Physical Review Letters 94 (2005) 178701,
       doi:10.1103/PhysRevLett.94.178701.

Examples
--------
>>> float(Voter()(0.0, heard=[1.0], weights=[0.5]))
1.0
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Contact, Rule, meetings_per_step

__all__ = ["Voter"]


class Voter(Rule):
    """Adopt the opinion of a random neighbour."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.ONE

    meetings: int | None = meetings_per_step()

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the opinion of the neighbour. If it says nothing, the party keeps its own opinion."""
        spoken = np.asarray(heard, dtype=float)[0]
        return np.where(np.isnan(spoken), own, spoken)

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return the opinion of the neighbour."""
        return heard[0] if count else own
