"""Register servers: the versions that they store, and the messages about them.

When a client writes a value under a key, it gives the value a stamp. The stamp contains a number and the client's id,
so no two writes have the same stamp. A *version* consists of key, stamp and value. For each key, a server stores the
version with the greatest stamp that it has received. Servers only answer clients, and send nothing else. The clients
decide what a read returns and which stamp a write gets.

If servers can lie, clients can sign versions. A server can then withhold a version, but it cannot invent one.

References
----------
.. [1] H. Attiya, A. Bar-Noy, D. Dolev, "Sharing memory robustly in message-passing systems", Journal of the ACM 42
       (1995) 124-142, doi:10.1145/200836.200869.
"""

from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple

from ...messages.keys import Keys, Signature
from ...messages.machine import Commit, Machine, Message, Persist, Seat, Send, Step, Value, is_count, is_value
from ..fold import Fold

__all__ = ["Answer", "Keeper", "Query", "Shelf", "Stamp", "Version", "Write", "Written"]


class Stamp(NamedTuple):
    """The stamp of a write. Of two writes under a key, the newer one has the greater stamp."""

    number: int = 0
    client: int = 0


class Version(NamedTuple):
    """A value under a key, with the stamp of its write. The initial version has the value 0, and no client wrote it."""

    key: int
    stamp: Stamp = Stamp()
    value: Value = 0
    signature: Signature | None = None  # signature of the client in the stamp

    def by(self, keys: Keys) -> Version:
        """Return the version, signed by the client in its stamp."""
        return self._replace(signature=keys.sign(self.stamp.client, self._signed))

    def is_genuine(self, keys: Keys, servers: int) -> bool:
        """Return whether the client in the stamp signed the version. The initial version needs no signature."""
        if self == Version(self.key):
            return True
        signer = self.stamp.client
        return (
            isinstance(self.signature, Signature)
            and self.signature.signer == signer >= servers
            and keys.verify(self.signature, self._signed)
        )

    @property
    def is_sane(self) -> bool:
        """Whether the version has the form of an honest party's version."""
        key, stamp, value, _ = self
        return isinstance(stamp, tuple) and len(stamp) == 2 and is_count(key, *stamp) and is_value(value)

    @property
    def _signed(self) -> tuple[Any, ...]:
        return "version", self.key, *self.stamp, self.value

    def __str__(self) -> str:
        return f"{self.key} = {self.value:g} [{self.stamp[0]}.{self.stamp[1]}]"


# Messages. The field `number` is the number of the client's command. --------------------


@dataclass(frozen=True, slots=True)
class Query(Message):
    """A client's request for the version under a key."""

    number: int
    key: int


@dataclass(frozen=True, slots=True)
class Answer(Message):
    """A server's version under the requested key."""

    number: int
    stamp: Stamp
    value: Value
    signature: Signature | None = None


@dataclass(frozen=True, slots=True)
class Write(Message):
    """A client's request to store a version, unless the server has a newer one."""

    number: int
    key: int
    stamp: Stamp
    value: Value
    signature: Signature | None = None

    @property
    def version(self) -> Version:
        """The version to store."""
        return Version(self.key, self.stamp, self.value, self.signature)


@dataclass(frozen=True, slots=True)
class Written(Message):
    """A server's confirmation that it has the version or a newer one."""

    number: int


# Servers ------------------------------------------------------------------------------------------------------


class _Contents:
    """The newest version of each key. `length` is the number of versions entered so far."""

    __slots__ = ("length", "newest")

    def __init__(self) -> None:
        self.length = 0
        self.newest: dict[int, Version] = {}

    def do(self, version: Version) -> None:
        self.newest[version.key] = version
        self.length += 1


class Shelf(Fold[Version, _Contents]):
    """An immutable collection of versions: for each key, the version that was entered last.

    Examples
    --------
    >>> shelf, _ = Shelf().and_then(Version(key=1, stamp=Stamp(1, 5), value=7))
    >>> print(shelf.of(1), shelf.of(2), sep="; ")
    1 = 7 [1.5]; 2 = 0 [0.0]
    """

    __slots__ = ()

    empty: ClassVar[Any] = _Contents

    def of(self, key: int) -> Version:
        """Return the version under a key."""
        return self.contents().newest.get(key) or Version(key)


@dataclass(frozen=True)
class Keeper(Machine):
    """The machine of a server. If `signed` is set, it stores only versions that a client has signed."""

    seat: Seat
    servers: int
    signed: bool = False

    def start(self) -> Step:
        """Wait for requests."""
        return Shelf(), ()

    def recover(self, kept: Shelf | None) -> Step:
        """Continue with the versions that were persisted."""
        return kept or Shelf(), ()

    def receive(self, state: Shelf, sender: int, message: Message) -> Step:
        """Answer a client. If it sent a newer version than the stored one, store that version first."""
        if sender < self.servers:
            return state, ()
        if isinstance(message, Query) and is_count(message.number, message.key):
            _, stamp, value, signature = state.of(message.key)
            return state, (Send((sender,), Answer(message.number, stamp, value, signature)),)
        if not isinstance(message, Write) or not is_count(message.number):
            return state, ()
        version, confirmation = message.version, Send((sender,), Written(message.number))
        if not version.is_sane or (self.signed and not version.is_genuine(self.seat.keys, self.servers)):
            return state, ()
        if version.stamp <= state.of(version.key).stamp:
            return state, (confirmation,)
        state, _ = state.and_then(version)
        return state, (Persist(state), Commit(len(state) - 1, version), confirmation)
