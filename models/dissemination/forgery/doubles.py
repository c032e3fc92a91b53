"""Doubles: hidden copies of the user's code, which run as if a liar's false price were true."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from math import nan
from typing import NamedTuple, Protocol

from ....agents.messages.keys import Keys
from ....agents.messages.mail import Mail
from ..task import Task

__all__ = [
    "Cast",
    "Claim",
    "Double",
    "MechanismCast",
    "Part",
    "Role",
    "Sent",
    "Speech",
    "select_first_of_each_topic",
    "select_messages",
]

Sent = tuple[Sequence[int], Mail]
"""A message after its recipients."""


class Part(Enum):
    """What a double plays."""

    WITNESS = "a witness of the false price"
    LEARNER = "a server that has just heard it"


Speech = dict[Part, Sequence[Sent]]
"""Some messages of each part."""


def select_messages(sent: Sequence[Sent], node: int) -> list[Mail]:
    """Return the messages for a node. If there are none, return those for some other node."""
    if messages := [mail for nodes, mail in sent if node in nodes]:
        return messages
    other = next((nodes[0] for nodes, _ in sent if nodes), None)
    return [mail for nodes, mail in sent if other in nodes]


def select_first_of_each_topic(messages: Sequence[Mail]) -> list[Mail]:
    """Return the first message under each topic."""
    first: dict[str, Mail] = {}
    for mail in messages:
        first.setdefault(mail.topic, mail)
    return [*first.values()]


class Claim(NamedTuple):
    """What the liar on a node tells a listener about a deal. `book` has its prices for all deals."""

    node: int
    deal: int
    book: tuple[float, ...]

    @property
    def price(self) -> float:
        """The false price."""
        return self.book[self.deal]


@dataclass(frozen=True, kw_only=True)
class Role:
    """What a double believes at its start.

    Attributes
    ----------
    claim : Claim
    node : int
        The server that it plays, which need not be the liar.
    is_witness : bool
        Whether it has observed the false price. Otherwise, it is about to hear it.
    witnesses : frozenset of int
    keys : Keys
    book : tuple of float
        The prices from which a witness takes its proofs.
    is_impostor : bool
        Whether its node is outside the liar's coalition, so that it must not draw that server's random numbers.
    is_own_neighbour : bool
        Whether it counts itself among its neighbours, so that it also addresses a message to itself.
    has_false_root : bool
        Whether it believes that the trusted root commits to its book.
    """

    claim: Claim
    node: int
    is_witness: bool
    witnesses: frozenset[int]
    keys: Keys
    book: tuple[float, ...]
    is_impostor: bool
    is_own_neighbour: bool = False
    has_false_root: bool = False


class Double(Protocol):
    """A hidden copy of the user's code."""

    @property
    def entry(self) -> float:
        """The price that it has recorded; NaN if it has none."""

    def take_turn(self, clock: int, price: float | None, inbox: Sequence[Mail]) -> Sequence[Sent]:
        """Return the messages of a round in which the double holds a price; with None, its own."""


class Cast(Protocol):
    """The source of the doubles in one dissemination."""

    @property
    def classes(self) -> Sequence[type]:
        """The classes of the user's code."""

    @property
    def topics(self) -> Sequence[str]:
        """The topics of the user's code."""

    @property
    def overheard(self) -> Mapping[str, object]:
        """The data of the latest honest message under each topic."""

    def create_double(self, role: Role) -> Double:
        """Return a double whose code has not run yet."""


class MechanismCast:
    """The doubles of a user's `Mechanism`, each of which is an entry. `listeners` has those of each node."""

    topics = ("",)

    def __init__(self, task: Task, listeners: Sequence[Sequence[int]]) -> None:
        self._task = task
        self._listeners = listeners
        self.classes = [type(task.mechanism)]
        self.overheard: dict[str, object] = {}  # all messages have the same topic, so none is needed

    def create_double(self, role: Role) -> Double:
        """Return an entry on which the mechanism has not run yet."""
        return _EntryDouble(self._task, role, self._listeners[role.node])


class _EntryDouble:
    def __init__(self, task: Task, role: Role, listeners: Sequence[int]) -> None:
        claim = role.claim
        self._mechanism = task.mechanism
        self._listeners = listeners
        self._is_witness = role.is_witness
        self._has_announced = False

        price = claim.price if role.is_witness else None
        book = role.book if role.is_witness else ()
        commitment = task.mechanism.commit(role.book) if role.has_false_root else task.commitment
        self._entry = replace(
            task.create_entry(role.node, claim.deal),
            price=price,
            guess=claim.price,
            witnesses=role.witnesses,
            keys=role.keys,
            commitment=commitment,
            book=book,
        )

    @property
    def entry(self) -> float:
        return nan if self._entry.price is None else self._entry.price

    def take_turn(self, clock: int, price: float | None, inbox: Sequence[Mail]) -> Sequence[Sent]:
        entry = self._entry
        entry.outbox = []
        if price is not None and entry.price is not None:
            entry.price = price

        if not self._is_witness:
            self._mechanism.learn(entry, inbox)
        else:
            if not self._has_announced and entry.price is not None:
                self._has_announced = True
                self._mechanism.announce(entry, entry.price)
            self._mechanism.relay(entry, inbox)
        return [(self._listeners, mail) for mail in entry.outbox]
