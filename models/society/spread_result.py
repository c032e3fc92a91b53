"""The result of `Society.spread`: the entries, the cost of the call, and the statements that the agents received."""

from collections.abc import Hashable, Iterator, Mapping, Sequence
from functools import cached_property
from reprlib import recursive_repr
from typing import Any, NamedTuple

from ...agents.messages.mail import Mail
from .arrivals import Arrivals, Replay
from .evidence_check import EvidenceCheck
from .state import Member

__all__ = ["SpreadResult", "Statement", "Statements"]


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


class Statements[MemberT: Member](Mapping[MemberT, tuple[Statement, ...]]):
    """The statements that each agent received. Their check takes time, so it waits until they are read."""

    def __init__(
        self, agents: Sequence[MemberT], inboxes: Sequence[Sequence[Mail]], check: EvidenceCheck
    ) -> None:
        self._agents = agents
        self._inboxes = dict(zip(agents, inboxes, strict=True))
        self._check = check
        self._by_agent: dict[MemberT, tuple[Statement, ...]] = {}
        self._by_mail_id: dict[int, tuple[Hashable, Statement]] = {}  # many listeners share one message

    def __getstate__(self) -> dict[str, Any]:
        """Leave out the ids, because the messages of a copy have others."""
        return vars(self) | {"_by_mail_id": {}}

    def __getitem__(self, agent: MemberT) -> tuple[Statement, ...]:
        if agent not in self._by_agent:
            self._by_agent[agent] = self._read_inbox(agent)
        return self._by_agent[agent]

    def __iter__(self) -> Iterator[MemberT]:
        return iter(self._inboxes)

    def __len__(self) -> int:
        return len(self._inboxes)

    @recursive_repr("{...}")  # an agent can keep this mapping, and Mesa prints its attributes
    def __repr__(self) -> str:
        return repr(dict(self))

    def _read_inbox(self, agent: MemberT) -> tuple[Statement, ...]:
        known = self._by_mail_id
        distinct: dict[Hashable, Statement] = {}
        for mail in self._inboxes[agent]:
            if id(mail) not in known:
                known[id(mail)] = _identify_message(mail), self._build_statement(mail)
            distinct.setdefault(*known[id(mail)])
        return tuple(each for each in distinct.values() if each.sender is not agent)

    def _build_statement(self, mail: Mail) -> Statement:
        is_valid, node = self._check.judge_message(mail)
        signer = None if node is None else self._agents[node]
        return Statement(self._agents[mail.sender], mail.value, is_valid, signer, mail.topic, mail.data)


class SpreadResult[MemberT: Member](dict[MemberT, float | None]):
    """A dict with the entry of each agent. Changes to it do not affect its attributes.

    Attributes
    ----------
    messages : int
        The messages of all agents except liars, once for each link, and including lost ones.
    rounds : int
        The last round in which an agent recorded or revised a price.
    solved_for_rest : bool
        Whether the default limit would have cut the rounds, so that the entries are their solved state of rest.
        `messages` and `rounds` are then lower bounds.
    """

    # The constructor is that of a dict, because libraries copy a dict with ``type(old)(items)``.
    messages: int
    rounds: int
    solved_for_rest = False
    _agents: Sequence[MemberT]
    _source: Arrivals | Replay
    _check: EvidenceCheck

    @cached_property
    def statements(self) -> Statements[MemberT]:
        """The statements that each agent received from others, in the order of their arrival and without repeats."""
        return Statements(self._agents, self._source.read_inboxes(), self._check)

    def verify(self, signature: Any, content: Any) -> bool:
        """Return whether a signature of some content is genuine, as the `keys` of a server would."""
        return self._check.keys.verify(signature, content)


def _identify_message(mail: Mail) -> Hashable:
    """Return a key that is equal for repeated messages. In general, this is their text, as data need no hash."""
    is_plain_price = mail.data is None and type(mail.value) is float
    return mail if is_plain_price else repr(mail)
