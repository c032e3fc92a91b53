"""Add up the weighted values of all issues.

**Utility.** u(x) = sum over issues of w_i v_i(x_i), where w_i is the weight of issue i, and v_i(x_i) is the value of
its level x_i. The weights are divided by their sum, so values in [0, 1] give utilities in [0, 1]. The values are not
scaled. Give one value for each level of an issue. For an ordered issue, the values of the first and the last level are
sufficient; the value function is then linear, with equal steps from level to level, even if the levels are unevenly
spaced numbers.
**Property.** Preferential independence: if two outcomes differ only in some issues, the other issues do not affect
which of the two is better.
**Names.** Linear additive utility, weighted sum, multi-attribute value function; the preferences of Genius and ANAC.

References
----------
.. [1] R. L. Keeney, H. Raiffa, "Decisions with multiple objectives", Wiley, 1976, ch. 3.

Examples
--------
>>> from accord.agents.bargaining.outcomes import Categorical, Integer, Space
>>> space = Space([Integer("price", 1, 3), Categorical("colour", ["red", "green"])])
>>> Additive(weights=[3, 1], values=[[1, 0], [0.4, 1]])(space)
array([0.85 , 1.   , 0.475, 0.625, 0.1  , 0.25 ])
"""

from math import fsum
from typing import Annotated, Self

import numpy as np
from numpy.typing import NDArray
from pydantic import Field, model_validator

from ....core.errors import InputError
from ..outcomes import Space
from . import Utility
from ._base import along, levels_worth

__all__ = ["Additive"]


class Additive(Utility):
    """A weighted sum of the values of all issues."""

    values: tuple[tuple[float, ...], ...] = Field(
        min_length=1,
        description="for each issue, the value of each level, or only of the first and the last level",
    )
    weights: tuple[Annotated[float, Field(ge=0)], ...] = Field(
        (), description="weight of each issue; weights are divided by their sum; empty: all weights are equal"
    )

    @model_validator(mode="after")
    def _has_weight(self) -> Self:
        if self.weights and not 0 < sum(self.weights) < np.inf:
            raise InputError(
                f"weights={list(self.weights)!s:.60} have the sum {sum(self.weights):g}",
                "use weights with a positive and finite sum",
            )
        return self

    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the weighted sum for each outcome."""
        values = self._one_an_issue("values", space)
        weights = self._one_an_issue("weights", space) if self.weights else (1.0,) * len(values)
        total = fsum(weights)  # stored runs depend on this rounding, which differs from that of `sum`
        utilities = np.zeros((1,) * len(space.issues))
        for axis, (worth, weight) in enumerate(zip(values, weights, strict=True)):
            utilities = utilities + along(axis, weight / total * levels_worth(worth, axis, space), space)
        return utilities
