"""The machine of a HotStuff server; `accord.agents.stores.protocols.hotstuff` describes the protocol.

The server votes for blocks, combines votes into certificates, and proposes a block when it is the leader. `State`
decides which votes are safe and which blocks are committed. The pacemaker decides when the server moves to another
leader (Yin et al., PODC 2019, algorithms 4 and 5).
"""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...messages.keys import Joint, Signature
from ...messages.machine import (
    Commit,
    Effect,
    Lead,
    Machine,
    Message,
    Persist,
    Seat,
    Send,
    Step,
    Timer,
    is_count,
)
from ..client import Reply, Request, drop_executed
from ..command import empty_store
from .blocks import (
    CERTAIN,
    Ask,
    Block,
    Blocks,
    Certificate,
    NewView,
    Proposal,
    Vote,
    is_certificate,
    is_request,
    voted,
)
from .tree import State

__all__ = ["Validator"]

_MAX_BLOCKS = 100  # greatest number of blocks in a message
_DOUBLINGS = 30  # greatest number of times that the timeout is doubled


@dataclass(frozen=True)
class Validator(Machine):
    """The machine of an honest server. The protocol `HotStuff` describes its parameters."""

    seat: Seat
    servers: int
    quorum: int
    chain: int
    locking: bool
    tenure: int
    batch: int
    patience: float

    def start(self) -> Step:
        """Wait for requests."""
        return State(store=empty_store(self.seat)), ()

    def recover(self, kept: State | None) -> Step:
        """Continue with the state that was persisted."""
        return self._start_timer((kept or self.start()[0])._replace(watching=False))

    @cached_property
    def _all(self) -> tuple[int, ...]:
        return tuple(range(self.servers))

    def _get_leader(self, view: int) -> int:
        return view // self.tenure % self.servers

    def receive(self, state: State, sender: int, message: Message) -> Step:
        if isinstance(message, Request):
            return self._handle_request(state, message)
        if sender >= self.servers:
            return state, ()
        if isinstance(message, Vote):
            return self._handle_vote(state, sender, message)
        if isinstance(message, Proposal):
            return self._handle_proposal(state, sender, message)
        if isinstance(message, NewView):
            return self._handle_new_view(state, sender, message)
        if isinstance(message, Ask):
            if not is_count(message.height) or not is_certificate(message.certificate):
                return state, ()
            return state, self._send_missing_blocks(state, sender, message.height, message.certificate)
        if isinstance(message, Blocks):
            return self._handle_blocks(state, sender, message)
        return state, ()

    # Requests -----------------------------------------------------------------------------------------------

    def _handle_request(self, state: State, request: Request) -> Step:
        if not is_request(request, self.servers, self.seat.n):
            return state, ()

        asker, number, *_ = request.command
        last, result = state.store.answered(state.store.session(request.command))
        if last >= number:
            return state, (Send((asker,), Reply(number, result)),) if last == number else ()

        after = self._add_requests(state, (request,))
        if after is None or after is state:
            return state, ()
        return self._propose_if_leader(*self._start_timer(after))

    def _add_requests(self, state: State, requests: Sequence[Request]) -> State | None:
        """Return the state after the arrival of requests; None if a request does not have its client's signature."""
        session_of = state.store.session
        pending = {session_of(request.command): request for request in state.pending}
        unknown = [request for request in requests if pending.get(session_of(request.command)) != request]
        if not unknown:
            return state

        for request in unknown:
            client, number, *_ = command = request.command
            signature = request.signature
            if signature.signer != client or not self.seat.keys.verify(signature, command):  # type: ignore[union-attr]
                return None

            session = session_of(command)
            if number > state.store.answered(session)[0] and (
                session not in pending or number > pending[session].command.number
            ):
                pending.pop(session, None)
                pending[session] = request

        moves = state.moves if state.pending else state.moves + 1
        return state._replace(pending=tuple(pending.values()), moves=moves)

    # The pacemaker ------------------------------------------------------------------------------------------

    def _start_timer(self, state: State, effects: Sequence[Effect] = ()) -> Step:
        """Start a timer if requests are pending and no timer runs."""
        if not state.pending or state.watching:
            return state, effects
        patience = self.patience * 2 ** min(state.failures, _DOUBLINGS)
        return state._replace(watching=True), (*effects, Timer(state.moves, patience))

    def timeout(self, state: State, name: Any) -> Step:
        """Move to the next leader if requests are pending and there was no progress."""
        state = state._replace(watching=False)
        if not state.pending or name != state.moves:
            return self._start_timer(state)

        tenure = self.tenure
        view = (state.view // tenure + 1) * tenure
        state = state._replace(view=view, failures=state.failures + 1, moves=state.moves + 1)

        signature = self.seat.keys.sign(self.seat.node, ("new-view", view))
        message = NewView(view, state.high, len(state.chain), state.pending[: self.batch], signature)
        return self._start_timer(state, (Send((self._get_leader(view),), message),))

    def _handle_new_view(self, state: State, sender: int, message: NewView) -> Step:
        view, high = message.view, message.high
        if not is_count(view) or not is_count(message.height) or not self._is_certified(state, high):
            return state, ()
        if self._get_leader(view) != self.seat.node or not self._are_requests(message.requests):
            return state, ()

        after = self._add_requests(state, message.requests)
        if after is None:
            return state, ()
        state = after
        if not state.pending and high.view < state.high.view:  # the sender's requests are already committed
            return state, self._send_missing_blocks(state, sender, message.height, state.high)

        effects: Sequence[Effect] = ()
        if state.found(high.block) is not None:
            state, effects = self._apply_certificate(state, high)
        elif high.view > state.high.view:
            effects = (Send((sender,), Ask(len(state.chain), high)),)

        others = [(node, new_view) for node, new_view in state.entries if node != sender]
        entries = (*others, (sender, message))
        state = state._replace(entries=entries)
        return self._propose_if_leader(*self._start_timer(state, effects))

    # Leading ------------------------------------------------------------------------------------------------

    def _propose_if_leader(self, state: State, effects: Sequence[Effect] = ()) -> Step:
        """Propose a block if this server leads a view and may propose in it.

        The server needs either a certificate from the previous view, or `NewView` messages from a quorum.
        """
        view = state.high.view + 1
        if view > state.proposed and state.pending and self._get_leader(view) == self.seat.node:
            return self._propose_block(state, effects, view, None)

        wanted = {new_view.view for _, new_view in state.entries if new_view.view > state.proposed}
        for view in sorted(wanted):
            # a message counts only if this server knows a certificate that is at least as late as the sender's
            content = ("new-view", view)
            signatures = [
                new_view.signature
                for _, new_view in state.entries
                if new_view.view == view and new_view.high.view <= state.high.view
            ]
            entry = self._join_signatures(signatures, content)
            if entry is not None:
                return self._propose_block(state, effects, view, entry)
        return state, effects

    def _propose_block(self, state: State, effects: Sequence[Effect], view: int, entry: Joint | None) -> Step:
        path = state.path(state.high.block) or ()
        under_way = {
            (request.command.client, request.command.number) for block in path for request in block.requests
        }
        fresh = [
            request
            for request in state.pending
            if (request.command.client, request.command.number) not in under_way
        ]
        block = Block(view, state.high, tuple(fresh[: self.batch]))
        entries = tuple((node, new_view) for node, new_view in state.entries if new_view.view > view)

        # announce this server as the leader when it makes the first proposal of its turn
        if not state.proposed or view // self.tenure > state.proposed // self.tenure:
            effects = (*effects, Lead(view // self.tenure + 1))
        state = state._replace(proposed=view, entries=entries)
        return state, (*effects, Persist(state), Send(self._all, Proposal(block, entry)))

    def _handle_vote(self, state: State, sender: int, message: Vote) -> Step:
        view, block = message.view, message.block
        if not is_count(view) or not isinstance(block, bytes):
            return state, ()
        if view <= state.high.view or self._get_leader(view + 1) != self.seat.node:
            return state, ()

        others = [(node, vote) for node, vote in state.votes if node != sender]
        votes = (*others, (sender, message))
        return self._count_votes(state._replace(votes=votes), view, block, sender)

    def _count_votes(self, state: State, view: int, block: bytes, voter: int) -> Step:
        """Combine the votes for a block into a certificate if there are enough.

        If the block itself is missing, ask a voter for it.
        """
        votes = [vote.signature for _, vote in state.votes if vote.view == view and vote.block == block]
        signature = self._join_signatures(votes, ("vote", view, block))
        if signature is None:
            return state, ()

        certificate = Certificate(view, block, signature)
        if state.found(block) is None:
            return state, (Send((voter,), Ask(len(state.chain), certificate)),)

        # Lock and commit only when the server receives its own next proposal. If it committed now, there might be no
        # request left to propose, and the other servers would not learn of the certificate.
        later = tuple((node, vote) for node, vote in state.votes if vote.view > view)
        return self._propose_if_leader(state._replace(high=certificate, votes=later))

    # Voting -------------------------------------------------------------------------------------------------

    def _handle_proposal(self, state: State, sender: int, message: Proposal) -> Step:
        block = message.block
        if not self._is_block(block) or sender != self._get_leader(block.view) or block.view <= state.voted:
            return state, ()

        view, justify = block.view, block.justify
        if justify.view < view - 1 and not self._is_joint(message.entry, ("new-view", view)):
            return state, ()
        if not state.chain[-1].view <= justify.view < view or not self._is_certified(state, justify):
            return state, ()
        if state.found(justify.block) is None:
            ask = Ask(len(state.chain), justify)
            return state._replace(late=(sender, message)), (Send((sender,), ask),)

        state, effects = self._apply_certificate(state, justify)
        if len(block.requests) > self.batch or (self.locking and not state.is_safe(block)):
            return state, effects
        after = self._add_requests(state, block.requests)
        if after is None:
            return state, effects

        state = after._replace(
            view=view + 1, voted=view, tree=(*state.tree, block), moves=after.moves + 1, late=None
        )
        to = self._get_leader(view + 1)
        vote = Vote(view, block.digest, voted(self.seat, self.seat.node, block))
        effects = (*effects, Persist(state), Send((to,), vote))
        if to == self.seat.node and state.votes:  # votes can arrive before the block
            state, more = self._count_votes(state, view, block.digest, sender)
            effects = (*effects, *more)
        return self._start_timer(state, effects)

    def _apply_certificate(self, state: State, certificate: Certificate) -> Step:
        """Apply a certificate: update the lock, and commit the block that the certificate confirms, if there is one."""
        state = state.certified(certificate)
        block = state.confirmed(certificate, self.chain)
        return (state, ()) if block is None else self._commit_block(state, block)

    def _commit_block(self, state: State, block: Block) -> Step:
        """Enter a block and its uncommitted ancestors in the ledger, and answer the clients."""
        path = state.path(block.digest)
        if not path:
            return state, ()

        state = state._replace(
            chain=state.chain.and_then(*path),
            tree=tuple([later for later in state.tree if later.view > block.view]),
            failures=0,
        )
        requests = [request for ancestor in path for request in ancestor.requests]
        if not requests:
            return state, ()

        store, length = state.store, state.length
        effects: list[Effect] = []
        for command in [request.command for request in requests]:
            client, number = command[:2]
            if number > store.answered(store.session(command))[0]:
                store, result = store.after(command)
                effects += (Commit(length, command), Send((client,), Reply(number, result)))
                length += 1

        pending = drop_executed(state.pending, store)
        return state._replace(length=length, store=store, pending=pending), effects

    # Blocks -------------------------------------------------------------------------------------------------

    def _send_missing_blocks(
        self, state: State, to: int, height: int, certificate: Certificate
    ) -> Sequence[Effect]:
        """Return a message with blocks for a server that has committed only `height` blocks.

        The message contains the next blocks up to the certified block, but at most `_MAX_BLOCKS`. If this server does
        not know the certified block, or has already committed a later one, the message ends with the latest block that
        has a certificate.
        """
        path = state.path(certificate.block)
        if path is None:
            certificate = state.high
            path = state.path(certificate.block) or ()

        blocks = (*state.chain[height : height + _MAX_BLOCKS + 1], *path)
        if len(blocks) > _MAX_BLOCKS:
            certificate = blocks[_MAX_BLOCKS].justify
            blocks = blocks[:_MAX_BLOCKS]
        return (Send((to,), Blocks(blocks, certificate)),) if blocks else ()

    def _handle_blocks(self, state: State, sender: int, message: Blocks) -> Step:
        blocks, certificate = message.blocks, message.certificate
        if not isinstance(blocks, tuple) or not 0 < len(blocks) <= _MAX_BLOCKS:
            return state, ()
        if not all(map(self._is_block, blocks)) or not self._is_certified(state, certificate):
            return state, ()

        # each block is proven by the certificate in the next block, and the last one by the message's certificate
        named = (*(child.justify.block for child in blocks[1:]), certificate.block)
        if any(block.digest != name for block, name in zip(blocks, named, strict=True)):
            return state, ()

        before = state
        effects: list[Effect] = []
        for block in blocks:
            if block.view <= state.chain[-1].view or state.found(block.justify.block) is None:
                continue
            state, more = self._apply_certificate(state, block.justify)
            effects += more
            if state.found(block.digest) is None:
                state = state._replace(tree=(*state.tree, block))
        state, more = self._apply_certificate(state, certificate)
        effects += more
        if (state.high, state.tree, len(state.chain)) == (before.high, before.tree, len(before.chain)):
            return state, ()

        if state.late is not None:
            leader, proposal = state.late
            state = state._replace(late=None)
            state, more = self._handle_proposal(state, leader, proposal)
            effects += more
        return self._propose_if_leader(*self._start_timer(state, tuple(effects)))

    # Signatures and the form of messages ----------------------------------------------------------------------

    def _join_signatures(self, signatures: Sequence[Signature], content: Any) -> Joint | None:
        if len(signatures) < self.quorum:
            return None
        return self.seat.keys.join(signatures, content, self.quorum, self.servers)

    def _is_joint(self, signature: Any, content: Any) -> bool:
        if not isinstance(signature, Joint):
            return False
        is_of_quorum = signature.least == self.quorum and signature.among == self.servers
        return is_of_quorum and self.seat.keys.verify(signature, content)

    def _is_certified(self, state: State, certificate: Any) -> bool:
        if certificate in (state.high, CERTAIN):
            return True
        return is_certificate(certificate) and self._is_joint(
            certificate.signature, ("vote", certificate.view, certificate.block)
        )

    def _is_block(self, block: Any) -> bool:
        return (
            isinstance(block, Block)
            and is_count(block.view)
            and is_certificate(block.justify)
            and self._are_requests(block.requests)
        )

    def _are_requests(self, requests: Any) -> bool:
        if not isinstance(requests, tuple):
            return False
        return all(is_request(request, self.servers, self.seat.n) for request in requests)
