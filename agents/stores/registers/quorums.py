"""Quorum systems: the sets of parties whose answers are sufficient for a decision.

Any two quorums must share enough parties. One common party is enough if faulty parties only crash. If up to f parties
lie but cannot forge signatures, at least one common party must be honest, so any two quorums must share at least f + 1
parties (*dissemination*). If up to f parties lie about anything, most of the common parties must be honest, so any two
quorums must share at least 2f + 1 parties (*masking*). In addition, there must always be a quorum without faulty
parties, whichever f parties are faulty [1]_.

References
----------
.. [1] D. Malkhi, M. Reiter, "Byzantine quorum systems", Distributed Computing 11 (1998) 203-213,
       doi:10.1007/s004460050050.
"""

from abc import ABC, abstractmethod
from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from functools import cached_property
from itertools import combinations_with_replacement

from ....core.errors import InputError, quote_value

__all__ = ["Listed", "Purpose", "Quorums", "Threshold"]

Parties = frozenset[int]


class Purpose(StrEnum):
    """The kind of faults that a quorum system tolerates."""

    CRASH = "crash"  # faulty parties stop
    DISSEMINATION = "dissemination"  # faulty parties lie, but cannot forge signatures
    MASKING = "masking"  # faulty parties lie about anything

    def shared(self, f: int) -> int:
        """Return the number of parties that any two quorums must share if f parties are faulty."""
        return {Purpose.CRASH: 1, Purpose.DISSEMINATION: f + 1, Purpose.MASKING: 2 * f + 1}[self]


class Quorums(ABC):
    """A quorum system of the parties 0..n-1."""

    n: int

    @abstractmethod
    def within(self, heard: int) -> bool:
        """Return whether the parties in a bit mask (party k is bit k) include a quorum."""

    @property
    @abstractmethod
    def closest(self) -> tuple[Parties, Parties]:
        """Two quorums with the smallest intersection. Both can be the same quorum."""

    @abstractmethod
    def transversal(self, f: int) -> Parties | None:
        """Return at most f parties such that every quorum contains one of them; None if more are needed."""

    def check(self, f: int, purpose: Purpose) -> None:
        """Raise an InputError if the quorums do not tolerate f parties with this kind of fault.

        >>> Listed(4, [{0, 1}, {2, 3}]).check(0, Purpose.CRASH)
        Traceback (most recent call last):
        accord.core.errors.InputError: quorums {0, 1} and {2, 3} share 0 of the parties, and crash quorums that
        tolerate f=0 must share at least 1; use larger quorums, such as any 3 of the 4 parties
        """
        if f < 0:
            raise InputError(f"f={f}: the number of faulty parties cannot be negative", "use f >= 0")
        one, other = self.closest
        shared, need = len(one & other), purpose.shared(f)
        if shared < need:
            size = -(-(self.n + need) // 2)
            # suggest quorums of equal size if one of them always remains when f parties fail
            enough = (
                f"larger quorums, such as any {size} of the {self.n} parties"
                if size <= self.n - f
                else f"n >= {need + 2 * f} and larger quorums"
            )
            pair = (
                f"quorums {_as_text(one)} and {_as_text(other)} share {shared}"
                if one != other
                else f"quorum {_as_text(one)} has {shared}"
            )
            raise InputError(
                f"{pair} of the parties, and {purpose} quorums that tolerate f={f} must share at least {need}",
                f"use {enough}",
            )
        if (faulty := self.transversal(f)) is not None:
            raise InputError(
                f"f={f}: every quorum has one of the parties {_as_text(faulty)}, so no quorum is left if they fail",
                f"add quorums without them, or use f <= {len(faulty) - 1}",
            )


@dataclass(frozen=True)
class Threshold(Quorums):
    """A quorum system in which all sets of `size` parties are quorums.

    Parameters
    ----------
    n
        Number of parties.
    size
        Number of parties in a quorum, 1..n.

    Raises
    ------
    InputError
        If the size is not from 1 to n.
    """

    n: int
    size: int

    def __post_init__(self) -> None:
        _check_parties(self.n)
        if not 1 <= self.size <= self.n:
            raise InputError(
                f"size={self.size}, n={self.n}: a quorum has from 1 to n parties", f"use size=1..{self.n}"
            )

    def within(self, heard: int) -> bool:
        return heard.bit_count() >= self.size

    @cached_property
    def closest(self) -> tuple[Parties, Parties]:
        """The `size` parties with the lowest ids, and the `size` parties with the highest ids."""
        return frozenset(range(self.size)), frozenset(range(self.n - self.size, self.n))

    def transversal(self, f: int) -> Parties | None:
        needed = self.n - self.size + 1
        return frozenset(range(needed)) if needed <= f else None


@dataclass(frozen=True)
class Listed(Quorums):
    """A quorum system that is given as a list of quorums.

    Parameters
    ----------
    n
        Number of parties.
    sets
        The quorums, each a set of ids 0..n-1. A quorum that includes another quorum is allowed, but has no effect.

    Raises
    ------
    InputError
        If there is no quorum, if a quorum is empty, or if a party does not exist.
    """

    n: int
    sets: Iterable[Iterable[int]]

    def __post_init__(self) -> None:
        _check_parties(self.n)
        sets = tuple(map(frozenset, self.sets))
        if not sets:
            raise InputError("sets=[]: there is no quorum", "give at least one set of parties")
        for place, quorum in enumerate(sets):
            if not quorum:
                raise InputError(
                    f"sets[{place}] is empty: a quorum must share a party with every other quorum",
                    "list its parties",
                )
            for party in quorum:
                if not isinstance(party, int) or not 0 <= party < self.n:
                    raise InputError(
                        f"sets[{place}] has party {quote_value(party)}, which does not exist",
                        f"use parties 0 to {self.n - 1}",
                    )
        object.__setattr__(self, "sets", sets)

    @cached_property
    def masks(self) -> tuple[int, ...]:
        """The quorums as bit masks, the smallest first, without quorums that include another quorum."""
        masks: list[int] = []
        for mask in sorted((sum(1 << party for party in quorum) for quorum in self.sets), key=int.bit_count):
            if not any(mask & other == other for other in masks):
                masks.append(mask)
        return tuple(masks)

    def within(self, heard: int) -> bool:
        return any(mask & heard == mask for mask in self.masks)

    @cached_property
    def closest(self) -> tuple[Parties, Parties]:
        """The first pair of quorums with the smallest intersection. Both can be the same quorum."""
        one, other = min(
            combinations_with_replacement(self.masks, 2), key=lambda pair: (pair[0] & pair[1]).bit_count()
        )
        return _parties(one), _parties(other)

    def transversal(self, f: int) -> Parties | None:
        hits = [0]
        for _ in range(f + 1):
            wanting = []
            for hit in hits:
                missed = next((mask for mask in self.masks if not mask & hit), None)
                if missed is None:
                    return _parties(hit)
                wanting.append((hit, missed))
            # try each party of the missed quorum as an addition to the set
            hits = list(
                dict.fromkeys(hit | 1 << party for hit, missed in wanting for party in _parties(missed))
            )
        return None


def _check_parties(n: int) -> None:
    if n < 1:
        raise InputError(f"n={n}: there is no party", "use n >= 1")


def _parties(mask: int) -> Parties:
    return frozenset(party for party in range(mask.bit_length()) if mask >> party & 1)


def _as_text(parties: Parties) -> str:
    return f"{{{', '.join(map(str, sorted(parties)))}}}"
