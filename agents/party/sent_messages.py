"""The messages that the agents of a run have really sent, before any conduct changed them."""

from collections import defaultdict
from collections.abc import Iterable

from ..messages.machine import Effect, Send
from .acting import Said

__all__ = ["SentMessages"]


class SentMessages:
    """The true messages of each node, with their steps. A traitor can have several copies, which all count."""

    def __init__(self) -> None:
        self._sends: dict[int, list[tuple[int, tuple[int, ...], Said]]] = defaultdict(list)

    def note_effects(self, node: int, step: int, effects: Iterable[Effect]) -> None:
        """Note the messages of an agent's step."""
        for effect in effects:
            if isinstance(effect, Send) and isinstance(effect.message, Said):
                self._sends[node].append((step, effect.to, effect.message))

    def was_sent(self, message: Said, node: int) -> bool:
        """Return whether the agent at a node has sent a message."""
        return any(message == sent for _, _, sent in reversed(self._sends[node]))

    def list_latest_first(self, node: int, recipient: int) -> list[tuple[int, Said]]:
        """Return the steps and the messages that the agent at a node has sent to a recipient."""
        return [(step, message) for step, to, message in reversed(self._sends[node]) if recipient in to]
