"""Stretch: the steps that the engine has just made, as seen by those who judge them."""

from typing import NamedTuple

from ...core.array_types import Indices, Values

__all__ = ["Stretch"]


class Stretch(NamedTuple):
    """One or more consecutive steps of the unfinished runs of a batch.

    The last axis of all arrays has one entry for each unfinished run. An index on this axis is called a place. The axis
    of statistics has the indices `LOW`, `HIGH`, `MEAN` and `DISAGREEMENT` of the module `columns`.
    """

    first_step: int
    """The number of the first of these steps. A run begins with step 1."""
    runs: Indices
    """The index of each run in the batch, (places,)."""
    columns: Indices
    """The column of each run in the engine, (places,)."""
    before: Values
    """The statistics of the honest opinions before each step, (statistics, steps, places)."""
    after: Values
    """The same statistics after each step."""
    greatest_lies: Values
    """The greatest difference so far between a traitor's quote and its own opinion, (steps, places)."""
