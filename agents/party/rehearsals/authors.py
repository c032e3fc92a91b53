"""Authors: who first sent a message in a rehearsal. A party that sends it in a later step only forwards it."""

from collections import defaultdict
from math import inf
from typing import Any, NamedTuple

from ..acting import Said
from .signatures import list_pieces

__all__ = ["Authors", "Origin"]


class Origin(NamedTuple):
    """The step in which something was first sent, and its sender."""

    step: int
    author: int


class Authors:
    """The origins of the messages of a rehearsal, and of the pieces of their data.

    Attributes
    ----------
    forwarding_begins : float
        The first step in which a party has forwarded a message with data.
    """

    def __init__(self) -> None:
        self.forwarding_begins = inf
        self._origins: dict[Said, Origin] = {}
        self._origins_of_pieces: dict[Any, Origin] = {}
        self._first_steps: dict[int, dict[Said, int]] = defaultdict(dict)  # by sender

    def note_message(self, sender: int, step: int, message: Said) -> None:
        """Note a message. The steps must come in their order."""
        if message in self._first_steps[sender]:
            return
        self._first_steps[sender][message] = step
        origin = self._origins.setdefault(message, Origin(step, sender))
        for piece in list_pieces(message.data):
            self._origins_of_pieces.setdefault(piece, origin)
        if origin.step < step and message.data is not None:
            self.forwarding_begins = min(self.forwarding_begins, step)

    def find_first_step(self, message: Said, last_step: int) -> int | None:
        """Return the step in which a message was first sent; None if nobody has sent it by the last step."""
        origin = self._origins.get(message)
        return None if origin is None or origin.step > last_step else origin.step

    def find_author_of_piece(self, piece: Any, last_step: int) -> int | None:
        """Return the party that first sent a piece of data; None if nobody has sent it by the last step."""
        origin = self._origins_of_pieces.get(piece)
        return None if origin is None or origin.step > last_step else origin.author

    def trace_messages(self, sender: int, wanted: Said, last_step: int) -> dict[Said, Origin]:
        """Return the origin of each message with data that a party sends with the wanted value and topic."""
        origins = {}
        for message, step in self._first_steps[sender].items():
            is_wanted = (message.value, message.topic) == (wanted.value, wanted.topic)
            if is_wanted and message.data is not None and step <= last_step:
                origin = self._origins[message]
                origins[message] = origin if origin.step < step else Origin(step, sender)
        return origins
