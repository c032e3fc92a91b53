"""A script: the messages with which a liar claims one price."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Self

from ....agents.messages.mail import Mail
from .doubles import Part, Sent, Speech, select_first_of_each_topic
from .signatures import has_imitated_signature

__all__ = ["Script", "arrange_messages"]


def arrange_messages(messages: Mapping[Part, Sequence[Mail]], lead: Part) -> list[Mail]:
    """Return the messages of both parts. The `lead` opens and closes, because a server may read only one of them."""
    leading = messages.get(lead, ())
    others = messages.get(Part.LEARNER if lead is Part.WITNESS else Part.WITNESS, ())
    return [*leading, *others, *select_first_of_each_topic(leading)] if others else [*leading]


class Script:
    """The messages of the liar on a node. It sends imitated signatures only if it `forges`.

    The messages of the part `lead` come first and last.

    Attributes
    ----------
    size : int
        The number of its messages, once for each listener.
    topics : set of str
        The topics of its messages.
    has_data : bool
        Whether a message has data.
    """

    def __init__(self, node: int, *, lead: Part, forges: bool) -> None:
        self._node = node
        self._lead = lead
        self._forges = forges
        self._messages: dict[tuple[Part, int], list[Mail]] = {}  # by part and listener
        self._listeners: defaultdict[str, set[int]] = defaultdict(set)  # by the text of a message
        self.size = 0
        self.topics: set[str] = set()
        self.has_data = False

    def has_part(self, part: Part) -> bool:
        """Return whether the double of a part has added a message."""
        return any(speaker is part for speaker, _ in self._messages)

    def list_messages(self, listener: int) -> list[Mail]:
        """Return the messages for a listener."""
        return arrange_messages({part: self._messages.get((part, listener), ()) for part in Part}, self._lead)

    def list_renewed_messages(self, listener: int, current: Script) -> list[Mail]:
        """Return the messages for a listener. New ones of `current` replace those of their part and topic."""
        messages = {}
        for part in Part:
            latest = current._messages.get((part, listener), ())
            renewed = {mail.topic for mail in latest if listener not in self._listeners.get(repr(mail), ())}
            kept = [mail for mail in self._messages.get((part, listener), ()) if mail.topic not in renewed]
            messages[part] = [*kept, *(mail for mail in latest if mail.topic in renewed)]
        return arrange_messages(messages, self._lead)

    def reserve_imitations(self, sent: Iterable[Sent]) -> None:
        """Treat messages with imitated signatures as repeats, because they will be added at the end."""
        for recipients, mail in sent:
            if has_imitated_signature(mail.data):
                self._listeners[repr(mail)].update(recipients)

    def add_speech(self, speech: Speech) -> None:
        """Add those messages of both doubles that are new to their listeners."""
        for part, sent in speech.items():
            self.add_messages(part, sent)

    def add_messages(self, part: Part, sent: Iterable[Sent], *, skips_repeats: bool = True) -> None:
        """Add the messages of a double."""
        for recipients, mail in sent:
            if not self._forges and has_imitated_signature(mail.data):
                continue
            reached = self._listeners[repr(mail)]  # data need not be hashable
            for listener in recipients:
                if listener != self._node and not (skips_repeats and listener in reached):
                    self._messages.setdefault((part, listener), []).append(mail)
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
        script = type(self)(self._node, lead=self._lead, forges=self._forges)
        for (part, listener), messages in self._messages.items():
            sent = [((listener,), mail._replace(value=price)) for mail in messages]
            script.add_messages(part, sent, skips_repeats=False)
        return script
