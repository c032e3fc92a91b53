"""Deals: the signed deals of a run as arrays, because large networks sign millions of deals."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ..deals.deal import Deal, Ending

__all__ = ["Deals", "Round"]


class Round(NamedTuple):
    """The k deals that were signed in a round.

    `parties` and their `shares` have the shape (k, 2). `periods` has the period in which each deal was signed, (k,),
    ascending. `kept` says whether both parties honoured the deal, (k,).
    """

    parties: NDArray[np.int32]
    shares: NDArray[np.float64]
    periods: NDArray[np.intp]
    kept: NDArray[np.bool_]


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
        self._listed: list[Deal] = []
        if given := list(deals):
            self.add(
                np.array([deal.parties for deal in given]),
                np.array([deal.outcome for deal in given], dtype=float),
                np.array([deal.round for deal in given]),
                np.array([deal.ending is Ending.AGREED for deal in given]),
            )

    def add(
        self,
        parties: NDArray[np.intp],
        shares: NDArray[np.float64],
        periods: NDArray[np.intp],
        kept: NDArray[np.bool_],
    ) -> None:
        """Add the deals of a round. The parameters are the fields of `Round`."""
        self._rounds.append(Round(parties.astype(np.int32), shares, periods, kept))

    def __iter__(self) -> Iterator[Round]:
        return iter(self._rounds)

    def __len__(self) -> int:
        return sum(len(each.kept) for each in self)

    @property
    def broken(self) -> int:
        """Number of deals that a party broke."""
        return len(self) - sum(int(each.kept.sum()) for each in self)

    def latest(self, least: int) -> list[Deal]:
        """Return the deals of the latest rounds: at least `least` deals, or all deals if there are fewer."""
        some = Deals()
        for each in reversed(self._rounds):
            if least <= 0:
                break
            some._rounds.insert(0, each)
            least -= len(each.kept)
        return some.listed()

    def listed(self) -> list[Deal]:
        """Return the deals as a list of `Deal`. Further calls return the same list until there are new deals."""
        if len(self._listed) != len(self):
            self._listed = [
                Deal((one, other), (share, rest), period, Ending.AGREED if kept else Ending.BREACHED)
                for each in self
                for (one, other), (share, rest), period, kept in zip(
                    *(column.tolist() for column in each), strict=True
                )
            ]
        return self._listed
