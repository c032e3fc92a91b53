"""Simulation: the deterministic event queue that runs the parties' state machines.

**State.** Each party has a machine, which is a set of pure functions, and a state. The queue has the pending events. An
event happens at one party, and is its start, the arrival of a message, or the expiry of a timer. At first, the queue
has only the starts.

**One event** (`drain`) has three stages:

1. The queue, which belongs to the scheduler, chooses the event, and the clock moves to its time.
2. The party's machine maps its state and the event to a new state and a list of effects.
3. The simulation carries out the effects in order (`_apply_effects`). `Send` and `Timer` add events to the queue, and
   the channel says when a message arrives, if at all. `Flip` is answered at once. Effects such as `Decide` and `Commit`
   are recorded for the judge.

**Invariants.** Time never decreases, and an event changes the state of only one party. A message to oneself is never
delayed or lost. The machines, the channel, the scheduler and the generators of random numbers determine a run
completely. A run makes only two kinds of choices: which event is next, and which value a coin flip gives. The trace of
a run lists these choices, and the run can be repeated from it.

Times are in rounds of the network. A machine's timers are in rounds of its protocol, which are `pace` times as long.
"""

from array import array
from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain
from typing import Any, NamedTuple

import numpy as np

from ...agents.messages.faulty_machine import begins_fault
from ...agents.messages.machine import (
    Accuse,
    Commit,
    Decide,
    Effect,
    Flip,
    Invoke,
    Lead,
    Machine,
    Message,
    Persist,
    Restart,
    Return,
    Send,
    State,
    Stop,
    Timer,
    Value,
)
from ...core.parameters import has_own_code
from .channels import Channel, Row
from .channels.constant import Constant
from .channels.uniform import Uniform
from .latest_events import LatestEvents
from .promise_check import PromiseCheck
from .schedulers import Event, Queue, Scheduler

__all__ = [
    "DIGITS",
    "START",
    "TIMER",
    "Choice",
    "Coin",
    "Commits",
    "Decision",
    "Invocation",
    "Luck",
    "Response",
    "Simulation",
    "round_time",
]

START, TIMER = -1, -2
"""The values of `sender` for events that are not messages."""

DIGITS = 9
"""Times are rounded to this number of decimals. Without rounding, 0.1 + 0.2 would be later than 0.3."""

_MIN_MESSAGES_FOR_ARRAY = 5  # for fewer messages, single random numbers are faster than an array
_AFTER_MESSAGES = 1 << 62  # added to the serial numbers of timers, so that simultaneous messages come first
_NUMBERS = (int, float)  # Python would build `int | float` at each use


def round_time(time: float) -> float:
    """Return a time with `DIGITS` decimals. `round` is slow, and most times are whole."""
    return time if time % 1.0 == 0.0 else round(time, DIGITS)


class Choice(NamedTuple):
    """The choice of the next event: a message (`sender` is a party), a timer (`TIMER`) or a start (`START`)."""

    node: int
    sender: int
    what: Any
    time: float = 0.0


class Coin(NamedTuple):
    """The result of a party's coin flip."""

    node: int
    key: Hashable
    value: Any


class Decision(NamedTuple):
    """A party's decision: its time, its value, and the round, if the protocol has rounds."""

    time: float
    value: Value
    round: int | None


class Invocation(NamedTuple):
    """The start of a client's command. The number of its event orders it among others at the same time."""

    time: float
    event: int


class Response(NamedTuple):
    """The end of a client's command: the time and the event number of the answer, and its result."""

    time: float
    event: int
    result: Any


@dataclass(frozen=True)
class Luck:
    """The sources of a run's random numbers. `coin` maps a node, a coin's key and its possible values to one value."""

    channel: np.random.Generator
    schedule: np.random.Generator
    coin: Callable[[int, Hashable, Sequence[Any]], Any]


class Commits:
    """The commands that a party committed, in order, each with its time and its position in the ledger.

    An entry takes 24 bytes, while a tuple would take 100 bytes. Memory matters here, because long runs have many
    commits.
    """

    __slots__ = ("_commands", "_places", "_times")

    def __init__(self) -> None:
        self._times = array("d")
        self._places = array("q")
        self._commands: list[Any] = []

    def add(self, time: float, place: int, command: Any) -> None:
        """Add a commit."""
        self._times.append(time)
        self._places.append(place)
        self._commands.append(command)

    def __len__(self) -> int:
        return len(self._commands)

    def __contains__(self, commit: object) -> bool:
        return any(entry == commit for entry in self)

    def since(self, first: int) -> Iterator[tuple[float, int, Any]]:
        """Return the commits from index `first` on."""
        return zip(self._times[first:], self._places[first:], self._commands[first:], strict=True)

    def __iter__(self) -> Iterator[tuple[float, int, Any]]:
        return zip(self._times, self._places, self._commands, strict=True)

    def __reversed__(self) -> Iterator[tuple[float, int, Any]]:
        return zip(reversed(self._times), reversed(self._places), reversed(self._commands), strict=True)


class Simulation:
    """The machines of all parties, and the pending events.

    Parameters
    ----------
    machines
        The machine of each party, by node.
    channel
        The delays and faults of the network.
    scheduler
        The policy that chooses the next event.
    luck
        The sources of random numbers.
    pace
        Length of a protocol round, in rounds of the network.
    links
        For each party, the parties to which it can send. Its messages to others are lost. By default, each party can
        send to all parties.
    seize
        A function that lets an adversary corrupt parties during the run. It is called before the effects of a party
        take place, with the party's node id, state and effects. It returns None if the party stays as it is. Otherwise,
        it returns a faulty machine, which replaces the party's machine.
    traced
        Whether to record the choices and their effects.
    latest
        Where to keep the latest events, if the simulation is not traced.
    max_events
        Number of events after which the run is cut off.

    Attributes
    ----------
    now : float
        Time of the last event.
    states : list
        Each party's state; None before it starts.
    decisions : list of list of Decision
        Each party's decisions. An honest party should decide only once.
    ledgers : list of Commits
        Each party's commits.
    invoked, returned : dict
        The `Invocation` of each command that was sent, and the `Response` to each command that was answered.
    led : list of tuple
        Time, party and term (or view) of each new leader, also of leaders that are faulty. A party that announces the
        same term again, for example after a restart, is listed once.
    kept : list
        The data that each party last wrote to stable storage.
    accusations : list of tuple
        Time, accuser, accused and reason.
    claims : set of int or float
        The values in the messages that lying parties sent.
    sent : list of int
        Number of messages that each party sent to others.
    own : int
        Number of messages that parties sent to themselves.
    bytes : int
        Size of the messages sent to others.
    events : int
        Number of events so far.
    cut : bool
        True if the run has reached the event limit.
    done : int
        Number of decisions, commits and answers so far. A safety property can fail only when this number changes.
    trace : list of Choice or Coin, or None
    deeds : list of list of Effect
        One list of effects for each start, message and timer in the trace. If an event leads to coin flips, the effects
        of these flips are at the end of its list.
    """

    latest: LatestEvents | None = None  # for pickles that lack the attribute

    def __init__(
        self,
        machines: Sequence[Machine],
        channel: Channel,
        scheduler: Scheduler,
        luck: Luck,
        *,
        pace: float = 1.0,
        links: Sequence[frozenset[int]] | None = None,
        seize: Callable[[int, State, Sequence[Effect]], Machine | None] | None = None,
        traced: bool = False,
        latest: LatestEvents | None = None,
        max_events: int = 1_000_000,
    ) -> None:
        n = len(machines)
        self.machines = list(machines)
        self.states: list[State] = [None] * n
        self.kept: list[Any] = [None] * n
        self.pace = pace
        self._luck = luck
        self._seize = seize

        # the results, for the judge
        self.decisions: list[list[Decision]] = [[] for _ in range(n)]
        self.ledgers = [Commits() for _ in range(n)]
        self.invoked: dict[Any, Invocation] = {}
        self.returned: dict[Any, Response] = {}
        self.accusations: list[tuple[float, int, int, str]] = []
        self.claims: set[Value] = set()
        self.led: list[tuple[float, int, int]] = []
        self._reigns: set[tuple[int, int]] = set()  # party and term of each leader in `led`

        # the counts and the trace
        self.sent = [0] * n
        self.own = self.bytes = self.events = self.done = 0
        self.max_events = max_events
        self.cut = False
        self.trace: list[Choice | Coin] | None = [] if traced else None
        self.deeds: list[list[Effect]] = []
        self.latest = latest

        # the network; a channel sees the leaders, so that it can cut them off
        self._links = links
        self.channel = channel = channel.following(self.led)
        self._route = channel.route if channel.delays else Row.of(channel).route
        if has_own_code(channel):
            self._route = PromiseCheck(channel).route
        # messages of these two channels need no call of `route`, which saves much time
        self._constant_delay = channel.delay if type(channel) is Constant else None
        self._uniform = channel if type(channel) is Uniform else None

        # the events; their serial numbers break ties in time, and the starts have the first n
        self.now = 0.0
        self._next_serial = n
        self._next_event: Event | None = None  # taken from the queue, but not yet handled
        self.queue: Queue = scheduler.queue(self, luck.schedule)
        for node in range(n):
            self.queue.push((0.0, node, node, START, None))

    def pending(self) -> list[Event]:
        """Return the pending events, in any order."""
        events = list(self.queue)
        if self._next_event is not None:
            events.append(self._next_event)
        return events

    def has_events_only_at(self, nodes: Collection[int]) -> bool:
        """Return whether all pending events happen at some of the given parties."""
        if self._next_event is not None:  # this event is usually enough to answer the question
            _, _, node, _, _ = self._next_event
            if node not in nodes:
                return False
        return all(node in nodes for _, _, node, _, _ in self.queue)

    def has_only_faults_from(self, time: float) -> bool:
        """Return whether all pending events begin faults, and none of them is due before a time."""
        events = self.queue if self._next_event is None else chain([self._next_event], self.queue)
        return all(
            due >= time and sender == TIMER and begins_fault(what) for due, _, _, sender, what in events
        )

    def deliver(self, until: float) -> bool:
        """Handle events that are due at time `until` or earlier, up to the next message between two parties.

        Return False if there is no such message. The simulation must be traced.
        """
        while self.events < self.max_events:
            before = self.events
            self.drain(until, most=1)
            if self.events == before:
                return False

            latest = next(choice for choice in reversed(self.trace or ()) if isinstance(choice, Choice))
            if latest.sender >= 0 and latest.sender != latest.node:
                return True
        return False

    def drain(self, until: float, most: int | None = None) -> bool:
        """Handle all events that are due at time `until` or earlier, up to the event limit, and at most `most` events.

        Return False if no pending events are left.
        """
        limit = self.max_events if most is None else min(self.events + most, self.max_events)
        machines, states, trace, pop = self.machines, self.states, self.trace, self.queue.pop
        latest = None if self.latest is None else self.latest.fields
        until = float(until)  # Python compares two floats faster than a float and an integer

        while True:
            if self._next_event is None:
                try:
                    event = pop()
                except IndexError:
                    return False
            else:
                event = self._next_event
                self._next_event = None

            time, _, node, sender, content = event
            if time > until or self.events >= limit:
                # the event does not go back into the queue, where a random scheduler would choose again
                self._next_event = event
                self.cut = time <= until and self.events >= self.max_events
                return True

            self.now = time
            self.events += 1
            if trace is not None:
                trace.append(Choice(node, sender, content, time))
                self.deeds.append([])
            elif latest is not None:
                latest.extend(event)

            if sender >= 0:
                states[node], effects = machines[node].receive(states[node], sender, content)
            elif sender == TIMER:
                states[node], effects = machines[node].timeout(states[node], content)
            else:
                states[node], effects = machines[node].start()
            if effects:
                self._apply_effects(node, effects)

    def _apply_effects(self, node: int, effects: Sequence[Effect]) -> None:
        """Carry out the effects that a party's machine returned."""
        if self._seize is not None:
            # an adaptive adversary sees what the party is about to do, and can corrupt it first
            puppet = self._seize(node, self.states[node], effects)
            if puppet is not None:
                first_step = puppet.take_over(self.states[node], effects, self.kept[node])  # type: ignore[attr-defined]
                self.states[node], effects = first_step
                self.machines[node] = puppet

        if self.trace is not None:
            self.deeds[-1] += effects
        elif self.latest is not None:
            self.latest.effects.extend(effects)
            self.latest.effects.append(self.events)

        # The effects of a coin flip come before the remaining effects, and can include further flips. A stack allows
        # longer chains of flips than recursion would.
        remaining = iter(effects)
        interrupted: list[Iterator[Effect]] = []
        while True:
            for effect in remaining:
                if isinstance(effect, Send):
                    self._send_message(node, effect.to, effect.message)
                elif isinstance(effect, Timer):
                    expiry = round_time(self.now + effect.after * self.pace)
                    self.queue.push((expiry, self._next_serial + _AFTER_MESSAGES, node, TIMER, effect.name))
                    self._next_serial += 1
                elif isinstance(effect, Persist):
                    self.kept[node] = effect.kept
                elif isinstance(effect, Commit):
                    self.ledgers[node].add(self.now, effect.index, effect.command)
                    self.done += 1
                elif isinstance(effect, Flip):
                    if consequences := self._flip_coin(node, effect):
                        interrupted.append(remaining)
                        remaining = iter(consequences)
                        break
                else:
                    self._record_result(node, effect)
            else:  # no flip interrupted these effects
                if not interrupted:
                    return
                remaining = interrupted.pop()

    def _send_message(self, sender: int, recipients: tuple[int, ...], message: Message) -> None:
        """Add the arrivals of a message to the queue, and count it. It also counts if the channel loses it."""
        if not self.machines[sender].is_truthful and isinstance(value := message.about, _NUMBERS):
            self.claims.add(value)

        if self._links is not None and not self._links[sender].issuperset(recipients):
            neighbours = self._links[sender]
            recipients = tuple([node for node in recipients if node in neighbours or node == sender])

        if self._constant_delay is None:
            self._push_drawn_arrivals(sender, recipients, message)
        else:
            now, push, serial = self.now, self.queue.push, self._next_serial
            arrival = round_time(now + self._constant_delay)
            for recipient in recipients:
                push((now if recipient == sender else arrival, serial, recipient, sender, message))
                serial += 1
            self._next_serial = serial

        to_others = len(recipients)
        if sender in recipients:
            to_itself = recipients.count(sender)
            self.own += to_itself
            to_others -= to_itself
        if to_others:
            self.sent[sender] += to_others
            self.bytes += to_others * message.size

    def _push_drawn_arrivals(self, sender: int, recipients: tuple[int, ...], message: Message) -> None:
        """Add the arrivals of a message to the queue, if the channel decides for each recipient."""
        now, push, uniform, rng = self.now, self.queue.push, self._uniform, self._luck.channel
        drawn_arrivals = None
        if uniform is not None and len(recipients) >= _MIN_MESSAGES_FOR_ARRAY:
            draws = rng.random(len(recipients) - recipients.count(sender))
            drawn_arrivals = iter(uniform.delayed(now, draws).tolist())

        serial = self._next_serial
        for recipient in recipients:
            if recipient == sender:
                arrival = now
            elif drawn_arrivals is not None:
                arrival = round(next(drawn_arrivals), DIGITS)
            elif uniform is not None:
                arrival = round(uniform.delayed(now, rng.random()), DIGITS)
            else:  # the general case: a lost message has no arrival, and a duplicated one has several
                for arrival in self._route(rng, now, sender, recipient, message, (now,)):
                    push((round_time(arrival), serial, recipient, sender, message))
                    serial += 1
                continue
            push((arrival, serial, recipient, sender, message))
            serial += 1
        self._next_serial = serial

    def _flip_coin(self, node: int, flip: Flip) -> Sequence[Effect]:
        """Give a party the result of its coin flip, and return the effects with which it reacts."""
        value = self._luck.coin(node, flip.key, flip.domain)
        self.states[node], effects = self.machines[node].flip(self.states[node], flip.key, value)

        if self.trace is not None:
            self.trace.append(Coin(node, flip.key, value))
            self.deeds[-1] += effects
        elif self.latest is not None:
            self.latest.effects.extend(effects)
            self.latest.effects.append(self.events)
        return effects

    def _record_result(self, node: int, effect: Effect) -> None:
        """Record what a party announces. Only pictures need `Stop` and `Restart`."""
        if isinstance(effect, Decide):
            self.decisions[node].append(Decision(self.now, effect.value, effect.round))
            self.done += 1
        elif isinstance(effect, Invoke):
            self.invoked[effect.command] = Invocation(self.now, self.events)
        elif isinstance(effect, Return):
            if effect.command not in self.returned:
                self.done += 1
            self.returned[effect.command] = Response(self.now, self.events, effect.result)
        elif isinstance(effect, Lead):
            if (node, effect.reign) not in self._reigns:
                self._reigns.add((node, effect.reign))
                self.led.append((self.now, node, effect.reign))
        elif isinstance(effect, Accuse):
            self.accusations.append((self.now, node, effect.node, effect.reason))
        elif self.latest is not None and isinstance(effect, Stop | Restart):
            self.latest.faults.append((self.events, self.now, node, effect))
