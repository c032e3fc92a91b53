"""Predictions for ledgers: the number of messages for each transaction."""

from math import nan

from ...models.declarations import Theory
from ..theory.message_cost import hotstuff, pbft, raft
from . import prediction

__all__ = ["messages"]

_VOTES = {"pbft": pbft, "hotstuff": hotstuff, "raft": raft}


@prediction(Theory.SCALING, otherwise=nan)
def messages(ledger: str, nodes: int, block: int) -> float:
    """Return the number of messages for each transaction; NaN for ledgers in which not all nodes vote on all blocks.

    >>> messages("pbft", 4, 10), messages("snowball", 4, 10)
    (2.9, nan)
    """
    return _VOTES[ledger](int(nodes)) / block if ledger in _VOTES else nan
