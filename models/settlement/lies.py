"""Lies: how many the traitors told, and which check caught them."""

from collections import Counter
from enum import StrEnum

from .judge import Violation

__all__ = ["Check", "Lies"]


class Check(StrEnum):
    """The checks that can catch a lie."""

    OWNERSHIP = "ownership"  # a trader cannot prove that it owns what it claims
    COMPARISON = "comparison"  # two neighbours compare the prices that they heard from the same trader
    PARTNER = "partner"  # the other party notices that a deal is not fulfilled
    QUORUM = "quorum"  # honest servers do not enter the block for which a server votes
    LEDGER = "ledger"  # the ledger rejects an invalid transfer
    RECEIPT = "receipt"  # the answer of a server does not fit the latest block


class Lies:
    """The lies of a run.

    `told` counts all lies, and `caught` those that each check caught. `believed` has the false claims that were
    believed, in order of time.
    """

    def __init__(self) -> None:
        self.told = 0
        self.caught: Counter[Check] = Counter()
        self.believed: list[Violation] = []

    def note(self, check: Check, caught: int, missed: int = 0) -> None:
        """Add lies that a check could catch: those that it caught, and those that it missed."""
        self.told += caught + missed
        self.caught[check] += caught

    def believe(self, period: int, nodes: tuple[int, ...], reason: str) -> None:
        """Record that a false claim was believed. `nodes` are the traders that made or believed the claim."""
        self.believed.append((period, nodes, reason))
