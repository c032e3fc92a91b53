"""The stage of a run: its acting agents, and the one whose turn it is.

An honest agent must learn the opinions of others only from what they say. The model therefore asks the stage before it
shows true opinions.
"""

from collections.abc import Callable, Sequence
from copy import deepcopy
from functools import lru_cache
from numbers import Number
from typing import Any, Final, NoReturn, cast

import mesa

from ...core.cautions import Caution
from ...core.copies import own_copies
from ...core.debugging import interrupt_on_quit
from ...core.errors import InputError
from ...core.signatures import read_signature
from ..messages.machine import Effect, Send, Value
from ..traitor import Traitor
from .acting import Acting
from .base import Party
from .dealing import HOOKS
from .lies import NO_LIE, Lies
from .model_types import ConductScenario, NetworkModel, ProtocolModel, StageModel
from .parts import Agents
from .reports import Reports
from .reserved_names import ReservedNames

__all__ = ["Stage", "find_parts_with_agents"]


def find_parts_with_agents(scenario: ConductScenario, honest: object) -> list[Agents]:
    """Return the classes of agents in a scenario whose honest parties follow the rule or protocol `honest`."""
    parts = (honest, *(scenario.conduct.singles if scenario.traitors else ()))
    # `isinstance` is slow for abstract classes, so a quick test comes first
    return [part for part in parts if Agents in type(part).__mro__ and isinstance(part, Agents)]


class Stage[Model: StageModel = StageModel]:
    """The acting agents of a run. Their ``__init__`` has not been called yet.

    Parameters
    ----------
    model
        The model, which has its network and its traitors.
    honest
        The rule or the protocol.
    f
        The number of traitors that the agents should tolerate.
    names
        The names that the model reserves.
    shown
        The `model` of an agent in its turn; by default, the model itself.

    Attributes
    ----------
    followers : dict
        The agents that act in place of the rule or the protocol, by node. A `Traitor` without its own `step` has a
        hidden follower, which updates its opinion as an honest party would.
    liars : dict
        The agents of the class `Traitor`, by node.
    size : int
        The number of parties.
    has_fixed_steps : bool
        Whether a class wants the run to go on until `max_steps`.
    turn : Party or None
        The agent whose code is running.
    effects : list or None
        The messages and decisions of this turn; None if the agent cannot send messages now.
    lies : Lies
        Whether a lie has reached an honest party.
    """

    def __init__(
        self, model: Model, honest: object, f: int, names: ReservedNames, shown: NetworkModel | None = None
    ) -> None:
        self.model: Final = model
        self._shown = shown or model
        self._f = f
        self.size: int = model.network.n
        self.turn: mesa.Agent | None = None
        self.effects: list[Effect] | None = None
        self.followers: dict[int, Party] = {}
        self.liars: dict[int, Traitor] = {}
        self.classes = [
            kind for part in find_parts_with_agents(model.scenario, honest) for kind in part.classes
        ]
        self.has_fixed_steps = any(kind.fixed_steps for kind in self.classes)
        self.lies = Lies(model.scenario)
        self.names = names
        for kind in self.classes:
            names.check_class(kind, honest)
            if issubclass(kind, Traitor) and not any(map(kind.defines, ("quote", "step", *HOOKS))):
                names.tell(
                    Caution(
                        f"{kind.__name__} acts like an honest party after its __init__",
                        fix="give it a method quote(self, listener) that returns its lie, or a method step",
                        plain="a class of traitors behaves like an honest party after its creation",
                    )
                )

        labels = model.network.node_labels
        if isinstance(honest, Agents):
            for node, part in enumerate(honest.assign_parts_to_parties(labels)):
                self.followers[node] = self.create_agent(part, node)
        for node in model.traitors.tolist():
            for single in getattr(model, "conduct", model.scenario.conduct).of(node, labels[node]).singles:
                if isinstance(single, Agents):
                    liar = self.create_agent(single.find_part_of_party(node, labels), node)
                    assert isinstance(liar, Traitor)  # only such a class becomes a conduct
                    self.liars[node] = liar
                    if liar.defines("step"):
                        self.followers[node] = liar

    def create_agent(self, part: Agents, node: int) -> Party:
        """Return an agent for a node. Its ``__init__`` has not been called yet."""
        agent = object.__new__(part.agent_class)
        agent.__dict__ = self.build_initial_attributes(part, node) | {"_node_of_accord": node}
        return agent

    def build_initial_attributes(self, part: Agents, node: int) -> dict[str, Any]:
        """Return the attributes that an agent has before its ``__init__``."""
        of_mesa = {"model": self.model, "unique_id": node + 1, "pos": None}
        # accord calls the step of the class, so this one answers only calls such as `agents.do("step")`
        own = {"node": node, "f": self._f, "step": _refuse_step, "_acts": True, "_stage": self}
        return of_mesa | own | {"_part_of_accord": part}

    @property
    def quoting(self) -> list[Traitor]:
        """The traitors that only quote, and leave all else to the rule or the protocol."""
        return [liar for liar in self.liars.values() if not liar.defines("step")]

    def agent(self, node: int) -> Party | None:
        """Return the agent that stands for a node in Mesa's list of agents; None if this party does not act."""
        return self.liars.get(node) or self.followers.get(node)

    @property
    def shared(self) -> dict[int, Any]:
        """The objects that a copy of an agent's attributes shares with the original, as the memo of `deepcopy`."""
        return {
            id(original): original for original in (self, self.model, self.model.network, *self.model.agents)
        }

    def register(self, view: Callable[[int], type[Party]]) -> None:
        """Add one agent for each node to the model. `view` returns the class for a party that does not act."""
        for node in range(self.model.network.n):
            if agent := self.agent(node):
                self.model.register_agent(agent)
            else:
                view(node)(self.model, node)

    def initialise_agent(self, agent: Party) -> None:
        """Call the ``__init__`` of an agent. Each agent gets its own copies of the parameters."""
        init, node = type(agent).__init__, agent.node
        keywords, shared = own_copies(agent._part_of_accord.keywords, type(agent))
        if shared:
            self.model._uncopied |= {f"{type(agent).__name__}.{name}" for name in shared}
        if _has_node_parameter(init):
            keywords["node"] = node
        self.call(agent, lambda _: init(agent, agent.model, **keywords))
        self._check_agent(agent, node)

    def call(self, agent: mesa.Agent, method: Callable[..., Any], value: Any = None, /) -> Any:
        """Call a method of an agent in its turn, with one argument or without any."""
        self.turn = agent
        hides_model = self._shown is not self.model
        if hides_model and agent.model is self.model:
            agent.model = self._shown
        try:
            try:
                return method(agent) if value is None else method(agent, value)
            finally:
                self.turn = None
                if hides_model and agent.model is self._shown:
                    agent.model = self.model
        except (AttributeError, TypeError) as error:
            self.explain(error)
            raise

    def send_message(self, sender: Acting, nodes: Sequence[int], value: Value, topic: str, data: Any) -> None:
        """Accept a message from the agent whose turn it is. The agent has checked all but the topic."""
        assert self.effects is not None
        model = cast("ProtocolModel", sender.model)
        for message in model.build_messages(sender.node, value, topic, data):
            self.effects.append(Send(tuple(nodes), message))

    def check_names(self) -> None:
        """Warn of attributes of accord that agents have replaced."""
        for node, agent in (*self.followers.items(), *self.liars.items()):
            self._check_agent(agent, node)

    def _check_agent(self, agent: Party, node: int) -> None:
        names, own = self.names, vars(agent)
        is_traitor = self.build_initial_attributes(agent._part_of_accord, node).get("is_traitor")
        names.check(
            agent,
            node=node,
            is_traitor=is_traitor,
            model=self.model,
            step=_refuse_step,
            _stage=self,
            _acts=True,
        )
        for name in names.read:
            if name in own:
                names.check(agent, **{name: getattr(type(agent), name, None)})
        if issubclass(type(agent), Traitor):
            names.check(agent, quote=None)

    def explain(self, error: Exception) -> None:
        """Raise InputError if an error of an agent may come from the use of a name of accord."""
        self.check_names()
        if self.names.clashes:
            raise InputError(f"{self.names.clashes[-1]} ({type(error).__name__}: {error})") from error

    @property
    def cautions(self) -> tuple[Caution, ...]:
        """The cautions about this run, of which a sweep warns."""
        return (*self.names.clashes, NO_LIE) if self.lies.are_missing else tuple(self.names.clashes)

    def quote(self, speaker: int, listener: int, opinion: Any) -> Any:
        """Return what a traitor tells a listener in place of an opinion; None for silence."""
        liar = self.liars[speaker]
        own = vars(liar).get("_opinion_of_accord")
        liar._opinion_of_accord = opinion
        quote = self.call(liar, type(liar).quote, self.model.party(listener))
        vars(liar)["_opinion_of_accord"] = own
        if self.lies.are_missing:
            self._note_quote(quote, listener, opinion)
        return quote

    def _note_quote(self, quote: Any, listener: int, opinion: Any) -> None:
        """Note whether a quote is the first lie that reaches an honest party."""
        if listener not in self.liars and isinstance(quote, Number | None):
            is_silence = quote is None or quote != quote
            # only an agent can overlook a lie
            self.lies.are_missing = not (is_silence or (quote != opinion and listener not in self.followers))

    def refuse_honest_read_of_true_state(self) -> None:
        """Raise InputError if an honest agent asks for the true state of the run."""
        if self.turn is not None and not issubclass(type(self.turn), Traitor):
            raise InputError(
                f"{type(self.turn).__name__} cannot read the true opinions of others, because this would bypass the "
                f"lies",
                f"read self.{'heard' if self.effects is None else 'inbox'}",
            )

    def freeze_reporters(self) -> Reports:
        """Return the present values of the reporters as copies, for results that may later refer to this step."""
        return self._collect_reports(copies=True)

    def read_reporters(self, frozen: Reports | None = None) -> dict[str, list[Any]]:
        """Return a copy of the value of each reporter for all parties, by default at present."""
        return (frozen or self.freeze_reporters()).require_values()

    def average_reporters(self, frozen: Reports | None = None) -> dict[str, float]:
        """Return the mean of each reporter with numbers, by default at present.

        A reporter that cannot be read causes a warning and has no mean, because the other results of the run are valid.
        """
        reports = frozen or self._collect_reports(copies=False)
        for caution in reports.describe_errors():
            self.names.tell(caution)
        return reports.compute_means(self.model.traitors)

    def _collect_reports(self, *, copies: bool) -> Reports:
        names = dict.fromkeys(name for kind in self.classes for name in kind.reporters)
        memo = self.shared if copies and names else {}
        values: dict[str, list[Any]] = {}
        errors: dict[str, Exception] = {}
        for name in names:
            try:
                with interrupt_on_quit():
                    present = [_value(self.agent(node), name) for node in range(self.size)]
                values[name] = deepcopy(present, memo) if copies else present
            except Exception as error:  # a property of the user can raise anything
                values[name] = [None] * self.size
                errors[name] = error
        return Reports(values, errors)


@lru_cache(maxsize=64)
def _has_node_parameter(init: Callable[..., None]) -> bool:
    return "node" in read_signature(init).parameters


def _value(agent: Party | None, reporter: str) -> Any:
    if agent is None or reporter not in agent.reporters:
        return None
    if not hasattr(agent, reporter) and not agent.is_traitor:  # a traitor can crash before its start
        raise InputError(
            f"{type(agent).__name__} reports {reporter}, but lacks it", "set this attribute in __init__"
        )
    return getattr(agent, reporter, None)


def _refuse_step() -> NoReturn:
    raise InputError(
        "the model calls the step of all agents itself, so that they act at once", "call model.step()"
    )
