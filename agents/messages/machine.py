"""Machine: an honest party of a message protocol, as a pure state machine.

A machine maps (state, event) to (state, effects), and does nothing else. It has no clock, no random numbers, no input
or output, and no memory outside its state. The state is immutable and hashable. The machine returns its actions as
effects, such as `Send`, `Timer`, `Flip` and `Decide`. The same machine can therefore run in the event queue, be wrapped
by a traitor's conduct, be replayed event by event, and be tested with all orders in which messages can arrive.

Contract tests check these rules for every machine:

- Equal events in equal states have equal results, with the effects in a fixed order.
- The start is an event like any other, so a party can crash before it.
- A machine asks for a random value with the effect `Flip`, and receives it through its method `flip`.
- The sender of a message is authenticated, but the content may be anything. A machine accepts any message from any
  party without an error.
- Time is measured in rounds. A `Timer` of 1 expires after one round. If all delays are within the network's bound, a
  message that was sent when the timer started has arrived by then.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, field, fields, replace
from functools import cache, cached_property
from operator import attrgetter
from typing import Any, ClassVar, Self

from .keys import Keys

__all__ = [
    "Accuse",
    "Commit",
    "Decide",
    "Effect",
    "Elected",
    "Flip",
    "Invoke",
    "Lead",
    "Machine",
    "Message",
    "Persist",
    "Restart",
    "Return",
    "Seat",
    "Send",
    "State",
    "Step",
    "Stop",
    "Timer",
    "Value",
    "is_count",
    "is_value",
]

Value = int | float
State = Any  # immutable and hashable; each machine has its own type

_VALUE_LIMIT = 1 << 63
# constants, because Python builds `int | float` at each use, which takes longer than the type check
_NUMBERS = (int, float)
_COLLECTIONS = (tuple, frozenset)
_TEXTS = (bytes, str)


def is_value(said: Any) -> bool:
    """Return whether the value of a message is valid: a number from -2^63 to below 2^63."""
    return isinstance(said, _NUMBERS) and -_VALUE_LIMIT <= said < _VALUE_LIMIT


def is_count(*said: Any) -> bool:
    """Return whether each argument is a non-negative integer that fits into eight bytes."""
    return all([type(number) is int and 0 <= number < _VALUE_LIMIT for number in said])  # noqa: C419


class Message:
    """Base class of the messages between parties.

    Each kind is a frozen dataclass with slots. If a message has a field `value`, the message is about this value, and
    conducts that lie can change it. If a message has a field `message`, this field contains another message.

    Attributes
    ----------
    is_vote : bool
        True if the message is its sender's vote for the value. A party that does not approve the value does not send
        such a message. A report of the votes of others is not a vote.
    is_state_transfer : bool
        True if the message brings a lagging party up to date, which then asks for what it may still lack.
    """

    __slots__ = ()
    is_vote: ClassVar[bool] = False
    is_state_transfer: ClassVar[bool] = False

    @property
    def about(self) -> Any:
        """The value of this message, or of the message inside it; None if neither has a value."""
        if hasattr(self, "value"):
            return self.value
        carried = getattr(self, "message", None)
        return carried.about if isinstance(carried, Message) else None

    def saying(self, value: Value) -> Self:
        """Return a copy of the message with another value, or the message itself if it has no value.

        A message inside it is changed in the same way.
        """
        carried = getattr(self, "message", None)
        changes: dict[str, Any] = {"value": value} if hasattr(self, "value") else {}
        if isinstance(carried, Message) and (lie := carried.saying(value)) is not carried:
            changes["message"] = lie
        return replace(self, **changes) if changes else self  # type: ignore[type-var]

    def sign_again(self, keys: Keys) -> Self:
        """Return the message with valid signatures of the owners of the keys, after its value has changed.

        A message with signatures overrides this method. By default, only a message inside it is signed again.
        """
        carried = getattr(self, "message", None)
        if not isinstance(carried, Message):
            return self
        return replace(self, message=carried.sign_again(keys))  # type: ignore[type-var]

    def list_substitutes(self, alphabet: tuple[Message, ...]) -> tuple[Message, ...]:
        """Return the messages of an alphabet as a traitor sends them in place of this one; by default, unchanged."""
        return alphabet

    def addressee(self, to: int) -> int:
        """Return the final recipient of this message if it is sent to party `to`, which may have to pass it on."""
        return to

    def author(self, sender: int) -> int:
        """Return the party that wrote this message if it comes from `sender`, which may have passed it on."""
        return sender

    @property
    def size(self) -> int:
        """Length in bytes in a compact encoding.

        A number takes 8 bytes, and a text takes one byte for each character. A truth value, None and the kind of each
        object take 1 byte.
        """
        kind: Any = type(self)
        parts = [*_build_field_reader(kind)(self)]

        total = 1
        for part in parts:  # the list grows while nested parts are unpacked
            kind = type(part)
            if kind is int or kind is float:
                total += 8
            elif part is None or kind is bool:
                total += 1
            elif isinstance(part, _COLLECTIONS):
                parts.extend(part)
            elif isinstance(part, _TEXTS):
                total += len(part)
            elif isinstance(part, _NUMBERS):
                total += 8
            else:
                total += 1
                parts.extend(_build_field_reader(kind)(part))
        return total

    def __str__(self) -> str:
        parts = ((member.default, getattr(self, member.name)) for member in fields(self))  # type: ignore[arg-type]
        inside = ", ".join(
            _format_part(part) for usual, part in parts if part is not None or usual is not None
        )
        name = type(self).__name__.lstrip("_").lower()
        return f"{name}({inside})" if inside else name


def _format_part(part: Any) -> str:
    """Return a part of a message as text.

    A tuple is shown with all its parts. Of a bytes object, only the first four bytes are shown.
    """
    if isinstance(part, bytes):
        return part[:4].hex()
    if isinstance(part, tuple) and type(part).__str__ is object.__str__:
        parts = ", ".join(map(_format_part, part))
        return f"({parts},)" if len(part) == 1 else f"({parts})"
    return str(part)


@cache
def _build_field_reader(kind: Any) -> Callable[[Any], Sequence[Any]]:
    """Return the function that lists the contents of a kind of message."""
    names = [member.name for member in fields(kind)]
    if len(names) < 2:
        return lambda message: [getattr(message, name) for name in names]
    return attrgetter(*names)


# Effects ------------------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Send:
    """Send a message to some parties, in this order. The sender may be among them."""

    to: tuple[int, ...]
    message: Message


@dataclass(frozen=True, slots=True)
class Timer:
    """Call `timeout` with `name` after the given number of rounds."""

    name: Hashable
    after: float


@dataclass(frozen=True, slots=True)
class Flip:
    """Draw a value uniformly from the domain, and call `flip` with it before any other event."""

    key: Hashable
    domain: Sequence[Any] = (0, 1)


@dataclass(frozen=True, slots=True)
class Decide:
    """Decide a value.

    The decision is final. `round` is the round of the protocol, if it has rounds.
    """

    value: Value
    round: int | None = None


@dataclass(frozen=True, slots=True)
class Accuse:
    """Accuse a party that has provably violated the protocol."""

    node: int
    reason: str = ""


@dataclass(frozen=True, slots=True)
class Persist:
    """Write data to stable storage before the next effects.

    The new data replaces the old data.
    """

    kept: Hashable


@dataclass(frozen=True, slots=True)
class Commit:
    """Add a command permanently to the party's ledger.

    `index` is its position, counted from 0. If the command is None, the position stays empty.
    """

    index: int
    command: Any


@dataclass(frozen=True, slots=True)
class Lead:
    """Announce that the party leads from now on. `reign` is the number of its term or view."""

    reign: int


@dataclass(frozen=True, slots=True)
class Elected(Lead):
    """Announce that the party has just won an election, even if it has led this reign before and has forgotten it."""


@dataclass(frozen=True, slots=True)
class Stop:
    """Announce that the party crashes. `loses` is the data that it loses: nothing, memory or disk (all data)."""

    loses: str = "nothing"


@dataclass(frozen=True, slots=True)
class Restart:
    """Announce that the party restarts after a crash."""


@dataclass(frozen=True, slots=True)
class Invoke:
    """Begin a client's command. From now on the client waits for the answer."""

    command: Any


@dataclass(frozen=True, slots=True)
class Return:
    """End a client's command with the answer."""

    command: Any
    result: Any


Effect = Send | Timer | Flip | Decide | Accuse | Persist | Commit | Lead | Stop | Restart | Invoke | Return
Step = tuple[State, Sequence[Effect]]


# Machines -----------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Seat:
    """The information that a party has before it starts.

    Parameters
    ----------
    node
        The party's id, 0..n-1.
    n
        Number of parties.
    f
        Number of traitors that the protocol must tolerate.
    value
        The party's input.
    keys
        The party's keys for making and checking signatures.
    servers
        Parties 0..servers-1 are servers, and the others are clients. The default is n, so that there are no clients.
    commands
        The commands of a client, in order.
    pause
        Rounds between an answer and the client's next command.
    size
        Number of storage keys. Commands read and write the keys 0..size-1. For a disk, a key is the index of a block.
    warmup
        Rounds before a client's first command.
    gaps
        For an open-loop client, the rounds between the times at which its commands are due. The first gap is the time
        until the first command. If this is empty, each command follows the answer to the previous one.
    concurrent
        Whether clients send commands that are due without waiting for the answers to earlier ones.
    longest_route
        For servers and clients with a relay, the number of links of its longest route.
    """

    node: int
    n: int
    f: int
    value: Value = 0
    keys: Keys = field(default_factory=Keys)
    servers: int = None  # type: ignore[assignment]  # the default, and None, become n
    commands: tuple[Any, ...] = ()
    pause: float = 0.0
    size: int = 1
    warmup: float = 0.0
    gaps: tuple[float, ...] = ()
    concurrent: bool = False
    longest_route: int = 1

    def __post_init__(self) -> None:
        if self.servers is None:
            object.__setattr__(self, "servers", self.n)

    @cached_property
    def everyone(self) -> tuple[int, ...]:
        """All parties, including this one."""
        return tuple(range(self.n))

    @cached_property
    def others(self) -> tuple[int, ...]:
        """All parties except this one."""
        return tuple(node for node in range(self.n) if node != self.node)

    @cached_property
    def other_servers(self) -> tuple[int, ...]:
        """All servers except this party."""
        return tuple(node for node in range(self.servers) if node != self.node)

    @cached_property
    def kinds(self) -> tuple[range, ...]:
        """The range of servers and the range of clients."""
        return range(self.servers), range(self.servers, self.n)

    def but(self, **changes: Any) -> Self:
        """Return a copy with some fields changed."""
        return replace(self, **changes)


class Machine(ABC):
    """The behaviour of one party in a protocol, as pure functions.

    Attributes
    ----------
    seat : Seat
    """

    seat: Seat

    @property
    def is_truthful(self) -> bool:
        """Whether the party follows the protocol until it stops, and at most loses or delays messages."""
        return True

    def is_stopped(self, state: State) -> bool:
        """Return whether the party will never act again."""
        return False

    @abstractmethod
    def start(self) -> Step:
        """Return the first state and the first effects."""

    @abstractmethod
    def receive(self, state: State, sender: int, message: Message) -> Step:
        """Return state and effects after a message.

        The machine must not raise an error, whatever the message contains.
        """

    def timeout(self, state: State, name: Any) -> Step:
        """Return state and effects after a timer has expired."""
        return state, ()

    def flip(self, state: State, key: Any, value: Any) -> Step:
        """Return state and effects after the result of a coin flip."""
        return state, ()

    def recover(self, kept: Any) -> Step:
        """Return state and effects after a restart. `kept` is the persisted data, or None; the rest is lost."""
        return self.start()

    def recover_without_disk(self) -> Step:
        """Return state and effects after a restart in which the party has also lost the data that it persisted."""
        return self.recover(None)

    def resume(self, state: State) -> Step:
        """Return state and effects after an outage in which the party lost no data, but missed messages."""
        return state, ()
