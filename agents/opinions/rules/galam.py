"""Discuss in random groups, and adopt the opinion of the majority.

**Rule.** In each step, every party meets r - 1 random neighbours, and can meet the same one several times. It adopts
the opinion that most of the r members have. If two opinions are equally frequent, the greater one wins with the
probability `bias`. Opinions should be 0 and 1. If there are more opinions, a party adopts the middle opinion of its
group, or one of the two middle opinions. With `shared`, the parties are instead divided into groups of r, and all
members of a group adopt the opinion of its majority. If n is not a multiple of r, some parties have no group in a step,
and keep their opinions. Shared groups also meet across failed links, where members hear a traitor's private opinion
instead of its lie.
**Guarantee.** On large complete networks, the share p of the opinion 1 changes in each step to the probability that 1
wins in a random group: p^2 (3 - 2p) for r = 3. With r = 4 and bias = 0, the opinion 1 wins only from an initial share
above (1 + sqrt(13)) / 6, which is about 0.77.
**Cost.** r - 1 opinions for each party in each step.
**Names.** Galam model, local majority rule, minority opinion spreading, majority in random groups. In Galam's papers,
the groups are shared. By default, each party draws a separate group, so that the rule works on every network. On large
complete networks, both forms have the same mean.

References
----------
.. [1] S. Galam, "Minority opinion spreading in random geometry", European Physical Journal B 25 (2002)
       403-406, doi:10.1140/epjb/e20020045.
.. [2] S. Galam, "Sociophysics: a review of Galam models", International Journal of Modern Physics C 19 (2008)
       409-440, doi:10.1142/S0129183108012297.

Examples
--------
>>> float(Galam(r=3)(0, heard=[1, 1], weights=[1 / 3, 1 / 3], luck=0.5))
1.0
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike
from pydantic import Field

from ....core.array_types import Values
from ....core.fields import Proportion
from . import Contact, Coordinates, Rule

__all__ = ["Galam"]


class Galam(Rule):
    """Adopt the opinion of the majority in a random group."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.SAMPLE
    coordinates: ClassVar[Coordinates] = Coordinates.NEVER

    r: int = Field(3, ge=2, le=1000, title="Group size", description="number of parties in a group")
    bias: Proportion = Field(
        0.5,
        title="Tie-breaking bias",
        description="probability that the greater opinion wins if two are equally frequent",
    )

    shared: bool = Field(
        False,
        title="Groups adopt one opinion",
        description="whether all members of a group adopt one opinion, as in the paper; only on complete networks",
    )

    @property
    def has_groups(self) -> bool:
        """Whether each party belongs to one group."""
        return self.shared

    @property
    def partners(self) -> int:
        """Number of neighbours that a party meets."""
        return self.r - 1

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike, *, luck: ArrayLike) -> Values:
        """Return the opinions of the majorities. Neighbours that say nothing are not counted."""
        own = np.asarray(own, dtype=float)
        # NaN sorts last
        opinions = np.sort(np.concatenate([own[None], np.asarray(heard, dtype=float)]), axis=0)
        count = np.sum(~np.isnan(opinions), axis=0)

        # with two opinions, the majority is the median; an even group without a majority has two different middles
        low = np.take_along_axis(opinions, ((count - 1) // 2)[None], axis=0)[0]
        high = np.take_along_axis(opinions, (count // 2)[None], axis=0)[0]
        winner: Values = np.where(np.asarray(luck) < self.bias, high, low)
        return winner
