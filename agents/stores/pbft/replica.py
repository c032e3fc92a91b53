"""The machine of a PBFT server; `accord.agents.stores.protocols.pbft` describes the protocol.

`Phases` handles the normal case. This module adds checkpoints, the recovery of missed messages, and view changes
(Castro and Liskov, OSDI 1999, sections 4.3 and 4.4).
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...messages.machine import Effect, Lead, Message, Send, Step, Timer, is_count
from ..client import Request
from ..command import Command, empty_store
from .certificates import (
    Checkpoint,
    Commit,
    Fetch,
    NewView,
    Prepare,
    PrePrepare,
    Stable,
    Transfer,
    ViewChange,
    digest,
)
from .phases import Phases
from .slots import State, latest, voted

__all__ = ["Replica"]

_TRIES = 8  # greatest number of successive requests for missed messages
_DOUBLINGS = 32  # greatest number of times that the timeout is doubled; it is then longer than any run


@dataclass(frozen=True)
class Replica(Phases):
    """The machine of an honest server."""

    def start(self) -> Step:
        """Wait for requests."""
        return self._empty, self._announce_leader(0)

    def recover(self, kept: Any) -> Step:
        """Start with an empty state, and ask the other servers for the missed messages."""
        return self._empty, (*self._announce_leader(0), Send(self.seat.other_servers, Fetch(0, True, 0)))

    @property
    def _empty(self) -> State:
        return State(store=empty_store(self.seat))

    def _announce_leader(self, view: int) -> tuple[Lead, ...]:
        """Return the announcement that this server leads a view, if it is the view's primary."""
        return (Lead(view + 1),) if view % self.servers == self.seat.node else ()

    def receive(self, state: State, sender: int, message: Message) -> Step:
        """Handle a message, and start a timer if the server now waits for the execution of a request or a batch."""
        state, effects = self.heard(state, sender, message)
        if state.watched or not state.active:
            return state, effects
        if not (
            state.awaited or state.checkpoints or len(state.slots) > state.executed - state.stable.number
        ):
            return state, effects

        cause = self._find_cause_of_wait(state)
        return (state, effects) if cause is None else self._watch_progress(state, cause, 0, effects)

    def heard(self, state: State, sender: int, message: Message) -> Step:
        """Handle a message, but do not start the timer for missing progress."""
        handle = self._handlers.get(type(message))
        if handle is None or (sender >= self.servers and type(message) is not Request):
            return state, ()
        return handle(state, sender, message)

    @cached_property
    def _handlers(self) -> dict[type[Message], Callable[[State, int, Any], Step]]:
        return {
            Request: self._handle_request,
            PrePrepare: self._handle_pre_prepare,
            Prepare: self._handle_prepare,
            Commit: self._handle_commit,
            Checkpoint: self._handle_checkpoint,
            ViewChange: self._handle_view_change,
            NewView: self._handle_new_view,
            Fetch: self._handle_fetch,
            Transfer: self._handle_transfer,
        }

    # Checkpoints ------------------------------------------------------------------------------------------

    def _handle_checkpoint(self, state: State, sender: int, message: Checkpoint) -> Step:
        number, name = message.number, message.digest
        if not is_count(number) or number <= state.stable.number or number % self.interval:
            return state, ()
        if type(name) is not bytes:
            return state, ()
        if not self.notary.is_signed(message.signature, sender, "checkpoint", number, name):
            return state, ()

        state = state._replace(checkpoints=voted(state.checkpoints, message))
        state = state.settled(self.notary.commit)
        return self._propose_batches(state, []) if state.stable.number == number else (state, ())

    # Catching up ------------------------------------------------------------------------------------------

    def _find_cause_of_wait(self, state: State) -> Command | int | None:
        """Return the command for which the server waits, or None if it waits for nothing.

        This is the first pending command. If no command is pending but batches are in progress, here or at other
        servers, return the number of executed batches, which increases when the server makes progress.
        """
        if state.awaited:
            return state.awaited[0].command

        f, executed = self.seat.f, state.executed
        if len([checkpoint for checkpoint in state.checkpoints if checkpoint.number > executed]) > f:
            return executed
        for slot in state.slots[executed - state.stable.number :]:
            if slot.view == state.view or len({sender for sender, _ in slot.early}) > f:
                return executed
        return None

    def _watch_progress(self, state: State, cause: Any, tries: int, effects: Iterable[Effect] = ()) -> Step:
        timer = Timer(("watch", state.view, cause, tries), self._compute_timeout(state) / 2)
        return (state if state.watched else state._replace(watched=True)), (*effects, timer)

    def _compute_timeout(self, state: State) -> float:
        return float(self.patience * 2 ** max(0, state.doubled - 1))

    def timeout(self, state: State, name: Any) -> Step:
        """Ask for missed messages, or leave the view. Timers of other views are ignored."""
        kind, view, *rest = name
        if view != state.view or state.active is not (kind == "watch"):
            return state, ()
        if kind == "new-view":
            return self._leave_view(state, view + 1)

        fetch = Send(self.seat.other_servers, Fetch(view, state.active, state.executed))
        if kind == "change":  # the view has not started: send the view change again, because it may be lost
            (times,) = rest
            mine = tuple(change for change in state.changes if change.signature.signer == self.seat.node)
            again = Timer(
                ("change", view, min(times + 1, _DOUBLINGS)), self._compute_timeout(state) * 2**times
            )
            return state, (Send(self.seat.other_servers, mine[0]), fetch, again)

        before, tries = rest
        cause = self._find_cause_of_wait(state)
        if cause is None:
            return state._replace(watched=False), ()
        if cause != before:
            return self._watch_progress(state, cause, 0)
        if tries and isinstance(cause, Command):
            return self._leave_view(state, view + 1)
        if tries >= _TRIES:
            return state._replace(watched=False), ()
        return self._watch_progress(state, cause, tries + 1, (fetch,))

    def _handle_fetch(self, state: State, sender: int, asked: Fetch) -> Step:
        """Send a server the messages that it may have missed.

        These are the message that starts the view or asks for it, the batches up to the last stable checkpoint, the
        primary's proposals for later sequence numbers, and this server's messages about these proposals.
        """
        if not is_count(asked.view, asked.executed) or sender == self.seat.node:
            return state, ()

        messages: list[Message] = []
        if state.active and state.began and (asked.view < state.view or not asked.active):
            messages.append(state.began)
        if not state.active and asked.view <= state.view:
            messages += [change for change in state.changes if change.signature.signer == self.seat.node]

        stable = state.stable
        if asked.executed < stable.number:
            messages.append(Transfer(stable, asked.executed, state.batches[asked.executed : stable.number]))
        if state.active and asked.view <= state.view:
            for number in range(max(asked.executed, stable.number) + 1, stable.number + len(state.slots) + 1):
                messages += self._messages_about(state, number)
        return state, [Send((sender,), message) for message in messages]

    def _messages_about(self, state: State, number: int) -> Iterable[Message]:
        """Return the primary's proposal for a sequence number in this view, and this server's messages about it."""
        slot = state.slot(number)
        if slot.view != state.view or slot.proposal is None:
            return
        me = self.seat.node
        if slot.proposal.vouched:
            yield slot.proposal
        if me != state.view % self.servers:
            yield Prepare(slot.view, number, slot.digest, slot.signatures[1])
        if slot.commits >> me & 1:
            yield Commit(slot.view, number, slot.digest)

    def _handle_transfer(self, state: State, _: int, message: Transfer) -> Step:
        """Execute missed batches if a stable checkpoint proves that they are correct."""
        stable, after, batches = message.stable, message.after, message.batches
        if not isinstance(batches, tuple) or not is_count(after) or after > state.executed:
            return state, ()
        if not isinstance(stable, Stable) or not is_count(stable.number) or stable.number <= state.executed:
            return state, ()
        if len(batches) != stable.number - after:
            return state, ()

        batches, name = batches[state.executed - after :], state.digest
        if not self.notary.is_stable(stable) or not all(map(self.notary.is_batch, batches)):
            return state, ()
        for batch in batches:
            name = digest((name, batch))
        if name != stable.digest:
            return state, ()

        state, effects = self._execute_batches(state, batches, answer=False)
        state = state.let_go(stable)
        # later messages may be missing too
        effects.append(Send(self.seat.other_servers, Fetch(state.view, state.active, state.executed)))
        return self._propose_batches(state, effects)

    # Views ------------------------------------------------------------------------------------------------

    def _leave_view(self, state: State, view: int) -> Step:
        """Leave the current view, and ask for the given one."""
        prepared = tuple(slot.proof for slot in state.slots if slot.proof is not None)
        signature = self.notary.sign("view-change", view, state.stable, prepared)
        change = ViewChange(view, state.stable, prepared, signature)
        state = state._replace(
            view=view,
            active=False,
            changes=latest(state.changes, change),
            began=None,
            doubled=min(state.doubled + 1, _DOUBLINGS),
            watched=False,
        )

        effects = (
            Send(self.seat.other_servers, change),
            Timer(("change", view, 0), self._compute_timeout(state)),
        )
        state, more = self._count_view_changes(state)
        return state, (*effects, *more)

    def _handle_view_change(self, state: State, _: int, change: ViewChange) -> Step:
        if not is_count(change.view) or change.view < state.view + state.active:
            return state, ()
        signature = change.signature
        if any(known.signature == signature for known in state.changes) or not self.notary.is_change(change):
            return state, ()

        changes = latest(state.changes, change)
        if changes == state.changes:
            return state, ()
        return self._count_view_changes(state._replace(changes=changes))

    def _count_view_changes(self, state: State) -> Step:
        """Act on the view changes that have arrived.

        If more than f servers want later views, ask for the earliest of these views. If a quorum wants the current view
        or a later view, wait for the start of the current view. If this server is the primary of the current view, and
        a quorum wants exactly this view, start it.
        """
        later = sorted(change.view for change in state.changes if change.view > state.view)
        if len(later) > self.seat.f:
            return self._leave_view(state, later[0])

        # a server that wants a later view has left all earlier views, so it counts here too
        wanting = [change for change in state.changes if change.view >= state.view]
        if state.active or len(wanting) < self.notary.change:
            return state, ()

        here = tuple(change for change in state.changes if change.view == state.view)
        if state.view % self.servers != self.seat.node or len(here) < self.notary.change:
            return state, (Timer(("new-view", state.view), self._compute_timeout(state)),)

        new = self.notary.begins(state.view, here[: self.notary.change])
        state, effects = self._enter_view(state, new)
        return state, (Send(self.seat.other_servers, new), *effects)

    def _handle_new_view(self, state: State, _: int, new: NewView) -> Step:
        if not is_count(new.view) or new.view < state.view + state.active:
            return state, ()
        return self._enter_view(state, new) if self.notary.is_new_view(new, state.changes) else (state, ())

    def _enter_view(self, state: State, new: NewView) -> Step:
        """Start a view with the batches that were prepared in earlier views, and prepare them again."""
        view = new.view
        stable, batches = self.notary.beginning(new.changes)
        effects: list[Effect] = [*self._announce_leader(view)]
        state = state._replace(
            view=view,
            active=True,
            floor=stable.number,
            assigned=stable.number + len(batches),
            changes=tuple(change for change in state.changes if change.view > view),
            began=new,
            watched=False,
        )

        if state.stable.number < stable.number <= state.executed:
            state = state.let_go(stable)
        elif stable.number > state.executed:
            effects.append(Send(self.seat.other_servers, Fetch(view, True, state.executed)))

        for number, (batch, signature) in enumerate(
            zip(batches, new.prepares, strict=True), stable.number + 1
        ):
            if state.is_open(view, number, self.notary.window):
                proposal = PrePrepare(view, number, batch, signature)
                state, more = self._accept_batch(state, proposal, digest(batch))
                effects += more

        # handle the messages that arrived before this view began
        low = state.stable.number
        for number in range(low + 1, low + len(state.slots) + 1):
            slot = state.slot(number)
            if slot.early:
                state = state.with_slot(number, slot._replace(early=()))
                for sender, message in slot.early:
                    state, more = self.heard(state, sender, message)
                    effects += more
        return self._propose_batches(state, effects)
