"""Ratification: a quorum signs a proposal, and the signatures form a certificate that binds all parties.

**Rule.** The proposer (party 0) sends its value to all. A party signs only the first value that it hears from the
proposer, and returns the signature as its vote. A `quorum` of votes for one value forms a certificate, which the
proposer sends to all. A party that sees a certificate for the first time passes it on to all others, and ratifies the
value.
**Guarantee.** The network may be asynchronous, and up to f of n > 3f parties may be Byzantine. No two honest parties
ratify different values. If one honest party ratifies a value, all honest parties ratify it. If the proposer is honest,
all honest parties ratify its proposal. If the proposer is a traitor, perhaps no party ever ratifies a value. Honest
parties are allowed to refuse their vote. An honest proposal is then ratified if a quorum of honest parties votes for
it. If there are certificates for two values, the parties that signed both are proven traitors. There are at least
2 * quorum - n of them.
**Cost.** 3 message delays and (n - 1)(n + 2) messages, not counting self-messages. Each message has up to n signatures.
**Names.** Signed echo broadcast, verifiable consistent broadcast, echo multicast; a certificate is a quorum or commit
certificate. In a treaty the proposer is the depositary.

The default quorum is ceil((n + f + 1) / 2). Any two such quorums share an honest party, which votes only once. A
greater `quorum` is equally safe. However, if it exceeds n - f, silent traitors can prevent every ratification. If
`quorum` is smaller than the default, an equivocating proposer and f - 1 other traitors that vote twice can make two
certificates. This happens, for example, with ``ratification(quorum=majority)``, ten parties and three colluding
traitors.

References
----------
.. [1] M. K. Reiter, "Secure agreement protocols: reliable and atomic group multicast in Rampart", CCS 1994, 68-80,
       doi:10.1145/191177.191194.
.. [2] C. Cachin, K. Kursawe, F. Petzold, V. Shoup, "Secure and efficient asynchronous broadcast protocols", CRYPTO
       2001, LNCS 2139, 524-541, doi:10.1007/3-540-44647-8_31.

Examples
--------
>>> from accord.agents.messages.keys import Keys
>>> from accord.agents.messages.machine import Seat
>>> machine = Ratification().machine(Seat(2, n=4, f=1, keys=Keys((2,))))
>>> state, effects = machine.receive(machine.start()[0], 0, _Proposal(7))
>>> print(effects[0].to, effects[0].message, Ratification().needed(4, 1))
(0,) vote(7, s2) 3
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple

from pydantic import Field

from ....core.errors import InputError
from ..keys import Keys, Signature
from ..machine import Accuse, Decide, Machine, Message, Seat, Send, Step, Value, is_value
from ..quota import Quota, votes_of
from . import Problem, Protocol, Timing, at_least

__all__ = ["Ratification"]


@dataclass(frozen=True, slots=True)
class _Proposal(Message):
    value: Value


@dataclass(frozen=True, slots=True)
class _Vote(Message):
    is_vote: ClassVar[bool] = True
    value: Value
    signature: Signature

    def sign_again(self, keys: Keys) -> _Vote:
        return _Vote(self.value, _renew_vote(self.signature, self.value, keys))


@dataclass(frozen=True, slots=True)
class _Certificate(Message):
    value: Value
    signatures: tuple[Signature, ...]  # in the order of the signers

    @property
    def signers(self) -> tuple[int, ...]:
        return tuple([signature.signer for signature in self.signatures])

    def sign_again(self, keys: Keys) -> _Certificate:
        votes = [_renew_vote(signature, self.value, keys) for signature in self.signatures]
        return _Certificate(self.value, tuple(votes))

    def is_genuine(self, keys: Keys, n: int, quorum: int) -> bool:
        """Return whether a quorum of the parties 0..n-1 has signed the value."""
        if not isinstance(self.signatures, tuple) or len(self.signatures) != quorum:
            return False
        if not all(_is_vote(signature, self.value, keys, n) for signature in self.signatures):
            return False
        return all(one < other for one, other in zip(self.signers, self.signers[1:], strict=False))

    def __str__(self) -> str:
        return f"certificate({self.value}, {':'.join(map(str, self.signers))})"


class Ratification(Protocol):
    """Parties ratify values that a quorum has signed."""

    problem: ClassVar[Problem] = Problem.BROADCAST
    timing: ClassVar[Timing] = Timing.ASYNCHRONOUS

    quorum: Quota | None = Field(
        None,
        title="Quorum size",
        description="votes needed to ratify: a number, majority (more than half), two-thirds (at least two thirds) or "
        "unanimity; by default ceil((n + f + 1) / 2)",
    )

    @property
    def authenticates(self) -> bool:
        """True, because parties that sign their votes can sign every message."""
        return True

    def proven(self, n: int, f: int) -> Mapping[str, range]:
        return {"quorum": at_least((n + f) // 2 + 1)}

    def unproven(self, n: int, f: int) -> str:
        counted = self if self.quorum is None else self.but(quorum=self.needed(n, f))
        return Protocol.unproven(counted, n, f)

    def check(self, n: int, f: int) -> None:
        """Raise InputError if more votes are needed than there are parties."""
        if self.needed(n, f) > n:
            raise InputError(f"quorum={self.quorum}: there are only {n} parties", f"use quorum <= {n}")

    def least(self, f: int) -> int:
        return 3 * f + 1

    def needed(self, n: int, f: int) -> int:
        return (n + f) // 2 + 1 if self.quorum is None else votes_of(self.quorum, n)

    def machine(self, seat: Seat) -> Machine:
        return _Machine(seat, self.needed(seat.n, seat.f))

    def alphabet(self, seat: Seat, values: tuple[Value, ...]) -> tuple[Message, ...]:
        """Return proposals, the coalition's votes, and certificates that contain only these votes."""
        keys, quorum = seat.keys, self.needed(seat.n, seat.f)
        votes = {value: [_sign_vote(owner, value, keys) for owner in sorted(keys.owners)] for value in values}
        return (
            *(_Proposal(value) for value in values),
            *(_Vote(value, vote) for value in values for vote in votes[value]),
            *(_Certificate(value, tuple(votes[value][:quorum])) for value in values),
        )


def _sign_vote(signer: int, value: Value, keys: Keys) -> Signature:
    return keys.sign(signer, ("vote", value))


def _renew_vote(signature: Signature, value: Value, keys: Keys) -> Signature:
    """Return the same party's vote for a value if the keys can sign it, and otherwise the old signature."""
    return _sign_vote(signature.signer, value, keys) if signature.signer in keys.owners else signature


def _is_vote(signature: Any, value: Any, keys: Keys, n: int) -> bool:
    """Return whether a signature is a vote for a value by one of the parties 0..n-1."""
    if not isinstance(signature, Signature) or type(signature.signer) is not int:
        return False
    return 0 <= signature.signer < n and is_value(value) and keys.verify(signature, ("vote", value))


class _State(NamedTuple):
    voted: bool = False
    votes: tuple[Signature, ...] = ()  # for the proposer's own value, in the order of the signers
    ratified: _Certificate | None = None
    accused: bool = False


@dataclass(frozen=True)
class _Machine(Machine):
    seat: Seat
    quorum: int

    def start(self) -> Step:
        seat = self.seat
        return _State(), (Send(seat.everyone, _Proposal(seat.value)),) if seat.node == 0 else ()

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        seat = self.seat
        if isinstance(message, _Proposal):
            if sender != 0 or state.voted or not is_value(message.value):
                return state, ()
            vote = _Vote(message.value, _sign_vote(seat.node, message.value, seat.keys))
            return state._replace(voted=True), (Send((0,), vote),)
        if isinstance(message, _Vote):
            return self._counted(state, message) if seat.node == 0 and state.ratified is None else (state, ())
        ratified = state.ratified
        if not isinstance(message, _Certificate):
            return state, ()
        is_known = ratified is not None and message.value == ratified.value
        if is_known or not message.is_genuine(seat.keys, seat.n, self.quorum):
            return state, ()
        if ratified is None:
            return self._ratified(state, message)
        return self._compared(state, ratified, message)

    def _counted(self, state: _State, vote: _Vote) -> Step:
        """Count a vote for this party's proposal.

        Each signer has one vote. A quorum of votes ratifies the proposal. The signature must be for the proposal, not
        for the value in the message, because 1.0 and 1 are equal but have different signatures.
        """
        seat = self.seat
        if not _is_vote(vote.signature, seat.value, seat.keys, seat.n):
            return state, ()
        votes = {signature.signer: signature for signature in (vote.signature, *state.votes)}
        state = state._replace(votes=tuple(votes[signer] for signer in sorted(votes)))
        if len(votes) < self.quorum:
            return state, ()
        return self._ratified(state, _Certificate(seat.value, state.votes))

    def _ratified(self, state: _State, certificate: _Certificate) -> Step:
        passed_on = Send(self.seat.others, certificate)
        return state._replace(ratified=certificate), (passed_on, Decide(certificate.value))

    def _compared(self, state: _State, mine: _Certificate, other: _Certificate) -> Step:
        """Accuse each party that voted for two values, but only once."""
        if state.accused:
            return state, ()
        both = sorted(set(mine.signers) & set(other.signers))
        reason = f"it voted for {mine.value} and {other.value}"
        return state._replace(accused=True), tuple(Accuse(node, reason) for node in both)
