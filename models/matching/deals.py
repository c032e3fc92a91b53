"""Deals: the signed deals of a run as arrays, because large networks sign millions of deals."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...core.array_types import Flags, Indices, Values
from ..deals.deal import Deal, Ending

__all__ = ["Deals", "Round"]


class Round(NamedTuple):
    """The k deals that were signed in a round.

    `parties` and their `shares` have the shape (k, 2). `periods` has the period in which each deal was signed, (k,),
    ascending. `kept` says whether both parties honoured the deal, (k,).
    """

    parties: NDArray[np.int32]
    shares: Values
    periods: Indices
    kept: Flags


class Deals:
    """The signed deals of a run, in order of time. Each round has later periods than the rounds before.

    Examples
    --------
    >>> deals = Deals([Deal((0, 1), (0.25, 0.75), 0, Ending.AGREED)])
    >>> len(deals), deals.broken, deals.listed()[0].outcome
    (1, 0, (0.25, 0.75))
    """

    def __init__(self, deals: Iterable[Deal] = ()) -> None:
        self._rounds: list[Round] = []
        self._listed: list[Deal] = []  # the last result of `listed`
        signed = list(deals)
        if signed:
            parties = np.array([deal.parties for deal in signed])
            shares = np.array([deal.outcome for deal in signed], dtype=float)
            periods = np.array([deal.round for deal in signed])
            kept = np.array([deal.ending is Ending.AGREED for deal in signed])
            self.add(parties, shares, periods, kept)

    def add(self, parties: Indices, shares: Values, periods: Indices, kept: Flags) -> None:
        """Add the deals of a round. The parameters are the fields of `Round`."""
        self._rounds.append(Round(parties.astype(np.int32), shares, periods, kept))

    def __iter__(self) -> Iterator[Round]:
        return iter(self._rounds)

    def __len__(self) -> int:
        return sum(len(round_.kept) for round_ in self)

    @property
    def broken(self) -> int:
        """Number of deals that a party broke."""
        return len(self) - sum(int(round_.kept.sum()) for round_ in self)

    def latest(self, least: int) -> list[Deal]:
        """Return the deals of the latest rounds: at least `least` deals, or all deals if there are fewer."""
        latest = Deals()
        n_missing = least
        for round_ in reversed(self._rounds):
            if n_missing <= 0:
                break
            latest._rounds.insert(0, round_)
            n_missing -= len(round_.kept)
        return latest.listed()

    def listed(self) -> list[Deal]:
        """Return the deals as a list of `Deal`. Further calls return the same list until there are new deals."""
        if len(self._listed) != len(self):
            self._listed = [deal for round_ in self for deal in _list_deals(round_)]
        return self._listed


def _list_deals(round_: Round) -> list[Deal]:
    columns = [array.tolist() for array in round_]  # the four fields of `Round`, as lists
    rows = zip(*columns, strict=True)
    return [
        Deal((one, other), (share, other_share), period, Ending.AGREED if kept else Ending.BREACHED)
        for (one, other), (share, other_share), period, kept in rows
    ]
