"""Count how often the rival offered each value.

**Model.** For each issue, the model counts the rival's offers that have the same value as the outcome. The estimate is
the sum of these counts over all issues, divided by the greatest possible sum. The weight of an issue is therefore
proportional to the count of its most frequent value.
**Assumptions.** The rival's utility is additive. The rival likes the values that it offers often, and rarely changes
the values of the issues that are important to it.
**Cost.** One count for each issue and estimate.
**Names.** Frequency model.

References
----------
.. [1] O. Tunali, R. Aydogan, V. Sanchez-Anguix, "Rethinking frequency opponent modeling in automated negotiation",
       PRIMA 2017, LNCS 10621, 263-279, doi:10.1007/978-3-319-69131-2_16.
"""

from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from ..outcomes import Space
from ..view import frequencies
from . import OpponentModel

__all__ = ["Frequency"]


class Frequency(OpponentModel):
    """Count how often the rival offered each value."""

    def estimate(self, space: Space, heard: Sequence[int], outcomes: NDArray[np.intp]) -> NDArray[np.float64]:
        """Return the estimates; all are 0 before the rival's first offer."""
        liked = np.zeros(len(outcomes))
        if not heard:
            return liked

        counts = frequencies(heard)
        offers = np.fromiter(counts, np.intp)
        times = np.fromiter(counts.values(), np.float64)

        greatest_sum = 0.0
        for levels, column in zip(space.shape, space.columns, strict=True):
            level_counts = np.bincount(column[offers], times, minlength=levels)
            liked += level_counts[column[outcomes]]
            greatest_sum += max(level_counts.tolist())  # faster than numpy for few levels
        return liked / greatest_sum
