"""Bans that a user's reputation system or acting agents do not announce. The refusals of honest traders show them."""

from collections.abc import Sequence
from typing import NamedTuple

from ...agents.reputation.tally import Dealt

__all__ = ["Ban", "Refusals"]


class Ban(NamedTuple):
    """A ban of a node after a period, by a listener or by everybody (None)."""

    period: int
    listener: int | None
    accused: int


class Refusals:
    """Tell bans from refusals that come from a trader's own experience. Traders are given by their names."""

    def __init__(self) -> None:
        self._met: set[tuple[int, int]] = set()
        self._quarrels: set[tuple[int, int]] = set()  # a trader, and a partner that has failed or accused it
        self._suspects: set[int] = set()  # the traders that have failed somebody, or were accused

    def hear(self, deal: Dealt, broken_by: Sequence[int]) -> None:
        """Learn how a deal ended."""
        pairs = {(deal.buyer, deal.seller), (deal.seller, deal.buyer)}
        self._met |= pairs
        self._quarrels |= {(trader, partner) for trader, partner in pairs if partner in broken_by}
        self._suspects.update(broken_by)

    def accuse(self, accuser: int, accused: int) -> None:
        """Learn of an accusation."""
        self._quarrels.add((accused, accuser))
        self._suspects.add(accused)

    def is_ban(self, trader: int, partner: int) -> bool:
        """Return whether a trader that refuses a partner has no reason of its own."""
        if (trader, partner) in self._quarrels:
            return False
        return partner in self._suspects or (trader, partner) not in self._met
