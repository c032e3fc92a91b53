"""Send half of one's own mass to a random party, and move to the weighted mean of what arrives.

**Rule.** Each party has a mass, which is 1 at first. In each step, a party keeps half of its mass and sends the other
half, with its opinion, to itself or to one random party that hears it. Its new mass is the sum of all halves that it
has now, and its new opinion is their weighted mean.
**Guarantee.** On strongly connected networks without traitors, all opinions converge to the average of the initial
opinions, also if links have directions or delays. The sum of mass times opinion is conserved if the messages in transit
are included, but the mean of the opinions is not constant during the run. On complete networks without delays, each
step multiplies the expected potential by 1/2 - 1 / (4n).
Nothing is guaranteed with traitors. In the simulation, they send false opinions, but always half of their true mass.
**Cost.** In each step, a party sends one message with two numbers (16 bytes), unless it chooses itself. A party with d
listeners therefore sends d / (d + 1) messages on average. No party needs to know who hears it, except the one it has
chosen.
**Names.** Push-sum, ratio consensus, weighted gossip.

References
----------
.. [1] D. Kempe, A. Dobra, J. Gehrke, "Gossip-based computation of aggregate information", FOCS 2003, 482-491,
       doi:10.1109/SFCS.2003.1238221.

Examples
--------
A party with the mass 1 keeps 1/2, and receives 1/4 from a party with the mass 1/2. The new mass is 3/4.

>>> round(float(PushSum()(0.0, heard=[3.0], weights=[1 / 3])), 12)
1.0
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Contact, Rule
from .linear import Linear

__all__ = ["PushSum"]


class PushSum(Rule):
    """Send half of the mass to a random party."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.PUSH
    uses_weights: ClassVar[bool] = False

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the weighted means. The weight of an opinion is its share of the mass that the party has now."""
        return Linear()(own, heard, weights)
