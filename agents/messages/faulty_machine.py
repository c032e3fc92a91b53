"""Faulty machine (`Puppet`): a machine that wraps an honest machine and changes its behaviour.

In a message protocol, a traitor's conduct wraps the honest machine and rewrites its effects. The result is again a pure
state machine. It can therefore run wherever an honest machine can run, and one conduct can wrap another. A conduct
knows only one part of the protocol, its alphabet. This is the list of messages that a traitor can invent.
"""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, ClassVar, NamedTuple

from ...core.named_tuples import new_tuple
from .machine import Accuse, Decide, Effect, Machine, Message, Seat, Send, State, Step, Timer, Value
from .queueing_server import QueueingState
from .relay import RelayState, is_in_transit, open_packet

__all__ = [
    "FaultyState",
    "HonestCopy",
    "Puppet",
    "Role",
    "begins_fault",
    "honest_state",
    "rewound",
    "taken_over",
]


def _send_directly(to: int, message: Message) -> Sequence[Effect]:
    return (Send((to,), message),)


@dataclass(frozen=True)
class Role:
    """The information and the keys that a traitor has.

    Parameters
    ----------
    seat
        The traitor's seat. Its keys sign for the whole coalition.
    coalition
        The traitors that act together, including the traitor with this role. Faulty servers and faulty clients form
        separate coalitions.
    honest
        Function that returns the honest machine of this seat for any input.
    alphabet
        Messages that the traitor can invent; see `Protocol.alphabet`.
    values
        The values that a lie can contain: 0, 1 and the inputs of all parties.
    address
        Function that returns the effects that send an invented message to a party.
    within
        True if the faulty machine of another conduct wraps the machine with this role.
    stage
        The acting agents of the run, if it has some.
    list_substitutes
        Function that returns the messages that can replace a given one, if the alphabet lacks some of them.
    deaf
        The parties that ignore all messages, such as the general in `oral-messages`.
    """

    seat: Seat
    coalition: tuple[int, ...]
    honest: Callable[[Value], Machine]
    alphabet: tuple[Message, ...] = ()
    values: tuple[Value, ...] = (0, 1)
    address: Callable[[int, Message], Sequence[Effect]] = _send_directly
    within: bool = False
    stage: Any = None
    list_substitutes: Callable[[Message], tuple[Message, ...]] | None = None
    deaf: tuple[int, ...] = ()

    @property
    def victims(self) -> tuple[int, ...]:
        """The parties outside the coalition. An adaptive conduct can still corrupt them later."""
        return tuple(node for node in range(self.seat.n) if node not in self.coalition)

    def camps(self, parties: Sequence[int]) -> tuple[tuple[int, ...], tuple[int, ...]]:
        """Divide parties by their ids into a lower and an upper half.

        Servers and clients are divided separately. If one half had all servers and the other half all clients, lies
        would have no effect.
        """
        lower, upper = [], []
        for kind in self.seat.kinds:
            members = [node for node in parties if node in kind]
            lower += members[: len(members) // 2]
            upper += members[len(members) // 2 :]
        return tuple(lower), tuple(upper)

    def farthest(self, value: Any) -> Value:
        """Return the possible lie that is farthest from a value, or the smallest lie if the value is not a number."""
        if not isinstance(value, int | float):
            return min(self.values)
        return max(self.values, key=lambda other: abs(other - value))

    def nearest(self, value: Value) -> Value:
        """Return the possible lie that is nearest to a value."""
        return min(self.values, key=lambda other: abs(other - value))

    def inside(self, wrap: Callable[[Role], Machine]) -> Role:
        """Return a role whose honest machine is the faulty machine of another conduct."""
        return replace(self, honest=partial(self._build_inner_machine, wrap))

    def _build_inner_machine(self, wrap: Callable[[Role], Machine], value: Value) -> Machine:
        return wrap(replace(self, seat=self.seat.but(value=value), within=True))


class HonestCopy(NamedTuple):
    """A copy of the honest party with its own audience.

    Some faulty machines behave exactly like a set of these copies.

    Parameters
    ----------
    value
        The input of the copy.
    audience
        The parties that the copy sends to.
    allies
        The party itself, and the traitors with which it coordinates its lies. All these parties have the same number of
        copies. Among these parties, copy k sends only to the copies with number k.
    instead
        Two possible lies, the smaller first. The copy tells others the lie that is farther from its honest value. If
        this is None, the copy tells its honest value.
    """

    value: Value
    audience: frozenset[int]
    allies: frozenset[int]
    instead: tuple[Value, Value] | None = None


class FaultyState(NamedTuple):
    """The state of a faulty machine: the state of the wrapped machine, and the conduct's memory."""

    inner: State
    memory: Any


class _Own(NamedTuple):
    """The name of a conduct's own timer or coin flip.

    If one faulty machine wraps another, the depth shows which of them uses the name.
    """

    depth: int
    key: Hashable

    @property
    def is_outside_protocol(self) -> bool:
        return True

    def __str__(self) -> str:
        return str(self.key)


class _Onset(_Own):
    """The name of a timer that begins a conduct's fault."""

    __slots__ = ()
    begins_fault = True


def begins_fault(name: Hashable) -> bool:
    """Return whether the timer with this name only begins a fault, so that no party measures time with it."""
    return getattr(name, "begins_fault", False)


def is_outside_protocol(name: Hashable) -> bool:
    """Return whether the timer or coin flip with this name belongs to a conduct or to the queue of a server."""
    return getattr(name, "is_outside_protocol", False)


class Puppet(Machine):
    """A machine that wraps an honest machine and changes its effects with `rewrite`.

    Parameters
    ----------
    role
        The information and the keys of the traitor.

    Attributes
    ----------
    truthful : bool
        True if the machine follows the protocol until it stops, and at most loses or delays messages. The decisions of
        the party then count.
    """

    truthful: ClassVar[bool] = False

    def __init__(self, role: Role) -> None:
        self.role = role
        self.seat = role.seat
        self.honest = role.honest(role.seat.value)
        self._depth: int = self.honest._depth + 1 if isinstance(self.honest, Puppet) else 0

    # Methods for a conduct to override ----------------------------------------------------------

    def first(self, kept: Any) -> Step:
        """Return the conduct's initial memory and first effects.

        `kept` is the persisted data, or None.
        """
        return None, ()

    def speak(self, memory: Any, effect: Send) -> Step:
        """Return the conduct's memory, and the effects that replace a message to others."""
        return memory, (effect,)

    def rewrite(self, memory: Any, effects: Sequence[Effect]) -> Step:
        """Return the conduct's memory, and the effects that replace the honest effects.

        By default, `speak` replaces the messages to others, and all other effects stay unchanged. The honest effects
        include accusations, which are removed afterwards. Decisions are also removed, unless the machine is truthful.
        """
        node = self.seat.node
        rewritten: list[Effect] = []
        for effect in effects:
            if not isinstance(effect, Send):
                rewritten.append(effect)
                continue

            if node in effect.to:
                rewritten.append(Send((node,), effect.message))
                effect = Send(tuple([to for to in effect.to if to != node]), effect.message)
            if effect.to:
                memory, spoken = self.speak(memory, effect)
                rewritten += spoken
        return memory, rewritten

    def heard(self, memory: Any, sender: int, message: Message) -> Step:
        """Return the conduct's memory and its own effects after a message, before the wrapped machine hears it.

        With a relay, the conduct hears a distant author's message once for each route, even if a traitor on this route
        has changed it. It does not hear the packets that the party only forwards.
        """
        return memory, ()

    def rang(self, memory: Any, name: Any) -> Step:
        """Return the conduct's memory and its effects after a timer of the conduct expired (see `own`)."""
        return memory, ()

    def fell(self, memory: Any, key: Any, value: Any) -> Step:
        """Return the conduct's memory and its effects after a coin flip of the conduct (see `own`)."""
        return memory, ()

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        """Return the honest copies that together behave like this machine, or None if such copies cannot describe it.

        For example, honest copies cannot describe a machine that wraps another faulty machine, or one that crashes,
        draws random numbers or invents messages.
        """
        return None

    def alone(self, *copies: HonestCopy) -> tuple[HonestCopy, ...] | None:
        """Return the copies, or None if this machine wraps another faulty machine."""
        return None if isinstance(self.honest, Puppet) else copies

    # Implementation -----------------------------------------------------------------------------

    def own(self, key: Hashable) -> Hashable:
        """Return a name that marks a timer or a coin flip as the conduct's own."""
        return _Own(self._depth, key)

    def plan_fault(self, key: Hashable, after: float) -> Timer:
        """Return a timer of the conduct that begins a fault. Schedulers ignore it until it is due."""
        return Timer(_Onset(self._depth, key), after)

    def _owns(self, name: Any) -> bool:
        return isinstance(name, _Own) and name.depth == self._depth

    def start(self) -> Step:
        """Start the wrapped machine and rewrite its effects."""
        return self._begin_conduct(self.honest.start(), None)

    def take_over(self, state: State, effects: Sequence[Effect], kept: Any = None) -> Step:
        """Take over from an honest machine, given its state, its next effects and its persisted data."""
        return self._begin_conduct(taken_over(self.honest, state, effects, kept), kept)

    def receive(self, state: FaultyState, sender: int, message: Message) -> Step:
        """Show a message to the conduct, pass it to the wrapped machine, and rewrite the effects."""
        node = self.seat.node
        if not is_in_transit(node, message):
            author, content = open_packet(node, sender, message)
            memory, before = self.heard(state.memory, author, content)
        else:
            memory, before = state.memory, ()
        return self._rewrite_step(memory, before, self.honest.receive(state.inner, sender, message))

    def timeout(self, state: FaultyState, name: Any) -> Step:
        """Pass an expired timer to the conduct or the wrapped machine, whichever set it."""
        if self._owns(name):
            memory, effects = self.rang(state.memory, name.key)
            return FaultyState(state.inner, memory), effects
        return self._rewrite_step(state.memory, (), self.honest.timeout(state.inner, name))

    def flip(self, state: FaultyState, key: Any, value: Any) -> Step:
        """Pass the result of a coin flip to the conduct or the wrapped machine, whichever asked for it."""
        if self._owns(key):
            memory, effects = self.fell(state.memory, key.key, value)
            return FaultyState(state.inner, memory), effects
        return self._rewrite_step(state.memory, (), self.honest.flip(state.inner, key, value))

    def recover(self, kept: Any) -> Step:
        """Restart the wrapped machine.

        The conduct's memory is lost too.
        """
        return self._begin_conduct(self.honest.recover(kept), kept)

    def recover_without_disk(self) -> Step:
        """Restart the wrapped machine after the loss of its disk."""
        return self._begin_conduct(self.honest.recover_without_disk(), None)

    def resume(self, state: FaultyState) -> Step:
        """Resume the wrapped machine."""
        return self._rewrite_step(state.memory, (), self.honest.resume(state.inner))

    def _begin_conduct(self, step: Step, kept: Any) -> Step:
        memory, before = self.first(kept)
        return self._rewrite_step(memory, before, step)

    def _rewrite_step(self, memory: Any, before: Sequence[Effect], step: Step) -> Step:
        """Turn a step of the wrapped machine into the traitor's step. `before` has the conduct's own effects."""
        inner, honest_effects = step
        memory, rewritten = self.rewrite(memory, honest_effects)

        effects: Sequence[Effect] = (*before, *rewritten)
        if effects and not self.role.within:  # an outer conduct must still see decisions and accusations
            effects = self._mute_effects(effects)
        return new_tuple(FaultyState, (inner, memory)), effects

    @property
    def is_truthful(self) -> bool:
        """Whether this machine and all faulty machines inside it are truthful."""
        return self.truthful and (self._depth == 0 or self.honest.is_truthful)

    def _mute_effects(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        """Return the effects without those that only honest parties, or only truthful ones, can have."""
        for effect in effects:
            if type(effect) in _OF_TRUTHFUL:  # few steps have such an effect
                muted = _OF_HONEST if self.is_truthful else _OF_TRUTHFUL
                return tuple([effect for effect in effects if type(effect) not in muted])
        return effects


def honest_state(state: State) -> State:
    """Return the state of the honest machine, without the states of machines that wrap it."""
    while isinstance(state, FaultyState | QueueingState | RelayState):
        state = state.inner
    return state


def rewound(present: State, past: State) -> State:
    """Return a past state of the protocol, but with the present queue, relay and conducts, which go on working."""
    if type(present) is not type(past):
        return past
    if isinstance(past, FaultyState | QueueingState | RelayState):
        return present._replace(inner=rewound(present.inner, past.inner))
    if type(past) is tuple and len(present) == len(past):  # twins have a state for each copy
        return tuple(map(rewound, present, past, strict=True))
    return past


def taken_over(machine: Machine, state: State, effects: Sequence[Effect], kept: Any = None) -> Step:
    """Return the first step of a machine that continues from the state and effects of an honest machine."""
    return machine.take_over(state, effects, kept) if isinstance(machine, Puppet) else (state, effects)


_OF_HONEST = (Accuse,)
_OF_TRUTHFUL = (*_OF_HONEST, Decide)
