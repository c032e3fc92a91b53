"""A script: the messages with which a liar claims one price."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Self

from ....agents.messages.mail import Mail
from .authors import attribute_message, has_imitated_signature
from .doubles import Sent

__all__ = ["Script"]


class Script:
    """The messages of the liar on a node. It sends imitated signatures only if it `forges`.

    Attributes
    ----------
    size : int
        The number of its messages, once for each listener.
    topics : set of str
        The topics of its messages.
    has_data : bool
        Whether a message has data.
    """

    def __init__(self, node: int, *, forges: bool) -> None:
        self._node = node
        self._forges = forges
        self._messages: defaultdict[int, list[Mail]] = defaultdict(list)  # by listener
        self._listeners: defaultdict[str, set[int]] = defaultdict(set)  # by the text of a message
        self.size = 0
        self.topics: set[str] = set()
        self.has_data = False

    def get_messages(self, listener: int) -> Sequence[Mail]:
        """Return the messages for a listener."""
        return self._messages.get(listener, ())

    def has_message(self, listener: int, mail: Mail) -> bool:
        """Return whether a listener gets a message."""
        return listener in self._listeners.get(repr(mail), ())  # data need not be hashable

    def add_messages(self, sent: Iterable[Sent], *, skips_repeats: bool = True) -> None:
        """Add the messages of a double."""
        for recipients, original in sent:
            if not self._forges and has_imitated_signature(original.data):
                continue
            mail = attribute_message(original, self._node)
            reached = self._listeners[repr(mail)]
            for listener in recipients:
                if listener != self._node and not (skips_repeats and listener in reached):
                    self._messages[listener].append(mail)
                    self.size += 1
            reached.update(recipients)
            self.topics.add(mail.topic)
            self.has_data |= mail.data is not None

    def states_only(self, price: float) -> bool:
        """Return whether the script has messages, and they consist of nothing but a price and a topic."""
        if self.has_data or not self.topics:
            return False
        values = (mail.value for messages in self._messages.values() for mail in messages)
        return all(isinstance(value, float) and value == price for value in values)

    def replace_values(self, price: float) -> Self:
        """Return a script in which every message has this price as its value."""
        script = type(self)(self._node, forges=self._forges)
        for listener, messages in self._messages.items():
            sent = [((listener,), mail._replace(value=price)) for mail in messages]
            script.add_messages(sent, skips_repeats=False)
        return script
