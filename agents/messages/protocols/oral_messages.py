"""Oral messages OM(m): for m rounds parties pass on what they heard, and then they decide by majority.

**Rule.** The general (party 0) sends its order to all lieutenants. In OM(m) each lieutenant then passes the order on to
the other lieutenants, as the general of an instance of OM(m - 1) with them. In OM(0) a lieutenant believes what it
hears. In OM(m) it believes the majority of several orders: the order that it heard from the general, and the order that
it believes in each instance of OM(m - 1) with another lieutenant as general. A missing order counts as 0 (retreat). If
there is no majority, the lieutenant believes 0. All instances run in parallel. In round r every lieutenant receives one
message for each path on which the order can have reached it. A path begins with the general and has r different
parties.
**Guarantee.** The network must be synchronous, and up to m of n > 3m parties may be Byzantine. All honest lieutenants
obey the same order (IC1). If the general is honest, they obey its order (IC2).
**Cost.** m + 1 rounds, and the sum over k = 0..m of (n - 1)(n - 2)...(n - 1 - k) messages. This number is exponential
in m. Traitors do not change the number of messages that honest parties send.
**Names.** OM(m), interactive consistency, exponential information gathering (EIG), unauthenticated Byzantine
generals.

The protocol can fail if `m` is below the number of traitors. In ``oral-messages(m=0)`` all lieutenants believe whatever
the general says.

References
----------
.. [1] L. Lamport, R. Shostak, M. Pease, "The Byzantine generals problem", ACM Transactions on Programming Languages
       and Systems 4 (1982) 382-401, doi:10.1145/357172.357176, section 3.
.. [2] M. Pease, R. Shostak, L. Lamport, "Reaching agreement in the presence of faults", Journal of the ACM 27
       (1980) 228-234, doi:10.1145/322186.322188.

Examples
--------
>>> from accord.agents.messages.machine import Seat
>>> protocol = OralMessages()
>>> order = protocol.machine(Seat(0, n=4, f=1, value=1)).start()[1][0]
>>> machine = protocol.machine(Seat(2, n=4, f=1))
>>> state, _ = machine.receive(machine.start()[0], 0, order.message)
>>> passed_on = machine.timeout(state, 1)[1][0]
>>> print(passed_on.to, passed_on.message)
(1, 3) order(1, (0,))
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from itertools import chain, islice
from math import perm
from typing import Any, ClassVar, NamedTuple

import numpy as np
from numpy.typing import NDArray
from pydantic import Field

from ....core.errors import InputError
from ..batch import Batch
from ..machine import Decide, Effect, Machine, Message, Seat, Send, Step, Timer, Value, is_value
from . import Problem, Protocol, Timing, at_least

__all__ = ["OralMessages"]

_MOST_MESSAGES = 5_000_000  # more would not fit into memory
_MOST_LIES = 100  # limit for each value; without it, there would be one lie for each path

_Path = tuple[int, ...]  # the senders in order, the general first


@dataclass(frozen=True, slots=True)
class _Order(Message):
    value: Value
    path: _Path  # the parties that passed the order on before the sender, the general first


class OralMessages(Protocol):
    """OM(m): nested majority votes, m levels deep."""

    problem: ClassVar[Problem] = Problem.BROADCAST
    timing: ClassVar[Timing] = Timing.SYNCHRONOUS
    fallback: ClassVar[Value | None] = 0
    sender_listens: ClassVar[bool] = False

    m: int | None = Field(
        None,
        ge=0,
        title="Number of relay rounds m",
        description="number of times that orders are passed on; by default f",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"m": at_least(f)}

    def least(self, f: int) -> int:
        return 3 * f + 1

    def machine(self, seat: Seat) -> Machine:
        """Return the machine of an honest party.

        Raises
        ------
        InputError
            If there would be too many messages to simulate.
        """
        return _Machine(seat, self._depth(seat))

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return the reports that this party could send, true or false.

        If there are many, return those of the first rounds.
        """
        node = seat.node
        levels = _tree(seat.n, self._depth(seat)).levels
        paths = (path[:-1] for level in levels for path in level if path[-1] == node)
        return tuple(_Order(value, path) for path in islice(paths, _MOST_LIES) for value in values)

    def _depth(self, seat: Seat) -> int:
        m = seat.f if self.m is None else self.m
        total = product = 1
        for k in range(min(m, seat.n - 2) + 1):
            product *= seat.n - 1 - k
            total += product
            if total > _MOST_MESSAGES:
                raise InputError(
                    f"{self}: OM({m}) sends more than {_MOST_MESSAGES} messages among n={seat.n} parties",
                    f"use m <= {k - 1}, fewer parties, or signed-messages",
                )
        return m


class _Tree(NamedTuple):
    """All paths by length, and the position of each path in this order."""

    levels: tuple[tuple[_Path, ...], ...]
    places: Mapping[_Path, int]


@lru_cache(maxsize=4)
def _tree(n: int, m: int) -> _Tree:
    levels: list[tuple[_Path, ...]] = [((0,),)]
    while len(levels) <= m and levels[-1]:
        levels.append(tuple((*path, node) for path in levels[-1] for node in range(n) if node not in path))
    return _Tree(tuple(levels), {path: place for place, path in enumerate(chain.from_iterable(levels))})


# for each value, in ascending order, the paths on which it came; bit k is the path at position k
_Heard = tuple[tuple[Value, int], ...]


class _State(NamedTuple):
    round: int  # number of rounds that have ended
    heard: _Heard


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    m: int

    def start(self) -> Step:
        seat = self.seat
        orders = (Send(seat.others, _Order(seat.value, ())),) if seat.node == 0 else ()
        return _State(0, ()), (*orders, Timer(1, 1))

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        if not isinstance(message, _Order) or not _is_sound(message) or len(message.path) < state.round:
            return state, ()
        place = self._tree.places.get((*message.path, sender))
        if place is None:
            return state, ()
        return _State(state.round, _add_value(state.heard, message.value, 1 << place)), ()

    def timeout(self, state: _State, name: Any) -> Step:
        now = state.round + 1
        values = self._values_by_path(state.heard)
        if now <= self.m:
            return state._replace(round=now), (*self._send_reports(values, now), Timer(now + 1, 1))
        value = self.seat.value if self.seat.node == 0 else self._resolve_path(values, (0,))
        return _State(now, ()), (Decide(value, now),)

    @property
    def _tree(self) -> _Tree:
        return _tree(self.seat.n, self.m)

    def _values_by_path(self, heard: _Heard) -> list[Value]:
        """Return the value that came on each path, or 0 if nothing came."""
        values: list[Value] = [0] * len(self._tree.places)
        for value, places in heard:
            for place, bit in enumerate(reversed(f"{places:b}")):
                if bit == "1":
                    values[place] = value
        return values

    def _send_reports(self, values: list[Value], now: int) -> list[Effect]:
        """Return the messages that pass on the values of the round that has just ended."""
        tree, node = self._tree, self.seat.node
        if now > len(tree.levels):
            return []

        reports: list[Effect] = []
        for path in tree.levels[now - 1]:
            others = tuple(other for other in self.seat.others if other not in path)
            if node not in path and others:
                reports.append(Send(others, _Order(values[tree.places[path]], path)))
        return reports

    def _resolve_path(self, values: list[Value], path: _Path) -> Value:
        """Return the majority of several values: the order that came on a path, and what the others report about it."""
        own = values[self._tree.places[path]]
        if len(path) > self.m:
            return own
        reports = [
            self._resolve_path(values, (*path, other)) for other in self.seat.others if other not in path
        ]
        return _find_majority([own, *reports])

    # Many runs at once --------------------------------------------------------------------------

    @property
    def load(self) -> int:
        """Number of entries that one run of a batch adds to the largest array."""
        return 2 * self.seat.n * len(_build_levels(self.seat.n, self.m)[-1].last)

    def play(self, batch: Batch) -> None:
        """Simulate all runs of a batch. Each level of the tree is an array (runs, copies, paths)."""
        n = self.seat.n
        # values as their ranks in one byte each, because the trees are large
        lies = batch.instead[~np.isnan(batch.instead)]
        values = np.unique([0.0, *batch.inputs.flat, *lies.flat])
        default = int(np.searchsorted(values, 0.0))
        ranks = [np.searchsorted(values, batch.told(np.full_like(batch.inputs, value))) for value in values]
        reported = np.stack(ranks, axis=2).astype(np.int8)  # last axis: the rank of the copy's honest value

        # down the tree: in each round, the parties report what they heard in the round before
        received = [np.searchsorted(values, batch.inputs)[..., None].astype(np.int8)]
        tree = _build_levels(n, self.m)
        party = np.arange(batch.copies) % n
        for level, (parent, last, _) in enumerate(tree, 1):
            heard = np.full((batch.runs, batch.copies, len(last)), default, dtype=np.int8)
            for speaker in range(n):
                paths, copies = np.flatnonzero(last == speaker), slice(speaker, None, n)
                true = received[-1][:, copies][..., parent[paths]]
                claims = np.take_along_axis(reported[:, copies], true, axis=2)
                hearers = batch.hears[speaker][..., None]
                claims = np.take_along_axis(claims, np.maximum(hearers // n, 0), axis=1)
                heard[..., paths] = np.where(hearers >= 0, claims, default)
            received.append(heard)

            # for each speaker and listener, the number of paths of the previous round that contain neither of them
            speak, listen = (party == 0, True) if level == 1 else (party > 0, np.arange(n) > 0)
            reports = perm(n - 3, level - 2) if 1 < level < n else int(level == 1)
            batch.count(reports * (speak[:, None] & listen), 1 + 8 * level)
            batch.pass_round()

        # up the tree: the verdict on a path is the majority of its own value and the verdicts on its extensions
        verdict = received.pop()
        for level in range(self.m, 0, -1):
            own = received.pop()
            place = tree[level].place[party]
            reported = verdict.reshape(*own.shape, n - level)
            to_itself = np.take_along_axis(reported, np.maximum(place, 0)[None, ..., None], axis=3)[..., 0]
            verdict = np.full_like(own, default)
            for code in range(len(values)):
                votes = (reported == code).sum(axis=3, dtype=np.int16) + (own == code)
                votes -= (to_itself == code) & (place >= 0)
                verdict[2 * votes > n - level] = code

        decisions = values[verdict[..., 0]]
        decisions[:, ::n] = batch.inputs[:, ::n]  # the general obeys its own order
        batch.decide(decisions)


class _Level(NamedTuple):
    """The paths of one round in the order of `_Tree`, as (paths,) arrays."""

    parent: NDArray[np.intp]  # position of the path without its last party, in the level above
    last: NDArray[np.intp]
    # (n, paths above): rank of each party among the parties that can extend the path; -1 if it cannot
    place: NDArray[np.intp]


@lru_cache(maxsize=4)
def _build_levels(n: int, m: int) -> tuple[_Level, ...]:
    levels = []
    paths = np.zeros((1, 0), dtype=np.intp)
    for level in range(m + 1):
        free = np.ones((len(paths), n), dtype=bool)
        free[np.arange(len(paths))[:, None], paths] = False
        if level == 0:
            free[:, 1:] = False
        parent, last = np.nonzero(free)
        levels.append(_Level(parent, last, np.where(free, free.cumsum(axis=1) - 1, -1).T))
        paths = np.concatenate([paths[parent], last[:, None]], axis=1)
    return tuple(levels)


def _is_sound(order: _Order) -> bool:
    path = order.path
    return is_value(order.value) and isinstance(path, tuple) and all(type(node) is int for node in path)


def _add_value(heard: _Heard, value: Value, bit: int) -> _Heard:
    """Add a value that came on a path. Of two values on one path only the smaller one counts."""
    for at, (known, places) in enumerate(heard):
        if known <= value and places & bit:
            return heard
        if known == value:
            return (*heard[:at], (known, places | bit), *_remove_path(heard[at + 1 :], bit))
        if known > value:
            return (*heard[:at], (value, bit), *_remove_path(heard[at:], bit))
    return (*heard, (value, bit))


def _remove_path(heard: _Heard, bit: int) -> _Heard:
    return tuple((known, places & ~bit) for known, places in heard if places != bit)


def _find_majority(votes: list[Value]) -> Value:
    middle = sorted(votes)[len(votes) // 2]  # a majority value is always in the middle
    return middle if 2 * votes.count(middle) > len(votes) else 0
