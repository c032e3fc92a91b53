"""The ability of a party to act: what its own `step` can read and do.

A party acts if the user gives its class as `rule`, `protocol`, `mechanism` or `conduct`. All other parties are views of
their model.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from random import Random
from types import SimpleNamespace
from typing import Any, ClassVar

import mesa
import numpy as np

from ...core.errors import InputError, quoted
from ..messages.machine import Decide, Message, Send, Value, is_value
from ..messages.mail import Mail

__all__ = ["Acting", "Mail", "Said", "Shown"]


@dataclass(frozen=True, slots=True)
class Said(Message):
    """A message of an agent on its way. Conducts lie about its value, and leave its data unchanged."""

    value: Value
    topic: str = ""
    data: Any = None


class Shown(property):
    """A property that reads the model.

    An acting agent can have its own attribute with the same name, and so can an agent in a plain Mesa model.
    """

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, party: Any, owner: type | None = None) -> Any:
        if party is not None and self._name in party.__dict__:
            return party.__dict__[self._name]
        return super().__get__(party, owner)

    def __set__(self, party: Any, value: Any) -> None:
        if not (party._acts or party._is_plain):
            raise AttributeError(f"{self._name} shows the state of the model, and cannot be changed")
        party.__dict__[self._name] = value


class Acting(mesa.Agent):  # type: ignore[misc]  # Mesa 3.3 ships no types
    """The part of `Party` that the user's own `step` works with. `docs/agents.md` has examples.

    The keywords of ``__init__`` are parameters, which sweeps can vary. The class attributes below describe the class.

    Attributes
    ----------
    f : int
        The number of traitors that the agent should tolerate.
    heard, weights : dict
        In `Averaging`: the opinion that each neighbour has quoted in this step, and its weight, by node.
    inbox : tuple of Mail
        In `Generals` and `PriceLedger`: the messages that have arrived since the last step.
    decision : number or None
        In `Generals` and `PriceLedger`: the value that the agent has decided.
    """

    reporters: ClassVar[Sequence[str]] = ()
    """The attributes that become columns of the frame `parties`."""
    fixed_steps: ClassVar[bool] = False
    """True if a run goes on until `max_steps`, even if all parties agree. This is the deadline for decisions."""
    settles: ClassVar[bool | None] = None
    """True if the class has no memory, clock or chance. Opinions that rest without agreement then end the run."""
    topics: ClassVar[Sequence[str]] = ("",)
    """The kinds of messages. Traitors can forge each of them."""
    problem: ClassVar[str] = "consensus"
    """How decisions are judged: "consensus", "broadcast", "approximate" or "commit"."""
    tolerance: ClassVar[float] = 0.0
    """The greatest distance between decisions that counts as agreement."""

    node: int
    f: int
    weights: dict[int, float]
    decision: Value | None

    _acts = False
    """Whether accord itself calls the agent's `step`."""
    _stage: Any = SimpleNamespace(turn=None)  # a party that does not act never has the turn
    _opinion_of_accord: float

    @property
    def _is_plain(self) -> bool:
        """Whether the agent stores its own state, because its model is none of accord's, or is not set yet."""
        return not (self._acts or hasattr(vars(self).get("model"), "parties_at"))

    # `Lies.watch` hides these two attributes until an agent has read a lie. Other runs pay nothing for this.
    @cached_property
    def heard(self) -> dict[int, float]:
        """The opinion that each neighbour has quoted in this step, by node."""
        return self._hidden("heard")  # type: ignore[no-any-return]

    @cached_property
    def inbox(self) -> tuple[Mail, ...]:
        """The messages that have arrived since the last step."""
        return self._hidden("inbox")  # type: ignore[no-any-return]

    def _hidden(self, name: str) -> Any:
        if (value := vars(self).get(f"_{name}_of_accord")) is None:
            raise AttributeError(f"{type(self).__name__!r} object has no attribute {name!r}")
        self._stage.lies.were_read = True
        return value

    @Shown
    def data(self) -> Mapping[str, Any]:
        """The attributes of the party's node, such as its row in the table of people."""
        attributes = getattr(getattr(self.model, "network", None), "attributes", None) or {}
        return {name: values[self.node] for name, values in attributes.items()}

    @Shown
    def random(self) -> Any:
        """A `random.Random`. An acting agent has its own, so that the order of the agents does not matter."""
        if not self._acts:
            return self.model.random
        return self.__dict__.setdefault("random", Random(int(self._seed.generate_state(1, np.uint64)[0])))  # noqa: S311

    @Shown
    def rng(self) -> Any:
        """A generator of numpy. An acting agent has its own."""
        if not self._acts:
            return self.model.rng
        return self.__dict__.setdefault("rng", np.random.default_rng(self._seed))

    @property
    def _seed(self) -> np.random.SeedSequence:
        """The seed of the agent. Its key is longer than those of the model's streams, so it differs from them."""
        seed = self.model.seed
        return np.random.SeedSequence(seed.number, spawn_key=(seed.replicate, 0, self.node))

    def say(self, value: Value, topic: str = "", data: Any = None) -> None:
        """Send a message to this agent and to all parties that hear it. `send` explains the parameters."""
        self._check_messages("say")
        self.send(self.model.audience(self.node), value, topic, data)

    def send(self, to: Any, value: Value, topic: str = "", data: Any = None) -> None:
        """Send a message, which arrives in a later step unless the channel loses it.

        Parameters
        ----------
        to
            An agent or a node, or several of them.
        value
            A number. The conduct of a traitor can change it.
        topic
            One of the class attribute `topics`.
        data
            Numbers, texts, bytes, or lists of them. Recipients get tuples in place of lists.
        """
        self._check_messages("send")
        several = to if isinstance(to, Iterable) and not isinstance(to, str) else (to,)
        nodes = tuple(party.node if isinstance(party, Acting) else _frozen(party) for party in several)
        if strangers := set(nodes).difference(self.model.audience(self.node)):
            relay = ", or use relay=True" if hasattr(self.model.scenario, "relay") else ""
            raise InputError(
                f"party {self.node} has no link to {quoted(strangers.pop())}; send to self.neighbours or to their "
                f"nodes{relay}"
            )
        for message in self.model.messages_of(self.node, _number(value), topic, _frozen(data)):
            self._stage.effects.append(Send(nodes, message))

    def decide(self, value: Value) -> None:
        """Decide a number. A later decision for another number violates the properties of the run."""
        self._check_messages("decide")
        if self.decision != value:
            self.decision = self._opinion_of_accord = _number(value)
            self._stage.effects.append(Decide(self.decision, self.model.clock))

    def _check_messages(self, method: str) -> None:
        if self._stage.turn is not self or self._stage.effects is None:
            raise InputError(
                f"{type(self).__name__}.{method} works only in the agent's own step, if its class is the protocol or "
                "the conduct of the model generals, or the mechanism of price-ledger; in the model averaging, set "
                "self.opinion"
            )


def _number(value: Any) -> Value:
    value = _frozen(value)
    if not is_value(value):
        raise InputError(
            f"{quoted(value)} is not a number; values and decisions are numbers, so send strings as data"
        )
    return int(value) if isinstance(value, int) else float(value)


def _frozen(data: Any) -> Any:
    """Return data that cannot change. Otherwise, a sender could change a message after it has arrived."""
    data = data.tolist() if isinstance(data, np.generic | np.ndarray) else data
    if isinstance(data, list | tuple):
        return tuple(map(_frozen, data))
    if not isinstance(data, int | float | str | bytes | None):
        raise InputError(
            f"a message cannot contain {quoted(data)}; use numbers, strings, bytes, or lists of them"
        )
    return data
