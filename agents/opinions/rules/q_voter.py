"""Adopt the opinion of q random neighbours if they all have the same opinion.

**Rule.** A random party hears q random neighbours, and can hear the same one several times. If all state the same
opinion, the party adopts it. Otherwise, it changes its opinion with probability epsilon, and then adopts the first
different opinion that it heard. Opinions can be categories.
**Guarantee.** On connected networks, the parties reach agreement with probability 1, and on one of the initial
opinions. With q = 1, this is the voter model. With two opinions, it is also the voter model for q = 2 and
epsilon = 1/2.
**Cost.** q opinions for each meeting.
**Names.** Nonlinear q-voter model; with epsilon = 0, unanimous conformity.

References
----------
.. [1] C. Castellano, M. A. Munoz, R. Pastor-Satorras, "Nonlinear q-voter model", Physical Review E 80 (2009)
       041129, doi:10.1103/PhysRevE.80.041129.

Examples
--------
>>> QVoter(q=2)([0, 0], heard=[[1, 1], [1, 0]], weights=[1 / 3, 1 / 3], luck=[0.5, 0.5]).tolist()
[1.0, 0.0]
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike
from pydantic import Field

from ....core.array_types import Values
from ....core.fields import Proportion
from . import Contact, Coordinates, Rule, meetings_per_step

__all__ = ["QVoter"]


class QVoter(Rule):
    """Adopt the opinion of q neighbours if they are unanimous."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.ONE
    coordinates: ClassVar[Coordinates] = Coordinates.NEVER

    q: int = Field(
        2,
        ge=1,
        le=1000,
        title="Number of neighbours consulted q",
        description="number of neighbours that a party hears in a meeting",
    )
    epsilon: Proportion = Field(
        0.0,
        title="Change probability ε without unanimity",
        description="probability of a change if the neighbours are not unanimous",
    )
    meetings: int | None = meetings_per_step()

    @property
    def partners(self) -> int:
        """Number of neighbours that a party hears."""
        return self.q

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike, *, luck: ArrayLike) -> Values:
        """Return the next opinions. Neighbours that sent nothing do not count as agreement."""
        opinions = np.asarray(heard, dtype=float)
        convinced = np.all(opinions == opinions[0], axis=0) | (np.asarray(luck) < self.epsilon)
        differs = (opinions != own) & ~np.isnan(opinions)
        other = np.take_along_axis(opinions, differs.argmax(axis=0)[None], axis=0)[0]
        return np.where(convinced & differs.any(axis=0), other, own)
