"""Forging: give lies the form that a user's servers expect.

Each liar runs a hidden server of the same class as if it were a witness, and copies the data of its messages. For a
topic that witnesses do not use, it copies overheard data. If nobody has spoken yet, the liars begin with plain lies,
which have no data, provided that these pass a trial run. Otherwise they wait, because a message in the wrong form could
make the user's code fail.
"""

from collections import defaultdict
from collections.abc import Callable
from typing import Any

from ....agents.messages.mail import Mail
from ....core.side_effects import SideEffectError
from ..cautions import can_send_lies
from ..task import Task
from .interface import list_server_topics
from .warnings import ServerWarnings

__all__ = ["Forger"]

_Claims = list[tuple[int, int, list[Mail]]]


class Forger:
    """What the liars know about the form of the servers' messages.

    Attributes
    ----------
    may_speak_first : bool or None
        Whether plain lies may precede all messages of servers; None until a liar needs to know.
    has_seen_data : bool
        Whether a server has attached data to a message.
    """

    def __init__(
        self, task: Task, warnings: ServerWarnings, try_plain_lies: Callable[[], bool] | None
    ) -> None:
        self._conducts = task.conducts
        self._topics = list_server_topics(task.mechanism)
        self._warnings = warnings
        self._try_plain_lies = try_plain_lies
        self._own_data: defaultdict[int, dict[str, Any]] = defaultdict(dict)  # by liar and topic
        self._overheard_data: dict[str, Any] = {}
        self._postponed_topics: set[str] = set()
        self._forgeries: dict[int, tuple[_Claims, list[tuple[int, Mail]]]] = {}  # the latest of each liar
        self._side_effect = ""  # the action that has stopped the trial run
        self.may_speak_first: bool | None = None
        self.has_seen_data = False

    def learn_form(self, mail: Mail, *, is_hidden: bool) -> None:
        """Remember the data of a server's message. A hidden server is heard only by its own liar."""
        data_by_topic = self._own_data[mail.sender] if is_hidden else self._overheard_data
        if mail.topic not in data_by_topic or data_by_topic[mail.topic] is not mail.data:
            data_by_topic[mail.topic] = mail.data
            self.has_seen_data |= mail.data is not None
            if is_hidden:
                self._forgeries.pop(mail.sender, None)
            else:
                self._forgeries.clear()
        if mail.topic in self._postponed_topics:
            self._warnings.warn_of_waiting_liars(self._side_effect)

    def forge_messages(self, liar: int, claims: _Claims) -> list[tuple[int, Mail]]:
        """Return a liar's false price for each listener, once for each topic whose form it knows."""
        earlier_claims, lies = self._forgeries.get(liar, (None, []))
        if claims is not earlier_claims:
            lies = self._forge_new_messages(liar, claims)
            self._forgeries[liar] = claims, lies
        return lies

    def _forge_new_messages(self, liar: int, claims: _Claims) -> list[tuple[int, Mail]]:
        data_by_topic = self._overheard_data | self._own_data[liar]
        has_lies = can_send_lies([self._conducts[liar]])
        if data_by_topic:
            is_plain = all(data is None for data in data_by_topic.values())
        else:
            is_plain = has_lies and self._decide_whether_to_speak_first()

        if is_plain:
            data_by_topic = dict.fromkeys(self._topics)
        elif has_lies:
            self._postponed_topics |= set(self._topics) - data_by_topic.keys()
        return [
            (listener, Mail(liar, messages[0].value, topic, data))
            for listener, _, messages in claims
            for topic, data in data_by_topic.items()
        ]

    def _decide_whether_to_speak_first(self) -> bool:
        if self.may_speak_first is None:
            try:
                self.may_speak_first = self._try_plain_lies is not None and self._try_plain_lies()
            except SideEffectError as error:
                self.may_speak_first = False
                self._side_effect = error.action
            if not self.may_speak_first:
                self._warnings.warn_of_waiting_liars(self._side_effect)
        return self.may_speak_first
