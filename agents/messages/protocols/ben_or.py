"""Ben-Or's randomised consensus: parties that see no majority flip a coin.

**Rule.** In each round a party reports its value to all, and waits for n - f reports of this round. If at least
`propose` reports name the same value, it proposes this value to all. Otherwise it sends the empty proposal "?" to all.
Then it waits for n - f proposals of this round. If at least `decide` proposals name the same value, the party decides
this value. Otherwise, if at least `adopt` proposals name the same value, it takes this value into the next round. If
not, it takes the result of a fair coin into the next round. After its decision, a party sends its report and its
proposal for one more round, and stops.
**Guarantee.** The network may be asynchronous, and up to f of n > 2f parties may crash or lose messages. Parties never
propose two values in one round, because each value would need the reports of a majority. If a party decides in a round,
more than f parties proposed its value. Every other party misses at most f proposals, so it hears at least one proposal
of this value, and adopts the value. In the next round all parties report and propose only this value, and decide. A
party that decided earlier has already sent its messages for that round, so no party waits for it forever. With
probability 1 all parties eventually decide. If all inputs are equal, they decide this value in round 1.
**Cost.** Each round takes two message delays and 2n(n - 1) messages, not counting self-messages. The parties also send
the messages of the round after their decision. The number of rounds is small if f = O(sqrt(n)), and exponential if f is
near n/2. With n <= 2f + 2 an adversary can raise the mean number of rounds to 2^(n-1) + 1 or more (see
`analysis.theory.ben_or`).
**Names.** Randomised binary consensus, local-coin consensus, free choice.

``coin=zero`` and ``coin=own`` replace the coin by the value 0, or by the party's own value. The protocol is then
deterministic, and must fail [3]_: parties still never disagree, but an adversary can prevent every decision forever,
even if no party crashes. ``accord explore "ben-or(coin=zero)"`` finds such a run.

With thresholds other than the defaults ``propose=n // 2 + 1, adopt=1, decide=f + 1`` parties may decide different
values, or never decide.

References
----------
.. [1] M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols", PODC 1983,
       27-30, doi:10.1145/800221.806707.
.. [2] M. K. Aguilera, S. Toueg, "The correctness proof of Ben-Or's randomized consensus algorithm", Distributed
       Computing 25 (2012) 371-381, doi:10.1007/s00446-012-0162-z.
.. [3] M. J. Fischer, N. A. Lynch, M. S. Paterson, "Impossibility of distributed consensus with one faulty process",
       Journal of the ACM 32 (1985) 374-382, doi:10.1145/3149.214121.

Examples
--------
>>> from accord.models import Generals
>>> model = Generals(network="complete(n=5)", protocol="ben-or", initial="bits(p=1)", f=2, rng=1).run()
>>> model.outcome()["rounds"], model.outcome()["messages"]
(1, 80)
"""

from bisect import bisect_left
from collections.abc import Mapping
from dataclasses import dataclass, replace
from operator import itemgetter
from typing import Any, ClassVar, Literal, NamedTuple

from pydantic import Field

from ....core.fields import declare_optional_count
from ..machine import Decide, Effect, Flip, Machine, Message, Seat, Send, Step, Value
from . import Faults, Problem, Protocol, Timing, exactly

__all__ = ["BenOr"]


@dataclass(frozen=True, slots=True)
class _Report(Message):
    round: int
    value: Value


@dataclass(frozen=True, slots=True)
class _Proposal(Message):
    round: int
    value: Value | None  # None is "?"


class BenOr(Protocol):
    """Parties exchange reports and proposals, and flip coins."""

    problem: ClassVar[Problem] = Problem.CONSENSUS
    all_to_all: ClassVar[bool] = True
    binary: ClassVar[bool] = True
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS
    faults: ClassVar[Faults] = Faults.OMISSION

    propose: int | None = declare_optional_count(
        "number of reports of the same value that a party needs to propose this value; by default n // 2 + 1",
        title="Threshold for proposing (messages)",
    )
    adopt: int | None = declare_optional_count(
        "number of proposals of the same value that a party needs to adopt this value; by default 1",
        title="Threshold for adopting (messages)",
    )
    decide: int | None = declare_optional_count(
        "number of proposals of the same value that a party needs to decide this value; by default f + 1",
        title="Threshold for deciding (messages)",
    )
    coin: Literal["fair", "zero", "own"] = Field(
        "fair",
        title="Type of coin",
        description="value of a party that hears no proposal: the result of a fair coin, always 0 (zero), or the value "
        "that it had before (own)",
    )

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return dict(zip(("propose", "adopt", "decide"), map(exactly, self.thresholds(n, f)), strict=True))

    def least(self, f: int) -> int:
        return 2 * f + 1

    def thresholds(self, n: int, f: int) -> tuple[int, int, int]:
        """Return the default thresholds to propose, to adopt and to decide."""
        return n // 2 + 1, 1, f + 1

    def machine(self, seat: Seat) -> Machine:
        propose, adopt, decide = self.thresholds(seat.n, seat.f)
        return _Machine(seat, self.propose or propose, self.adopt or adopt, self.decide or decide, self.coin)

    def phase(self, message: Message) -> int | None:
        """Return the stage of a report or a proposal. Each round has two stages."""
        return _find_stage(message)

    def renumbered(self, part: Any, rounds: int) -> Any:
        if not isinstance(part, _State):
            return replace(part, round=part.round - rounds)
        early = tuple((stage - 2 * rounds, heard) for stage, heard in part.early)
        return part._replace(stage=None if part.stage is None else part.stage - 2 * rounds, early=early)

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return every report and every proposal of the first three rounds."""
        return tuple(
            message
            for r in range(1, 4)
            for message in (
                *(_Report(r, value) for value in values),
                *(_Proposal(r, value) for value in (*values, None)),
            )
        )


class _Heard(NamedTuple):
    """The parties that sent a message of a stage, and those that sent 0 and 1. Bit k is party k."""

    everybody: int = 0
    zeros: int = 0
    ones: int = 0

    @property
    def favourite(self) -> tuple[int, int]:
        """The value, 0 or 1, that more parties sent, and the number of these parties."""
        zeros, ones = self.zeros.bit_count(), self.ones.bit_count()
        return (1, ones) if ones > zeros else (0, zeros)


# A stage is one half of a round: a party first waits for reports, and then for proposals. The stages of round r have
# the numbers 2r and 2r + 1.
_Early = tuple[tuple[int, _Heard], ...]  # in the order of stages


class _State(NamedTuple):
    value: int
    stage: int | None  # None once it has decided
    heard: _Heard = _Heard()  # in this stage
    early: _Early = ()  # in later stages


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    propose: int
    adopt: int
    decide: int
    coin: str = "fair"

    def is_stopped(self, state: _State) -> bool:
        return state.stage is None

    def start(self) -> Step:
        return self._begin_round(1 if self.seat.value == 1 else 0, 1, ())

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        stage, now = _find_stage(message), state.stage
        if stage is None or now is None or stage < now:
            return state, ()

        said = message.value  # type: ignore[attr-defined]
        if stage == now:
            value, _, heard, early = state
            return self._advance_stages(_State(value, now, _add_message(heard, sender, said), early))

        before, heard, after = _split_early_messages(state.early, stage)
        return state._replace(early=(*before, (stage, _add_message(heard, sender, said)), *after)), ()

    def flip(self, state: _State, key: Any, value: int) -> Step:
        if state.stage is None:
            return state, ()
        return self._begin_round(value, state.stage // 2 + 1, state.early)

    def _begin_round(self, value: int, r: int, early: _Early) -> Step:
        """Begin round r."""
        return self._advance_stages(
            _enter_stage(value, 2 * r, early), Send(self.seat.everyone, _Report(r, value))
        )

    def _advance_stages(self, state: _State, *effects: Effect) -> Step:
        """Continue as long as there are enough messages.

        Messages of later stages may have arrived already.
        """
        enough = self.seat.n - self.seat.f
        if state.heard.everybody.bit_count() < enough:
            return state, effects

        everyone = self.seat.everyone
        done = list(effects)
        while state.stage is not None and state.heard.everybody.bit_count() >= enough:
            value, votes = state.heard.favourite
            r, proposals = divmod(state.stage, 2)
            if not proposals:
                done.append(Send(everyone, _Proposal(r, value if votes >= self.propose else None)))
                state = _enter_stage(state.value, 2 * r + 1, state.early)
            elif votes >= self.decide:
                # the party stops, so it sends now what the others need from it in the next round
                last = Send(everyone, _Report(r + 1, value)), Send(everyone, _Proposal(r + 1, value))
                return _State(value, None), (*done, Decide(value, r), *last)
            elif votes >= self.adopt:
                done.append(Send(everyone, _Report(r + 1, value)))
                state = _enter_stage(value, 2 * (r + 1), state.early)
            elif self.coin == "fair":
                done.append(Flip(r))
                break
            else:
                value = 0 if self.coin == "zero" else state.value
                done.append(Send(everyone, _Report(r + 1, value)))
                state = _enter_stage(value, 2 * (r + 1), state.early)
        return state, tuple(done)


def _enter_stage(value: int, stage: int, early: _Early) -> _State:
    """Return the state at the beginning of a stage. It includes messages of this stage that came early."""
    _, heard, after = _split_early_messages(early, stage)
    return _State(value, stage, heard, after)


def _split_early_messages(early: _Early, stage: int) -> tuple[_Early, _Heard, _Early]:
    """Divide early messages into those of earlier stages, of this stage, and of later stages."""
    if not early:
        return early, _Heard(), early
    at = bisect_left(early, stage, key=itemgetter(0))
    if at < len(early) and early[at][0] == stage:
        return early[:at], early[at][1], early[at + 1 :]
    return early[:at], _Heard(), early[at:]


def _find_stage(message: Message) -> int | None:
    """Return the stage of a message, or None if it is invalid."""
    proposals = isinstance(message, _Proposal)
    if not (proposals or isinstance(message, _Report)) or not isinstance(message.round, int):  # type: ignore[attr-defined]
        return None
    if message.value in (0, 1) or (message.value is None and proposals):  # type: ignore[attr-defined]
        return 2 * message.round + proposals  # type: ignore[attr-defined]
    return None


def _add_message(heard: _Heard, sender: int, value: Value | None) -> _Heard:
    """Add a party's message to those of a stage. Only the first message of each party counts."""
    everybody, zeros, ones = heard
    bit = 1 << sender
    if everybody & bit:
        return heard
    if value is None:
        return _Heard(everybody | bit, zeros, ones)
    return _Heard(everybody | bit, zeros, ones | bit) if value else _Heard(everybody | bit, zeros | bit, ones)
