"""A tally: the accusations that stand, as one listener or the public record counts them."""

from collections import defaultdict, deque
from math import inf
from typing import NamedTuple

__all__ = ["Accusation", "Dealt", "Tally"]


class Dealt(NamedTuple):
    """A signed deal of a market. Traders are given by their names, which are numbers. The price is in money."""

    period: int
    buyer: int
    seller: int
    price: float


class Accusation(NamedTuple):
    """The claim that a trader broke a deal. It is told to one listener, or to everybody if `listener` is None."""

    period: int
    accuser: int
    accused: int
    listener: int | None = None


class Tally:
    """The accusations that stand. `q` accusers ban a trader, and each accuser has at most `quota` accusations.

    Attributes
    ----------
    against : dict
        The standing accusations by the accused, and then by the accuser.
    banned : set
        The traders that are banned now.

    Examples
    --------
    >>> tally = Tally(q=2, quota=1)
    >>> [tally.add(Accusation(1, *pair)) for pair in [(0, 7), (0, 8), (1, 7)]]
    [True, False, True]
    >>> tally.due(), tally.missing(8), tally.left(0)
    ([7], 2, 0)
    """

    def __init__(self, q: int, quota: int | None) -> None:
        self.q = q
        self.quota = inf if quota is None else quota
        self.against: dict[int, dict[int, Accusation]] = {}
        self.banned: set[int] = set()
        self._standing_counts = defaultdict[int, int](int)  # by accuser
        self._standing = deque[Accusation]()  # the oldest first
        # The traders that have reached `q` accusers since the last call of `due`.
        self._newly_at_quorum: list[int] = []

    def missing(self, accused: int) -> int:
        """Return the number of further accusers that would ban a trader."""
        return max(self.q - len(self.against.get(accused, ())), 0)

    def left(self, accuser: int) -> float:
        """Return the number of accusations that a trader can still make; infinite without a quota."""
        return self.quota - self._standing_counts[accuser]

    def add(self, accusation: Accusation) -> bool:
        """Count an accusation, unless it is beyond the quota or repeats a standing one. Return whether it counts."""
        _, accuser, accused, _ = accusation
        if accuser == accused or self.left(accuser) == 0:
            return False
        if accuser in self.against.get(accused, ()):  # it repeats a standing accusation
            return False

        self.against.setdefault(accused, {})[accuser] = accusation
        self._standing_counts[accuser] += 1
        self._standing.append(accusation)
        if self.missing(accused) == 0:
            self._newly_at_quorum.append(accused)
        return True

    def lapse(self, period: int) -> None:
        """Remove the accusations of this period and of earlier ones, and the bans that needed them."""
        while self._standing and self._standing[0].period <= period:
            _, accuser, accused, _ = self._standing.popleft()
            del self.against[accused][accuser]
            self._standing_counts[accuser] -= 1
            if self.missing(accused) > 0:
                self.banned.discard(accused)

    def due(self) -> list[int]:
        """Return the traders that have reached enough accusers since the last call, and are not banned yet."""
        if not self._newly_at_quorum:
            return []
        reached = dict.fromkeys(self._newly_at_quorum)  # each trader once, in order
        self._newly_at_quorum = []
        # Some of their accusations may have lapsed in the meantime.
        with_quorum = [trader for trader in reached if self.missing(trader) == 0]
        return [trader for trader in with_quorum if trader not in self.banned]
