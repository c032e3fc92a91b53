"""Fitting: the outermost machine of a traitor among a user's agents, which gives each lie its data."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby
from typing import Any

from ...messages.faulty_machine import FaultyState, Puppet, Role
from ...messages.machine import Effect, Message, Send, Step
from ..acting import Said
from .matching import fit_data_to_lie
from .rehearsal import Variant
from .search import Occasion, Rehearsals

__all__ = ["Fitting"]


class Fitting(Puppet):
    """Wraps the faulty machine of a conduct, and completes the messages that this has changed or invented."""

    def __init__(self, role: Role, rehearsals: Rehearsals) -> None:
        super().__init__(role)
        self._rehearsals = rehearsals

    @property
    def is_truthful(self) -> bool:
        return self.honest.is_truthful

    def is_stopped(self, state: FaultyState) -> bool:
        return self.honest.is_stopped(state.inner)

    def rewrite(self, memory: Any, effects: Sequence[Effect]) -> Step:
        rewritten: list[Effect] = []
        for effect in effects:
            rewritten += self._fit_effect(effect) if isinstance(effect, Send) else [effect]
        return memory, rewritten

    def _fit_effect(self, effect: Send) -> list[Send]:
        """Give each recipient the data that is meant for it."""
        fitted = {to: self._fit_message(effect.message, effect.message, to) for to in effect.to}
        sends = [Send(tuple(to), message) for message, to in groupby(effect.to, fitted.__getitem__)]
        for to in effect.to:
            reports = self._invent_reports_of_others(effect.message, to)
            sends += [Send((to,), report) for report in reports if report != fitted[to]]
        return sends

    def _invent_reports_of_others(self, message: Message, recipient: int) -> list[Said]:
        """Return a message that the conduct invents at the start, in the names of the parties that it could forward."""
        if not isinstance(message, Said) or message.data is not None:
            return []
        occasion = self._find_occasion(message, self.seat.node, recipient)
        if occasion is None or occasion.step:
            return []
        origins = self._rehearsals.trace_forgeable_messages(message, Variant(), occasion, self.role.coalition)
        return [report for report, origin in origins.items() if origin.author != self.seat.node]

    def _fit_message(self, message: Any, envelope: Message, hop: int) -> Any:
        """Return a message, or a packet with a message, whose data fits its value."""
        if hasattr(message, "message"):
            return replace(message, message=self._fit_message(message.message, envelope, hop))
        if not isinstance(message, Said):  # a user's conduct can send anything
            return message

        author, recipient = envelope.author(self.seat.node), envelope.addressee(hop)
        occasion = self._find_occasion(message, author, recipient)
        if occasion is None:
            return message

        lie = fit_data_to_lie(self._rehearsals, message, occasion, self.role.coalition)
        if occasion.truth is not None and lie.data != occasion.truth.data:
            self._rehearsals.transcript.lies[author, recipient, lie.data] = occasion.step, occasion.truth
        return lie

    def _find_occasion(self, message: Said, author: int, recipient: int) -> Occasion | None:
        """Return the circumstances of a lie; None for a true message, or if a conduct has chosen the data."""
        transcript = self._rehearsals.transcript
        for step, messages in transcript.list_steps_backwards(author, recipient):
            if message in messages:
                return None
            # a changed message still has the true data, and one from the alphabet has none
            replaced = [truth for truth in messages if message.data in (truth.data, None)]
            if replaced:
                same_topic = [truth for truth in replaced if truth.topic == message.topic]
                return Occasion(author, recipient, step, (same_topic or replaced)[0])

        if message.data is None:
            return Occasion(author, recipient, 0, None)
        # another traitor on the route may have lied already
        earlier_lie = transcript.lies.get((author, recipient, message.data))
        return None if earlier_lie is None else Occasion(author, recipient, *earlier_lie)
