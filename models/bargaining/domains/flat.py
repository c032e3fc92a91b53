"""A tenant and a landlord bargain over the rent of a flat, the length of the lease and pets.

**Domain.** Utilities are gains in euros a month. The rent is 800 to 1,200 euros. With a lease of one year and no pet,
the flat is worth 1,100 euros to the tenant, and the landlord needs 900 euros. A lease of two or three years costs the
tenant 20 or 80 euros a month, and saves the landlord 60 or 80 euros. A cat or a dog is worth 60 or 80 euros to the
tenant, and costs the landlord 20 or 100 euros. The numbers are invented.
**Prices.** The rent goes from 800 to 1,200 euros in steps of 20. Results depend on this range and this step.
**Known.** Deals with two years and a cat have the greatest total gain, 280 euros.
**Names.** Apartment, rental agreement, tenancy.

Examples
--------
>>> bargain = Flat().build()
>>> bargain.names, bargain.utilities[bargain.space.index([1000, 2, "cat"])]
(('tenant', 'landlord'), array([140., 140.]))
"""

from typing import ClassVar

from ....agents.bargaining.outcomes import Categorical, Integer, Ordinal, Space
from ....agents.bargaining.preferences import Utility
from ....agents.bargaining.preferences.quasi_linear import QuasiLinear
from ._example import Example

__all__ = ["Flat"]

_RENT = "rent in euros"


class Flat(Example):
    """A tenant and a landlord."""

    space: ClassVar[Space] = Space(
        [
            Ordinal(name=_RENT, values=tuple(range(800, 1201, 20))),
            Integer(name="lease in years", low=1, high=3),
            Categorical(name="pet", values=("none", "cat", "dog")),
        ]
    )
    utilities: ClassVar[dict[str, Utility]] = {
        "tenant": QuasiLinear(side="buyer", worth=1100, values=((0, -20, -80), (0, 60, 80)), money=_RENT),
        "landlord": QuasiLinear(side="seller", worth=900, values=((0, -60, -80), (0, 20, 100)), money=_RENT),
    }
