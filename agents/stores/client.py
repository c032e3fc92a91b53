"""The client of a store: it sends one command after another, and repeats a command that gets no answer in time.

A *closed-loop* client sends its next command after the answer to the previous one. The commands of an *open-loop*
client are due at given times, even if the store is slow. `OpenLoop` sends each of them at this time. If the protocol
accepts only one command of a client at a time, a command that is due waits for the answer to the previous one.
"""

from abc import abstractmethod
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, NamedTuple

from ..messages.keys import Signature
from ..messages.machine import (
    Effect,
    Invoke,
    Machine,
    Message,
    Return,
    Seat,
    Send,
    Step,
    Timer,
    Value,
    is_value,
)
from .command import Command, Store

__all__ = ["DUE", "NOT_ASKED", "Caller", "Client", "Elsewhere", "Reply", "Request", "drop_executed"]


@dataclass(frozen=True, slots=True)
class Request(Message):
    """A client's request to execute a command."""

    command: Command
    signature: Signature | None = None  # the client's signature, needed if servers forward requests

    @property
    def about(self) -> Value | None:
        """The value to write; None for a read."""
        return self.command.value if isinstance(self.command, Command) else None

    def saying(self, value: Value) -> Request:
        """Return the request with another value to write. A request to read does not change."""
        if self.about is None:
            return self
        return Request(self.command._replace(value=value), self.signature)


def drop_executed(requests: Iterable[Request], store: Store) -> tuple[Request, ...]:
    """Return the requests whose commands the store has not executed yet."""
    waiting = [
        request
        for request in requests
        if request.command.number > store.answered(store.session(request.command))[0]
    ]
    return tuple(waiting)


@dataclass(frozen=True, slots=True)
class Reply(Message):
    """A server's answer to a command."""

    number: int
    value: Value


@dataclass(frozen=True, slots=True)
class Elsewhere(Message):
    """A server's advice to ask another server."""

    number: int
    server: int


NOT_ASKED = -1
DUE = "due"
"""The name of the timer that expires when a command of an open-loop client is due."""


class Caller(Machine):
    """A client that sends one command after another, and repeats a command that gets no answer in time.

    Its state is a named tuple. The field `turn` is the number of the current command. The field `attempt` counts the
    requests for this command from 0, and is `NOT_ASKED` before the first one. The name of each timer contains both
    numbers. The field `due` is the number of commands that are due; it is used only by open-loop clients.
    """

    seat: Seat

    @abstractmethod
    def fresh(self) -> Any:
        """Return the state before the first request."""

    @abstractmethod
    def asked(self, state: Any, *before: Effect) -> Step:
        """Send the request for the current command, for the first time or again."""

    @abstractmethod
    def again(self, state: Any) -> Step:
        """Return state and effects after a timeout without a sufficient answer."""

    def informed(self, state: Any, by: Any) -> Any:
        """Return the state of a command with what the client has learnt from another command.

        Only open-loop clients have several commands at the same time.
        """
        return state

    def start(self) -> Step:
        """Send the first command, if necessary after a warm-up."""
        if self.seat.gaps:
            return self.fresh(), (Timer(DUE, self.seat.gaps[0]),)
        if self.seat.warmup:
            return self.fresh(), (Timer((0, NOT_ASKED), self.seat.warmup),)
        return self._begin_command(self.fresh())

    def recover(self, kept: Any) -> Step:
        """Stop after a crash. The client sends none of its remaining commands."""
        return self.fresh()._replace(turn=len(self.seat.commands)), ()

    def timeout(self, state: Any, name: Any) -> Step:
        """Repeat the current command, or send the next one."""
        if name == DUE:
            state = state._replace(due=state.due + 1)
            later = tuple([Timer(DUE, gap) for gap in self.seat.gaps[state.due : state.due + 1]])
            return self._begin_command(state, *later) if state.attempt == NOT_ASKED else (state, later)

        # timers cannot be cancelled, so those of earlier requests still expire
        if name != (state.turn, state.attempt):
            return state, ()
        return self._begin_command(state) if state.attempt == NOT_ASKED else self.again(state)

    def is_about(self, message: Message, state: Any) -> bool:
        """Return whether a message can be an answer to the current command."""
        asked: bool = state.attempt != NOT_ASKED
        return asked and getattr(message, "number", None) == state.turn

    def answered(self, left: Any, result: Any, *before: Effect) -> Step:
        """Return state and effects after the answer to a command.

        `left` is the client's state without the data that only this command needed. The effects `before` come first.
        """
        returned = Return(self.seat.commands[left.turn], result)
        after = left._replace(turn=left.turn + 1, attempt=NOT_ASKED)
        if self.seat.pause and after.turn < len(self.seat.commands):
            return after, (*before, returned, Timer((after.turn, NOT_ASKED), self.seat.pause))
        return self._begin_command(after, *before, returned)

    def _begin_command(self, state: Any, *before: Effect) -> Step:
        available = state.due if self.seat.gaps else len(self.seat.commands)
        if state.turn == available:
            return state, before
        return self.asked(state._replace(attempt=0), *before, Invoke(self.seat.commands[state.turn]))


class _State(NamedTuple):
    turn: int = 0
    attempt: int = NOT_ASKED
    server: int = 0  # the server that the client asks
    replies: tuple[tuple[int, Value], ...] = ()  # (server, value)
    due: int = 0  # number of commands that are due, if the client is open-loop


@dataclass(frozen=True)
class Client(Caller):
    """The client of a ledger.

    Parameters
    ----------
    seat
        The client's seat, with its commands.
    patience
        Rounds that the client waits for an answer before it repeats a request.
    matching
        Number of servers that must give the same reply before the client accepts it. With ``matching=1``, the client
        asks one server, and after each timeout the next server. With a greater number, it first asks one server, and
        after a timeout all servers.
    signed
        Whether the client signs its requests.
    broadcast
        Whether the client asks all servers from the start, and not only after a timeout.
    """

    seat: Seat
    patience: float
    matching: int = 1
    signed: bool = False
    broadcast: bool = False

    def fresh(self) -> _State:
        return _State()

    def informed(self, state: _State, by: _State) -> _State:
        """Return the state with the server that answered last, if the client has not asked a server yet."""
        return state._replace(server=by.server) if state.attempt == NOT_ASKED else state

    def asked(self, state: _State, *before: Effect) -> Step:
        """Send the request to one server, or to all servers."""
        everybody = self.broadcast or (self.matching > 1 and state.attempt > 0)
        to = tuple(range(self.seat.servers)) if everybody else (state.server,)

        command = self.seat.commands[state.turn]
        signature = self.seat.keys.sign(self.seat.node, command) if self.signed else None
        again = Timer((state.turn, state.attempt), self.patience)
        return state, (*before, Send(to, Request(command, signature)), again)

    def again(self, state: _State) -> Step:
        """Repeat the request: ask the next server, or all servers."""
        server = (state.server + 1) % self.seat.servers
        return self.asked(state._replace(attempt=state.attempt + 1, server=server))

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        """Collect replies until enough of them are equal, or follow the advice to ask another server."""
        if sender >= self.seat.servers or not self.is_about(message, state):
            return state, ()
        if isinstance(message, Elsewhere):
            return self._follow_advice(state, sender, message.server)
        if not isinstance(message, Reply) or not is_value(message.value):
            return state, ()

        # only the latest reply of a server counts, so that a liar cannot vote twice
        others = [(server, value) for server, value in state.replies if server != sender]
        replies = (*others, (sender, message.value))
        if sum(value == message.value for _, value in replies) < self.matching:
            return state._replace(replies=replies), ()

        next_server = sender if self.matching == 1 else state.server
        return self.answered(state._replace(server=next_server, replies=()), message.value)

    def _follow_advice(self, state: _State, sender: int, server: int) -> Step:
        """Ask the recommended server. A client that needs several replies trusts no single server's advice."""
        is_trusted = self.matching <= 1 and sender == state.server
        if not is_trusted or not _is_server(server, self.seat) or server == sender:
            return state, ()
        return self.asked(state._replace(attempt=state.attempt + 1, server=server))


def _is_server(node: Any, seat: Seat) -> bool:
    return isinstance(node, int) and 0 <= node < seat.servers
