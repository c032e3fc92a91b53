"""The inventory of a market: the units that each trader can still buy or sell in this period."""

from collections.abc import Sequence
from functools import cached_property
from itertools import islice

import numpy as np
from numpy.typing import NDArray

from .ticks import padded

__all__ = ["Amounts", "Inventory"]

Values = NDArray[np.float64]
Amounts = Sequence[Sequence[float]]  # one for each unit of each trader


class Inventory:
    """The part of a `Session` that counts the units of n traders.

    Attributes
    ----------
    worths : list of lists
        For each trader, the true value or cost of each unit, in money, in the order in which it trades them.
    claims : list of lists
        The claimed value or cost of each unit, in ticks, in the order of `worths`. Costs include the tax.
    limits : (n,) array
        The claim of each trader's next unit; NaN if it has no units left. It exists from the first period on.
    """

    buys: NDArray[np.bool_]
    limits: Values

    # Most institutions never ask who has units left, so a deal only sets `_active` to None, which means out of date.
    _active: NDArray[np.intp] | None = np.arange(0)
    _are_both_sides_active = False

    def _set_units(self, worths: Amounts, claims: Values, unit_counts: list[int]) -> None:
        """Set the units of the following periods. `claims` is sorted by trader, (units,)."""
        self.worths = worths
        remaining = iter(claims.tolist())
        self.claims: list[list[float]] = [[*islice(remaining, count)] for count in unit_counts]

        self._unit_owners = np.repeat(np.arange(len(unit_counts)), unit_counts)
        self._unit_claims = claims
        self._opening_limits = np.array([units[0] for units in self.claims])
        vars(self).pop("_padded_claims", None)

    @cached_property
    def _padded_claims(self) -> Values:
        """The claims, filled up with NaN, (n, most units + 1). This matrix can be large, so it is made on demand."""
        return padded(self.claims)

    def _restock_units(self) -> None:
        """Give all traders all their units again."""
        self._units_traded = [0] * len(self.buys)  # also the index of each trader's next unit
        self.limits = self._opening_limits.copy()
        self._active = None

    @property
    def able(self) -> NDArray[np.intp]:
        """The traders with units left, ascending."""
        return self._update_active_traders() if self._active is None else self._active

    @property
    def is_open(self) -> bool:
        """Whether at least one buyer and one seller have units left."""
        if self._active is None:
            self._update_active_traders()
        return self._are_both_sides_active

    def _update_active_traders(self) -> NDArray[np.intp]:
        """Find and return the traders with units left."""
        self._active = np.flatnonzero(~np.isnan(self.limits))
        buys = self.buys[self._active]
        self._are_both_sides_active = bool(buys.any() and not buys.all())
        return self._active

    def left(self, node: int) -> list[float]:
        """Return the claimed values or costs of a trader's remaining units, in ticks."""
        return self.claims[node][self._units_traded[node] :]

    def has_units(self, node: int) -> bool:
        """Return whether a trader has units left. Unlike `left`, this copies nothing."""
        return self._units_traded[node] < len(self.claims[node])

    def all_left(self) -> tuple[NDArray[np.intp], Values]:
        """Return the owner and the claim of each remaining unit, in the order of the traders and of `left`."""
        owners, claims = self._unit_owners, self._unit_claims
        if not any(self._units_traded):
            return owners.copy(), claims.copy()

        ranks = np.arange(len(owners)) - owners.searchsorted(owners)  # among the units of the same owner
        is_left = ranks >= np.array(self._units_traded)[owners]
        return owners[is_left], claims[is_left]
