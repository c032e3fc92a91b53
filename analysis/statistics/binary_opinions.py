"""Runs whose final opinion is a yes or no, such as the bit that generals decide, or the winner of the voter model."""

import pandas as pd

from ...core.frame_types import BoolSeries, FloatSeries
from ...models.openings.bits import Bits
from ...models.openings.categories import Categories
from ...models.openings.given import Given
from ...models.openings.halves import Halves
from ..runs.stored_fields import read_field_values

__all__ = ["mark_binary_opinions"]


def mark_binary_opinions(runs: pd.DataFrame, opinions: FloatSeries) -> BoolSeries:
    """Mark the runs that began with only the opinions 0 and 1, and did not end with any other.

    >>> runs = pd.DataFrame({"model": "averaging", "initial": ["bits", "bits", "ramp"]})
    >>> mark_binary_opinions(runs, pd.Series([1, 0.4, 1])).tolist()
    [True, False, False]
    """
    is_bit = opinions.isin([0, 1])
    if not is_bit.any():  # reading the settings takes time
        return is_bit
    began_with_bits = [_has_only_bits(opening) for opening in read_field_values(runs, "initial")]
    return (is_bit | opinions.isna()) & pd.Series(began_with_bits, index=runs.index)


def _has_only_bits(opening: object) -> bool:
    if isinstance(opening, Halves):
        return {opening.low, opening.high} <= {0, 1}
    if isinstance(opening, Given):
        return {*opening.values} <= {0, 1}
    if isinstance(opening, Categories):
        return opening.k <= 2
    return isinstance(opening, Bits)
