"""Drafts: the transfers of a proposed block, with the signatures of the payers.

Both parties of a deal sign the payment and the delivery together. If a server leaves out one of them, the signature of
the other one is not valid any more.
"""

from collections.abc import Collection, Sequence
from itertools import pairwise
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from ...agents.settlement.accounts import Transfers
from ...agents.settlement.evidence import Statement

__all__ = ["Draft"]


class Draft(NamedTuple):
    """The transfers of a proposed block.

    Parameters
    ----------
    transfers : (k, 5)
        The transfers. The payment of a deal comes before its delivery.
    linked : (k,) of bool
        Whether the transfer belongs to the same deal as the one before it.
    statements
        For each transfer, the payer's signature of all transfers of the deal.
    places : (d,)
        For each deal, the index of its payment; -1 if the block does not contain the deal.
    broken
        Number of transfers of broken deals, which the ledger must reject.
    """

    transfers: Transfers
    linked: NDArray[np.bool_]
    statements: tuple[Statement, ...]
    places: NDArray[np.int64]
    broken: int = 0

    @property
    def intact(self) -> list[bool]:
        """Whether each transfer is in the block as the payer signed it: with all other transfers of the deal."""
        rows = list(map(tuple, self.transfers.tolist()))
        starts = [place for place, follows in enumerate(self.linked.tolist()) if not follows]
        return [
            statement.content == deal
            for start, end in pairwise([*starts, len(rows)])
            for deal in [tuple(rows[start:end])]
            for statement in self.statements[start:end]
        ]

    def without(self, payers: Collection[int]) -> Draft:
        """Return the draft without the transfers of some payers. Only the other halves of their deals are left."""
        kept = [place for place, payer in enumerate(self.transfers[:, 0].tolist()) if payer not in payers]
        return self.only(kept)

    def only(self, kept: Sequence[int]) -> Draft:
        """Return the draft with only some of its transfers, given their indices in ascending order."""
        at = {place: index for index, place in enumerate(kept)}
        # if the transfer before is missing, nothing is left to which a transfer is linked
        linked = np.array([bool(self.linked[place]) and place - 1 in at for place in kept], dtype=np.bool_)
        places = [at[place] if place in at and place + 1 in at else -1 for place in self.places.tolist()]
        statements = tuple([self.statements[place] for place in kept])
        return Draft(self.transfers[kept], linked, statements, np.array(places, dtype=np.int64))
