"""System: a few parties, and all events that can be next in each of their common states.

The parties run the same machines as in the event queue. A state consists of the state and the decisions of each party,
the pending events, and the time. It is one integer, so that millions of states fit into memory:

- Each party has a field with a number for its own state. The number 0 means that the party has not started.
- One field has the number of the current time, and one bit for each party says whether the party has crashed.
- Each possible pending event has one bit: a start, a timer, or a message from one party to another.

The next events of a party depend only on its own state and on its pending events, which are its *view*. Machines are
pure functions, so the system calls them once for each view. Afterwards, an event is one exclusive or and one union.

Time passes only when a timer expires. Messages arrive at the time of the last expired timer, in any order. As in a run
that follows a schedule, the timers of honest parties expire in the order of their times. If the protocol relies on a
bound for delays, a timer expires only after the arrival of all messages that are due.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from itertools import combinations
from math import inf
from typing import Any, NamedTuple

from ...agents.messages.machine import Decide, Effect, Machine, Send, State, Timer, Value
from ...core.errors import InputError
from ..messages.simulation import DIGITS, START, TIMER, Choice, Coin
from .reactions import Reaction, reactions

__all__ = ["Move", "System"]

_WIDTH = 20  # bits of the field for a party's own state
_CLOCK = 12  # bits of the field for the time
_OWN = (1 << _WIDTH) - 1
_TIME = (1 << _CLOCK) - 1


class Move(NamedTuple):
    """One event that can be next.

    Parameters
    ----------
    choice
        The event; None if a party only crashes.
    coins
        The results of the coin flips that follow.
    crashed
        The party that crashes during or instead of the event; None if no party crashes.
    after
        The next state of the system.
    event
        The event as a bit of the state; 0 if a party only crashes.
    """

    choice: Choice | None
    coins: tuple[Coin, ...]
    crashed: int | None
    after: int
    event: int


class _Own(NamedTuple):
    """The state of one party."""

    state: State = None
    decisions: tuple[Value, ...] = ()
    started: bool = False
    gone: bool = False  # it has crashed or stopped, so that it never acts again


class _Pending(NamedTuple):
    """A pending event. If the same event is pending several times, the copies have different numbers."""

    node: int
    sender: int
    what: Any
    due: float
    copy: int


class _Change(NamedTuple):
    """The effect of an event on the state of the system.

    `change` has the bits that change, and `sent` the bits of new pending events. `slot` is the number of the event, and
    `loud` says whether the party decided.
    """

    change: int
    sent: int
    loud: bool
    slot: int | None
    coins: tuple[Coin, ...] = ()


_Handler = Callable[[int, int, int, float], list[_Change]]


class System:
    """The machines of a few parties, with all orders of events.

    Parameters
    ----------
    machines
        The machine of each party, by node.
    traitors
        The parties whose messages need not arrive.
    crashes
        The largest number of other parties that can crash. A party can also crash while it sends messages. Each
        recipient of the interrupted broadcast then receives the message or not.
    bound
        The greatest delay of a message, if the protocol relies on it.
    prompt
        Whether messages that a party sends to itself arrive immediately, and whether a party that does nothing at its
        start has already started.
    tidy
        Whether states leave out what no longer matters: the own states of crashed parties, and the pending events of
        parties that have crashed or stopped.
    lockstep
        Whether the order of messages within a round does not matter, as for all machines of the class `Lockstep`. Then
        only one order is explored. A party crashes only at the beginning of a round, or while it sends.

    Attributes
    ----------
    initial : int
        The state before any party starts.
    n : int
        Number of parties.
    early : tuple of int
        The parties that have started in the initial state.
    """

    def __init__(
        self,
        machines: Sequence[Machine],
        traitors: Collection[int] = (),
        *,
        crashes: int = 0,
        bound: float = inf,
        prompt: bool = True,
        tidy: bool = True,
        lockstep: bool = False,
    ) -> None:
        self.machines = tuple(machines)
        self.traitors = frozenset(traitors)
        self.crashes = crashes
        self.bound = bound
        self.prompt = prompt
        self.tidy = tidy
        self.lockstep = lockstep
        self.n = n = len(self.machines)

        self._clock = n * _WIDTH
        self._crashed = self._clock + _CLOCK
        self._first = self._crashed + 2 * n
        self._all_crashed = ((1 << n) - 1) << self._crashed
        self._all_gone = ((1 << 2 * n) - 1) << self._crashed

        self._own: list[list[_Own]] = [[_Own()] for _ in range(n)]
        self._numbers: list[dict[_Own, int]] = [{_Own(): 0} for _ in range(n)]
        self._times = [0.0]
        self._later = [0]
        self._pending: list[_Pending] = []
        self._places: dict[_Pending, int] = {}
        self._views = [_OWN << node * _WIDTH | _TIME << self._clock for node in range(n)]
        self._inboxes = [0] * n
        self._required = 0
        self._kept: dict[int, int] = {}
        self._tables: list[dict[int, _Table]] = [{} for _ in range(n)]
        self._first_of: list[dict[int, list[_Change]]] = [{} for _ in range(n)]
        self._interrupted_in: list[dict[int, list[_Change]]] = [{} for _ in range(n)]

        self.initial = 0
        self.early: tuple[int, ...] = ()
        for node, machine in enumerate(self.machines):
            state, effects = machine.start()
            if prompt and not effects:
                self.initial |= self._number(node, _Own(state, (), True)) << node * _WIDTH
                self.early += (node,)
            else:
                self.initial |= self._bit(_Pending(node, START, None, 0.0, 0))

    # States -----------------------------------------------------------------------------------------

    def own(self, state: int, node: int) -> _Own:
        """Return a party's own state."""
        return self._own[node][state >> node * _WIDTH & _OWN]

    def decisions(self, state: int) -> tuple[tuple[Value, ...], ...]:
        """Return the decisions of each party."""
        return tuple([self.own(state, node).decisions for node in range(self.n)])

    def crashed(self, state: int) -> tuple[int, ...]:
        """Return the crashed parties."""
        return tuple(node for node in range(self.n) if state >> self._crashed + node & 1)

    def required(self, state: int) -> int:
        """Return the bits of the pending events that must happen eventually: those between honest parties."""
        required = state & self._required
        if self.tidy:  # the state has no events of parties that have crashed or stopped
            return required
        return required & self._keeping(state & self._all_gone)

    # Events -----------------------------------------------------------------------------------------

    def successors(self, state: int) -> tuple[list[int], list[int]]:
        """Return the possible next states: those without a new decision, and those with one."""
        quiet: list[int] = []
        loud: list[int] = []
        if self.lockstep:
            for effect in self._in_order(state):
                (loud if effect.loud else quiet).append(self._changed(state, effect))
            return quiet, loud

        views, tables = self._views, self._tables
        for node in range(self.n):
            view = state & views[node]
            changes = tables[node].get(view)
            if changes is None:
                changes = self._tabulated(node, view)
            for change, sent in changes[0]:
                after = state ^ change
                quiet.append(after | sent if not after & sent else self._with(after, sent))
            for change, sent in changes[1]:
                after = state ^ change
                loud.append(after | sent if not after & sent else self._with(after, sent))

        gone = state & self._all_gone
        if gone and self.tidy:
            keep = self._keeping(gone)
            quiet, loud = [after & keep for after in quiet], [after & keep for after in loud]

        if state & self._later[state >> self._clock & _TIME]:
            for effect in self._expired(state, self._handled):
                (loud if effect.loud else quiet).append(self._changed(state, effect))
        if self.crashes and (state & self._all_crashed).bit_count() < self.crashes:
            for effect in self._interruptions(state):
                (loud if effect.loud else quiet).append(self._changed(state, effect))
        return quiet, loud

    def moves(self, state: int) -> Iterator[Move]:
        """Return the possible next events with all details."""
        if self.lockstep:
            yield from (self._move(state, effect) for effect in self._in_order(state))
            return
        for node in range(self.n):
            for effect in self._changes(node, state & self._views[node], self._handled):
                yield self._move(state, effect)
        for effect in self._expired(state, self._handled):
            yield self._move(state, effect)
        if (state & self._all_crashed).bit_count() < self.crashes:
            for effect in self._interruptions(state):
                yield self._move(state, effect)

    def _move(self, state: int, effect: _Change) -> Move:
        choice = None
        event = 0
        if effect.slot is not None:
            event = 1 << self._first + effect.slot
            node, sender, what, due, _ = self._pending[effect.slot]
            now = self._now(state)
            choice = Choice(node, sender, what, max(now, due) if sender == TIMER else now)

        crash_bits = (effect.change & self._all_crashed) >> self._crashed
        crashed = crash_bits.bit_length() - 1 if crash_bits else None
        return Move(choice, effect.coins, crashed, self._changed(state, effect), event)

    def _changed(self, state: int, effect: _Change) -> int:
        after = state ^ effect.change
        after = after | effect.sent if not after & effect.sent else self._with(after, effect.sent)
        gone = after & self._all_gone
        return after & self._keeping(gone) if gone and self.tidy else after

    def _tabulated(self, node: int, view: int) -> "_Table":
        changes = self._changes(node, view, self._handled)
        quiet = dict.fromkeys((effect.change, effect.sent) for effect in changes if not effect.loud)
        loud = dict.fromkeys((effect.change, effect.sent) for effect in changes if effect.loud)
        table = self._tables[node][view] = tuple(quiet), tuple(loud)
        return table

    def _changes(self, node: int, view: int, handle: _Handler) -> list[_Change]:
        """Return the effects of all events that can be next for a party, except timers that must wait for others."""
        own = self.own(view, node)
        now = self._now(view)
        changes: list[_Change] = []
        if own.gone:
            return changes
        for slot in self._slots(view):
            event = self._pending[slot]
            if (event.sender == START) is own.started:
                continue
            if event.sender == TIMER and self._waits(event, now):
                continue
            another = self._places.get(event._replace(copy=event.copy + 1))
            # of equal events, the last one is next
            if another is None or not view >> self._first + another & 1:
                changes += handle(node, view, slot, now)
        return changes

    def _handled(self, node: int, view: int, slot: int, now: float) -> list[_Change]:
        """Return the possible effects of an event on the state of the system."""
        own = self.own(view, node)
        event = 1 << self._first + slot
        changes = []
        for reaction in self._reactions(own, slot):
            decisions = own.decisions + _list_decisions(reaction.effects)
            stops = self.machines[node].is_stopped(reaction.state)
            after = _Own(reaction.state, decisions, started=True, gone=stops)
            effect = self._change(node, own, after, event, reaction.effects, now, slot, reaction.coins)
            if stops:
                inbox = self._inboxes[node] if self.tidy else 0
                stop_bit = 1 << self._crashed + self.n + node
                dropped = view & inbox & ~event
                effect = effect._replace(change=effect.change ^ stop_bit ^ dropped, sent=effect.sent & ~inbox)
            changes.append(effect)
        return changes

    def _change(
        self,
        node: int,
        before: _Own,
        after: _Own,
        flipped: int,
        effects: Sequence[Effect],
        now: float,
        slot: int | None,
        coins: tuple[Coin, ...] = (),
    ) -> _Change:
        sent = 0
        due = round(now + self.bound, DIGITS)
        for effect in effects:
            if isinstance(effect, Send):
                for to in effect.to:
                    sent = self._with(sent, self._bit(_Pending(to, node, effect.message, due, 0)))
            elif isinstance(effect, Timer):
                expiry = round(now + effect.after, DIGITS)
                sent = self._with(sent, self._bit(_Pending(node, TIMER, effect.name, expiry, 0)))
        own = (self._number(node, before) ^ self._number(node, after)) << node * _WIDTH
        return _Change(own ^ flipped, sent, after.decisions != before.decisions, slot, coins)

    # Timers and crashes -----------------------------------------------------------------------------

    def _waits(self, timer: _Pending, now: float) -> bool:
        """Return whether a timer may have to wait for events of other parties."""
        return self.bound < inf or timer.due > now

    def _expired(self, state: int, handle: _Handler) -> list[_Change]:
        """Return the effects of all timers that had to wait for other events, and can expire next."""
        before = self._now(state)
        pending = [(slot, self._pending[slot]) for slot in self._slots(state)]
        timers = [(slot, event) for slot, event in pending if event.sender == TIMER]
        first = min((timer.due for _, timer in timers if timer.node not in self.traitors), default=inf)
        late = inf
        if self.bound < inf:
            messages = self.required(state) & ~self._later[0]
            late = min((self._pending[slot].due for slot in self._slots(messages)), default=inf)

        changes: list[_Change] = []
        for slot, timer in timers:
            own = self.own(state, timer.node)
            must_wait = timer.due > first or timer.due >= late
            if own.gone or must_wait or not self._waits(timer, before):
                continue
            now = max(before, timer.due)
            passed = (self._time(before) ^ self._time(now)) << self._clock
            changes += [
                effect._replace(change=effect.change ^ passed)
                for effect in handle(timer.node, state & self._views[timer.node], slot, now)
            ]
        return changes

    def _interruptions(self, state: int) -> list[_Change]:
        """Return the effects of all possible crashes: instead of an event, or while a party sends messages."""
        crashes: list[_Change] = []
        for node in range(self.n):
            view = state & self._views[node]
            changes = self._interrupted_in[node].get(view)
            if changes is None:
                changes = []
                own = self.own(view, node)
                if not own.gone and node not in self.traitors:
                    changes = [self._crash(node, view), *self._changes(node, view, self._interrupted)]
                self._interrupted_in[node][view] = changes
            crashes += changes
        if state & self._later[state >> self._clock & _TIME]:
            crashes += self._expired(state, self._interrupted)
        return crashes

    def _in_order(self, state: int) -> list[_Change]:
        """Return the effects of the first pending event, of its loss, and of crashes instead of it or during it."""
        first: list[_Change] = []
        for node in range(self.n):
            view = state & self._views[node]
            if view not in self._first_of[node]:
                changes = self._changes(node, view, self._handled)
                self._first_of[node][view] = [effect for effect in changes if effect.slot == changes[0].slot]
            first = self._first_of[node][view]
            if first:
                break
        handled = first or self._expired(state, self._handled)

        if not handled:
            return []

        slot = handled[0].slot
        assert slot is not None
        handled = [effect for effect in handled if effect.slot == slot]
        event = self._pending[slot]

        if event.sender >= 0:
            loss = _Change(1 << self._first + slot, 0, False, None)
            return [*handled, loss] if {event.sender, event.node} & self.traitors else handled
        if event.node in self.traitors or (state & self._all_crashed).bit_count() >= self.crashes:
            return handled

        view = state & self._views[event.node]
        if event.sender == START:
            cut = self._interrupted(event.node, view, slot, self._now(state))
        else:
            cut = [effect for effect in self._expired(state, self._interrupted) if effect.slot == slot]
        return [*handled, self._crash(event.node, view), *cut]

    def _crash(self, node: int, view: int) -> _Change:
        own = self.own(view, node)
        crash_bit = 1 << self._crashed + node
        return self._change(node, own, self._stopped(own), crash_bit, (), self._now(view), None)

    def _interrupted(self, node: int, view: int, slot: int, now: float) -> list[_Change]:
        """Return the possible effects of an event if the party crashes while it sends messages."""
        own = self.own(view, node)
        distinct: dict[tuple[int, int], _Change] = {}
        flipped = 1 << self._crashed + node | 1 << self._first + slot
        if node in self.traitors:
            return []

        for reaction in self._reactions(own, slot):
            for place, effect in enumerate(reaction.effects):
                if not isinstance(effect, Send):
                    continue
                before = reaction.effects[:place]
                after = self._stopped(_Own(reaction.state, own.decisions + _list_decisions(before), True))
                for size in range(len(effect.to)):
                    for reached in combinations(effect.to, size):
                        sent = (*before, Send(reached, effect.message))
                        crash = self._change(node, own, after, flipped, sent, now, slot, reaction.coins)
                        distinct.setdefault((crash.change, crash.sent), crash)
        return list(distinct.values())

    def _reactions(self, own: _Own, slot: int) -> Iterator[Reaction]:
        node, sender, what, _, _ = self._pending[slot]
        return reactions(self.machines[node], own.state, sender, what, prompt=self.prompt)

    def _stopped(self, own: _Own) -> _Own:
        return _Own(None, own.decisions, True, True) if self.tidy else own._replace(gone=True)

    def _keeping(self, gone: int) -> int:
        """Return a mask that removes the pending events of parties that have crashed or stopped."""
        if gone not in self._kept:
            either = (gone | gone >> self.n) >> self._crashed
            removed = sum(self._inboxes[node] for node in range(self.n) if either >> node & 1)
            # a positive number, because Python is slower with negative ones
            self._kept[gone] = (1 << self._first + len(self._pending)) - 1 & ~removed
        return self._kept[gone]

    # Numbers ----------------------------------------------------------------------------------------

    def _slots(self, state: int) -> Iterator[int]:
        """Return the numbers of the pending events."""
        rest = state >> self._first
        while rest:
            low = rest & -rest
            yield low.bit_length() - 1
            rest ^= low

    def _number(self, node: int, own: _Own) -> int:
        """Return the number of a party's own state."""
        known = self._own[node]
        number = self._numbers[node].setdefault(own, len(known))
        if number == len(known):
            if number > _OWN:
                raise InputError(f"party {node} has more than {_OWN:,} own states; explore a smaller system")
            known.append(own)
        return number

    def _now(self, state: int) -> float:
        return self._times[state >> self._clock & _TIME]

    def _time(self, now: float) -> int:
        """Return the number of a time."""
        if now not in self._times:
            if len(self._times) > _TIME:
                raise InputError(f"timers expire at more than {_TIME:,} times; explore a smaller system")
            self._times.append(now)
            timers = (slot for slot, event in enumerate(self._pending) if event.sender == TIMER)
            self._later.append(
                sum(1 << self._first + slot for slot in timers if self._waits(self._pending[slot], now))
            )
        return self._times.index(now)

    def _bit(self, event: _Pending) -> int:
        """Return the bit of a pending event."""
        slot = self._places.setdefault(event, len(self._pending))
        bit = 1 << self._first + slot
        if slot == len(self._pending):
            self._pending.append(event)
            self._inboxes[event.node] |= bit
            self._views[event.node] |= bit
            self._kept.clear()
            if event.sender == TIMER:
                self._later = [
                    later | bit if self._waits(event, now) else later
                    for now, later in zip(self._times, self._later, strict=True)
                ]
            if event.node not in self.traitors and event.sender not in self.traitors:
                self._required |= bit
        return bit

    def _with(self, state: int, sent: int) -> int:
        """Add pending events. If an event is already pending, add a copy."""
        for slot in self._slots(sent):
            event = self._pending[slot]
            bit = self._bit(event)
            while state & bit:
                event = event._replace(copy=event.copy + 1)
                bit = self._bit(event)
            state |= bit
        return state


_Table = tuple[tuple[tuple[int, int], ...], tuple[tuple[int, int], ...]]


def _list_decisions(effects: Sequence[Effect]) -> tuple[Value, ...]:
    return tuple(effect.value for effect in effects if isinstance(effect, Decide))
