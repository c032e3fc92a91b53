"""Raft: a ledger that is ordered by an elected leader.

**Rule.** Time is divided into terms, and each term has at most one leader. The other servers are followers. A follower
has a random election timeout, which is drawn again for each term. If it receives nothing from a leader during this
time, it becomes a candidate, and starts an election in a new term. In each term, a server votes for the first candidate
whose log is at least as up to date as its own. The log whose last entry has the later term is more up to date. If these
terms are equal, the longer log is more up to date. A candidate with a majority of votes becomes the leader. The leader
appends clients' commands to its log. It sends each follower the entries that the follower lacks, and the position and
term of the entry before them. If the follower does not have that entry, it refuses the new entries, and the leader
sends earlier entries too. If the two logs differ, the follower replaces its entries by the leader's, from the first
difference on. An entry from the leader's current term is committed when a majority of servers has it. All entries
before it are then committed too. Servers persist their term, vote and log before they send a message about them.

Server 0 leads the first term, as if all servers had already voted for it. With `initial_election`, the servers instead
start without a leader, as in the paper [1]_, and the first commands wait for at least `patience` rounds.

The leader ignores a refusal of entries that the follower has already confirmed, because such a message is old. A server
that has lost its disk therefore says so in its refusals, and the leader sends it the log again.

There are only `patience` different timeouts, so many servers of a large network are candidates at once. With a relay,
each of them wins the votes near it, and none gets a majority. If there are more than 3 `patience` servers, they
therefore draw from n different timeouts once term x `patience` x the length of the longest route reaches 1,000.

With `pre_vote`, a server first asks the others whether they would vote for it. They agree if its log is up to date, and
if they have not heard from a leader for `patience` rounds. Only with a majority does it begin a new term. A server that
was disconnected can therefore not depose the leader when it returns [2]_.
The ids determine which server a client asks first, so renumbering the servers can change the results.
**Guarantee.** The protocol needs n > 2f servers. Up to f of them may crash, and may recover with the data that they
persisted. Messages may be lost, late or duplicated. All servers then commit the same entries, and committed entries are
never lost. Once messages arrive within a bound well below `patience`, the servers elect a leader and answer the
clients.
**Cost.** Without failures, an entry is committed 2 message delays after the leader receives the command. The request
and the reply take 2 more delays. A command takes 2(n - 1) messages between servers, and 2 messages between the client
and the leader. A heartbeat takes 2(n - 1) messages.
**Names.** Leader-based log replication; related to multi-Paxos and viewstamped replication.

References
----------
.. [1] D. Ongaro, J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014, 305-319.
.. [2] D. Ongaro, "Consensus: bridging theory and practice", dissertation, Stanford University 2014, sections 6.3
       (repeated requests are executed once) and 9.6 (pre-vote).

Examples
--------
>>> from accord.agents.messages.machine import Seat
>>> machine = Raft().machine(Seat(node=1, n=3, f=1, servers=3))
>>> machine.start()[0].role
<_Role.FOLLOWER: 'follower'>
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any, ClassVar, NamedTuple

from pydantic import Field, model_validator

from ....core.errors import InputError
from ....core.fields import declare_optional_count
from ....core.named_tuples import new_tuple
from ...messages.base import Faults, Problem, Protocol, Timing, at_least
from ...messages.machine import (
    Commit,
    Effect,
    Elected,
    Flip,
    Lead,
    Machine,
    Message,
    Persist,
    Seat,
    Send,
    Step,
    Timer,
    Value,
)
from ..client import Client, Elsewhere, Reply, Request
from ..command import Command, Store, empty_store
from ..log import Log

__all__ = ["Raft"]

_MAX_ENTRIES = 1000  # greatest number of entries in a message
_TICK = Timer("tick", 1)
# mean number of servers with the same timeout up to which relayed elections soon succeed
_MAX_TIED_SERVERS = 3
_NARROW_ROUNDS = 1000  # of the network, for which even more servers try the usual timeouts


class _Entry(NamedTuple):
    term: int
    # None for a leader's first entry in its term; when this entry is committed, earlier entries are committed too
    command: Command | None


class _Call(Message):
    """A message between servers, with the sender's term."""

    __slots__ = ()
    term: int

    @property
    def is_sane(self) -> bool:
        """Whether the message has the form of an honest server's message. The base class checks only the term."""
        return _are_counts(self.term)


@dataclass(frozen=True, slots=True)
class _RequestVote(_Call):
    term: int
    length: int  # length of the candidate's log
    last: int  # term of the last entry in this log

    @property
    def is_sane(self) -> bool:
        return _are_counts(self.term, self.length, self.last)


@dataclass(frozen=True, slots=True)
class _Vote(_Call):
    term: int
    granted: bool


@dataclass(frozen=True, slots=True)
class _RequestPreVote(_Call):
    """A question whether the receiver would vote for the sender in the next term."""

    term: int  # the sender's current term
    length: int
    last: int

    @property
    def is_sane(self) -> bool:
        return _are_counts(self.term, self.length, self.last)


@dataclass(frozen=True, slots=True)
class _PreVote(_Call):
    term: int
    granted: bool


@dataclass(frozen=True, slots=True)
class _Append(_Call):
    term: int
    before: int  # number of entries in the leader's log before the sent ones
    last: int  # term of the entry just before the sent ones
    entries: tuple[_Entry, ...]
    committed: int  # number of entries that the leader has committed

    @property
    def is_sane(self) -> bool:
        if not _are_counts(self.term, self.before, self.last, self.committed):
            return False
        return isinstance(self.entries, tuple) and all(map(_is_entry, self.entries))


@dataclass(frozen=True, slots=True)
class _Appended(_Call):
    term: int
    done: bool  # whether the follower accepted the entries
    # number of entries that agree with the leader's log; after a refusal, an upper bound of this number, or 0 if the
    # leader's term is over
    upto: int

    @property
    def is_sane(self) -> bool:
        return _are_counts(self.term, self.upto)


@dataclass(frozen=True, slots=True)
class _Refill(_Appended):
    """The refusal of a follower that has lost its disk, and with it the entries that it confirmed before."""


class Raft(Protocol):
    """A replicated ledger with an elected leader."""

    problem: ClassVar[Problem] = Problem.LEDGER
    timing: ClassVar[Timing] = Timing.EVENTUAL
    faults: ClassVar[Faults] = Faults.RECOVERY
    client_faults: ClassVar[Faults] = Faults.BYZANTINE
    concurrent: ClassVar[bool] = True
    persists: ClassVar[bool] = True

    patience: int = Field(
        10,
        ge=2,
        title="Timeout (rounds)",
        description="least number of rounds without a leader's message before a server starts an election; the "
        "greatest is usually 2 * patience - 1",
    )
    heartbeat: int = Field(
        2,
        ge=1,
        title="Heartbeat interval (rounds)",
        description="rounds between two messages of a leader that has no new entries",
    )
    quorum: int | None = declare_optional_count(
        "number of servers needed to elect a leader or to commit an entry; None: a majority",
        title="Quorum size",
    )

    pre_vote: bool = Field(
        False,
        title="Pre-vote phase",
        description="whether a server asks the others if they would vote for it before it begins a new term",
    )
    initial_election: bool = Field(
        False,
        title="Initial election",
        description="whether the servers start without a leader, and must first elect one; otherwise server 0 leads "
        "the first term",
    )

    @model_validator(mode="after")
    def _heard_in_time(self) -> Raft:
        if self.heartbeat >= self.patience:
            raise InputError(
                f"heartbeat={self.heartbeat} must be less than patience={self.patience}: otherwise followers start an "
                "election between two heartbeats",
                "use a smaller heartbeat",
            )
        return self

    @property
    def first_node_leads(self) -> bool:  # type: ignore[override]  # other protocols have a constant
        """Whether server 0 leads the first term."""
        return not self.initial_election

    def reign(self, state: _State) -> int:
        """Return the server's term."""
        return state.kept.term

    def read_log(self, state: Any) -> list[Command | None] | None:
        """Return the commands in a server's present log; None if a subclass or a fault has a state of its own."""
        if state is None:  # the server has not started
            return []
        return [entry.command for entry in state.kept.log] if isinstance(state, _State) else None

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"quorum": at_least(n // 2 + 1)}

    def least(self, f: int) -> int:
        """Return 2f + 1, or `quorum` + f if this is more."""
        return max(2 * f + 1, (self.quorum or 0) + f)

    def count_quorum(self, n: int, f: int) -> int:
        return self.quorum or n // 2 + 1

    def machine(self, seat: Seat) -> Machine:
        servers = seat.servers
        if seat.node >= servers:
            return Client(seat, patience=2.0 * self.patience)
        quorum = self.count_quorum(servers, seat.f)
        first_leader = 0 if self.first_node_leads else None
        return _Server(seat, servers, quorum, self.patience, self.heartbeat, self.pre_vote, first_leader)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return messages of every kind except `Elsewhere`, for the first terms."""
        servers = seat.servers
        client = seat.node if seat.node >= servers else seat.n - 1
        commands = tuple(Command(client, number, 0, value) for number in (0, 1) for value in values)
        made = tuple(_Entry(1, command) for command in commands[: len(values)])
        return (
            *map(Request, commands),
            *(_RequestVote(term, 0, 0) for term in (1, 2)),
            *(_Vote(term, True) for term in (1, 2)),
            *((_RequestPreVote(1, 0, 0), _PreVote(1, True)) if self.pre_vote else ()),
            *(_Append(term, 0, 0, (entry,), 1) for term in (1, 2) for entry in made),
            *(_Appended(term, True, 1) for term in (1, 2)),
            *(Reply(0, value) for value in values),
        )


class _Role(Enum):
    FOLLOWER = "follower"
    PRE_CANDIDATE = "pre-candidate"  # asks for votes in the next term, without starting it
    CANDIDATE = "candidate"
    LEADER = "leader"


class _Kept(NamedTuple):
    """The state that survives a crash."""

    term: int
    voted: int | None
    log: Log[_Entry]
    has_lost_disk: bool = False


class _State(NamedTuple):
    kept: _Kept
    role: _Role
    leader: int | None
    # rounds since the server received a leader's message or gave a vote; for a leader: since its last message to all
    quiet: int
    patience: int | None  # election timeout in rounds; None until it is drawn
    committed: int
    store: Store
    votes: int = 0  # for a candidate or pre-candidate: bit k is 1 if server k votes for it
    sent: tuple[int, ...] = ()  # for a leader: position of the next entry to send to each server
    match: tuple[int, ...] = ()  # for a leader: number of entries that each server has confirmed


@dataclass(frozen=True)
class _Server(Machine):
    seat: Seat
    servers: int
    quorum: int
    patience: int
    heartbeat: int
    pre_vote: bool = False
    first_leader: int | None = None  # None if the servers start with an election

    def start(self) -> Step:
        state, effects = self.recover(None)
        if self.seat.node != self.first_leader:
            return state._replace(leader=self.first_leader), effects
        state, more = self._become_leader(state)
        return state, (*effects, *more)

    def recover(self, kept: _Kept | None) -> Step:
        # the vote for the first leader is on each disk from the start, so that a restart cannot lead to a second vote
        first_term = 0 if self.first_leader is None else 1
        kept = kept or _Kept(first_term, self.first_leader, Log())
        state = _State(kept, _Role.FOLLOWER, None, 0, None, 0, empty_store(self.seat))
        return state, (self._draw_timeout(kept.term), _TICK)

    def recover_without_disk(self) -> Step:
        return self.recover(_Kept(0, None, Log(), has_lost_disk=True))

    def _draw_timeout(self, term: int) -> Flip:
        route = self.seat.longest_route
        splits_votes = route > 1 and self.servers > _MAX_TIED_SERVERS * self.patience
        is_overdue = term * self.patience * route >= _NARROW_ROUNDS
        choices = self.servers if splits_votes and is_overdue else self.patience
        return Flip(("patience", term), range(self.patience, self.patience + choices))

    def flip(self, state: _State, key: Any, value: int) -> Step:
        return state._replace(patience=value), ()

    def timeout(self, state: _State, name: str) -> Step:
        kept, role, leader, quiet, patience, committed, store, votes, sent, match = state
        quiet += 1
        state = new_tuple(_State, (kept, role, leader, quiet, patience, committed, store, votes, sent, match))

        effects: Sequence[Effect]
        if role is _Role.LEADER:
            if quiet < self.heartbeat:
                return state, (_TICK,)
            state, effects = self._replicate_log(state)
        else:
            if patience is None or quiet < patience:
                return state, (_TICK,)
            state, effects = self._request_pre_votes(state) if self.pre_vote else self._start_election(state)
        return state, (*effects, _TICK)

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        if sender >= self.servers:
            return (
                self._handle_request(state, sender, message) if isinstance(message, Request) else (state, ())
            )
        if not isinstance(message, _Call) or not message.is_sane:
            return state, ()
        if message.term <= state.kept.term:
            return self._handle_call(state, sender, message)

        # a later term makes any server a follower, before it reads the message
        state, effects = self._enter_term(state, message.term)
        state, more = self._handle_call(state, sender, message)
        return state, (*effects, *more)

    def _handle_call(self, state: _State, sender: int, message: _Call) -> Step:
        if isinstance(message, _Append):
            return self._handle_append(state, sender, message)
        if isinstance(message, _Appended):
            return self._handle_append_reply(state, sender, message)
        if isinstance(message, _RequestVote):
            return self._handle_vote_request(state, sender, message)
        if isinstance(message, _Vote):
            return self._count_vote(state, sender, message, _Role.CANDIDATE)
        if isinstance(message, _RequestPreVote):
            return self._handle_pre_vote_request(state, sender, message)
        if isinstance(message, _PreVote):
            return self._count_vote(state, sender, message, _Role.PRE_CANDIDATE)
        return state, ()

    # Elections ----------------------------------------------------------------------------------------------

    def _enter_term(self, state: _State, term: int, voted: int | None = None) -> Step:
        """Become a follower in a later term, and draw a new election timeout."""
        kept = state.kept._replace(term=term, voted=voted)
        state = _State(kept, _Role.FOLLOWER, None, state.quiet, None, state.committed, state.store)
        return state, (Persist(kept), self._draw_timeout(term))

    def _request_pre_votes(self, state: _State) -> Step:
        """Become a pre-candidate: ask the other servers whether they would vote for this server."""
        if self.quorum == 1:
            return self._start_election(state)
        log = state.kept.log
        state = state._replace(role=_Role.PRE_CANDIDATE, leader=None, quiet=0, votes=1 << self.seat.node)
        return state, (
            Send(self.seat.other_servers, _RequestPreVote(state.kept.term, len(log), _get_last_term(log))),
        )

    def _handle_pre_vote_request(self, state: _State, sender: int, message: _RequestPreVote) -> Step:
        term, log = state.kept.term, state.kept.log
        is_up_to_date = (message.last, message.length) >= (_get_last_term(log), len(log))
        is_led = state.leader is not None and state.quiet < self.patience
        granted = message.term == term and is_up_to_date and not is_led
        return state, (Send((sender,), _PreVote(term, granted)),)

    def _start_election(self, state: _State) -> Step:
        """Become a candidate in a new term."""
        me = self.seat.node
        state, effects = self._enter_term(state, state.kept.term + 1, voted=me)
        state = state._replace(role=_Role.CANDIDATE, quiet=0)
        if self.quorum == 1:
            state, more = self._become_leader(state)
            return state, (*effects, *more)

        kept = state.kept
        ask = Send(self.seat.other_servers, _RequestVote(kept.term, len(kept.log), _get_last_term(kept.log)))
        return state._replace(votes=1 << me), (*effects, ask)

    def _handle_vote_request(self, state: _State, sender: int, message: _RequestVote) -> Step:
        kept = state.kept
        # only a candidate with a log that is at least as recent gets the vote, so leaders have all committed entries
        is_up_to_date = (message.last, message.length) >= (_get_last_term(kept.log), len(kept.log))
        if message.term < kept.term or kept.voted not in (None, sender) or not is_up_to_date:
            return state, (Send((sender,), _Vote(kept.term, False)),)

        # the vote is persisted before it is sent, so that a restart cannot lead to a second vote
        kept = kept._replace(voted=sender)
        state = state._replace(kept=kept, role=_Role.FOLLOWER, quiet=0)
        return state, (Persist(kept), Send((sender,), _Vote(kept.term, True)))

    def _count_vote(self, state: _State, sender: int, message: _Vote | _PreVote, asking: _Role) -> Step:
        """Count a vote for a candidate, or a pre-vote for a pre-candidate. `asking` is this role."""
        if state.role is not asking or message.term != state.kept.term or message.granted is not True:
            return state, ()

        state = state._replace(votes=state.votes | 1 << sender)
        if state.votes.bit_count() < self.quorum:
            return state, ()
        return self._become_leader(state) if asking is _Role.CANDIDATE else self._start_election(state)

    def _become_leader(self, state: _State) -> Step:
        """Become the leader, and begin the term with an empty entry."""
        # the leader assumes that all followers have its log, and goes back if one of them refuses
        sent = (len(state.kept.log),) * self.servers
        state = state._replace(role=_Role.LEADER, leader=self.seat.node, sent=sent, match=(0,) * self.servers)

        state, effects = self._append_command(state, None)
        # a server that has lost its disk can win the same term a second time
        announcement = Elected if state.kept.has_lost_disk else Lead
        return state, (announcement(state.kept.term), *effects)

    # Replication ----------------------------------------------------------------------------------------------

    def _handle_request(self, state: _State, sender: int, request: Request) -> Step:
        command = request.command
        if not _is_command(command) or command.client != sender:
            return state, ()

        number = command.number
        if state.role is not _Role.LEADER:
            known = () if state.leader is None else (Send((sender,), Elsewhere(number, state.leader)),)
            return state, known

        # clients repeat requests, and a command that was executed only gets its answer again
        last, result = state.store.answered(state.store.session(command))
        if number <= last:
            return state, (Send((sender,), Reply(number, result)),) if number == last else ()
        return self._append_command(state, command)

    def _append_command(self, state: _State, command: Command | None) -> Step:
        """Append a command to the leader's log, and send it to the followers."""
        kept = state.kept
        kept = _Kept(kept.term, kept.voted, kept.log.and_then(_Entry(kept.term, command)), kept.has_lost_disk)
        state, effects = self._replicate_log(state._replace(kept=kept))
        state, more = self._record_match(state, self.seat.node, len(kept.log))
        return state, (Persist(kept), *effects, *more)

    def _replicate_log(self, state: _State) -> Step:
        """Send each follower the entries that the leader has not sent it yet."""
        return self._send_entries(state._replace(quiet=0), self.seat.other_servers)

    def _send_entries(self, state: _State, to: tuple[int, ...]) -> Step:
        """Send some followers their next entries. Followers with the same next entry get the same message."""
        term, log = state.kept.term, state.kept.log
        sent = list(state.sent)

        effects: list[Effect] = []
        places = {sent[node] for node in to}
        for before in sorted(places):
            followers = to if len(places) == 1 else tuple([node for node in to if state.sent[node] == before])
            entries = log[before : before + _MAX_ENTRIES]
            last = log[before - 1].term if before else 0
            effects.append(Send(followers, _Append(term, before, last, entries, state.committed)))
            for node in followers:
                sent[node] = before + len(entries)
        return state._replace(sent=tuple(sent)), effects

    def _handle_append(self, state: _State, sender: int, message: _Append) -> Step:
        kept, role, _, _, patience, committed, store, *_ = state
        term, log, before, entries = kept.term, kept.log, message.before, message.entries
        if message.term < term:
            return state, (Send((sender,), _Appended(term, False, 0)),)
        # another server leads the same term: `quorum` is too small, or a server lies or lost its vote in a crash;
        # an answer would cause endless messages
        if role is _Role.LEADER:
            return state, ()

        # log matching: if the logs agree in the entry before the sent ones, they agree in all earlier entries
        length, upto = len(log), before + len(entries)
        if before > length or (before and log[before - 1].term != message.last):
            state = _State(kept, _Role.FOLLOWER, sender, 0, patience, committed, store)
            refusal = _Refill if kept.has_lost_disk else _Appended
            return state, (Send((sender,), refusal(term, False, min(length, before - 1))),)

        # the log is cut only at a conflict, because a late message must not remove newer entries
        effects: list[Effect] = [Send((sender,), _Appended(term, True, upto))]
        matching = before
        while matching < length and matching < upto and log[matching].term == entries[matching - before].term:
            matching += 1
        if matching < upto:
            log = log.cut(matching).and_then(*entries[matching - before :])
            kept = _Kept(term, kept.voted, log, kept.has_lost_disk)
            effects.insert(0, Persist(kept))

        if message.committed > committed and upto > committed:
            store, more = _apply_entries(store, kept.log, committed, min(message.committed, upto))
            effects += more
            committed = min(message.committed, upto)
        return _State(kept, _Role.FOLLOWER, sender, 0, patience, committed, store), effects

    def _handle_append_reply(self, state: _State, sender: int, message: _Appended) -> Step:
        kept, upto = state.kept, message.upto
        if state.role is not _Role.LEADER or message.term != kept.term or upto > len(kept.log):
            return state, ()

        sent, match = state.sent[sender], state.match[sender]
        if not message.done:
            if upto < match:  # the follower has confirmed more entries before
                if not isinstance(message, _Refill):  # it still has them, so its message is old
                    return state, ()
                state = state._replace(match=_replace_number(state.match, sender, 0))
            return self._send_entries(
                state._replace(sent=_replace_number(state.sent, sender, min(upto, sent))), (sender,)
            )

        if upto <= match:
            return state, ()
        if upto > sent:
            state = state._replace(sent=_replace_number(state.sent, sender, upto))
        state, effects = self._record_match(state, sender, upto)
        if max(upto, sent) == len(kept.log):
            return state, effects

        state, more = self._send_entries(state, (sender,))  # the next batch of entries
        return state, (*effects, *more)

    def _record_match(self, state: _State, node: int, upto: int) -> Step:
        """Record that a server has the first `upto` entries, and commit the entries that a quorum now has.

        An entry that a quorum has is committed only if it is from the current term. All entries before it are then
        committed too. The leader answers the clients whose commands are committed.
        """
        kept, role, leader, quiet, patience, committed, store, votes, sent, match = state
        match = _replace_number(match, node, upto)

        effects: Sequence[Effect] = ()
        if upto > committed:
            common = sorted(match)[-self.quorum]
            if common > committed and kept.log[common - 1].term == kept.term:
                store, effects = _apply_entries(store, kept.log, committed, common, answer=True)
                committed = common
        return _State(kept, role, leader, quiet, patience, committed, store, votes, sent, match), effects


def _apply_entries(
    store: Store, log: Log[_Entry], start: int, end: int, *, answer: bool = False
) -> tuple[Store, list[Effect]]:
    """Return the store after the entries `start` to `end` - 1 of the log, and the effects of these entries."""
    effects: list[Effect] = []
    for place in range(start, end):
        command = log[place].command
        effects.append(Commit(place, command))
        if command is not None:
            store, result = store.after(command)
            if answer:
                effects.append(Send((command.client,), Reply(command.number, result)))
    return store, effects


def _get_last_term(log: Log[_Entry]) -> int:
    return log[-1].term if log else 0


def _replace_number(numbers: tuple[int, ...], place: int, number: int) -> tuple[int, ...]:
    return (*numbers[:place], number, *numbers[place + 1 :])


def _is_entry(said: Any) -> bool:
    if not isinstance(said, _Entry):
        return False
    term, command = said
    return _are_counts(term) and (command is None or _is_command(command))


def _is_command(said: Any) -> bool:
    return isinstance(said, Command) and said.is_sane


def _are_counts(*said: Any) -> bool:
    for number in said:  # noqa: SIM110 - three times as fast as all() with a generator
        if type(number) is not int or number < 0:
            return False
    return True
