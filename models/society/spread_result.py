"""The result of `Society.spread`: the entries, the cost of the call, and the statements that the agents received."""

from collections.abc import Hashable, Sequence
from functools import cached_property
from typing import Any, NamedTuple, TypeVar

from ...agents.messages.mail import Mail
from .arrivals import Arrivals, Replay
from .evidence_check import EvidenceCheck
from .state import Member

__all__ = ["SpreadResult", "Statement"]

_Member = TypeVar("_Member", bound=Member)


class Statement(NamedTuple):
    """A value that an agent has received from a neighbour in `spread`.

    Parameters
    ----------
    sender
        The neighbour. It may only have relayed the value.
    value
        The price that the message states.
    is_valid
        Whether the signature or proof holds for this value. It is None if the message has neither, or if accord cannot
        check it.
    signer
        The agent whose genuine signature covers the value; otherwise None.
    topic, data
        As in the message.
    """

    sender: Any
    value: Any
    is_valid: bool | None
    signer: Any
    topic: str
    data: Any

    def __repr__(self) -> str:
        """Name the agents by their labels, because Mesa prints all attributes of an agent."""
        signer = None if self.signer is None else f"<agent {self.signer.label}>"
        return (
            f"Statement(sender=<agent {self.sender.label}>, value={self.value!r}, is_valid={self.is_valid}, "
            f"signer={signer}, topic={self.topic!r}, data={self.data!r})"
        )


class SpreadResult(dict[_Member, float | None]):
    """A dict with the entry of each agent. Changes to it do not affect its attributes.

    Attributes
    ----------
    messages : int
        The messages of all agents except liars, once for each link, and including lost ones.
    rounds : int
        The last round in which an agent recorded or revised a price.
    """

    # The constructor is that of a dict, because libraries copy a dict with ``type(old)(items)``.
    messages: int
    rounds: int
    _agents: Sequence[_Member]
    _source: Arrivals | Replay
    _check: EvidenceCheck

    @cached_property
    def statements(self) -> dict[_Member, tuple[Statement, ...]]:
        """The statements that each agent received from others, in the order of their arrival and without repeats."""
        inboxes = self._source.read_inboxes()
        known: dict[int, tuple[Hashable, Statement]] = {}  # by `id`, as many listeners share one message
        statements = {}
        for agent, inbox in zip(self._agents, inboxes, strict=True):
            distinct: dict[Hashable, Statement] = {}
            for mail in inbox:
                if id(mail) not in known:
                    known[id(mail)] = _identify_message(mail), self._build_statement(mail)
                distinct.setdefault(*known[id(mail)])
            statements[agent] = tuple(each for each in distinct.values() if each.sender is not agent)
        return statements

    def verify(self, signature: Any, content: Any) -> bool:
        """Return whether a signature of some content is genuine, as the `keys` of a server would."""
        return self._check.keys.verify(signature, content)

    def _build_statement(self, mail: Mail) -> Statement:
        is_valid, node = self._check.judge_message(mail)
        signer = None if node is None else self._agents[node]
        return Statement(self._agents[mail.sender], mail.value, is_valid, signer, mail.topic, mail.data)


def _identify_message(mail: Mail) -> Hashable:
    """Return a key that is equal for repeated messages. In general, this is their text, as data need no hash."""
    is_plain_price = mail.data is None and type(mail.value) is float
    return mail if is_plain_price else repr(mail)
