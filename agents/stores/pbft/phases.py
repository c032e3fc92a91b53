"""The normal case of PBFT: servers agree on the order of batches of commands, and execute them.

The three phases are pre-prepare, prepare and commit (Castro and Liskov, OSDI 1999, section 4.2). `Replica` handles
checkpoints, missed messages and view changes.
"""

from abc import abstractmethod
from collections.abc import Iterable
from dataclasses import dataclass

from ...messages.keys import Signature

# the effect `Commit` needs another name, because this module also has a message `Commit`
from ...messages.machine import Commit as Enter
from ...messages.machine import Effect, Machine, Message, Seat, Send, Step, is_count
from ..client import Reply, Request, drop_executed
from ..command import Command
from .certificates import Batch, Checkpoint, Commit, Notary, Prepare, Prepared, PrePrepare, digest
from .slots import Slot, State, voted

__all__ = ["Phases"]


@dataclass(frozen=True)
class Phases(Machine):
    """The part of a server's machine that handles the normal case.

    The protocol `PBFT` describes the parameters; `interval` is its `checkpoint`.
    """

    seat: Seat
    servers: int
    patience: int
    pipeline: int
    interval: int
    notary: Notary

    @abstractmethod
    def heard(self, state: State, sender: int, message: Message) -> Step:
        """Return state and effects after a message, which may have been stored because it arrived too early."""

    def _handle_request(self, state: State, sender: int, request: Request) -> Step:
        """Answer a request that was already executed, or record a new request.

        The primary proposes the new request. Other servers forward it to the primary.
        """
        command = request.command
        if not isinstance(command, Command) or not is_count(command.client, command.number):
            return state, ()

        client, session_of = command.client, state.store.session
        session = session_of(command)
        number, result = state.store.answered(session)
        if number >= command.number:
            again = number == command.number and sender == client
            return state, (Send((client,), Reply(number, result)),) if again else ()

        if any(
            session_of(waiting.command) == session and waiting.command.number >= command.number
            for waiting in state.awaited
        ):
            return state, ()
        if not self.notary.is_request(request):
            return state, ()

        others = [waiting for waiting in state.awaited if session_of(waiting.command) != session]
        state = state._replace(awaited=(*others, request))
        if state.view % self.servers == self.seat.node:
            return self._propose_batches(state, [])
        return state, (Send((state.view % self.servers,), request),) if sender == client else ()

    def _propose_batches(self, state: State, effects: list[Effect]) -> Step:
        """Propose batches of waiting requests, if this server is the primary."""
        me, notary = self.seat.node, self.notary
        while state.active and state.view % self.servers == me:
            number = max(state.assigned, state.executed) + 1
            if number > min(state.executed + self.pipeline, state.stable.number + notary.window):
                break

            busy = {
                command
                for slot in state.slots[state.executed - state.stable.number :]
                if slot.proposal is not None and slot.view == state.view
                for command in slot.proposal.batch
            }
            chosen = [request for request in state.awaited if request.command not in busy][: notary.batch]
            if not chosen:
                break

            batch = tuple([request.command for request in chosen])
            name = digest(batch)
            signature = notary.sign("prepare", state.view, number, name)
            vouched = tuple([request.signature for request in chosen])
            proposal = PrePrepare(state.view, number, batch, signature, vouched)  # type: ignore[arg-type]
            effects.append(Send(self.seat.other_servers, proposal))
            state, more = self._accept_batch(state._replace(assigned=number), proposal, name)
            effects += more
        return state, effects

    def _handle_pre_prepare(self, state: State, sender: int, proposal: PrePrepare) -> Step:
        """Accept the primary's first batch for a sequence number, even if another server forwards the proposal."""
        view, number = proposal.view, proposal.number
        if not state.is_open(view, number, self.notary.window):
            return state, ()

        slot = state.slot(number)
        if slot.view == view or not self.notary.is_proposal(proposal):
            return state, ()
        if view > state.view or not state.active:
            return state.with_early(number, slot, sender, proposal), ()
        return self._accept_batch(state, proposal, digest(proposal.batch))

    def _accept_batch(self, state: State, proposal: PrePrepare, name: bytes) -> Step:
        """Accept a batch, and count the messages about it that arrived earlier."""
        me, primary = self.seat.node, state.view % self.servers
        number, signature = proposal.number, proposal.signature
        slot = state.slot(number)

        # the primary's proposal counts as its prepare message
        prepares = 1 << primary
        signatures: tuple[Signature, ...] = (signature,)
        effects: list[Effect] = []
        if me != primary:
            mine = self.notary.sign("prepare", state.view, number, name)
            prepares |= 1 << me
            signatures = (signature, mine)
            effects.append(Send(self.seat.other_servers, Prepare(state.view, number, name, mine)))

        early = slot.early
        slot = Slot(state.view, proposal, name, prepares, signatures, 0, slot.proof)
        state, more = self._commit_if_prepared(state, number, slot)
        effects += more
        for sender, message in early:
            state, more = self.heard(state, sender, message)
            effects += more
        return state, effects

    def _handle_prepare(self, state: State, sender: int, message: Prepare) -> Step:
        view, number, name, signature = message.view, message.number, message.digest, message.signature
        if not state.is_open(view, number, self.notary.window):
            return state, ()

        slot = state.slot(number)
        early = slot.view != view or view != state.view
        if not early and (slot.digest != name or slot.prepares >> sender & 1 or self._is_prepared(slot)):
            return state, ()
        if type(name) is not bytes:
            return state, ()
        if not self.notary.is_signed(signature, sender, "prepare", view, number, name):
            return state, ()

        if early:
            return state.with_early(number, slot, sender, message), ()
        prepares = slot.prepares | 1 << sender
        signatures = (*slot.signatures, signature)
        slot = Slot(view, slot.proposal, name, prepares, signatures, slot.commits, slot.proof)
        return self._commit_if_prepared(state, number, slot)

    def _commit_if_prepared(self, state: State, number: int, slot: Slot) -> Step:
        """Send a commit message if a quorum has accepted the batch."""
        if slot.prepares.bit_count() < self.notary.prepare:
            return state.with_slot(number, slot), ()

        batch = slot.proposal.batch  # type: ignore[union-attr]
        proof = Prepared(slot.view, number, batch, slot.signatures)
        slot = slot._replace(commits=slot.commits | 1 << self.seat.node, proof=proof)
        vote = Send(self.seat.other_servers, Commit(slot.view, number, slot.digest))
        state, effects = self._execute_if_committed(state, number, slot)
        return state, (vote, *effects)

    def _handle_commit(self, state: State, sender: int, message: Commit) -> Step:
        view, number, name = message.view, message.number, message.digest
        if not state.is_open(view, number, self.notary.window):
            return state, ()
        slot = state.slot(number)
        if slot.view != view or view != state.view:
            return (state.with_early(number, slot, sender, message) if type(name) is bytes else state), ()
        if slot.digest != name or slot.commits.bit_count() >= self.notary.commit:
            return state, ()

        view, proposal, name, prepares, signatures, commits, proof, early = slot
        slot = Slot(view, proposal, name, prepares, signatures, commits | 1 << sender, proof, early)
        return self._execute_if_committed(state, number, slot)

    def _execute_if_committed(self, state: State, number: int, slot: Slot) -> Step:
        """Execute the committed batches, in the order of their sequence numbers.

        A committed batch waits until all earlier batches are executed.
        """
        state = state.with_slot(number, slot)
        if number != state.executed + 1 or not self._is_committed(state, slot):
            return state, ()

        batches, stable = [], state.stable.number
        for slot in state.slots[number - stable - 1 :]:
            if not self._is_committed(state, slot):
                break
            batches.append(slot.proposal.batch)  # type: ignore[union-attr]

        state, effects = self._execute_batches(state, batches, answer=True)
        state = state.settled(self.notary.commit)
        return self._propose_batches(state, effects)

    def _is_prepared(self, slot: Slot) -> bool:
        return slot.proof is not None and slot.proof.view == slot.view

    def _is_committed(self, state: State, slot: Slot) -> bool:
        enough = slot.commits.bit_count() >= self.notary.commit
        return enough and slot.view == state.view and self._is_prepared(slot)

    def _execute_batches(
        self, state: State, batches: Iterable[Batch], *, answer: bool
    ) -> tuple[State, list[Effect]]:
        """Enter the next batches in the ledger. With `answer`, also answer the clients and send checkpoints."""
        effects: list[Effect] = []
        store, entries, executed, name = state.store, state.entries, state.executed, state.digest
        checkpoints, done = state.checkpoints, state.batches

        for batch in batches:
            for command in batch:
                effects.append(Enter(entries, command))
                entries += 1
                before = store
                store, result = store.after(command)
                if answer and store is not before:
                    effects.append(Send((command.client,), Reply(command.number, result)))
            if not batch:
                effects.append(Enter(entries, None))
                entries += 1

            executed += 1
            name = digest((name, batch))
            done = done.and_then(batch)
            if answer and executed % self.interval == 0:
                mine = Checkpoint(executed, name, self.notary.sign("checkpoint", executed, name))
                checkpoints = voted(checkpoints, mine)
                effects.append(Send(self.seat.other_servers, mine))

        return state._replace(
            executed=executed,
            digest=name,
            batches=done,
            entries=entries,
            store=store,
            checkpoints=checkpoints,
            awaited=drop_executed(state.awaited, store),
            doubled=0,
        ), effects
