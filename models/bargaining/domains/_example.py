"""Base of the small domains that tell a story, such as a job offer. Their utilities are gains in euros."""

from typing import ClassVar, Self

import numpy as np
from pydantic import model_validator

from ....agents.bargaining.outcomes import Space
from ....agents.bargaining.preferences import Utility
from ....agents.bargaining.profile import Profile
from ..bargain import Bargain
from . import Discount, Domain, one_each
from ._reservations import OtherReservation, ReservationOf, with_reservation

__all__ = ["Example"]


class Example(Domain):
    """A domain with fixed issues and preferences. By default, the parties gain nothing without a deal.

    Attributes
    ----------
    space
        All possible outcomes.
    utilities
        The utility function of each role. The first role opens.
    """

    space: ClassVar[Space]
    utilities: ClassVar[dict[str, Utility]]

    reservation: OtherReservation = None
    reservation_of: ReservationOf = None
    discount: Discount = 1.0

    @model_validator(mode="after")
    def _can_be_built(self) -> Self:
        self.build()
        return self

    @property
    def party_names(self) -> tuple[str, ...]:
        """Names of the parties. As in a file, they are also roles."""
        return tuple(self.utilities)

    def price_ranges(self) -> list[str]:
        """Return the range and the step of the first issue, which is the price."""
        return super().price_ranges()[:1]

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        discounts = one_each("discount", self.discount, len(self.utilities))
        profiles = [
            Profile(utility(self.space), 0.0, discount, name)
            for (name, utility), discount in zip(self.utilities.items(), discounts, strict=True)
        ]
        bargain = Bargain(self.space, profiles, str(self))
        return with_reservation(bargain, self.reservation, self.reservation_of)
