"""What the agents of a run have really read and sent, before any conduct changed it."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from ..messages.machine import Effect, Send, Value
from .acting import Mail, Said

__all__ = ["Line", "Transcript", "list_lines"]


class Line(NamedTuple):
    """A message that an agent sends, with its recipients."""

    to: tuple[int, ...]
    message: Said


def list_lines(effects: Iterable[Effect]) -> list[Line]:
    """Return the messages among the effects of an agent's step."""
    sends = [effect for effect in effects if isinstance(effect, Send)]
    return [Line(send.to, send.message) for send in sends if isinstance(send.message, Said)]


class Transcript:
    """The inputs, inboxes and messages of the agents, by node and step. Step 0 is an agent's ``__init__``.

    If a traitor runs several copies of its agent, the messages of all count, but only the inboxes of the last.

    Attributes
    ----------
    lies : dict
        The step and the true message behind each lie with new data, by its author, its recipient and this data.
    """

    def __init__(self) -> None:
        self.inputs: dict[int, Value] = {}
        self.inboxes: dict[tuple[int, int], tuple[Mail, ...]] = {}
        self.lies: dict[tuple[int, int, Any], tuple[int, Said]] = {}
        self._lines: dict[tuple[int, int], list[Line]] = defaultdict(list)
        self._latest_steps: dict[int, int] = {}

    def note_step(
        self, node: int, step: int, value: Value, inbox: tuple[Mail, ...], effects: Iterable[Effect]
    ) -> None:
        """Note a step of the agent with the input `value`."""
        self.inputs[node] = value
        self.inboxes[node, step] = inbox
        self._lines[node, step] += list_lines(effects)
        self._latest_steps[node] = step

    def get_latest_step(self, node: int) -> int:
        """Return the number of an agent's latest step."""
        return self._latest_steps.get(node, 0)

    def list_steps_backwards(
        self, node: int, recipient: int, last: int | None = None
    ) -> Iterator[tuple[int, list[Said]]]:
        """Yield the steps up to `last` in which an agent has sent messages to a recipient, with these messages."""
        for step in range(self._latest_steps.get(node, -1) if last is None else last, -1, -1):
            lines = self._lines.get((node, step), ())
            messages = [message for to, message in lines if recipient in to]
            if messages:
                yield step, messages
