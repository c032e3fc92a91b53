"""Adopt the opinion of two linked parties if they agree with each other.

**Rule.** A random party hears a random neighbour, and another random neighbour of this neighbour. If both have the same
opinion, the party adopts it. Otherwise, it keeps its own. With `divided`, it then adopts the opinion of the second one.
Opinions can be categories. If both are traitors, both lie to the party, and they convince it if their lies are equal.
**Guarantee.** Without traitors, the opinions stay among the initial ones. On a long ring, the opinion with the initial
share p wins with the probability p^2 / (p^2 + (1 - p)^2). On complete networks, the opinion with the greater initial
share almost always wins. Runs in which no two neighbours agree do not end: for example, a ring with alternating
opinions.
**Cost.** Two opinions for each meeting.
**Names.** Sznajd model, united we stand divided we fall, outflow dynamics. The paper of 2000 [1]_ also has a rule for
pairs that disagree, which `divided` adds. The default is the later and more common form without it [2]_. In the papers,
a pair convinces both its neighbours in one meeting. Here, each neighbour needs a separate meeting.

References
----------
.. [1] K. Sznajd-Weron, J. Sznajd, "Opinion evolution in closed community", International Journal of Modern
       Physics C 11 (2000) 1157-1165, doi:10.1142/S0129183100000936.
.. [2] F. Slanina, K. Sznajd-Weron, P. Przybyla, "Some new results on one-dimensional outflow dynamics",
       Europhysics Letters 82 (2008) 18006, doi:10.1209/0295-5075/82/18006.

Examples
--------
>>> Sznajd()([0, 0], heard=[[1, 1], [1, 0]], weights=[1 / 3, 1 / 3]).tolist()
[1.0, 0.0]
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from . import Contact, Coordinates, Rule, meetings_per_step

__all__ = ["Sznajd"]


class Sznajd(Rule):
    """Adopt the opinion of two linked parties that agree."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.CHAIN
    coordinates: ClassVar[Coordinates] = Coordinates.NEVER

    divided: bool = Field(
        False,
        title="Divided pairs also persuade",
        description="whether a party also changes its opinion if the two disagree, as in the paper of 2000",
    )
    meetings: int | None = meetings_per_step()

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the opinion of the pair if the two agree, and otherwise usually the party's own opinion."""
        one, other = np.asarray(heard, dtype=float)
        convinced = (one == other) | (self.divided & ~np.isnan(one) & ~np.isnan(other))
        return np.where(convinced, other, own)
