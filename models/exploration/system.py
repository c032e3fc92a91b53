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

_PARTY_BITS = 20  # bits of the field for a party's own state
_TIME_BITS = 12  # bits of the field for the time
_PARTY_MASK = (1 << _PARTY_BITS) - 1
_TIME_MASK = (1 << _TIME_BITS) - 1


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


class _OwnState(NamedTuple):
    """The state of one party."""

    state: State = None
    decisions: tuple[Value, ...] = ()
    started: bool = False
    gone: bool = False  # it has crashed or stopped, so that it never acts again


class _Pending(NamedTuple):
    """A pending event. Its *slot* is its index in `System._pending`, and determines its bit in a state.

    `node` is the party at which it happens. `sender` is a node, or one of the negative constants `START` and `TIMER`.
    `what` is the message or the name of the timer. `due` is the time at which a timer expires, or by which a message
    must arrive. If the same event is pending several times, `copy` numbers the copies from 0.
    """

    node: int
    sender: int
    what: Any
    due: float
    copy: int


class _Change(NamedTuple):
    """The change that an event makes to the state of the system.

    `flipped` has the bits that change, and `sent` the bits of new pending events. `decides` says whether the party
    makes a decision. `slot` is the slot of the event; None if a party only crashes or a message is lost.
    """

    flipped: int
    sent: int
    decides: bool
    slot: int | None
    coins: tuple[Coin, ...] = ()


_Handler = Callable[[int, int, int, float], list[_Change]]
"""A function that returns the possible changes for a node, its view, the slot of an event, and the time."""

_Table = tuple[tuple[tuple[int, int], ...], tuple[tuple[int, int], ...]]
"""The pairs (flipped, sent) of the events that can be next in a view: those without a decision, and those with one."""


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

        # From its lowest bits, a state has the fields of the parties, the field of the time, n bits for parties that
        # have crashed, n bits for parties that have stopped, and the bits of the events. A shift is the position of
        # the lowest bit of such a section. A party is gone if it has crashed or stopped.
        self._time_shift = n * _PARTY_BITS
        self._crash_shift = self._time_shift + _TIME_BITS
        self._stop_shift = self._crash_shift + n
        self._event_shift = self._stop_shift + n
        self._crash_mask = ((1 << n) - 1) << self._crash_shift
        self._gone_mask = ((1 << (2 * n)) - 1) << self._crash_shift

        # Own states, times and events get their numbers when they first occur.
        self._own_states: list[list[_OwnState]] = [[_OwnState()] for _ in range(n)]
        self._own_numbers: list[dict[_OwnState, int]] = [{_OwnState(): 0} for _ in range(n)]
        self._times = [0.0]
        self._pending: list[_Pending] = []
        self._slot_of_event: dict[_Pending, int] = {}

        # These masks grow with each new event.
        # `_waiting_timers` has a mask for each time, with the timers that may have to wait for other parties.
        self._waiting_timers = [0]
        self._view_masks = [
            (_PARTY_MASK << (node * _PARTY_BITS)) | (_TIME_MASK << self._time_shift) for node in range(n)
        ]
        self._inbox_masks = [0] * n  # for each party, the events that happen at it
        self._required_mask = 0  # the events that involve no traitor

        # These are caches. The lists have one dict for each party, whose keys are its views.
        self._keep_masks: dict[int, int] = {}  # see `_get_keep_mask`
        self._tables: list[dict[int, _Table]] = [{} for _ in range(n)]
        self._first_event_changes: list[dict[int, list[_Change]]] = [{} for _ in range(n)]
        self._crash_changes: list[dict[int, list[_Change]]] = [{} for _ in range(n)]

        self.initial = 0
        self.early: tuple[int, ...] = ()
        for node, machine in enumerate(self.machines):
            machine_state, effects = machine.start()
            if prompt and not effects:
                number = self._number_own_state(node, _OwnState(machine_state, started=True))
                self.initial |= number << (node * _PARTY_BITS)
                self.early += (node,)
            else:
                self.initial |= self._assign_bit(_Pending(node, START, what=None, due=0.0, copy=0))

    # States -----------------------------------------------------------------------------------------

    def own(self, state: int, node: int) -> _OwnState:
        """Return a party's own state."""
        return self._own_states[node][(state >> (node * _PARTY_BITS)) & _PARTY_MASK]

    def decisions(self, state: int) -> tuple[tuple[Value, ...], ...]:
        """Return the decisions of each party."""
        return tuple([self.own(state, node).decisions for node in range(self.n)])

    def crashed(self, state: int) -> tuple[int, ...]:
        """Return the crashed parties."""
        return tuple(node for node in range(self.n) if (state >> (self._crash_shift + node)) & 1)

    def required(self, state: int) -> int:
        """Return the bits of the pending events that must happen eventually: those between honest parties."""
        required = state & self._required_mask
        if self.tidy:  # the state has no events of parties that have crashed or stopped
            return required
        return required & self._get_keep_mask(state & self._gone_mask)

    # Events -----------------------------------------------------------------------------------------

    def successors(self, state: int) -> tuple[list[int], list[int]]:
        """Return the possible next states: those without a new decision, and those with one."""
        ordinary: list[int] = []
        deciding: list[int] = []
        if self.lockstep:
            self._append_successors(state, self._list_lockstep_changes(state), ordinary, deciding)
            return ordinary, deciding

        # This loop runs for every state, so it has the steps of `_apply_change` inline.
        view_masks, tables = self._view_masks, self._tables
        for node in range(self.n):
            view = state & view_masks[node]
            table = tables[node].get(view)
            if table is None:
                table = self._tabulate_view(node, view)
            ordinary_changes, deciding_changes = table
            for flipped, sent in ordinary_changes:
                after = state ^ flipped
                ordinary.append(self._add_events(after, sent) if after & sent else after | sent)
            for flipped, sent in deciding_changes:
                after = state ^ flipped
                deciding.append(self._add_events(after, sent) if after & sent else after | sent)

        gone_bits = state & self._gone_mask
        if gone_bits and self.tidy:
            keep_mask = self._get_keep_mask(gone_bits)
            ordinary = [after & keep_mask for after in ordinary]
            deciding = [after & keep_mask for after in deciding]

        # The tables lack the timers that may have to wait for other parties, and the crashes.
        time_number = (state >> self._time_shift) & _TIME_MASK
        if state & self._waiting_timers[time_number]:
            timer_changes = self._list_timer_changes(state, self._handle_event)
            self._append_successors(state, timer_changes, ordinary, deciding)
        if self.crashes and (state & self._crash_mask).bit_count() < self.crashes:
            self._append_successors(state, self._list_crash_changes(state), ordinary, deciding)
        return ordinary, deciding

    def _append_successors(
        self, state: int, changes: list[_Change], ordinary: list[int], deciding: list[int]
    ) -> None:
        """Append the state after each change to `deciding` if a party decides, and otherwise to `ordinary`."""
        for change in changes:
            successors = deciding if change.decides else ordinary
            successors.append(self._apply_change(state, change))

    def moves(self, state: int) -> Iterator[Move]:
        """Return the possible next events with all details."""
        if self.lockstep:
            yield from (self._build_move(state, change) for change in self._list_lockstep_changes(state))
            return
        for node in range(self.n):
            for change in self._list_changes(node, state & self._view_masks[node], self._handle_event):
                yield self._build_move(state, change)
        for change in self._list_timer_changes(state, self._handle_event):
            yield self._build_move(state, change)
        if (state & self._crash_mask).bit_count() < self.crashes:
            for change in self._list_crash_changes(state):
                yield self._build_move(state, change)

    def _build_move(self, state: int, change: _Change) -> Move:
        choice = None
        event_bit = 0
        if change.slot is not None:
            event_bit = 1 << (self._event_shift + change.slot)
            event = self._pending[change.slot]
            time = self._read_time(state)
            if event.sender == TIMER:
                time = max(time, event.due)
            choice = Choice(event.node, event.sender, event.what, time)

        # At most one party crashes in a change, and the position of its bit is its node.
        crash_bits = (change.flipped & self._crash_mask) >> self._crash_shift
        crashed = crash_bits.bit_length() - 1 if crash_bits else None
        return Move(choice, change.coins, crashed, self._apply_change(state, change), event_bit)

    def _apply_change(self, state: int, change: _Change) -> int:
        """Return the state after a change."""
        after = state ^ change.flipped
        if after & change.sent:  # one of the new events is already pending, and needs a copy
            after = self._add_events(after, change.sent)
        else:
            after |= change.sent
        gone_bits = after & self._gone_mask
        if gone_bits and self.tidy:
            after &= self._get_keep_mask(gone_bits)
        return after

    def _tabulate_view(self, node: int, view: int) -> _Table:
        """Compute the table for a view of a party, and store it in the cache."""
        changes = self._list_changes(node, view, self._handle_event)
        ordinary = dict.fromkeys((change.flipped, change.sent) for change in changes if not change.decides)
        deciding = dict.fromkeys((change.flipped, change.sent) for change in changes if change.decides)
        table = tuple(ordinary), tuple(deciding)
        self._tables[node][view] = table
        return table

    def _list_changes(self, node: int, view: int, handle: _Handler) -> list[_Change]:
        """Return the changes of all events that can be next for a party, except timers that must wait for others."""
        own = self.own(view, node)
        now = self._read_time(view)
        changes: list[_Change] = []
        if own.gone:
            return changes
        for slot in self._list_slots(view):
            event = self._pending[slot]
            # A party must start before all its other events, and it starts only once.
            is_start = event.sender == START
            if is_start == own.started:
                continue
            if event.sender == TIMER and self._may_wait(event, now):
                continue
            # Of several copies of an event, only the last one can be next.
            next_copy_slot = self._slot_of_event.get(event._replace(copy=event.copy + 1))
            has_later_copy = next_copy_slot is not None and (view >> (self._event_shift + next_copy_slot)) & 1
            if not has_later_copy:
                changes += handle(node, view, slot, now)
        return changes

    def _handle_event(self, node: int, view: int, slot: int, now: float) -> list[_Change]:
        """Return the possible changes of an event: one for each way in which the party's coins can fall."""
        own = self.own(view, node)
        event_bit = 1 << (self._event_shift + slot)
        changes = []
        for reaction in self._list_reactions(own, slot):
            decisions = own.decisions + _list_decisions(reaction.effects)
            stops = self.machines[node].is_stopped(reaction.state)
            after = _OwnState(reaction.state, decisions, started=True, gone=stops)
            change = self._encode_change(
                node, own, after, event_bit, reaction.effects, now, slot, reaction.coins
            )
            if stops:
                # A tidy state also loses the other pending events of this party, and gets no new ones for it.
                inbox = self._inbox_masks[node] if self.tidy else 0
                stop_bit = 1 << (self._stop_shift + node)
                dropped_events = view & inbox & ~event_bit
                change = change._replace(
                    flipped=change.flipped ^ stop_bit ^ dropped_events, sent=change.sent & ~inbox
                )
            changes.append(change)
        return changes

    def _encode_change(
        self,
        node: int,
        before: _OwnState,
        after: _OwnState,
        other_bits: int,
        effects: Sequence[Effect],
        now: float,
        slot: int | None,
        coins: tuple[Coin, ...] = (),
    ) -> _Change:
        """Return the change in which a party's own state goes from `before` to `after`, and it causes `effects`.

        `effects` are what its machine does, such as sending a message. `other_bits` are the bits that change besides
        the party's own state: that of the handled event, that of a crash, or both.
        """
        sent = 0
        due = round(now + self.bound, DIGITS)
        for effect in effects:
            if isinstance(effect, Send):
                for recipient in effect.to:
                    message = _Pending(recipient, node, effect.message, due, copy=0)
                    sent = self._add_events(sent, self._assign_bit(message))
            elif isinstance(effect, Timer):
                expiry = round(now + effect.after, DIGITS)
                timer = _Pending(node, TIMER, effect.name, expiry, copy=0)
                sent = self._add_events(sent, self._assign_bit(timer))

        # An exclusive or with these bits turns the old number of the party's own state into the new one.
        number_bits = self._number_own_state(node, before) ^ self._number_own_state(node, after)
        own_bits = number_bits << (node * _PARTY_BITS)
        decides = after.decisions != before.decisions
        return _Change(own_bits ^ other_bits, sent, decides, slot, coins)

    # Timers and crashes -----------------------------------------------------------------------------

    def _may_wait(self, timer: _Pending, now: float) -> bool:
        """Return whether a timer may have to wait for events of other parties."""
        return self.bound < inf or timer.due > now

    def _list_timer_changes(self, state: int, handle: _Handler) -> list[_Change]:
        """Return the changes of all timers that had to wait for other events, and can expire next."""
        time_before = self._read_time(state)
        pending = [(slot, self._pending[slot]) for slot in self._list_slots(state)]
        timers = [(slot, event) for slot, event in pending if event.sender == TIMER]
        first_honest_timer = min(
            (timer.due for _, timer in timers if timer.node not in self.traitors), default=inf
        )
        first_message_deadline = inf
        if self.bound < inf:
            # With a bound for delays, every timer may wait, so the mask of any time has all timers.
            all_timers = self._waiting_timers[0]
            messages = self.required(state) & ~all_timers
            first_message_deadline = min(
                (self._pending[slot].due for slot in self._list_slots(messages)), default=inf
            )

        changes: list[_Change] = []
        for slot, timer in timers:
            own = self.own(state, timer.node)
            must_wait = timer.due > first_honest_timer or timer.due >= first_message_deadline
            if own.gone or must_wait or not self._may_wait(timer, time_before):
                continue
            now = max(time_before, timer.due)
            time_bits = (self._number_time(time_before) ^ self._number_time(now)) << self._time_shift
            view = state & self._view_masks[timer.node]
            changes += [
                change._replace(flipped=change.flipped ^ time_bits)
                for change in handle(timer.node, view, slot, now)
            ]
        return changes

    def _list_crash_changes(self, state: int) -> list[_Change]:
        """Return the changes of all possible crashes: instead of an event, or while a party sends messages."""
        crashes: list[_Change] = []
        for node in range(self.n):
            view = state & self._view_masks[node]
            changes = self._crash_changes[node].get(view)
            if changes is None:
                changes = []
                own = self.own(view, node)
                if not own.gone and node not in self.traitors:
                    changes = [
                        self._encode_crash(node, view),
                        *self._list_changes(node, view, self._interrupt_event),
                    ]
                self._crash_changes[node][view] = changes
            crashes += changes
        time_number = (state >> self._time_shift) & _TIME_MASK
        if state & self._waiting_timers[time_number]:
            crashes += self._list_timer_changes(state, self._interrupt_event)
        return crashes

    def _list_lockstep_changes(self, state: int) -> list[_Change]:
        """Return the changes of the first pending event, of its loss, and of crashes instead of it or during it."""
        handled = self._list_first_event_changes(state) or self._list_timer_changes(state, self._handle_event)
        if not handled:
            return []

        # Only the first event is explored, even if several timers can expire.
        slot = handled[0].slot
        assert slot is not None
        handled = [change for change in handled if change.slot == slot]
        event = self._pending[slot]

        if event.sender >= 0:  # a message, which can be lost only if a traitor sends or receives it
            loss = _Change(flipped=1 << (self._event_shift + slot), sent=0, decides=False, slot=None)
            return [*handled, loss] if {event.sender, event.node} & self.traitors else handled
        if event.node in self.traitors or (state & self._crash_mask).bit_count() >= self.crashes:
            return handled

        view = state & self._view_masks[event.node]
        if event.sender == START:
            interruptions = self._interrupt_event(event.node, view, slot, self._read_time(state))
        else:
            timer_changes = self._list_timer_changes(state, self._interrupt_event)
            interruptions = [change for change in timer_changes if change.slot == slot]
        return [*handled, self._encode_crash(event.node, view), *interruptions]

    def _list_first_event_changes(self, state: int) -> list[_Change]:
        """Return the changes of the first possible event of the first party that has one; empty if no party has one."""
        for node in range(self.n):
            view = state & self._view_masks[node]
            cache = self._first_event_changes[node]
            if view not in cache:
                changes = self._list_changes(node, view, self._handle_event)
                cache[view] = [change for change in changes if change.slot == changes[0].slot]
            if first_changes := cache[view]:
                return first_changes
        return []

    def _encode_crash(self, node: int, view: int) -> _Change:
        """Return the change in which a party crashes between two events."""
        own = self.own(view, node)
        crash_bit = 1 << (self._crash_shift + node)
        return self._encode_change(
            node, own, self._mark_gone(own), crash_bit, effects=(), now=self._read_time(view), slot=None
        )

    def _interrupt_event(self, node: int, view: int, slot: int, now: float) -> list[_Change]:
        """Return the possible changes of an event if the party crashes while it sends messages."""
        if node in self.traitors:
            return []

        own = self.own(view, node)
        crash_and_event_bits = (1 << (self._crash_shift + node)) | (1 << (self._event_shift + slot))
        distinct: dict[tuple[int, int], _Change] = {}
        for reaction in self._list_reactions(own, slot):
            for index, effect in enumerate(reaction.effects):
                if not isinstance(effect, Send):
                    continue
                earlier_effects = reaction.effects[:index]
                after = self._mark_gone(
                    _OwnState(reaction.state, own.decisions + _list_decisions(earlier_effects), started=True)
                )
                # The interrupted broadcast reaches any proper subset of its recipients.
                for size in range(len(effect.to)):
                    for recipients in combinations(effect.to, size):
                        completed = (*earlier_effects, Send(recipients, effect.message))
                        crash = self._encode_change(
                            node, own, after, crash_and_event_bits, completed, now, slot, reaction.coins
                        )
                        distinct.setdefault((crash.flipped, crash.sent), crash)
        return list(distinct.values())

    def _list_reactions(self, own: _OwnState, slot: int) -> Iterator[Reaction]:
        event = self._pending[slot]
        return reactions(self.machines[event.node], own.state, event.sender, event.what, prompt=self.prompt)

    def _mark_gone(self, own: _OwnState) -> _OwnState:
        return (
            _OwnState(None, own.decisions, started=True, gone=True) if self.tidy else own._replace(gone=True)
        )

    def _get_keep_mask(self, gone_bits: int) -> int:
        """Return a mask that removes the pending events of parties that have crashed or stopped.

        `gone_bits` are the bits of a state that `_gone_mask` selects.
        """
        if gone_bits not in self._keep_masks:
            # The lowest n bits of `gone_nodes` say for each party whether it has crashed or stopped.
            gone_nodes = (gone_bits >> self._crash_shift) | (gone_bits >> self._stop_shift)
            removed = sum(self._inbox_masks[node] for node in range(self.n) if (gone_nodes >> node) & 1)
            # The mask is cut to the bits in use, because Python is slower with a negative number like `~removed`.
            bits_in_use = (1 << (self._event_shift + len(self._pending))) - 1
            self._keep_masks[gone_bits] = bits_in_use & ~removed
        return self._keep_masks[gone_bits]

    # Numbers ----------------------------------------------------------------------------------------

    def _list_slots(self, state: int) -> Iterator[int]:
        """Yield the slots of the pending events."""
        event_bits = state >> self._event_shift
        while event_bits:
            lowest_bit = event_bits & -event_bits
            yield lowest_bit.bit_length() - 1
            event_bits ^= lowest_bit

    def _number_own_state(self, node: int, own: _OwnState) -> int:
        """Return the number of a party's own state. A new state gets the next number."""
        own_states = self._own_states[node]
        number = self._own_numbers[node].setdefault(own, len(own_states))
        if number == len(own_states):  # the state is new
            if number > _PARTY_MASK:
                raise InputError(
                    f"party {node} has more than {_PARTY_MASK:,} own states", "explore a smaller system"
                )
            own_states.append(own)
        return number

    def _read_time(self, state: int) -> float:
        return self._times[(state >> self._time_shift) & _TIME_MASK]

    def _number_time(self, now: float) -> int:
        """Return the number of a time. A new time gets the next number."""
        if now not in self._times:
            if len(self._times) > _TIME_MASK:
                raise InputError(
                    f"timers expire at more than {_TIME_MASK:,} times", "explore a smaller system"
                )
            self._times.append(now)
            waiting_timers = 0
            for slot, event in enumerate(self._pending):
                if event.sender == TIMER and self._may_wait(event, now):
                    waiting_timers |= 1 << (self._event_shift + slot)
            self._waiting_timers.append(waiting_timers)
        return self._times.index(now)

    def _assign_bit(self, event: _Pending) -> int:
        """Return the bit of a pending event. A new event gets the next slot, and is added to the masks."""
        slot = self._slot_of_event.setdefault(event, len(self._pending))
        bit = 1 << (self._event_shift + slot)
        if slot == len(self._pending):  # the event is new
            self._pending.append(event)
            self._inbox_masks[event.node] |= bit
            self._view_masks[event.node] |= bit
            self._keep_masks.clear()
            if event.sender == TIMER:
                self._waiting_timers = [
                    timers | bit if self._may_wait(event, now) else timers
                    for now, timers in zip(self._times, self._waiting_timers, strict=True)
                ]
            if event.node not in self.traitors and event.sender not in self.traitors:
                self._required_mask |= bit
        return bit

    def _add_events(self, state: int, sent: int) -> int:
        """Add pending events. If an event is already pending, add a copy."""
        for slot in self._list_slots(sent):
            event = self._pending[slot]
            bit = self._assign_bit(event)
            while state & bit:
                event = event._replace(copy=event.copy + 1)
                bit = self._assign_bit(event)
            state |= bit
        return state


def _list_decisions(effects: Sequence[Effect]) -> tuple[Value, ...]:
    return tuple(effect.value for effect in effects if isinstance(effect, Decide))
