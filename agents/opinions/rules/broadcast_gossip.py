"""All neighbours of a random speaker move towards its opinion.

**Rule.** A random party i speaks. Each party j that hears it moves to gamma x_j + (1 - gamma) x_i. The speaker keeps
its opinion.
**Guarantee.** On strongly connected networks without traitors, all parties agree with probability 1. The common opinion
is random. On undirected networks, its expected value is the average of the initial opinions, but no run conserves this
average.
**Cost.** One broadcast for each meeting, which reaches all neighbours at once. No answer is needed.
**Names.** Broadcast gossip, wireless gossip, asynchronous broadcasting.

References
----------
.. [1] T. C. Aysal, M. E. Yildiz, A. D. Sarwate, A. Scaglione, "Broadcast gossip algorithms for consensus",
       IEEE Transactions on Signal Processing 57 (2009) 2748-2761, doi:10.1109/TSP.2009.2016247.

Examples
--------
>>> float(BroadcastGossip(gamma=0.75)(0.0, heard=[1.0], weights=[0.5]))
0.25
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from . import Contact, Rule, meetings_per_step

__all__ = ["BroadcastGossip"]


class BroadcastGossip(Rule):
    """Neighbours of a speaker move towards its opinion."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.BROADCAST
    uses_weights: ClassVar[bool] = False

    gamma: float = Field(
        0.5,
        gt=0,
        lt=1,
        title="Weight γ of own opinion",
        description="weight that a listener gives to its own opinion",
    )
    meetings: int | None = meetings_per_step()

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the weighted means. If the speaker says nothing, the party keeps its own opinion."""
        own, other = np.asarray(own, dtype=float), np.asarray(heard, dtype=float)[0]
        return np.where(np.isnan(other), own, own + (1 - self.gamma) * (other - own))
