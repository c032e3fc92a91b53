"""Random pairs of neighbours balance their opinions, which are multiples of a quantum.

**Rule.** A random party i and a random neighbour j meet. They move k quanta from the greater to the smaller opinion,
where k is half of the difference in quanta, rounded up. Opinions that differ by one quantum are therefore exchanged.
**Guarantee.** The sum of all opinions is conserved exactly, but only without delays. If the initial opinions are
multiples of the quantum, the network is connected, and there are no traitors, then the range of the opinions shrinks to
at most one quantum with probability 1. Set the tolerance of the run to the quantum. Other initial opinions can stop
further apart.
**Cost.** Two opinions for each meeting. Each opinion is an integer.
**Names.** Quantised gossip, quantized consensus, integer averaging, token-based load balancing.

References
----------
.. [1] A. Kashyap, T. Basar, R. Srikant, "Quantized consensus", Automatica 43 (2007) 1192-1203,
       doi:10.1016/j.automatica.2007.01.002.

Examples
--------
>>> Quantised(quantum=1)([7, 2], heard=[[2, 7]], weights=[0.5]).tolist()
[4.0, 5.0]
"""

from math import copysign, floor
from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field, PositiveFloat

from . import Contact, Rule, meetings_per_step

__all__ = ["Quantised"]

# Multiples of a decimal quantum have rounding errors, which must not change the number of quanta.
_ROUNDING = 1e-6


class Quantised(Rule):
    """Pairs balance opinions that are multiples of a quantum."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.PAIR
    conserves_average: ClassVar[bool | None] = True

    quantum: PositiveFloat = Field(
        0.01,
        title="Quantisation step",
        description="smallest change of an opinion",
        json_schema_extra={"unit": "opinion"},
    )
    meetings: int | None = meetings_per_step()

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the balanced opinions. If the neighbour says nothing, the party keeps its own opinion."""
        own, other = np.asarray(own, dtype=float), np.asarray(heard, dtype=float)[0]
        difference = np.where(np.isnan(other), 0.0, other - own)
        quanta = self._count_moved_quanta(np.abs(difference))
        after: NDArray[np.float64] = own + np.sign(difference) * quanta * self.quantum
        return after

    def heeds_distance(self, distances: NDArray[np.float64], nodes: ArrayLike) -> NDArray[np.bool_]:
        """Return whether the distances are at least one quantum."""
        return self._count_moved_quanta(distances) > 0

    def _count_moved_quanta(self, distances: NDArray[np.float64]) -> NDArray[np.float64]:
        return np.floor(distances / (2 * self.quantum) + 0.5 + _ROUNDING)

    @property
    def numbers(self) -> tuple[float, ...]:
        """The quantum."""
        return (self.quantum,)

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return one party's balanced opinion."""
        difference, quantum = heard[0] - own if count else 0.0, parameters[0]
        quanta = float(floor(abs(difference) / (2 * quantum) + 0.5 + _ROUNDING))
        after: float = own + copysign(quanta, difference) * quantum
        return after
