"""Turns of lies: the rounds in which the prices of a traitor begin or cease to change.

If the user has written a traitor, such a round counts in the results even if no entry changes. Prices that change in
every round have no turn.
"""

from collections.abc import Collection

import numpy as np

from ...core.array_types import Values
from .lies import Quotes

__all__ = ["LieTurns"]


class LieTurns:
    """The latest prices of all traitors in a run. A price changes if it moves by more than the tolerance."""

    def __init__(self, lies: Collection[Quotes], tolerance: float) -> None:
        self._lies = lies
        self._tolerance = tolerance
        self._prices = [quotes.stated_prices for quotes in lies]
        self._were_changing = [False] * len(lies)

    def note_round_and_find_turn(self) -> bool:
        """Take note of the latest round, and return whether some lies took a turn in it."""
        prices = [quotes.stated_prices for quotes in self._lies]
        are_changing = list(map(self._have_prices_changed, self._prices, prices, strict=True))
        has_turned = are_changing != self._were_changing
        self._prices = prices
        self._were_changing = are_changing
        return has_turned

    def _have_prices_changed(self, before: Values, now: Values) -> bool:
        if before.shape != now.shape:
            return True
        return not np.allclose(now, before, rtol=0, atol=self._tolerance, equal_nan=True)
