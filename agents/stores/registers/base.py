"""The base classes of register protocols, in which clients write and read values that servers store.

Up to f of the n servers may be faulty. Quorum protocols differ in *shared*, the number of servers that any two quorums
must have in common. If servers crash but do not lie, one common server is enough. If servers lie but clients sign their
values, at least one common server must be honest, so shared = f + 1. If servers can lie about anything, the honest
servers must be the majority of the common ones, so shared = 2f + 1. If all quorums have the same size, this size is at
least (n + shared) / 2, rounded up. The f faulty servers can stay silent, so n - f servers must be enough for a quorum.
Therefore n >= 2f + shared. Users can also give a list of quorums, which may have different sizes.
"""

from abc import abstractmethod
from collections.abc import Mapping
from enum import IntEnum
from functools import cache
from typing import ClassVar

from pydantic import Field, PositiveFloat, model_validator

from ....core.errors import InputError
from ....core.fields import declare_optional_count
from ....core.nodes import Node, WithNodes
from ...messages.base import Problem, Protocol, Timing, at_least
from ...messages.keys import Keys
from ...messages.machine import Machine, Message, Seat, Value
from .client import RegisterClient
from .quorums import Listed, Purpose, Quorums, Threshold
from .register import Answer, Keeper, Query, Stamp, Version, Write, Written

__all__ = ["Consistency", "QuorumProtocol", "RegisterProtocol"]


class Consistency(IntEnum):
    """The guarantee for the results of reads. Each kind includes the guarantees of the kinds before it."""

    SAFE = 0  # the last written value if the read overlaps no write; otherwise any value
    REGULAR = 1  # the last written value, or the value of a write that the read overlaps
    ATOMIC = 2  # as if each operation took place at one moment between its start and its end


class RegisterProtocol(Protocol):
    """A protocol for registers.

    Attributes
    ----------
    promise : Consistency
        The guarantee for reads.
    signed : bool
        True if clients sign the values that they write.
    """

    problem: ClassVar[Problem] = Problem.REGISTER
    signed: ClassVar[bool] = False
    concurrent: ClassVar[bool] = True

    @property
    @abstractmethod
    def promise(self) -> Consistency:
        """The guarantee for reads."""

    @abstractmethod
    def client(self, seat: Seat, servers: int) -> Machine:
        """Return the machine of an honest client.

        Raises
        ------
        InputError
            If the parameters do not fit the number of servers.
        """

    def machine(self, seat: Seat) -> Machine:
        servers = seat.servers
        client = self.client(seat, servers)
        return client if seat.node >= servers else Keeper(seat, servers, self.signed)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages of every kind about the first key and the first commands, with low and high stamps."""
        servers = seat.servers
        client = seat.node if seat.node >= servers else seat.n - 1
        made: list[Message] = [Query(0, 0), Written(0), Written(1)]
        for value in values:
            for number in (1, 1 << 32):
                version = Version(0, Stamp(number, client), value)
                if self.signed:
                    version = _as_signed(version, seat.keys)
                made += [Write(0, *version), *(Answer(turn, *version[1:]) for turn in (0, 1))]
        return tuple(made)


class QuorumProtocol(RegisterProtocol, WithNodes):
    """A protocol for registers that is based on quorums.

    Attributes
    ----------
    purpose : Purpose
        The kind of faults that the quorums tolerate.
    """

    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS
    persists: ClassVar[bool] = True
    purpose: ClassVar[Purpose]
    node_field: ClassVar[str] = "quorums"

    quorum: int | None = declare_optional_count(
        "number of servers in a quorum; None: the smallest safe number, but at most n - f"
    )
    quorums: tuple[tuple[Node, ...], ...] | None = Field(
        None,
        description="the quorums, each a list of ids or names of servers; None: all sets of `quorum` servers",
    )
    read_quorum: int | None = declare_optional_count(
        "number of servers that a client asks for versions, if it differs from `write_quorum`; None: the "
        "smallest safe number"
    )
    write_quorum: int | None = declare_optional_count(
        "number of servers that must store a version, if it differs from `read_quorum`; None: the smallest "
        "safe number"
    )
    repair: bool = Field(True, description="whether a read stores its result at a quorum before it returns")
    patience: PositiveFloat = Field(
        10.0, description="rounds that a client waits for answers before it repeats a request"
    )

    @model_validator(mode="after")
    def _are_quorums(self) -> QuorumProtocol:
        if self._differ and (self.quorum, self.quorums) != (None, None):
            name = "quorum" if self.quorums is None else "quorums"
            raise InputError(
                f"read_quorum={self.read_quorum}, write_quorum={self.write_quorum}: `{name}` is given too, and sets "
                f"the quorums of reads and writes",
                f"leave out {name}",
            )
        if self.quorums is None:
            return self
        if self.quorum is not None:
            raise InputError(
                f"quorum={self.quorum}: the list `quorums` is given too", "use quorum or quorums, not both"
            )
        if not self.list_names():  # names are checked when the network is known
            self._listed(1 + max(self.find_ids(self.list_nodes()), default=0))
        return self

    @property
    def promise(self) -> Consistency:
        """The guarantee for reads: atomic registers, or regular registers without `repair`."""
        return Consistency.ATOMIC if self.repair else Consistency.REGULAR

    def least(self, f: int) -> int:
        """Return 2f plus the number of servers that quorums must share, or f plus the largest given quorum."""
        sizes = self.quorum, self.read_quorum, self.write_quorum
        return max(2 * f + self.purpose.shared(f), *((size or 0) + f for size in sizes))

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"quorum": at_least(self._needed(n, f))}

    def unproven(self, n: int, f: int) -> str:
        """Return why the guarantee is not proven for the given quorums or thresholds; empty if it is proven."""
        try:
            self.check(n, f)
        except InputError as wrong:
            return f"not proven with such quorums: {str(wrong).partition(';')[0]}"
        return super().unproven(n, f)

    def check(self, n: int, f: int) -> None:
        """Raise an InputError if given quorums share too few servers, or if f faulty servers can block all quorums."""
        if self.quorums is not None:
            self._listed(n).check(f, self.purpose)
        if self._differ:
            (read, write), need = self._sizes(n, f), self.purpose.shared(f)
            if read + write < n + need:
                raise InputError(
                    f"read_quorum={read}, write_quorum={write}: these quorums of the {n} servers share "
                    f"{max(0, read + write - n)} servers, and must share at least {need}",
                    f"use read_quorum + "
                    f"write_quorum >= {n + need}, with at most n - f = {n - f} servers in each",
                )

    def client(self, seat: Seat, servers: int) -> Machine:
        """Return the machine of an honest client."""
        reads, writes = self.systems(servers, seat.f)
        vouchers = self.believed(seat.f)
        return RegisterClient(seat, reads, writes, self.patience, self.repair, vouchers, self.signed)

    def count_quorum(self, n: int, f: int) -> int:
        if self.quorums is not None:
            return min(map(len, self.quorums))
        return max(system.size for system in self.systems(n, f) if isinstance(system, Threshold))

    def believed(self, f: int) -> int:
        """Return the number of servers that must report the same version before a client accepts it."""
        return 1

    def systems(self, n: int, f: int) -> tuple[Quorums, Quorums]:
        """Return the quorums that report versions, and the quorums that store them.

        Raises
        ------
        InputError
            If the given quorums do not fit n servers.
        """
        if not self._differ:
            quorums = self.system(n, f)
            return quorums, quorums
        for name in ("read_quorum", "write_quorum"):
            size = getattr(self, name)
            if size is not None and size > n:
                raise InputError(f"{name}={size}, n={n}: there are only {n} servers", f"use {name} <= {n}")
        read, write = self._sizes(n, f)
        return Threshold(n, read), Threshold(n, write)

    @property
    def _differ(self) -> bool:
        """Whether reads and writes have quorums of different sizes."""
        return (self.read_quorum, self.write_quorum) != (None, None)

    def _sizes(self, n: int, f: int) -> tuple[int, int]:
        """Return `read_quorum` and `write_quorum`. If one is missing, it is the smallest safe number, at most n - f."""
        together = n + self.purpose.shared(f)
        read = self.read_quorum or max(1, min(together - (self.write_quorum or 0), n - f))
        return read, self.write_quorum or max(1, min(together - read, n - f))

    def system(self, n: int, f: int) -> Quorums:
        """Return the quorums of n servers, if reads and writes have the same quorums.

        Raises
        ------
        InputError
            If the given `quorum` or `quorums` do not fit n servers.
        """
        if self.quorums is not None:
            return self._listed(n)
        if self.quorum is not None and self.quorum > n:
            raise InputError(f"quorum={self.quorum}, n={n}: there are only {n} servers", f"use quorum <= {n}")
        # if n is too small for both safety and liveness, choose liveness: do not wait for servers that may be faulty
        return Threshold(n, self.quorum or max(1, min(self._needed(n, f), n - f)))

    def _needed(self, n: int, f: int) -> int:
        """Return the smallest quorum size for which any two quorums share enough servers."""
        return -(-(n + self.purpose.shared(f)) // 2)

    def _listed(self, n: int) -> Listed:
        assert self.quorums is not None
        try:
            return _system(n, tuple(map(self.find_ids, self.quorums)))
        except InputError as wrong:
            raise InputError(f"quorums={[list(quorum) for quorum in self.quorums]}: {wrong}") from None


@cache
def _system(n: int, quorums: tuple[tuple[int, ...], ...]) -> Listed:
    return Listed(n, quorums)


def _as_signed(version: Version, keys: Keys) -> Version:
    """Return a version with its client's signature.

    If the keys do not sign for this client, the signature is false. If they sign for no party, there is no signature.
    """
    if version.stamp.client in keys.owners:
        return version.by(keys)
    return version._replace(signature=keys.sign(keys.owners[0], version)) if keys.owners else version
