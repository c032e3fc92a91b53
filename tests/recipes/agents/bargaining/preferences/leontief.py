"""Complements: the scarcest quantity determines the utility.

**Utility.** u(x) = min over issues of x_i / a_i. One unit of utility needs the quantity a_i of issue i.
**Names.** Leontief utility, perfect complements, fixed proportions.

Examples
--------
>>> from accord.agents import Integer, Space
>>> Leontief([1, 2])(Space([Integer("bread", 0, 1), Integer("butter", 0, 2)]))
array([0. , 0. , 0. , 0. , 0.5, 1. ])
"""

from typing import Annotated

import numpy as np
from accord import InputError
from accord.agents import Space, Utility
from numpy.typing import NDArray
from pydantic import Field

__all__ = ["Leontief"]


class Leontief(Utility):
    """The smallest ratio of a quantity to the need for it."""

    needs: tuple[Annotated[float, Field(gt=0)], ...] = Field(
        (1.0,),
        min_length=1,
        title="Needs per unit of utility",
        description="quantity of each issue that one unit of utility needs",
    )

    def over(self, space: Space) -> NDArray[np.float64]:
        """Return the utilities, one axis for each issue."""
        if len(self.needs) != len(space.issues):
            raise InputError(f"needs={self.needs} must have one entry for each of the issues {space.names}")
        ratios = [issue.quantities / need for issue, need in zip(space.issues, self.needs, strict=True)]
        utilities: NDArray[np.float64] = np.min(np.broadcast_arrays(*np.ix_(*ratios)), axis=0)
        return utilities
