"""Abstaining: a party that votes only for values that it approves, and otherwise follows its protocol.

The machine knows only one thing about the protocol: which messages are votes. The party still passes on the votes of
others, because a decision also binds the parties that did not vote for it.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from .machine import Effect, Machine, Message, Seat, Send, State, Step, Value

__all__ = ["Abstaining", "Ballot"]


class Ballot(NamedTuple):
    """The state of the wrapped machine, and the values that the party has voted for, in order."""

    inner: State
    votes: tuple[Value, ...] = ()


@dataclass(frozen=True)
class Abstaining(Machine):
    """A machine that wraps the protocol's machine and removes votes for values that the party does not approve.

    Examples
    --------
    >>> from accord.agents.messages.protocols.bracha import Bracha
    >>> machine = Abstaining(Bracha().machine(Seat(0, n=1, f=0, value=1)), frozenset({0}))
    >>> state, effects = machine.start()
    >>> print(effects[0].message, machine.receive(state, 0, effects[0].message)[1])
    initial(1) ()
    """

    inner: Machine
    approved: frozenset[Value]

    @property
    def seat(self) -> Seat:  # type: ignore[override]
        """The party's seat."""
        return self.inner.seat

    def start(self) -> Step:
        return self._voted((), self.inner.start())

    def receive(self, state: Ballot, sender: int, message: Message) -> Step:
        return self._voted(state.votes, self.inner.receive(state.inner, sender, message))

    def timeout(self, state: Ballot, name: Any) -> Step:
        return self._voted(state.votes, self.inner.timeout(state.inner, name))

    def flip(self, state: Ballot, key: Any, value: Any) -> Step:
        return self._voted(state.votes, self.inner.flip(state.inner, key, value))

    def recover(self, kept: Any) -> Step:
        """Restart the wrapped machine.

        The list of votes is lost.
        """
        return self._voted((), self.inner.recover(kept))

    def _voted(self, votes: tuple[Value, ...], step: Step) -> Step:
        """Return the step without the votes for values that the party does not approve."""
        inner, effects = step
        sent: Sequence[Effect] = [effect for effect in effects if not self._is_unwanted(effect)]
        given = [
            effect.message.about for effect in sent if isinstance(effect, Send) and effect.message.is_vote
        ]
        return Ballot(inner, (*votes, *given)), tuple(sent)

    def _is_unwanted(self, effect: Effect) -> bool:
        return (
            isinstance(effect, Send) and effect.message.is_vote and effect.message.about not in self.approved
        )
