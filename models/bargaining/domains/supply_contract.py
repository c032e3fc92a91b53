"""A buyer and a supplier bargain over the price of a part, the quantity and the date of delivery.

**Domain.** Utilities are gains in euros. The price of one unit is 7 to 14 euros, and the quantity is 100 to 400 units.
The buyer needs 300 units, and each of them is worth 14 euros to it. Further units are worth nothing. A unit costs the
supplier 7 euros. Delivery in two or three weeks instead of one costs the buyer 100 or 600 euros. Delivery in one or two
weeks instead of three costs the supplier 700 or 200 euros. The numbers are invented.
**Prices.** The price of one unit goes from 7 to 14 euros in steps of 1. Results depend on this range and this step.
**Known.** Deals with 300 units in two weeks have the greatest total gain, 1,800 euros.
**Names.** Procurement, purchase order, supply chain.

Examples
--------
>>> bargain = SupplyContract().build()
>>> bargain.names, bargain.utilities[bargain.space.index([11, 300, 2])]
(('buyer', 'supplier'), array([ 800., 1000.]))
"""

from typing import ClassVar

from ....agents.bargaining.outcomes import Integer, Ordinal, Space
from ....agents.bargaining.preferences import Utility
from ....agents.bargaining.preferences.quasi_linear import QuasiLinear
from ._example import Example

__all__ = ["SupplyContract"]

_PRICE, _UNITS = "euros per unit", "units"


class SupplyContract(Example):
    """A buyer and a supplier."""

    # a person or a language model reads the points of all deals only if there are at most 101
    space: ClassVar[Space] = Space(
        [
            Integer(name=_PRICE, low=7, high=14),
            Ordinal(name=_UNITS, values=(100, 200, 300, 400)),
            Integer(name="weeks to delivery", low=1, high=3),
        ]
    )
    utilities: ClassVar[dict[str, Utility]] = {
        "buyer": QuasiLinear(
            side="buyer",
            worth=14,
            values=((0, 0), (0, -100, -600)),
            money=_PRICE,
            quantity=_UNITS,
            needed=300,
        ),
        "supplier": QuasiLinear(
            side="seller", worth=7, values=((0, 0), (700, 200, 0)), money=_PRICE, quantity=_UNITS
        ),
    }
