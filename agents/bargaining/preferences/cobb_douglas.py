"""Multiply the quantities of all goods, each raised to its own power.

**Utility.** u(x) = prod over issues of x_i^a_i, where x_i is the quantity of good i and a_i its power. With `rest`, the
party gets what the other party leaves: x_i is then the greatest value of issue i minus its value in the outcome.
**Property.** Each good with a_i > 0 is indispensable: without it the utility is 0. The party spends a constant share of
its budget on good i: a_i divided by the sum of all powers. With one issue, the utility is x^a, and the party is
risk-averse if a < 1.
**Names.** Cobb-Douglas utility. With two goods and two parties, one of them with `rest`, the domain is an Edgeworth
box.

References
----------
.. [1] A. Mas-Colell, M. D. Whinston, J. R. Green, "Microeconomic theory", Oxford University Press, 1995, sec. 3.B.

Examples
--------
>>> from accord.agents.bargaining.outcomes import Integer, Space
>>> pie = Space([Integer("share", 0, 4)])
>>> CobbDouglas([0.5])(pie).round(3), CobbDouglas([0.5], rest=True)(pie).round(3)
(array([0.   , 1.   , 1.414, 1.732, 2.   ]), array([2.   , 1.732, 1.414, 1.   , 0.   ]))
"""

from typing import Annotated

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.errors import InputError, quote_value
from ..outcomes import Space
from . import Utility
from ._base import along

__all__ = ["CobbDouglas"]


class CobbDouglas(Utility):
    """The product of the quantities of all goods, each raised to its own power."""

    powers: tuple[Annotated[float, Field(ge=0)], ...] = Field(
        (1.0,), min_length=1, description="for each issue, the exponent a_i; 0: the issue does not matter"
    )
    rest: bool = Field(
        False,
        description="whether the party gets what the other party leaves of each good: the greatest value of the issue "
        "minus its value in the outcome",
    )

    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the product of powers for each outcome."""
        utilities = np.ones((1,) * len(space.issues))
        for axis, power in enumerate(self._one_an_issue("powers", space)):
            issue = space.issues[axis]
            quantities = issue.quantities
            if self.rest:
                quantities = quantities.max() - quantities
            if quantities.min() < 0:
                raise InputError(
                    f"issue {quote_value(issue.name)}: the value {quantities.min():g} is negative",
                    "use quantities of at least 0",
                )
            utilities = utilities * along(axis, quantities**power, space)
        return utilities
