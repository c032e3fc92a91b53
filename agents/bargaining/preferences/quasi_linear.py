"""Subtract the price of a good from its value, or its cost from the price.

**Utility.** A buyer's utility is v(x) - m. A seller's utility is m - c(x). The amount of money m is the value of one
issue, such as the price. The buyer's value v, or the seller's cost c, is the constant `worth` plus an amount for the
level of each other issue.
**Quantity.** In a contract for q units, the price p and `worth` apply to each unit. The buyer's utility is
worth * min(q, needed) - p * q plus the amounts. The seller's utility is p * q - worth * q minus the amounts. An amount
can be the cost of a delivery date, or a cost that is not proportional to the quantity.
**Property.** Money moves utility from one side to the other without loss. Therefore, an outcome is efficient if it has
the greatest sum of utilities, whatever its price is.
**Names.** Transferable utility; private value and cost of bilateral trade; unit price, price times quantity.

References
----------
.. [1] A. Mas-Colell, M. D. Whinston, J. R. Green, "Microeconomic theory", Oxford University Press, 1995, sec. 3.C.

Examples
--------
>>> from accord.agents.bargaining.outcomes import Integer, Space
>>> space = Space([Integer("price", 1, 4)])
>>> QuasiLinear("buyer", worth=3)(space), QuasiLinear("seller", worth=2)(space)
(array([ 2.,  1.,  0., -1.]), array([-1.,  0.,  1.,  2.]))

A buyer needs two units, and each of them is worth 5. The rows are the prices 3 and 4:

>>> space = Space([Integer("price", 3, 4), Integer("units", 1, 3)])
>>> QuasiLinear("buyer", worth=5, quantity="units", needed=2)(space).reshape(space.shape)
array([[ 2.,  4.,  1.],
       [ 1.,  2., -2.]])
"""

from typing import Literal, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError, UnknownNameError, quote_value
from ..outcomes import Space
from . import Utility
from ._base import along, levels_worth

__all__ = ["QuasiLinear"]


class QuasiLinear(Utility):
    """The value of a good minus its price, or its price minus its cost."""

    side: Literal["buyer", "seller"] = Field(
        "buyer", description="side of the party: the buyer pays, the seller is paid"
    )
    worth: float = Field(
        0.0,
        description="value of the good to the buyer, or its cost to the seller; with `quantity`, of one unit",
    )
    values: tuple[tuple[float, ...], ...] = Field(
        (),
        description="amounts that are added to `worth`: for each issue except the money, one amount for each level, or "
        "two for the first and the last level; empty: nothing is added",
    )
    money: str = Field("price", description="name of the issue whose value is the amount of money")
    quantity: str | None = Field(
        None,
        description="name of the issue whose value is the number of units; the money is then the price of one unit; "
        "none: the deal is about one good",
    )
    needed: float | None = Field(
        None,
        gt=0,
        description="number of units that the buyer needs; it pays for further units, but they are worth nothing to "
        "it; none: all units have the same value",
    )

    @model_validator(mode="after")
    def _fits(self) -> Self:
        if self.quantity == self.money:
            raise InputError(
                f"quantity and money are both the issue {quote_value(self.money)}",
                "name two different issues",
            )
        if self.needed is not None and self.quantity is None:
            raise InputError(
                f"needed={self.needed:g} is a number of units", "name their issue with quantity=..."
            )
        if self.needed is not None and self.side == "seller":
            raise InputError(f"needed={self.needed:g} is only for a buyer", "remove it, or use side=buyer")
        return self

    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the value minus the money, or the money minus the cost."""
        for name in (self.money, self.quantity):
            if name is not None and name not in space.names:
                raise UnknownNameError("issue", name, space.names)
        axis = space.names.index(self.money)
        others = [index for index in range(len(space.issues)) if index != axis]
        if self.values and len(self.values) != len(others):
            raise InputError(
                f"values has {len(self.values)} entries, but there are {len(others)} issues besides "
                f"{quote_value(self.money)}",
                "give one entry for each of these issues",
            )
        good = np.full((1,) * len(space.issues), self.worth)
        money = along(axis, space.issues[axis].quantities, space)
        if self.quantity is not None:
            counted = space.names.index(self.quantity)
            units = along(counted, space.issues[counted].quantities, space)
            good, money = good * np.minimum(units, self.needed or np.inf), money * units
        for other, worth in zip(others, self.values, strict=False):
            good = good + along(other, levels_worth(worth, other, space), space)
        surplus: NDArray[np.float64] = good - money if self.side == "buyer" else money - good
        return surplus
