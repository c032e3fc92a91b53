"""Signature chains: signed values that parties pass on, and the machine that collects them in rounds.

The general (party 0) signs a value and sends it. Each party that passes it on adds its own signature. A signature
covers the value and all signatures before it. No party can therefore change the value of a chain, remove a signature
from the middle, or move a signature into another chain. Traitors can withhold a chain or remove its last signatures,
but they cannot sign a value for an honest general. Two values with the general's signature prove that the general is a
traitor.

A chain of r signatures counts only if it arrives by the end of round r. If one of its r signers is honest, this party
has sent the value to all others in time. Otherwise all r signers are traitors. If there are more rounds than traitors,
a chain that arrives in the last round has an honest signer. All honest parties therefore know its value by the end of
that round.

References
----------
.. [1] D. Dolev, H. R. Strong, "Authenticated algorithms for Byzantine agreement", SIAM Journal on Computing 12
       (1983) 656-666, doi:10.1137/0212045.
"""

from abc import abstractmethod
from dataclasses import dataclass
from typing import Any, ClassVar, NamedTuple

from .keys import Keys, Signature
from .machine import Accuse, Decide, Effect, Machine, Message, Seat, Send, Step, Timer, Value, is_value

__all__ = ["Gatherer", "Signed", "made_up"]


@dataclass(frozen=True, slots=True)
class Signed(Message):
    """A value with its chain of signatures.

    The general's signature is the first.

    Examples
    --------
    >>> keys = Keys((0, 2), b"run")
    >>> order = Signed(1).by(0, keys).by(2, keys)
    >>> print(order, order.is_genuine(keys, n=3), order.saying(0).is_genuine(keys, n=3))
    1:0:2 True False
    """

    value: Value
    signatures: tuple[Signature, ...] = ()

    @property
    def signers(self) -> tuple[int, ...]:
        """The signers in order."""
        return tuple([signature.signer for signature in self.signatures])

    def by(self, signer: int, keys: Keys) -> Signed:
        """Return the value with one more signature."""
        added = keys.sign(signer, (self.value, self.signatures))
        return Signed(self.value, (*self.signatures, added))

    def sign_again(self, keys: Keys) -> Signed:
        chain = Signed(self.value)
        for signature in self.signatures:
            if signature.signer in keys.owners:
                chain = chain.by(signature.signer, keys)
            else:
                chain = Signed(self.value, (*chain.signatures, signature))
        return chain

    def is_genuine(self, keys: Keys, n: int) -> bool:
        """Return whether all signatures are valid and come from different parties 0..n-1, with party 0 first."""
        if not is_value(self.value) or not all(
            isinstance(link, Signature) and type(link.signer) is int for link in self.signatures
        ):
            return False
        signers = self.signers
        if signers[:1] != (0,) or len(set(signers)) < len(signers) or max(signers) >= n or min(signers) < 0:
            return False
        return all(
            keys.verify(signature, (self.value, self.signatures[:before]))
            for before, signature in enumerate(self.signatures)
        )

    def __str__(self) -> str:
        return ":".join(map(str, (self.value, *self.signers)))


def made_up(seat: Seat, values: tuple[Value, ...], rounds: int) -> tuple[Message, ...]:
    """Return the chains that a coalition can sign.

    If the general belongs to the coalition, there is one genuine chain for each value and each length. A chain of r
    signatures counts until the end of round r, so the coalition can release a long chain late. Honest parties then have
    few rounds left to pass it on. Without the general, the coalition can sign only invalid chains. One of them is
    returned for each value.
    """
    owners = sorted(seat.keys.owners)
    if owners[:1] != [0]:  # without the general, the first signature of every chain is wrong
        return tuple(Signed(value).by(owner, seat.keys) for value in values for owner in owners[:1])
    chains = []
    for value in values:
        chain = Signed(value)
        for owner in owners[:rounds]:
            chain = chain.by(owner, seat.keys)
            chains.append(chain)
    return tuple(chains)


class _State(NamedTuple):
    round: int = 0  # number of rounds that have ended
    held: tuple[Value, ...] = ()  # ascending
    waiting: tuple[Signed, ...] = ()  # one chain for each value not yet accepted, in the order of acceptance


@dataclass(frozen=True)
class Gatherer(Machine):
    """A party that collects the values that the general, party 0, has signed, and decides.

    If the party has exactly one value, it decides this value. Otherwise it decides 0. The party accepts a chain of r
    signatures at the end of round r. If there are several chains for a value, it takes the shortest. Among chains of
    equal length, it takes the first in the order of their signers' ids. The order in which messages arrive therefore
    does not matter.

    Attributes
    ----------
    most : int or None
        Greatest number of values that the party accepts; None if there is no limit.
    """

    most: ClassVar[int | None] = None

    seat: Seat
    rounds: int

    @abstractmethod
    def audience(self, order: Signed) -> tuple[int, ...]:
        """Return the parties to which a newly accepted value is passed on."""

    def start(self) -> Step:
        """Begin the first round. The general sends its value to all others."""
        seat = self.seat
        if seat.node != 0:
            return _State(), (Timer(1, 1),)
        order = Signed(seat.value).by(0, seat.keys)
        return _State(held=(seat.value,)), (Send(seat.others, order), Timer(1, 1))

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        """Store a value if it is new and its chain arrives in time.

        The sender of the message does not matter.
        """
        if not isinstance(message, Signed) or not isinstance(message.signatures, tuple):
            return state, ()
        if not state.round < len(message.signatures) <= self.rounds or message.value in state.held:
            return state, ()
        if len(state.held) == self.most or not message.is_genuine(self.seat.keys, self.seat.n):
            return state, ()

        # a traitor can sign any number of values, so a party stores no more than its limit
        return state._replace(waiting=_add_chain(state.waiting, message)[: self.most]), ()

    def timeout(self, state: _State, name: Any) -> Step:
        """End round r: accept chains of r signatures, sign and pass them on, and decide after the last round."""
        seat, now, held = self.seat, state.round + 1, state.held
        effects: list[Effect] = []
        due = [order for order in state.waiting if len(order.signatures) == now]
        for order in due[: None if self.most is None else self.most - len(held)]:
            held = (*held, order.value)
            audience = self.audience(order)
            if now < self.rounds and audience:
                effects.append(Send(audience, order.by(seat.node, seat.keys)))

        held = tuple(sorted(held))
        if len(state.held) < 2 <= len(held):
            effects.append(Accuse(0, f"it signed {held[0]} and {held[1]}"))
        if now < self.rounds:
            effects.append(Timer(now + 1, 1))
        else:
            effects.append(Decide(held[0] if len(held) == 1 else 0, now))

        waiting = tuple(order for order in state.waiting if len(order.signatures) > now)
        return _State(now, held, waiting), tuple(effects)


def _add_chain(waiting: tuple[Signed, ...], order: Signed) -> tuple[Signed, ...]:
    """Add a chain.

    Keep only one chain for each value (see `Gatherer`), and sort the chains by length and value.
    """
    first = min(
        (order, *(chain for chain in waiting if chain.value == order.value)),
        key=lambda chain: (len(chain.signatures), chain.signers),
    )
    others = (chain for chain in waiting if chain.value != order.value)
    return tuple(sorted((first, *others), key=lambda chain: (len(chain.signatures), chain.value)))
