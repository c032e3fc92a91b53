"""Schedule: the list of a run's choices, and the code that repeats a run from it.

A schedule replaces the channel, the scheduler and the coins. It says which event is next. A choice that is impossible
when its turn comes is skipped. Every part of a schedule is therefore also a valid schedule. The function `shrink` needs
this to shorten schedules. A schedule cannot cause a behaviour that the fault model excludes:

- A message arrives only after it was sent, only at a party that has started, and only as often as the channel can
  deliver it.
- The timers of honest parties expire in the order of their times.
- If the network promises that every message arrives within a bound, and the protocol relies on this promise, a timer
  expires only after the arrival of all messages between honest parties that are due no later than the timer. Otherwise,
  a schedule can delay any message. A schedule can omit messages that the network may lose.
- A schedule can omit the actions of traitors and the messages to traitors.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from dataclasses import dataclass, fields, is_dataclass
from itertools import chain
from math import inf
from typing import Any, NamedTuple, TypeGuard

from ...agents.messages.protocols import Timing
from ...core.errors import InputError
from ...core.parameters import get_public_name
from ..agreement import AgreementModel
from .channels import Channel, Row
from .schedulers import Event
from .simulation import DIGITS, START, TIMER, Choice, Coin, Simulation
lazy from .base import MessageModel

__all__ = ["Happening", "Promise", "Schedule", "Script", "has_scheduler", "require_scheduler", "spelled"]


def has_scheduler(model: object) -> TypeGuard[MessageModel]:
    """Return whether a scheduler orders the events of a model."""
    return hasattr(model, "simulation")


def require_scheduler(model: object) -> MessageModel:
    """Return a model whose events a scheduler orders, and raise InputError for any other."""
    if not has_scheduler(model):
        raise InputError(
            f"{get_public_name(type(model))} has no schedule, because no scheduler orders its events",
            "use a model such as generals or servers",
        )
    return model


@dataclass(frozen=True)
class Schedule:
    """The choices of a run.

    Parameters
    ----------
    choices
        The events and the results of coin flips, in order, as in `Simulation.trace`. A coin flip that is not listed
        gives the first value of its domain.
    prompt
        True if messages that a party sends to itself arrive immediately. The choices then do not contain these
        messages.
    until
        The name of a property. The run ends when the property is violated. For a liveness property, the run continues
        after the choices until all guaranteed events have happened, because only a finished run can violate liveness.
    written
        True if the choices were read from a file. Messages, timers and coins are then texts (see `spelled`).
    cut
        True if the run was cut off after these choices. More events could then have followed.
    """

    choices: Sequence[Choice | Coin]
    prompt: bool = False
    until: str | None = None
    written: bool = False
    cut: bool = False

    @classmethod
    def of(cls, model: AgreementModel) -> Schedule:
        """Return the schedule of a run. A run that was not traced is repeated first.

        Raises
        ------
        InputError
            If the model has no scheduler.
        """
        run = require_scheduler(model)
        if run.simulation.trace is None:
            run = type(run)(model.scenario, rng=model.seed, traced=True).run()
        assert run.simulation.trace is not None
        return cls(tuple(run.simulation.trace), cut=not run.over)

    def replay[M: AgreementModel](self, model: M) -> M:
        """Repeat a model's run with the same scenario and seed, but with this schedule. Return the new model."""
        return type(model)(model.scenario, rng=model.seed, schedule=self).run()

    def __len__(self) -> int:
        """Return the number of events: starts, timers and messages between parties."""
        return sum(isinstance(choice, Choice) and choice.sender != choice.node for choice in self.choices)


@dataclass(frozen=True)
class Promise:
    """The promises that a network makes, as far as a protocol relies on them.

    Parameters
    ----------
    bound
        The greatest delay of a message; inf if the network promises no bound, or if the protocol does not rely on a
        bound.
    since
        The time from which the bound holds. Earlier messages count as sent at this time.
    reliable
        Whether every message eventually arrives.
    repeats
        Whether a message may arrive more than once.
    """

    bound: float = inf
    since: float = 0.0
    reliable: bool = True
    repeats: bool = False

    @classmethod
    def of(cls, channel: Channel, timing: Timing) -> Promise:
        """Return the promises of a channel, as far as a protocol with the given timing relies on them."""
        row = Row.of(channel)
        bound = inf if timing is Timing.ASYNCHRONOUS else row.worst()
        return cls(bound, row.stable_from(), row.reliable(), row.repeats)

    def due(self, sent: float) -> float:
        """Return the latest arrival time of a message that was sent at time `sent`, if it arrives at all."""
        return round(max(sent, self.since) + self.bound, DIGITS)


class Happening(NamedTuple):
    """An event of a run: its time, its party, its sender, its content and its index in `Script.sent`."""

    time: float
    node: int
    sender: int
    what: Any
    place: int


class Script:
    """The replacement for the channel, scheduler, queue and coins in a run that follows a schedule.

    `traitors` returns the current traitors, and `violated` whether the run so far violates the schedule's property. If
    this is a liveness property (`lasting`), the run continues after the choices.

    Attributes
    ----------
    made : list of Choice or Coin
        The choices of the schedule that were possible.
    skipped : int
        Number of choices that were impossible when their turn came.
    happened : list of Happening
        The events so far.
    sent : list of (int, Event)
        All events, in the order in which messages were sent and timers were set. The integer is the number of events
        that had happened when the message was sent or the timer was set.
    """

    delays = True

    def __init__(
        self,
        schedule: Schedule,
        promise: Promise,
        traitors: Callable[[], Collection[int]],
        violated: Callable[[], bool],
        *,
        lasting: bool,
    ) -> None:
        self.promise = promise
        self.lasting = lasting
        self._traitors = traitors
        self._violated = violated
        self._prompt = schedule.prompt
        self._until = schedule.until
        self._is_written = schedule.written

        self._choices = iter([choice for choice in schedule.choices if isinstance(choice, Choice)])
        self._coins: dict[Hashable, deque[Any]] = defaultdict(deque)
        for choice in schedule.choices:
            if isinstance(choice, Coin):
                self._coins[choice.node, choice.key].append(choice.value)

        # the indices in `sent` of pending events, by party, sender and content
        self._waiting: dict[Hashable, deque[int]] = defaultdict(deque)
        self._copies: dict[Hashable, tuple[int]] = {}
        self._pending: set[int] = set()
        self._timers: set[int] = set()
        self._own: deque[int] = deque()

        self._started: set[int] = set()
        self._last_expiry = 0.0  # due time of the last expired timer of an honest party
        self._done = self.skipped = 0
        self.made: list[Choice | Coin] = []
        self.happened: list[Happening] = []
        self.sent: list[tuple[int, Event]] = []

    def _to_schedule_form(self, part: Any) -> Any:
        """Return a message, a timer or a coin in the form that the schedule has."""
        return spelled(part) if self._is_written else part

    # Interface of a scheduler, a channel and coins ------------------------------------------------

    def queue(self, simulation: Simulation, rng: Any) -> Script:
        """Return this script as the queue of a simulation."""
        self._simulation = simulation
        return self

    def following(self, led: Any) -> Script:
        """Return this script, which does not depend on leaders."""
        return self

    def route(self, rng: Any, now: float, sender: int, recipient: int, message: Any, arrivals: Any) -> Any:
        """Return the current time, because the schedule and not the channel decides when the message arrives."""
        return (now,)

    def coin(self, node: int, key: Hashable, domain: Sequence[Any]) -> Any:
        """Return the scheduled result of a coin flip. By default, this is the first value of the domain."""
        results = self._coins.get((node, self._to_schedule_form(key)))
        if not results:
            return domain[0]

        side = results.popleft()
        value = next(
            (candidate for candidate in domain if self._to_schedule_form(candidate) == side), domain[0]
        )
        self.made.append(Coin(node, key, value))
        return value

    # Interface of a queue -------------------------------------------------------------------------

    def push(self, event: Event) -> None:
        """Add an event."""
        place = len(self.sent)
        _, _, node, sender, what = event
        self.sent.append((len(self.happened), event))
        if self._prompt and sender == node:
            self._own.append(place)
            return

        self._pending.add(place)
        self._waiting[node, sender, self._to_schedule_form(what)].append(place)
        if sender == TIMER:
            self._timers.add(place)

    def pop(self) -> Event:
        """Return the next event. Raise IndexError at the end of the schedule, or once its property is violated."""
        if self._own:
            place = self._own.popleft()
            return self._release_event(place, self._simulation.now)

        if self._until is not None and not self.lasting:
            done = self._simulation.done
            if done != self._done:  # only a decision, commit or answer can violate safety
                self._done = done
                if self._violated():
                    raise IndexError("the property is violated")

        for choice in self._choices:
            label = choice.node, choice.sender, choice.what
            waiting = self._waiting.get(label, ())
            # among equal events, take the first event that is possible, or else deliver a past message again
            for place in (*waiting, *self._copies.get(label, ())):
                time = self._find_possible_time(place, choice.time)
                if time is None:
                    continue

                if place in self._pending:
                    self._waiting[label].remove(place)
                if self.promise.repeats and choice.sender >= 0:
                    self._copies[label] = (place,)
                event = self._release_event(place, time)
                self.made.append(Choice(*event[2:], time=time))
                return event
            self.skipped += 1

        # liveness can be judged only after all events that the network guarantees
        if self.lasting and (pending := self.guaranteed()):
            place = min(pending, key=self._find_usual_order)
            _, (_, _, node, sender, what) = self.sent[place]
            self._waiting[node, sender, self._to_schedule_form(what)].remove(place)
            return self._release_event(place, max(self._simulation.now, self._find_usual_order(place)[0]))
        raise IndexError("the schedule is over")

    def __iter__(self) -> Iterator[Event]:
        return (self.sent[place][1] for place in chain(sorted(self._pending), self._own))

    def guaranteed(self) -> list[int]:
        """Return the indices of pending events that must happen eventually. The run is not over before they happen."""
        if not self.promise.reliable:
            return []
        traitors = self._traitors()
        return [place for place in self._pending if self._is_among_honest(place, traitors)]

    def _is_among_honest(self, place: int, traitors: Collection[int]) -> bool:
        _, (_, _, node, sender, _) = self.sent[place]
        return node not in traitors and sender not in traitors

    def _find_usual_order(self, place: int) -> tuple[float, int]:
        """Return the time at which a guaranteed event normally happens, and its order among events at that time."""
        _, (time, order, node, sender, _) = self.sent[place]
        takes = 0.0 if sender < 0 or sender == node else min(self.promise.bound, 1.0)
        return time + takes, order

    def _find_possible_time(self, place: int, time: float) -> float | None:
        """Return the time of a scheduled event if it happens next; None if it cannot happen next."""
        _, (when, _, node, sender, _) = self.sent[place]
        if sender != START and node not in self._started:
            return None

        now, traitors = self._simulation.now, self._traitors()
        expiries = [
            self.sent[other][1][0] for other in self._timers if self._is_among_honest(other, traitors)
        ]
        first_expiry = min(expiries, default=inf)

        # a timer must not overtake an earlier timer, or a message that is promised before it
        if sender == TIMER:
            honest_events = (
                other for other in self._pending - self._timers if self._is_among_honest(other, traitors)
            )
            breaks_promise = first_expiry < when or any(
                self._find_deadline(other) <= when for other in honest_events
            )
            return None if breaks_promise else max(now, when)

        time = max(now, min(time, first_expiry) if self.promise.bound < inf else time)
        breaks_promise = sender >= 0 and sender != node and self._last_expiry > self.promise.due(when)
        return None if breaks_promise else time

    def _find_deadline(self, place: int) -> float:
        """Return the latest time at which a pending event (not a timer) happens; inf if there is no bound."""
        _, (when, _, node, sender, _) = self.sent[place]
        promise = self.promise
        if sender in (START, node):
            return when if promise.bound < inf else inf
        return promise.due(when) if promise.reliable else inf

    def _release_event(self, place: int, time: float) -> Event:
        _, (_, order, node, sender, what) = self.sent[place]
        self._pending.discard(place)
        self._timers.discard(place)
        if sender == START:
            self._started.add(node)
        elif sender == TIMER and node not in self._traitors():
            self._last_expiry = self.sent[place][1][0]
        self.happened.append(Happening(time, node, sender, what, place))
        return time, order, node, sender, what


def spelled(part: Any) -> str:
    """Return a message, a timer's name or a coin's key as text. Equal objects give equal text in every process.

    >>> from accord.agents.messages.keys import Signature
    >>> spelled((1, frozenset({2, 1}), Signature(0, b"x")))
    "(1, {1, 2}, Signature(0, b'x'))"
    """
    if isinstance(part, tuple):
        return f"({', '.join(map(spelled, part))})"
    if isinstance(part, frozenset):
        return f"{{{', '.join(sorted(map(spelled, part)))}}}"
    if is_dataclass(part):
        inside = ", ".join(spelled(getattr(part, field.name)) for field in fields(part))
        return f"{type(part).__name__}({inside})"
    return repr(part)
