"""Agents in a model with messages: the state machine that calls their `step`, and the machine of a `Traitor`.

The machine collects the inbox, and a timer calls `step` in each round. Its state contains the attributes of the agent.
For a traitor, these are copied before each step, so that a conduct can run two copies of the agent or restart it.
"""

import typing
from collections.abc import Iterable, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any

from ...core.errors import InputError, UnknownNameError, quote_value
from ..messages.base import Protocol
from ..messages.faulty_machine import Puppet
from ..messages.keys import Keys
from ..messages.machine import Decide, Effect, Machine, Message, Seat, Send, Step, Timer, Value, is_value
from .acting import Mail, Said
from .base import Party
from .model_types import StageModel
from .transcript import Transcript
lazy from .stage import Stage

__all__ = ["Lying", "Stepping", "build_messages", "give_keys"]

_SPENT = "_error_of_accord"  # marks attributes that have made their step without a copy


@dataclass(frozen=True)
class _State:
    inbox: tuple[Mail, ...]
    attributes: dict[str, Any] = field(compare=False, repr=False)
    has_lie: bool = field(default=False, compare=False, repr=False)
    steps: int = field(default=0, compare=False, repr=False)


class _InputModel(StageModel, typing.Protocol):
    inputs: tuple[Value, ...]

    def create_keys(self, node: int) -> Keys: ...


class Stepping(Machine):
    """The machine of the agent at a seat. It notes its steps in `transcript`, if traitors may lie."""

    _transcript: Transcript | None = None

    def __init__(self, seat: Seat, stage: Any, transcript: Transcript | None = None) -> None:
        self.seat = seat
        self._transcript = transcript
        self._stage: Stage[_InputModel] = stage
        self._agent = self._stage.followers[seat.node]

    def start(self) -> Step:
        """Call the ``__init__`` of the agent, also after a restart."""
        agent = self._agent
        attributes = self._stage.build_initial_attributes(agent._part_of_accord, self.seat.node)
        agent.__dict__ = attributes | {"_node_of_accord": agent._node_of_accord}  # the hash must stay
        vars(agent).update(_opinion_of_accord=self.seat.value, decision=None, inbox=())
        give_keys(agent, self._stage.model.create_keys(self.seat.node))
        step = self._acted(0, (), self._stage.initialise_agent, agent)
        self._stage.names.check(agent, inbox=())
        if agent._opinion_of_accord != self.seat.value and agent.decision is None:
            raise InputError(
                f"{type(agent).__name__}.__init__ cannot change the opinion, because the run is judged by the inputs",
                "set them with the parameter initial",
            )
        return step

    def receive(self, state: _State, sender: int, message: Message) -> Step:
        """Add a message to the inbox."""
        mail = Mail(sender, message.about, _topic(message), getattr(message, "data", None))
        model, lies, has_lie = self._stage.model, self._stage.lies, state.has_lie
        if lies.are_missing and not has_lie and self.seat.node not in model.traitors:
            has_lie = lies.is_lie(sender, model.inputs[sender], self.seat.node, message)
        return _State((*state.inbox, mail), state.attributes, has_lie, state.steps), ()

    def timeout(self, state: _State, name: Any) -> Step:
        """Call the `step` of the agent."""
        agent = self._agent
        attributes = state.attributes
        if self.seat.node in self._stage.model.traitors:
            attributes = self._copied(attributes)
        agent.__dict__ = attributes
        attributes["inbox"] = state.inbox
        if state.has_lie:
            self._stage.lies.watch(agent, "inbox")
        step = self._acted(state.steps + 1, state.inbox, self._stage.call, agent, type(agent).step)
        if not isinstance(attributes.get("inbox", ()), Iterable):  # the agent may filter it
            self._stage.names.clash(type(agent), "inbox")
        self._stage.lies.are_missing &= not self._stage.lies.were_read
        return step

    def _copied(self, attributes: dict[str, Any]) -> dict[str, Any]:
        """Return a copy of the attributes. If one is a generator, for example, they can make their step only once."""
        agent, part = self._agent, attributes["_part_of_accord"]
        if _SPENT in attributes:
            raise InputError(
                f"conduct={self._stage.model.scenario.conduct} needs two copies of a running {type(agent).__name__}, "
                f"which cannot be copied ({attributes[_SPENT]})",
                "keep its state in plain values, or use another conduct",
            )
        try:
            return deepcopy(attributes, {**self._stage.shared, id(agent): agent, id(part): part})
        except Exception as error:
            same = dict(attributes)
            attributes[_SPENT] = str(error)
            return same

    def _acted(self, steps: int, inbox: tuple[Mail, ...], call: Any, *values: Any) -> Step:
        stage, agent, decision = self._stage, self._agent, vars(self._agent)["decision"]
        effects: list[Effect] = []
        self._stage.effects = effects
        try:
            call(*values)
        finally:
            self._stage.effects = None
        for effect in effects:
            if type(effect) is Decide:
                decision = effect.value
        stage.names.check(agent, decision=decision)
        if stage.lies.are_missing and agent is not stage.liars.get(self.seat.node):
            stage.lies.note(self.seat, effects)
        if self._transcript is not None:
            self._transcript.note_step(self.seat.node, steps, self.seat.value, inbox, effects)
        return _State((), vars(self._agent), steps=steps), (*effects, Timer("step", 1))


class Lying(Puppet):
    """The machine of a `Traitor`. Its method `quote` chooses the value of each message for each recipient."""

    def speak(self, memory: Any, effect: Send) -> Step:
        """Replace a message by the quotes of the traitor, which it signs with the keys of all traitors."""
        message = effect.message
        if not is_value(message.about):
            return memory, (effect,)
        stage = self.role.stage
        quotes = [stage.quote(self.seat.node, message.addressee(to), message.about) for to in effect.to]
        for quote in quotes:
            if quote is not None and quote == quote and not is_value(quote):  # NaN is silence, too
                raise InputError(
                    f"quote has returned {quote_value(quote)}", "return a number, or None for silence"
                )
        pairs = zip(effect.to, quotes, strict=True)
        lies = [(to, message.saying(quote)) for to, quote in pairs if is_value(quote)]
        return memory, [Send((to,), lie.sign_again(self.seat.keys)) for to, lie in lies]


def give_keys(agent: Party, keys: Keys) -> None:
    """Set the attribute `keys` of an agent, unless its class uses this name for something else."""
    if not agent.defines("keys"):
        vars(agent)["keys"] = keys


def build_messages(protocol: Protocol, seat: Seat, value: Value, topic: str, data: Any) -> Sequence[Message]:
    """Return the messages that an agent sends for a value, a topic and data.

    Among the parties of a built-in protocol, a topic is a kind of its messages, such as "echo". An agent then sends all
    such messages that it can forge for this value. Without a topic, it sends those of all kinds.
    """
    known = protocol.alphabet(seat, (value,))
    topics = {_topic(message) for message in known}
    if hasattr(protocol, "stands_for"):
        if topic not in topics:
            raise InputError(
                f"add {quote_value(topic)} to the class attribute topics, so that traitors can forge it"
            )
        return (Said(value, topic, data),)
    if topic and topic not in topics:
        raise UnknownNameError(f"topic of {protocol}:", topic, topics)
    if data is not None:
        raise InputError(f"the messages of {protocol} have no data", "send only a value and a topic")
    return [message for message in known if topic in ("", _topic(message)) and message.about in (value, None)]


def _topic(message: Message) -> str:
    return message.topic if isinstance(message, Said) else type(message).__name__.lower().lstrip("_")
