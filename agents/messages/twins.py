"""Twins: two honest copies of one party, each with its own audience.

A traitor that equivocates runs the honest machine twice, with different inputs. Each copy sends only to its own
audience. Both copies hear the messages of all other parties, but not each other. Clients are an exception: their
requests are the inputs of servers, so each copy hears only the clients in its audience. Every message could come from
an honest party, so no check of a single message detects the lie.

References
----------
.. [1] S. Bano, A. Sonnino, A. Chursin, D. Perelman, Z. Li, A. Ching, D. Malkhi, "Twins: BFT systems made robust",
       OPODIS 2021, LIPIcs 217, 7:1-7:29, doi:10.4230/LIPIcs.OPODIS.2021.7.
"""

from collections.abc import Hashable, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from .faulty_machine import HonestCopy, Puppet, Role, begins_fault, is_outside_protocol, taken_over
from .machine import Effect, Flip, Lead, Machine, Message, Send, State, Step, Timer, Value
from .relay import open_packet

__all__ = ["Twins"]


@dataclass(frozen=True, slots=True)
class _Aside(Message):
    """A message for only one of the copies, the one with number `side`."""

    side: int
    message: Message

    def addressee(self, to: int) -> int:
        return self.message.addressee(to)

    def author(self, sender: int) -> int:
        return self.message.author(sender)


class _Of(NamedTuple):
    """The name of a timer or a coin flip, with the number of its copy."""

    side: int
    key: Hashable

    @property
    def begins_fault(self) -> bool:
        """Whether the timer begins the fault of a conduct that the copy follows."""
        return begins_fault(self.key)

    @property
    def is_outside_protocol(self) -> bool:
        """Whether the timer belongs to the queue, or to a conduct that the copy follows."""
        return is_outside_protocol(self.key)

    def __str__(self) -> str:
        return f"{self.key}, copy {self.side}"


class Twins(Puppet):
    """Copies of the honest machine with disjoint audiences.

    Parameters
    ----------
    role
        The information and the keys of the traitor.
    audiences
        For each copy, the parties that it sends to. A relayed packet of another party is forwarded by the copy whose
        audience has the next party on the route. A copy does not hear clients outside its audience.
    inputs
        The input of each copy.
    together
        If True, copies of different traitors send messages to each other only if they have the same number. If False,
        each traitor belongs to one of the audiences, like an honest party.
    """

    def __init__(
        self,
        role: Role,
        audiences: tuple[frozenset[int], ...],
        inputs: tuple[Value, ...],
        *,
        together: bool = False,
    ) -> None:
        super().__init__(role)
        self.audiences = audiences
        self.copies: tuple[Machine, ...] = tuple(role.honest(value) for value in inputs)
        friends = role.coalition if together else ()
        self.allies = frozenset((role.seat.node, *friends))

    def is_stopped(self, state: tuple[State, ...]) -> bool:
        """Return whether all copies have stopped."""
        return all(copy.is_stopped(copy_state) for copy, copy_state in zip(self.copies, state, strict=True))

    def start(self) -> Step:
        """Start all copies."""
        return self._merge_steps([copy.start() for copy in self.copies])

    def take_over(self, state: State, effects: Sequence[Effect], kept: Any = None) -> Step:
        """Let all copies continue from the state of an honest machine.

        If the honest machine has only just started, start all copies from the beginning.
        """
        honest = self.honest
        while isinstance(honest, Puppet):  # the party has not followed any of the joined conducts yet
            honest = honest.honest
        if _normalise_step((state, effects)) == _normalise_step(honest.start()):
            return self.start()
        return self._merge_steps([taken_over(copy, state, effects, kept) for copy in self.copies])

    def recover(self, kept: Any) -> Step:
        """Restart all copies without persisted data, because the copies persist nothing."""
        return self._merge_steps([copy.recover(None) for copy in self.copies])

    def recover_without_disk(self) -> Step:
        """Restart all copies after the loss of the disk."""
        return self._merge_steps([copy.recover_without_disk() for copy in self.copies])

    def resume(self, state: tuple[State, ...]) -> Step:
        """Resume all copies."""
        return self._merge_steps([copy.resume(state[side]) for side, copy in enumerate(self.copies)])

    def receive(self, state: tuple[State, ...], sender: int, message: Message) -> Step:
        """Pass a message to every copy that should hear it.

        A client's message is for the copies whose audience includes the client. Some messages are for a single copy.
        All copies hear the other messages.
        """
        sides, message = self._find_hearers(sender, message)
        steps = [
            copy.receive(state[side], sender, message) if side in sides else (state[side], ())
            for side, copy in enumerate(self.copies)
        ]
        return self._merge_steps(steps)

    def timeout(self, state: tuple[State, ...], name: Any) -> Step:
        """Pass an expired timer to the copy that set it, or to all copies if it was set before they existed."""
        if not isinstance(name, _Of):
            steps = [copy.timeout(state[side], name) for side, copy in enumerate(self.copies)]
            return self._merge_steps(steps)
        return self._update_copy(state, name.side, self.copies[name.side].timeout(state[name.side], name.key))

    def flip(self, state: tuple[State, ...], key: Any, value: object) -> Step:
        """Pass the result of a coin flip to the copy that asked for it, or to all copies if no copy did."""
        if not isinstance(key, _Of):
            steps = [copy.flip(state[side], key, value) for side, copy in enumerate(self.copies)]
            return self._merge_steps(steps)
        return self._update_copy(state, key.side, self.copies[key.side].flip(state[key.side], key.key, value))

    def honest_copies(self) -> tuple[HonestCopy, ...] | None:
        """Return both copies."""
        copies = zip(self.copies, self.audiences, strict=True)
        return self.alone(*(HonestCopy(copy.seat.value, audience, self.allies) for copy, audience in copies))

    def _find_hearers(self, sender: int, message: Message) -> tuple[set[int], Message]:
        """Return the numbers of the copies that hear a message, and the message without its mark for one copy."""
        sides = set(range(len(self.copies)))
        if isinstance(message, _Aside):
            sides = {message.side} if sender in self.allies else set()
            message = message.message

        # the mark of a distant ally is inside its packet
        author, content = open_packet(self.seat.node, sender, message)
        is_packet = content is not message
        if is_packet and isinstance(content, _Aside):
            sides &= {content.side} if author in self.allies else set()
            message = replace(message, message=content.message)  # type: ignore[type-var]

        _, clients = self.seat.kinds
        if author in clients and author not in self.allies:
            sides = {side for side in sides if author in self.audiences[side]}
        return sides, message

    def _merge_steps(self, steps: Sequence[Step]) -> Step:
        states = []
        effects: list[Effect] = []
        for side, (state, effects_of_copy) in enumerate(steps):
            states.append(state)
            if effects_of_copy:
                effects += self._restrict_effects(side, effects_of_copy)
        return tuple(states), tuple(effects)

    def _update_copy(self, state: tuple[State, ...], side: int, step: Step) -> Step:
        after, effects = step
        return (*state[:side], after, *state[side + 1 :]), tuple(self._restrict_effects(side, effects))

    def _restrict_effects(self, side: int, effects: Sequence[Effect]) -> Sequence[Effect]:
        """Return the effects of a copy, restricted to its audience."""
        allies, listeners = self.allies, self.audiences[side]
        rewritten: list[Effect] = []
        for effect in effects:
            if isinstance(effect, Send):
                inner = tuple([node for node in effect.to if node in allies])
                audience = tuple([node for node in effect.to if node in listeners and node not in allies])
                if audience:
                    rewritten.append(Send(audience, effect.message))
                if inner:
                    rewritten.append(Send(inner, _Aside(side, effect.message)))
            elif isinstance(effect, Timer):
                rewritten.append(Timer(_Of(side, effect.name), effect.after))
            elif isinstance(effect, Flip):
                rewritten.append(Flip(_Of(side, effect.key), effect.domain))
            elif isinstance(effect, Lead):
                rewritten.append(effect)
        return rewritten


def _normalise_step(step: Step) -> tuple[State, list[Effect]]:
    """Return a step with its messages split and sorted by recipient, because a relay can have regrouped them."""
    state, effects = step
    sends = [effect for effect in effects if isinstance(effect, Send)]
    messages = [Send((to,), send.message) for send in sends for to in send.to]
    messages.sort(key=lambda message: message.to)
    others = [effect for effect in effects if not isinstance(effect, Send)]
    return state, [*messages, *others]
