"""The ability of a party to act: what its own `step` can read and do.

A party acts if the user gives its class as `rule`, `protocol`, `mechanism` or `conduct`. All other parties are views of
their model.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from random import Random
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any, ClassVar, Self, cast, overload

import mesa
import numpy as np

from ...core.errors import InputError, quote_value
from ..messages.keys import Joint, Signature
from ..messages.machine import Decide, Message, Value, is_value
from ..messages.mail import Mail
from .model_types import PartyModel
lazy from .stage import Stage

__all__ = ["Acting", "Mail", "Said", "Shown", "ShownUnlessSet"]


_ADVICE_FOR_SOCIETIES = (
    "in a Society, call self.model.hear(self, speaker, name) to learn another agent's attribute, or give a class of "
    "servers to spread as its mechanism"
)


@dataclass(frozen=True, slots=True)
class Said(Message):
    """A message of an agent on its way. Conducts lie about its value, and the user's code provides the data."""

    value: Value
    topic: str = ""
    data: Any = None

    def list_substitutes(self, alphabet: tuple[Message, ...]) -> tuple[Message, ...]:
        """Return the messages of an alphabet with the data of this one."""
        if self.data is None:
            return alphabet
        return tuple(Said(said.value, said.topic, self.data) for said in alphabet if isinstance(said, Said))


class Shown[T](property):
    """A property that reads the model.

    An acting agent can have its own attribute with the same name, and so can an agent in a plain Mesa model.
    """

    if TYPE_CHECKING:

        def __init__(self, getter: Callable[..., T]) -> None: ...

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    @overload
    def __get__(self, party: None, owner: type, /) -> Self: ...
    @overload
    def __get__(self, party: object, owner: type | None = None, /) -> T: ...
    def __get__(self, party: object, owner: type | None = None, /) -> object:
        if party is not None and self._name in party.__dict__:
            return party.__dict__[self._name]
        return super().__get__(party, owner)

    def __set__(self, party: Acting, value: object) -> None:
        if not (party._acts or party._is_plain):
            raise AttributeError(f"{self._name} shows the state of the model, and cannot be changed")
        party.__dict__[self._name] = value


class ShownUnlessSet[T](Shown[T]):
    """A property that reads the model, until any code gives the party its own attribute with this name."""

    def __set__(self, party: Acting, value: object) -> None:
        party.__dict__[self._name] = value


class Acting(mesa.Agent):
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
    """True if an agent never acts after a quiet step. A run then ends at its first rest, without a final wait."""
    topics: ClassVar[Sequence[str]] = ("",)
    """The kinds of messages. Traitors can forge each of them."""
    problem: ClassVar[str] = "consensus"
    """How decisions are judged: "consensus", "broadcast", "approximate" or "commit"."""
    tolerance: ClassVar[float] = 0.0
    """The greatest distance between decisions that counts as agreement."""

    model: PartyModel
    node: int
    f: int
    weights: dict[int, float]
    decision: Value | None

    _acts = False
    """Whether accord itself calls the agent's `step`."""
    _stage: Stage = cast(Any, SimpleNamespace(turn=None))  # a party that does not act never has the turn
    _opinion_of_accord: float
    _part_of_accord: Any  # the `Agents` of `parts.py`, which imports this file

    @property
    def _is_plain(self) -> bool:
        """Whether the agent stores its own state, because its model is none of accord's, or is not set yet."""
        if self._acts:
            return False
        model = vars(self).get("model")
        return not hasattr(model, "parties_at")

    # `Lies.watch` hides these two attributes until an agent has read a lie. Other runs pay nothing for this.
    @cached_property
    def heard(self) -> dict[int, float]:
        """The opinion that each neighbour has quoted in this step, by node."""
        heard: dict[int, float] = self._read_messages_and_note_lies("heard")
        return heard

    @cached_property
    def inbox(self) -> tuple[Mail, ...]:
        """The messages that have arrived since the last step."""
        inbox: tuple[Mail, ...] = self._read_messages_and_note_lies("inbox")
        return inbox

    def _read_messages_and_note_lies(self, name: str) -> Any:
        """Return `heard` or `inbox`, and note that the agent has read the lies in it."""
        value = vars(self).get(f"_{name}_of_accord")
        if value is None:
            advice = "use self.heard in averaging, and self.inbox in generals, price-ledger and spread"
            if self._is_plain:
                advice = _ADVICE_FOR_SOCIETIES
            elif not self._acts:
                advice = f"only your own classes of agents receive input: in their step, {advice}"
            raise AttributeError(f"{type(self).__name__!r} object has no attribute {name!r}; {advice}")
        self._stage.lies.were_read = True
        return value

    @Shown
    def data(self) -> Mapping[str, Any]:
        """The attributes of the party's node, such as its row in the table of people."""
        network = getattr(self.model, "network", None)
        attributes = getattr(network, "attributes", None) or {}
        return {name: values[self.node] for name, values in attributes.items()}

    @Shown
    def random(self) -> Random:
        """A `random.Random`. An acting agent has its own, so that the order of the agents does not matter."""
        if not self._acts:
            return self.model.random
        seed = int(self._seed.generate_state(1, np.uint64)[0])
        generator: Random = self.__dict__.setdefault("random", Random(seed))  # noqa: S311
        return generator

    @Shown
    def rng(self) -> np.random.Generator:
        """A generator of numpy. An acting agent has its own."""
        if not self._acts:
            return self.model.rng
        generator: np.random.Generator = self.__dict__.setdefault("rng", np.random.default_rng(self._seed))
        return generator

    @property
    def _seed(self) -> np.random.SeedSequence:
        """The seed of the agent. Its key is longer than those of the model's streams, so it differs from them."""
        seed = self.model.seed
        return np.random.SeedSequence(seed.number, spawn_key=(seed.replicate, 0, self.node))

    def say(self, value: Value, topic: str = "", data: Any = None) -> None:
        """Send a message to this agent and to all parties that hear it. `send` explains the parameters."""
        self._check_can_send("say")
        audience = self.model.audience(self.node)
        has_own_send = type(self).send is not Acting.send or "send" in self.__dict__
        if has_own_send:
            self.send(audience, value, topic, data)
        else:  # these recipients need no check
            self._stage.send_message(self, audience, _convert_to_number(value), topic, _freeze_data(data))

    def send(self, to: object, value: Value, topic: str = "", data: Any = None) -> None:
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
            Numbers, texts, bytes, signatures, or lists of them. Recipients get tuples in place of lists.
        """
        self._check_can_send("send")

        recipients = to if isinstance(to, Iterable) and not isinstance(to, str) else (to,)
        nodes = tuple(
            party.node if isinstance(party, Acting) else _freeze_data(party) for party in recipients
        )
        strangers = set(nodes).difference(self.model.audience(self.node))
        if strangers:
            stranger = strangers.pop()
            if stranger in self.model.neighbours(self.node):
                raise InputError(
                    f"party {self.node} hears {stranger}, but this link is one-way", "use say instead"
                )
            relay = ", or use relay=True" if hasattr(self.model.scenario, "relay") else ""
            raise InputError(
                f"party {self.node} has no link to {quote_value(stranger)}",
                f"send to self.neighbours or to their nodes{relay}",
            )

        self._stage.send_message(self, nodes, _convert_to_number(value), topic, _freeze_data(data))

    def decide(self, value: Value) -> None:
        """Decide a number. A later decision for another number violates the properties of the run."""
        self._check_can_send("decide")
        if self.decision != value:
            number = _convert_to_number(value)
            self.decision = number
            self._opinion_of_accord = number
            assert self._stage.effects is not None
            self._stage.effects.append(Decide(self.decision, self.model.clock))

    def _check_can_send(self, method: str) -> None:
        if self._stage.turn is not self or self._stage.effects is None:
            if self._is_plain:
                raise InputError(
                    f"{type(self).__name__}.{method} needs a model that delivers messages",
                    _ADVICE_FOR_SOCIETIES,
                )
            raise InputError(
                f"{type(self).__name__}.{method} works only in the agent's own step, if its class is the protocol or "
                "the conduct of the model generals, or the mechanism of price-ledger; in the model averaging, set "
                "self.opinion"
            )


def _convert_to_number(value: Any) -> Value:
    if type(value) is float and is_value(value):
        return value

    value = _freeze_data(value)
    if not is_value(value):
        raise InputError(
            f"{quote_value(value)} is not a number; values and decisions are numbers, so send strings as data"
        )
    return int(value) if isinstance(value, int) else float(value)


def _freeze_data(data: Any) -> Any:
    """Return data that cannot change. Otherwise, a sender could change a message after it has arrived."""
    if data is None or type(data) in (int, float):
        return data
    if isinstance(data, np.generic | np.ndarray):
        data = data.tolist()
    if isinstance(data, list | tuple):
        return tuple(map(_freeze_data, data))
    if not isinstance(data, int | float | str | bytes | Signature | Joint | None):
        raise InputError(
            f"a message cannot contain {quote_value(data)}", "use numbers, strings, bytes, or lists of them"
        )
    return data
