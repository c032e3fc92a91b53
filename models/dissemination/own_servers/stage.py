"""The stage of a user's servers, which keeps their messages until the post takes them."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from ....agents.mechanisms import Mechanism
from ....agents.messages.machine import Value
from ....agents.messages.mail import Mail
from ....agents.party.acting import Acting
from ....agents.party.model_types import StageModel
from ....agents.party.reserved_names import ReservedNames
from ....agents.party.stage import Stage
from ....core.errors import InputError, quote_value
from .interface import list_server_topics

__all__ = ["ServerStage"]

_GIVEN_NAMES = ("inbox", "decision", "is_witness", "root", "proof")
_READ_NAMES = ("topics", "settles", "converges")


class ServerStage(Stage):
    """A stage on which each message is built once, in the form in which it arrives. `effects` has only decisions.

    Attributes
    ----------
    outboxes : dict
        The unsent messages with their recipients, by sender. Those of an ``__init__`` wait for the first step.
    """

    def __init__(self, model: StageModel, mechanism: Mechanism, f: int, *, warns: bool) -> None:
        super().__init__(model, mechanism, f, ReservedNames(_GIVEN_NAMES, _READ_NAMES, warns=warns))
        self._topics = list_server_topics(mechanism)
        self.outboxes: defaultdict[int, list[tuple[Sequence[int], Mail]]] = defaultdict(list)

    def send_message(self, sender: Acting, nodes: Sequence[int], value: Value, topic: str, data: Any) -> None:
        """Put a message into a server's outbox. Raises InputError unless a class has declared its topic."""
        if topic not in self._topics:
            raise InputError(
                f"add {quote_value(topic)} to the class attribute topics, so that traitors can forge it"
            )
        self.outboxes[sender.node].append((nodes, Mail(sender.node, value, topic, data)))
