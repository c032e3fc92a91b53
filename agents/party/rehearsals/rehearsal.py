"""The two kinds of rehearsal: a run in which all parties have the same input, and a mirror image of the real run."""

from abc import ABC, abstractmethod
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from ...messages.machine import Value
from ..acting import Mail, Said
from ..base import Party
from ..stage import Stage
from ..transcript import Line, Transcript
from .authors import Authors
from .doubles import Doubles
from .signatures import Impostor, Secrets, list_pieces

__all__ = ["Mirrored", "Rehearsal", "Script", "Unanimous", "Variant"]

Script = list[list[Line]]
"""The messages of one agent, by step."""


class Variant(NamedTuple):
    """How a unanimous rehearsal is drawn out, because a real run with conflicts and losses takes longer.

    Parameters
    ----------
    forgets
        Whether the agents forget their decisions, so that they go on to further rounds.
    lag
        The number of first steps in which no message arrives yet.
    """

    forgets: bool = False
    lag: int = 0


class Rehearsal(ABC):
    """Doubles of all agents, which make as many steps as a lie needs.

    Attributes
    ----------
    scripts : list of Script
        The messages of each node so far.
    """

    variant = Variant()

    def __init__(self, stage: Stage[Any], inputs: Sequence[Value], pace: float) -> None:
        self._doubles = Doubles(stage, inputs, pace)
        self._nodes = range(stage.size)
        self.scripts: list[Script] = [[] for _ in self._nodes]
        self._inboxes: dict[tuple[int, int], list[Mail]] = defaultdict(list)  # by node and step
        self._impostors: dict[tuple[int, int, int], tuple[Party, Script]] = {}
        self._secrets = Secrets()
        self._searched_steps = [0] * stage.size  # for secrets, by node

    @abstractmethod
    def _play_step(self, node: int, step: int) -> list[Line]:
        """Return the messages of a double's step, and record the inbox."""

    def advance_doubles(self, last_step: int, nodes: Iterable[int] | None = None) -> None:
        """Let all doubles, or some, make the steps that they lack."""
        chosen = nodes or self._nodes
        behind = [node for node in chosen if len(self.scripts[node]) <= last_step]
        if not behind:
            return
        with self._doubles.isolate_steps():
            for step in range(min(len(self.scripts[node]) for node in behind), last_step + 1):
                for node in behind:
                    if len(self.scripts[node]) == step:
                        self.scripts[node].append(self._play_step(node, step))

    def _step_agent(self, agent: Party, place: int, step: int) -> list[Line]:
        if self.variant.forgets:
            agent.decision = None
        return self._doubles.play_step(agent, step, self._inboxes.get((place, step), ()))

    def impersonate_party(self, place: int, node: int, links: int) -> Script:
        """Return what the party at `node` would send if it had the part and the inboxes of the party at `place`."""
        if (place, node, links) not in self._impostors:
            impostor = self._doubles.create_impostor(Impostor(node, place, links))
            self._impostors[place, node, links] = impostor, []
        agent, script = self._impostors[place, node, links]

        if missing_steps := range(len(script), len(self.scripts[place])):
            with self._doubles.isolate_steps():
                script += [self._step_agent(agent, place, step) for step in missing_steps]
        return script

    def spoil_signatures(self, data: Any, coalition: tuple[int, ...], true_data: Any) -> Any:
        """Return rehearsed data with wrong signatures in place of those that a coalition cannot make or copy."""
        for node in self._nodes:
            self._search_new_steps_for_secrets(node)
        return self._secrets.spoil_signatures(data, coalition, {*list_pieces(true_data)})

    def _search_new_steps_for_secrets(self, node: int) -> None:
        script = self.scripts[node]
        for step in range(self._searched_steps[node], len(script)):
            self._secrets.add_pieces(node, self._find_personal_pieces(node, step))
        self._searched_steps[node] = len(script)

    def _find_personal_pieces(self, node: int, step: int) -> set[Any]:
        """Return the pieces of a step's data that other nodes do not reproduce in this party's place."""
        lines = self.scripts[node][step]
        pieces = _collect_pieces(lines).difference(self._nodes)  # an address is no secret
        for shift in (1, 2):  # one impostor can have a part of its own, such as that of the sender
            other = (node + shift) % len(self._nodes)
            if pieces and other != node:
                imitation = self.impersonate_party(node, other, links=node)[step]
                pieces &= _find_unmatched_pieces(lines, imitation)
        return pieces


def _find_unmatched_pieces(lines: Sequence[Line], imitation: Sequence[Line]) -> set[Any]:
    """Return the pieces of data that an impostor does not reproduce. Nothing follows if it sends other values."""
    values = {line.message.value for line in imitation}
    if not values:
        return _collect_pieces(lines)
    comparable = [line for line in lines if line.message.value in values]
    return _collect_pieces(comparable) - _collect_pieces(imitation)


def _collect_pieces(lines: Iterable[Line]) -> set[Any]:
    return {piece for line in lines for piece in list_pieces(line.message.data)}


def _address_mail(sender: int, message: Said) -> Mail:
    return Mail(sender, message.value, message.topic, message.data)


class Unanimous(Rehearsal):
    """A run without faults in which all parties have the input `value`. Most protocols then send only this value."""

    def __init__(self, stage: Stage[Any], value: Value, variant: Variant, pace: float) -> None:
        super().__init__(stage, [value] * stage.size, pace)
        self.variant = variant
        self.authors = Authors()

    def _play_step(self, node: int, step: int) -> list[Line]:
        lines = self._step_agent(self._doubles.agents[node], node, step)
        arrival = max(step, self.variant.lag) + 1
        for recipients, message in lines:
            self.authors.note_message(node, step, message)
            for recipient in recipients:
                self._inboxes[recipient, arrival].append(_address_mail(node, message))
        return lines


class Mirrored(Rehearsal):
    """The real run with two values exchanged. It has the same conflicts, delays and losses.

    If a protocol treats the values alike, each party sends the one wherever it has really sent the other.
    """

    def __init__(self, stage: Stage[Any], values: tuple[Value, Value], real: Transcript, pace: float) -> None:
        self._real = real
        self._opposites = dict(zip(values, reversed(values), strict=True))
        inputs = [self._mirror_value(real.inputs.get(node, 0)) for node in range(stage.size)]
        super().__init__(stage, inputs, pace)

    def _mirror_value(self, value: Value) -> Value:
        return self._opposites.get(value, value)

    def _play_step(self, node: int, step: int) -> list[Line]:
        inbox = self._real.inboxes.get((node, step), ())
        self._inboxes[node, step] = [self._mirror_mail(mail, node, step) for mail in inbox]
        return self._step_agent(self._doubles.agents[node], node, step)

    def _mirror_mail(self, mail: Mail, recipient: int, step: int) -> Mail:
        """Return the message with the opposite value that the sender has at the same place; else the real one."""
        origin = self._find_origin(mail, recipient, step)
        if origin is None:
            return mail

        sent_in, turn, real_messages = origin
        mirrored = [message for to, message in self.scripts[mail.sender][sent_in] if recipient in to]
        wanted = self._mirror_value(mail.value), mail.topic
        # the opposite of a lie is the message that its sender should really have sent
        for message in (*mirrored[turn : turn + 1], *mirrored, *real_messages):
            if (message.value, message.topic) == wanted:
                return _address_mail(mail.sender, message)
        return mail

    def _find_origin(self, mail: Mail, recipient: int, step: int) -> tuple[int, int, list[Said]] | None:
        """Return the step in which a real message was sent, its turn, and that step's messages to the recipient."""
        message = Said(mail.value, mail.topic, mail.data)
        lie = self._real.lies.get((mail.sender, recipient, mail.data))
        last_step, truth = lie if lie is not None else (step - 1, message)
        for sent_in, messages in self._real.list_steps_backwards(
            mail.sender, recipient, min(last_step, step - 1)
        ):
            if truth in messages:
                return sent_in, messages.index(truth), messages
            if any(sent.data == mail.data for sent in messages):
                return sent_in, 0, messages
        return None
