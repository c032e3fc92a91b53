"""Random pairs of neighbours compromise if their opinions are close.

**Rule.** A random party i and a random neighbour j meet. If |x_i - x_j| <= epsilon, both opinions move towards each
other by the share mu of their difference. Otherwise, nothing happens. If each party has its own epsilon, a party
moves if the difference is within its own bound. The average is then not conserved.
**Guarantee.** The average is conserved, but only without delays. Opinions stay within their initial range. They
converge to clusters that are more than epsilon apart, unless no neighbours connect them. From uniform opinions on
complete networks, about 1 / (2 epsilon) large clusters remain, and a few small ones.
**Cost.** Two opinions for each meeting.
**Names.** Deffuant-Weisbuch model, DW model, bounded confidence with pairwise updates, mixing beliefs.

References
----------
.. [1] G. Deffuant, D. Neau, F. Amblard, G. Weisbuch, "Mixing beliefs among interacting agents", Advances in
       Complex Systems 3 (2000) 87-98, doi:10.1142/S0219525900000078.

Examples
--------
>>> Deffuant(epsilon=0.2, mu=0.5)([0.1, 0.5], heard=[[0.2, 0.9]], weights=[0.5]).round(6).tolist()
[0.15, 0.5]
"""

from typing import Any, ClassVar

import numpy as np
from numpy.typing import ArrayLike, NDArray
from pydantic import Field

from ..confidence import BoundedConfidence
from . import Contact, meetings_per_step, within

__all__ = ["Deffuant"]


class Deffuant(BoundedConfidence):
    """Pairs compromise if their opinions are close."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    contact: ClassVar[Contact] = Contact.PAIR
    conserves_average: ClassVar[bool | None] = True

    mu: float = Field(
        0.5,
        gt=0,
        le=0.5,
        title="Convergence parameter μ",
        description="share of the difference by which each opinion moves",
    )
    meetings: int | None = meetings_per_step()

    def __call__(self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike) -> NDArray[np.float64]:
        """Return the opinions after the compromise."""
        return self._after(own, heard, within(self.epsilon))

    def facing(self, traitors: int) -> Any:
        """Return the rule, in another form if each party has its own bound."""
        return self if self.bounds is None else _OwnBounds(**dict(self))

    def _after(self, own: ArrayLike, heard: ArrayLike, reach: Any) -> NDArray[np.float64]:
        own = np.asarray(own, dtype=float)
        difference = np.asarray(heard, dtype=float)[0] - own
        close = np.abs(difference) <= reach
        after: NDArray[np.float64] = own + np.where(close, self.mu * difference, 0.0)
        return after

    @property
    def numbers(self) -> tuple[float, ...]:
        """The confidence bound, and the share of the difference."""
        return within(self.epsilon), self.mu

    @staticmethod
    def for_one_party(
        own: float, heard: Any, weights: Any, count: int, silent: int, parameters: Any
    ) -> float:
        """Return one party's opinion after the compromise."""
        difference = heard[0] - own if count else 0.0
        moved = own + parameters[1] * difference
        return moved if abs(difference) <= parameters[0] else own


class _OwnBounds(Deffuant):
    """The rule for parties with their own bounds. One party of a pair can move while the other one stays."""

    takes_arrays: ClassVar[bool] = True
    is_convex: ClassVar[bool] = True
    conserves_average: ClassVar[bool | None] = False

    def __call__(
        self, own: ArrayLike, heard: ArrayLike, weights: ArrayLike, *, node: ArrayLike = 0
    ) -> NDArray[np.float64]:
        return self._after(own, heard, self.reach(node))
