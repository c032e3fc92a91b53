"""Two parties divide several kinds of goods, and each has its own points for an item.

**Domain.** Each kind of goods is an issue, such as "food for first". Its value is the number of items that the party
`first` gets, and the party `second` gets the rest. A party's utility is the sum of the points of its items.
**Known.** The sum of points is greatest if each kind goes to the party that has more points for it.
**Names.** Multi-issue bargaining task, item division; with `reservation=5`, a campsite negotiation of CaSiNo.

Examples
--------
>>> bargain = Items(goods=["books", "hats"], counts=[2, 1], first=[1, 8], second=[4, 2]).build()
>>> bargain.space.outcome(3), bargain.utilities[3]
({'books for first': 1, 'hats for first': 1}, array([9., 4.]))
"""

from math import prod
from typing import Self

import numpy as np
from pydantic import Field, NonNegativeFloat, PositiveInt, model_validator

from ....agents.bargaining.outcomes import Integer, Space
from ....agents.bargaining.profile import Profile
from ....core.errors import InputError
from ....core.parameters import is_complete
from ..bargain import Bargain
from . import Discount, Domain, Reservation, one_each

__all__ = ["Items"]


class Items(Domain):
    """Several kinds of goods that two parties divide."""

    goods: tuple[str, ...] = Field(
        ("food", "water", "firewood"), title="Kinds of items", description="name of each kind"
    )
    counts: tuple[PositiveInt, ...] = Field(
        (3, 3, 3), title="Number of items of each kind", description="number of items of each kind"
    )
    first: tuple[NonNegativeFloat, ...] = Field(
        (5, 4, 3), title="First party's points per item", description="first party's points for one item"
    )
    second: tuple[NonNegativeFloat, ...] = Field(
        (3, 4, 5), title="Second party's points per item", description="second party's points for one item"
    )
    reservation: Reservation = 0.0
    discount: Discount = 1.0

    @model_validator(mode="after")
    def _has_an_entry_for_each_kind(self) -> Self:
        for field in ("counts", "first", "second"):
            if is_complete() and len(entries := getattr(self, field)) != len(self.goods):
                raise InputError(
                    f"{field} has {len(entries)} entries, but goods has {len(self.goods)}",
                    "give goods, counts, first and second one entry for each kind",
                )
        return self

    @property
    def number_of_utilities(self) -> int:
        return 2 * prod(count + 1 for count in self.counts)

    def build(self, rng: np.random.Generator | None = None) -> Bargain:
        kinds = zip(self.goods, self.counts, strict=True)
        space = Space([Integer(name=f"{good} for first", low=0, high=count) for good, count in kinds])
        taken = np.stack(space.columns, axis=1)
        points = (taken * self.first).sum(axis=1), ((self.counts - taken) * self.second).sum(axis=1)
        reservation = one_each("reservation", self.reservation, 2)
        discount = one_each("discount", self.discount, 2)
        return Bargain(
            space, [*map(Profile, points, reservation, discount, ("first", "second"), strict=True)], str(self)
        )
