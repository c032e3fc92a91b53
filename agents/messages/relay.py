"""Relay: a machine that sends messages over several routes to parties that are not its neighbours.

Protocols assume that all parties can send to each other. If links are missing, parties must pass on the messages of
others, and a traitor can drop or change these messages. A party therefore sends a message over several routes that have
no party in common. The recipient believes the message that more than half of the routes deliver.

**Rule.** A party sends a message to a neighbour directly and unchanged. This message needs no second route, because the
channel authenticates the sender. For any other recipient, the party sends one packet with the message on each route to
the recipient. Each party on a route passes a packet on only if it came from the previous party on the route. The
recipient accepts a message once more than half of the routes have delivered it. If parties may fail but do not lie, one
delivered packet is enough. One is also enough if the protocol signs its messages. The recipient then handles the packet
of each route, and ignores those with wrong signatures. Servers and their clients authenticate every message, so they
accept the first packet that no party on the route has changed. So do the parties of `ratification`.
**Guarantee.** The routes share no party except their ends, so f traitors affect at most f routes. With 2f + 1 routes
every message between honest parties arrives, and no false message in the name of an honest party is accepted. With
signatures, or if no party lies, f + 1 routes are enough. There are k such routes between any two parties without a link
if and only if the vertex connectivity of the network is at least k. Without signatures, no protocol reaches Byzantine
agreement with a connectivity below 2f + 1, however it relays messages [1]_. This is also true for asynchronous
protocols that flip coins [2]_.
**Cost.** A round of the protocol takes as many rounds of the network as the longest route has links. The protocol's
timers are longer by this factor. A packet counts as one message on each link of its route.
**Names.** Disjoint-path routing, reliable communication over a known topology, purifying algorithm, perfectly
reliable message transmission.

References
----------
.. [1] D. Dolev, "The Byzantine generals strike again", Journal of Algorithms 3 (1982) 14-30,
       doi:10.1016/0196-6774(82)90004-9.
.. [2] Y. Wang, R. Wattenhofer, "Asynchronous Byzantine agreement in incomplete networks", AFT 2020, 178-188,
       doi:10.1145/3419614.3423250.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property, reduce
from typing import Any, NamedTuple, Self
from zlib import crc32

from ...core.named_tuples import new_tuple
from .machine import Effect, Machine, Message, Persist, Seat, Send, State, Step, Timer, Value
from .routes import Route, Routes
from .spans import Spans, add_to_spans, is_in_spans, remove_span

__all__ = ["Relay", "RelayState", "Route", "Routes", "is_in_transit", "open_packet"]


class _MeasuredOnce(Message):
    """A message that keeps its size, because it crosses several links. The size is no field, so copies measure anew."""

    __slots__ = ("_size",)
    _size: int

    @property
    def size(self) -> int:
        size: int | None = getattr(self, "_size", None)
        if size is None:
            size = super().size
            self.keep_size(size)
        return size

    def keep_size(self, size: int) -> None:
        """Store the size, although the message is frozen."""
        object.__setattr__(self, "_size", size)


@dataclass(frozen=True, slots=True)
class _Packet(_MeasuredOnce):
    """A message on a route. Its number distinguishes equal messages between the same two parties."""

    origin: int
    target: int
    path: int
    number: int
    message: Message

    def addressee(self, to: int) -> int:
        return self.target

    def author(self, sender: int) -> int:
        return self.origin


@dataclass(frozen=True, slots=True)
class _Authenticated(_Packet):
    """A packet with an ideal authentication code: any change by a party other than the origin shows."""

    intact: bool = True

    def saying(self, value: Value) -> Self:
        message = self.message.saying(value)
        if message is self.message:
            return self
        return replace(self, message=message, intact=self.intact and message == self.message)

    def __str__(self) -> str:
        packet = _Packet(self.origin, self.target, self.path, self.number, self.message)
        return str(packet) if self.intact else f"{packet} (changed)"


class _InboxFields(NamedTuple):
    believed: int  # all messages with lower numbers were accepted
    ahead: Spans  # numbers of all other accepted messages, which are all later ones once a message is lost
    # for each message not yet accepted: number, message, and the routes that delivered it (bit k is route k)
    open: tuple[tuple[int, Message, int], ...]


class _Inbox(_InboxFields):
    """The messages from one party without a direct link."""

    __slots__ = ()

    def __new__(cls, believed: int = 0, ahead: Spans | frozenset[int] = (), waiting: Any = ()) -> Self:
        if isinstance(ahead, frozenset):  # from a pickle of a version up to 0.14.0
            no_spans: Spans = ()
            ahead = reduce(add_to_spans, sorted(ahead), no_spans)
        return super().__new__(cls, believed, ahead, waiting)


class RelayState(NamedTuple):
    """The state of the wrapped machine, and the numbers of the messages on routes."""

    inner: State
    sent: tuple[int, ...]  # number of messages sent to each party without a direct link
    inboxes: tuple[_Inbox, ...]  # one for each origin
    kept: Any  # the data that the wrapped machine persisted last


class _Kept(NamedTuple):
    """The persisted data.

    It includes the counters of messages, so that no message number is used twice.
    """

    kept: Any
    sent: tuple[int, ...]


@dataclass(frozen=True)
class Relay(Machine):
    """A machine that reaches all parties of a network in which some links are missing.

    The wrapped `machine` does not know which links are missing. With `liars`, the parties on a route may lie, so more
    than half of the routes must deliver a message. Otherwise, one route is enough. If the machine recognises false
    messages by their signatures (`signed`), it receives the copy of each route, and one honest route is enough.
    With `authenticated`, the relay itself recognises changed packets, and drops them. With `defers`, the party's own
    messages do not become packets yet, so that a conduct can change them first; see `routing.py`.

    Examples
    --------
    Four parties form a ring. Party 0 reaches party 2 through party 1 and through party 3.

    >>> from accord.agents.messages.machine import Seat, Send
    >>> from accord.agents.messages.protocols.bracha import Bracha
    >>> from accord.agents.messages.relay import Relay, Routes
    >>> links = tuple(frozenset({(node - 1) % 4, (node + 1) % 4}) for node in range(4))
    >>> far = {(a, b): ((a, (a + 1) % 4, b), (a, (a + 3) % 4, b)) for a, b in [(0, 2), (1, 3), (2, 0), (3, 1)]}
    >>> sender = Relay(Bracha().machine(Seat(0, n=4, f=1, value=1)), Routes(links, far))
    >>> for effect in sender.start()[1]:
    ...     if isinstance(effect, Send):
    ...         print(effect.to, effect.message)
    (0, 1, 3) initial(1)
    (1,) packet(0, 2, 0, 0, initial(1))
    (3,) packet(0, 2, 1, 0, initial(1))
    """

    machine: Machine
    routes: Routes
    liars: bool = True
    signed: bool = False
    authenticated: bool = False
    defers: bool = False

    @property
    def seat(self) -> Seat:  # type: ignore[override]
        """The seat of the wrapped machine."""
        return self.machine.seat

    @cached_property
    def _near(self) -> frozenset[int]:
        return self.routes.neighbours[self.seat.node] | {self.seat.node}

    def start(self) -> Step:
        return self._route_effects(self._create_state(), self.machine.start())

    def receive(self, state: RelayState, sender: int, message: Message) -> Step:
        """Pass a packet on, count a packet that has reached its target, or handle a neighbour's message."""
        if not isinstance(message, _Packet):
            return self._route_effects(state, self.machine.receive(state.inner, sender, message))

        ahead = self._find_way_ahead(message, sender)
        if ahead is None:
            return state, ()
        if isinstance(message, _Authenticated) and not message.intact:
            if sender != message.origin:
                return state, ()
            message = replace(message, intact=True)  # a traitor can authenticate its own lies

        if ahead:
            return state, (Send(ahead, message),)
        return self._count_packet(state, message)

    def timeout(self, state: RelayState, name: Any) -> Step:
        return self._route_effects(state, self.machine.timeout(state.inner, name))

    def flip(self, state: RelayState, key: Any, value: Any) -> Step:
        return self._route_effects(state, self.machine.flip(state.inner, key, value))

    def recover(self, kept: _Kept | None) -> Step:
        """Restart the wrapped machine, and continue the numbering of messages."""
        if kept is None:
            return self._route_effects(self._create_state(), self.machine.recover(None))
        return self._route_effects(
            self._create_state()._replace(sent=kept.sent, kept=kept.kept), self.machine.recover(kept.kept)
        )

    def recover_without_disk(self) -> Step:
        return self._route_effects(self._create_state(), self.machine.recover_without_disk())

    def resume(self, state: RelayState) -> Step:
        return self._route_effects(state, self.machine.resume(state.inner))

    def address(self, to: int, message: Message) -> Sequence[Effect]:
        """Return the effects that send an invented message to a party.

        The number of this message differs from the numbers of all honest messages.
        """
        if to in self._near or isinstance(message, _Packet):
            return (Send((to,), message),)
        return self._send_packets([(to, -1 - crc32(repr(message).encode()))], message)

    def pack_message(self, effect: Send, sent: list[int]) -> list[Send]:
        """Replace a message to distant parties by packets, and increase their counters in `sent`."""
        recipients, message, neighbours = effect.to, effect.message, self._near
        if isinstance(message, _Packet):  # the party only forwards it
            return [effect]
        if neighbours.issuperset(recipients):
            return [effect] if recipients else []

        near: list[int] = []
        numbers: list[tuple[int, int]] = []
        for to in recipients:
            if to in neighbours:
                near.append(to)
            else:
                numbers.append((to, sent[to]))
                sent[to] += 1

        packets = self._send_packets(numbers, message)
        return [Send(tuple(near), message), *packets] if near else packets

    def unpack_messages(self, effects: Sequence[Effect], sent: list[int]) -> list[Effect]:
        """Undo `pack_message` for the effects of one step. The recipients of a message are then in ascending order."""
        unpacked: list[Effect] = []
        for effect in effects:
            packet = effect.message if isinstance(effect, Send) else None
            if not isinstance(packet, _Packet) or packet.origin != self.seat.node:
                unpacked.append(effect)
            elif packet.path == 0:  # the other routes carry the same message
                sent[packet.target] -= 1
                previous = unpacked[-1] if unpacked else None
                if isinstance(previous, Send) and previous.message is packet.message:
                    recipients = sorted([*previous.to, packet.target])
                    unpacked[-1] = Send(tuple(recipients), packet.message)
                else:
                    unpacked.append(Send((packet.target,), packet.message))
        return unpacked

    def _find_way_ahead(self, packet: _Packet, sender: int) -> Route | None:
        """Return a tuple with the next party on a packet's route, which is empty at its end.

        Return None if the route does not lead from the sender to this party.
        """
        origin, target, path = packet.origin, packet.target, packet.path
        if not (isinstance(origin, int) and isinstance(target, int)):
            return None
        if not (isinstance(path, int) and isinstance(packet.number, int)):
            return None
        routes = self.routes.between.get((origin, target), ())
        if not 0 <= path < len(routes):
            return None

        route, node = routes[path], self.machine.seat.node
        if node == origin or node not in route:
            return None
        place = route.index(node)
        return route[place + 1 : place + 2] if route[place - 1] == sender else None

    def _create_state(self) -> RelayState:
        n = self.seat.n
        return RelayState(None, (0,) * n, (_Inbox(),) * n, None)

    def _route_effects(self, state: RelayState, step: Step) -> Step:
        """Replace messages to distant parties by packets, and convert timers into rounds of the network."""
        inner, effects = step
        _, sent, inboxes, kept = state
        if not effects:
            return new_tuple(RelayState, (inner, sent, inboxes, kept)), ()

        counters = list(sent)
        carried: list[Effect] = []
        persists = False
        for effect in effects:
            if isinstance(effect, Timer):
                carried.append(Timer(effect.name, effect.after * self.routes.longest))
            elif not isinstance(effect, Send):
                carried.append(effect)
                persists = persists or isinstance(effect, Persist)
            elif self.defers:
                self._count_deferred_message(effect, counters)
                carried.append(effect)
            else:
                carried += self.pack_message(effect, counters)

        sent = tuple(counters)
        if persists:
            kept = _add_counters_to_data(carried, sent)
        if sent != state.sent:  # persisted before anything is sent
            carried.insert(0, Persist(new_tuple(_Kept, (state.kept, sent))))
        return new_tuple(RelayState, (inner, sent, inboxes, kept)), tuple(carried)

    def _count_deferred_message(self, effect: Send, sent: list[int]) -> None:
        """Increase the counters as `pack_message` does, so that the state equals that of an honest party."""
        if not isinstance(effect.message, _Packet):
            for to in effect.to:
                if to not in self._near:
                    sent[to] += 1

    def _count_packet(self, state: RelayState, packet: _Packet) -> Step:
        """Count a packet at the end of its route.

        Pass its message to the wrapped machine once enough routes agree.
        """
        origin, number, message = packet.origin, packet.number, packet.message
        if self.signed:
            return self._route_effects(state, self.machine.receive(state.inner, origin, message))

        inbox = state.inboxes[origin]
        believed, ahead, waiting = inbox
        if 0 <= number < believed or (ahead and is_in_spans(ahead, number)):
            return state, ()

        # bit k says that route k has brought this message
        brought = 1 << packet.path
        others = []
        for entry in waiting:
            open_number, open_message, paths = entry
            if open_number == number and (open_message is message or open_message == message):
                brought |= paths
            else:
                others.append(entry)

        if self.liars and 2 * brought.bit_count() <= len(self.routes.between[origin, packet.target]):
            inbox = new_tuple(_Inbox, (believed, ahead, (*others, (number, message, brought))))
            return _replace_inbox(state, origin, inbox), ()
        state = _replace_inbox(state, origin, _accept_message(inbox, number, others))
        return self._route_effects(state, self.machine.receive(state.inner, origin, message))

    def _send_packets(self, numbers: Sequence[tuple[int, int]], message: Message) -> list[Send]:
        """Return one packet for each route. `numbers` has each target, and the message's number for this target."""
        node, between = self.machine.seat.node, self.routes.between
        kind = _Authenticated if self.authenticated else _Packet

        size = None  # equal for all packets of a message
        sends = []
        for target, number in numbers:
            for path, route in enumerate(between.get((node, target), ())):
                packet = kind(node, target, path, number, message)
                if size is None:
                    size = packet.size
                else:
                    packet.keep_size(size)
                sends.append(Send((route[1],), packet))
        return sends


def is_in_transit(node: int, message: Message) -> bool:
    """Return whether a message is a packet that this party should only forward."""
    return isinstance(message, _Packet) and message.target != node


def open_packet(node: int, sender: int, message: Message) -> tuple[int, Message]:
    """Return the author and the content of a packet for this party. Anything else keeps its sender and its form."""
    if isinstance(message, _Packet) and message.target == node:
        return message.origin, message.message
    return sender, message


def _add_counters_to_data(effects: list[Effect], sent: tuple[int, ...]) -> Any:
    """Add the counters of messages to each `Persist` in a list. Return the data of the last one, without them."""
    kept = None
    for place, effect in enumerate(effects):
        if isinstance(effect, Persist):
            kept = effect.kept
            effects[place] = Persist(_Kept(kept, sent))
    return kept


def _replace_inbox(state: RelayState, origin: int, inbox: _Inbox) -> RelayState:
    inner, sent, old_inboxes, kept = state
    inboxes = list(old_inboxes)
    inboxes[origin] = inbox
    return new_tuple(RelayState, (inner, sent, tuple(inboxes), kept))


def _accept_message(inbox: _Inbox, number: int, others: Sequence[tuple[int, Message, int]]) -> _Inbox:
    """Return the inbox after a message was accepted. Other messages with the same number are then ignored."""
    believed, ahead, _ = inbox
    if number == believed:
        believed += 1
    else:
        ahead = add_to_spans(ahead, number)
    if ahead and is_in_spans(ahead, believed):  # the message has filled the first gap
        ahead, believed = remove_span(ahead, believed)

    waiting = tuple([entry for entry in others if entry[0] != number]) if others else ()
    return new_tuple(_Inbox, (believed, ahead, waiting))
