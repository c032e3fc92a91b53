"""The sale of a house: parties negotiate its price and the month in which the buyer moves in.

**Domain.** The price is 100 to 150, and the buyer moves in after 0 to 6 months. Each month costs the buyer `rent`, and
the seller gains `notice`. Without a deal, both have a utility of 0.
**Known.** If `notice` exceeds `rent`, the buyer moves in as late as possible in every efficient deal below the
greatest price.
**Names.** Two-issue sale, logrolling.

Examples
--------
>>> bargain = House().build()
>>> bargain.space.outcome(6), bargain.utilities[6]
({'price': 100, 'months': 6}, array([44., 12.]))
"""

import numpy as np
from accord.agents import Integer, Profile, Space
from accord.models import Bargain, Domain
from pydantic import Field

__all__ = ["House"]


class House(Domain):
    """A price and a date."""

    rent: float = Field(
        1.0,
        ge=0,
        title="Monthly rent (monetary units)",
        description="cost of a month of waiting for the buyer",
    )
    notice: float = Field(
        2.0,
        ge=0,
        title="Seller's gain per month (monetary units)",
        description="value of an additional month for the seller",
    )

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        """Return the bargain. The buyer is the first party. The generator is not used."""
        price, months = np.ix_(np.arange(100, 151), np.arange(7))
        buyer, seller = 150 - price - self.rent * months, price - 100 + self.notice * months
        return Bargain(
            Space([Integer(name="price", low=100, high=150), Integer(name="months", low=0, high=6)]),
            [Profile(buyer.ravel(), name="buyer"), Profile(seller.ravel(), name="seller")],
            str(self),
        )
