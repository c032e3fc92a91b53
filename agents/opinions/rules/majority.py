"""Adopt the most frequent opinion among the party and its neighbours.

**Rule.** Each party counts its own opinion and those of all its neighbours, and adopts the most frequent one. If
several opinions are equally frequent, it keeps its own opinion if this is one of them, and otherwise adopts the
smallest.
Opinions can be categories.
**Guarantee.** With two opinions on an undirected network without traitors, the opinions become constant, or they
alternate between two states for ever. Agreement is not guaranteed, because small groups can confirm each other.
**Cost.** One opinion per edge and direction in each step. The number of comparisons grows with the square of the
degree.
**Names.** Majority rule, local majority, plurality, threshold automaton, majority polling.

References
----------
.. [1] E. Goles, J. Olivos, "Comportement periodique des fonctions a seuil binaires et applications", Discrete
       Applied Mathematics 3 (1981) 93-105, doi:10.1016/0166-218X(81)90034-2.

Examples
--------
>>> float(Majority()(0, heard=[1, 1, 0, 1], weights=[0.2] * 4))
1.0
"""

from typing import ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray

from . import Coordinates, Rule

__all__ = ["Majority"]


class Majority(Rule):
    """Adopt the most frequent opinion in the neighbourhood."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    coordinates: ClassVar[Coordinates] = Coordinates.NEVER
    uses_weights: ClassVar[bool] = False

    @property
    def trimmed_per_side(self) -> int:
        """A single neighbour never outvotes the party itself."""
        return 1

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the most frequent opinions. Neighbours that sent nothing are not counted."""
        own = np.asarray(own, dtype=float)
        # NaN sorts last
        opinions = np.sort(np.concatenate([own[None], np.asarray(heard, dtype=float)]), axis=0)
        votes = np.zeros(opinions.shape, dtype=np.int64)
        for opinion in opinions:
            votes += opinions == opinion

        most = votes.max(axis=0)
        winner = np.take_along_axis(opinions, votes.argmax(axis=0)[None], axis=0)[0]
        is_own_among_winners = np.any((opinions == own) & (votes == most), axis=0)
        return np.where(is_own_among_winners, own, winner)
