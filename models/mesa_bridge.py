"""The bridge to Mesa: the only part of accord's models that depends on Mesa's private names and on its version.

A model stores the state of all parties itself. It creates its agents and Mesa's generators only when they are used.
Some habits of Mesa's users therefore have no effect, such as a `step` of an agent. The bridge notices these habits, and
names the way that works. `docs/mesa.md` lists them.
"""

from abc import abstractmethod
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property, partial
from inspect import isfunction
from math import floor
from random import Random
from types import CodeType
from typing import TYPE_CHECKING, Any
from warnings import warn

import mesa
import numpy as np
from mesa.agent import Agent, AgentSet
from numpy.typing import NDArray

from ..agents.errors import InputError, NoEffectWarning, quoted
from ..agents.parameters import Parameters, is_of_accord
from ..agents.party import Negotiator, Party, Traitor
from .seeds import Purpose, Seed

if TYPE_CHECKING:
    from pandas import DataFrame

__all__ = ["MesaBridge", "RecordedData"]

_GENERATORS = "random", "rng", "_seed", "_rng"
"""The attributes of `mesa.Model` for random numbers."""
_HAS_EVENTS = hasattr(mesa.Model, "run_until")
"""Whether this version of Mesa runs models by events, which can happen at any time."""
_DISCARDED = np.random.default_rng(0)
"""A generator for Mesa's constructor. accord replaces everything that the constructor makes with it."""
_OF_MESA = Agent.__module__, mesa.Model.__module__
_BEHAVIOURS = "tactic trader exchange matching controller algorithm behaviour lock recovery rule protocol"
"""The parameters that define what honest parties do. If a model has several of them, the first one matters most."""


class MesaBridge(mesa.Model):  # type: ignore[misc]  # Mesa 3.3 has no types
    """The part of `AgreementModel` that makes it a Mesa model: steps, generators, agents and the data collector."""

    seed: Seed
    clock: int
    running: bool
    scenario: Any
    _created_agents: dict[Any, None]
    """The agents that `parties` created, as an ordered set."""
    has_own_code = False
    """Whether the model or a part of the scenario is code of the user."""
    _is_fixed = False
    """Whether parameters are protected from changes: always, except while the model itself works."""
    _is_building = True
    """Whether `setup` or `parties` is running."""
    _has_additions = False
    """Whether the user has added a data collector, or agents with their own `step` or `advance`."""
    _has_default_agents = False
    """Whether a model of the user got one agent for each node, because it created none."""
    _last_agent_id = 0
    """The largest id of an agent so far."""
    _looked_at = False
    """Whether the parties have been created."""
    _agents_by_node: dict[int, Any] | None = None
    """The agent of each node; None after a change of the agents."""

    def __init__(self) -> None:
        super().__init__(rng=_DISCARDED)
        for name in _GENERATORS:
            self.__dict__.pop(name, None)  # see the properties with these names
        self.__dict__["_created_agents"] = {}

    @abstractmethod
    def step_columns(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `steps`."""

    @abstractmethod
    def party_columns(self) -> dict[str, NDArray[Any]]:
        """Return the columns of the frame `parties`."""

    # Steps ----------------------------------------------------------------------------------------

    @classmethod
    def has_original_steps(cls) -> bool:
        """Return whether the steps and the parties of this class are accord's. Every fast path must check this."""
        methods = cls.step, cls.advance, cls.parties
        # a wrapper takes the name of the module from the method that it wraps
        return all(is_of_accord(each) and not hasattr(each, "__wrapped__") for each in methods)

    @property
    def can_skip_steps(self) -> bool:
        """Whether the class has its original steps, and the user has added nothing that needs each step of this run."""
        own = self.__dict__
        is_changed = self._has_additions or "advance" in own or own.get("step") != self._wrapped_step
        has_events = _HAS_EVENTS and len(self._event_list) > 1  # the next step is an event, too
        return self.has_original_steps() and not is_changed and not has_events

    def _end_at(self, clock: int) -> None:
        """End a run whose steps a fast path has skipped."""
        self.__dict__.update(clock=clock, steps=clock, running=False)
        if _HAS_EVENTS:
            self.time = float(clock)

    def _wrapped_step(self) -> None:
        """Make one step. Mesa calls this method for `step`, to count the steps before it makes them."""
        self._check_running()
        super()._wrapped_step()
        if self.has_own_code or self._has_additions:
            self._check_habits()

    def _check_running(self) -> None:
        if not self.running:
            raise InputError(f"the run ended at step {self.clock} and cannot continue; create a new model")

    def run_for(self, duration: float) -> None:
        """Run the model for some time, or until the run is over.

        Parameters
        ----------
        duration
            The time. Each step takes one unit of time. Before version 3.5, Mesa makes only whole steps.

        Raises
        ------
        InputError
            If this version of Mesa cannot make a part of a step.
        """
        self.run_until((self.time if _HAS_EVENTS else self.clock) + duration)

    def run_until(self, end_time: float) -> None:
        """Run the model until a time, or until the run is over. The run starts at time 0.

        Raises
        ------
        InputError
            If this version of Mesa cannot make a part of a step.
        """
        if _HAS_EVENTS:
            while self.running:
                # Mesa itself would go on after the end of the run
                super().run_until(min(floor(self.time) + 1.0, end_time))
                self._check_habits()
                if self.time >= end_time:
                    break
            return
        if not float(end_time).is_integer():
            raise InputError(
                f"this version of Mesa makes only whole steps, and cannot stop at time {end_time}; use a whole number"
            )
        while self.running and self.clock < end_time:
            self.step()

    # Generators -----------------------------------------------------------------------------------

    # Few models use Mesa's generators, and to create them takes a large part of a short run. These properties therefore
    # create them at their first use. Assignments, also by Mesa, replace a property.

    @cached_property
    def _model_seed(self) -> int:
        """The seed of Mesa's own generators, which differs between replicates."""
        return int(self.seed.stream(Purpose.MODEL).integers(2**31))

    @cached_property
    def random(self) -> Random:
        """Mesa's generator of the type `random.Random`."""
        return Random(self._model_seed)  # noqa: S311

    @cached_property
    def rng(self) -> np.random.Generator:
        """Mesa's generator of the type `numpy.random.Generator`."""
        return np.random.default_rng(self._model_seed)

    @cached_property
    def _seed(self) -> int:
        """The seed to which `reset_randomizer` returns."""
        return self._model_seed

    @cached_property
    def _rng(self) -> Mapping[str, Any]:
        """The state to which `reset_rng` returns."""
        return np.random.default_rng(self._model_seed).bit_generator.state

    # Agents ---------------------------------------------------------------------------------------

    def parties(self) -> None:
        """Create the parties as `mesa.Agent`s. The model calls this when its agents are first used.

        By default, each node of `network` gets a `Negotiator` or a `Traitor`. If a model of the user does not derive
        from a model of the catalogue and creates agents itself, it gets no others.
        """
        has_engine = self._has_engine()
        if has_engine or not self._last_agent_id:
            traitors = getattr(self, "traitors", ())
            if isinstance(traitors, np.ndarray):
                traitors = set(traitors.flat)  # a search in an array is slow
            for node in range(getattr(getattr(self, "network", None), "n", 0)):
                (Traitor if isinstance(traitors, Collection) and node in traitors else Negotiator)(self, node)
            self._has_default_agents = not has_engine and bool(self._last_agent_id)

    @property
    def agents(self) -> AgentSet:
        """The parties, in the order of their nodes. They are created when this property is first read."""
        self._look()
        return self._all_agents

    @property
    def agents_by_type(self) -> dict[type[Agent], AgentSet]:
        """The parties, grouped by class."""
        self._look()
        return super().agents_by_type  # type: ignore[no-any-return]

    @property
    def agent_types(self) -> list[type[Agent]]:
        """The classes of the parties."""
        self._look()
        return super().agent_types  # type: ignore[no-any-return]

    def party(self, node: int) -> Any:
        """Return the agent of a node, whatever the order of `agents` is.

        Raises
        ------
        InputError
            If the node has no agent.
        """
        found = self._agent_of_node.get(node)
        if found is None:
            raise InputError(
                f"node={quoted(node)} has no party; use the id of a node, as in model.agents.get('node')"
            )
        return found

    def parties_at(self, nodes: Iterable[int]) -> list[Any]:
        """Return the agents of some nodes, without those that a model of the user has removed."""
        parties = self._agent_of_node
        return [parties[node] for node in nodes if node in parties]

    @property
    def _agent_of_node(self) -> dict[int, Any]:
        """The agent of each node."""
        self._look()
        if self._agents_by_node is None:
            agents = [agent for agent in self._all_agents if hasattr(agent, "node")]
            self._agents_by_node = {
                agent.node: agent for agent in reversed(agents)
            }  # the first of a node wins
        return self._agents_by_node

    def _look(self) -> None:
        if self._looked_at:
            return
        self._looked_at = True
        self._all_agents.random = self.random
        earlier = dict.fromkeys(self._all_agents)
        with self._building_agents():
            self.parties()
        self._created_agents = {agent: None for agent in self._all_agents if agent not in earlier}
        taken = {agent.unique_id for agent in self._created_agents}
        for agent in earlier:
            if agent.unique_id in taken:
                self._give_id(agent)
        _ = self._agent_of_node  # before the user can change the set of agents
        self._looked_at = (
            bool(self._last_agent_id) or not self._is_building
        )  # `setup` may build its network later

    @contextmanager
    def _building_agents(self) -> Iterator[None]:
        before, self._is_building = self._is_building, True
        try:
            yield
        finally:
            self._is_building = before

    def forget_parties(self) -> None:
        """Remove the parties, because some of them have changed their class. The next use creates new agents.

        Agents that act have their own state, so they stay. So do the agents that `parties` did not create.
        """
        if self._looked_at and not any(getattr(agent, "_acts", False) for agent in self._all_agents):
            with self._building_agents():
                for agent in list(self._created_agents):
                    agent.remove()
            self._last_agent_id = self._last_agent_id if self._all_agents else 0
            self._looked_at = self._has_default_agents = False

    @classmethod
    def _has_engine(cls) -> bool:
        """Return whether the class is, or derives from, a model of accord that moves its parties itself."""
        steps = (vars(kind).get("advance") for kind in cls.__mro__ if is_of_accord(kind))
        return any(each and not hasattr(each, "__isabstractmethod__") for each in steps)

    @property
    def _has_fixed_parties(self) -> bool:
        """Whether the model would ignore a party that is added or removed now."""
        return not self._is_building and (self._has_engine() or (self._is_fixed and self._has_default_agents))

    def register_agent(self, agent: Any) -> None:
        """Add an agent. Mesa calls this method when an agent is created.

        Raises
        ------
        InputError
            If the agent is a party that the model cannot have.
        """
        # Mesa 3.3 stores every model in a dict of the class Agent, which would keep the model in memory
        getattr(Agent, "_ids", {}).pop(self, None)
        if self._has_fixed_parties:
            self._look()
            if isinstance(agent, Party):
                self._check_newcomer(agent)
        elif self._has_default_agents:  # the model creates agents itself after all
            self._has_default_agents = False
            if self._is_building and getattr(agent, "node", None) == len(self._all_agents):
                agent.node = (
                    0  # its node is the number of agents so far, to which the default agents do not count
                )
            for default in list(self._all_agents):
                default.remove()
            self._last_agent_id = 0
        super().register_agent(agent)
        self._give_id(agent)
        self.__dict__["_agents_by_node"] = None
        if not is_of_accord(type(agent)):
            self._watch_methods(agent)

    def _give_id(self, agent: Any) -> None:
        """Give an agent its id. The id of a party follows from its node."""
        node = getattr(agent, "node", None) if isinstance(agent, Party) else None
        agent.unique_id = 1 + (self._last_agent_id if node is None else node)
        self.__dict__["_last_agent_id"] = max(self._last_agent_id, agent.unique_id)

    def _check_newcomer(self, party: Party) -> None:
        node = getattr(party, "node", None)
        told = (
            f"a new {type(party).__name__} cannot join the run, because the parties of {type(self).__name__} are "
            "fixed; choose their number with the parameters of the model"
        )
        if _is_own(type(party).step):
            told += f". For its step, {self._advice_on(type(party), 'step')}"
        if node not in self._agent_of_node:
            raise InputError(told)
        warn(f"{told}. The new agent only shows the state of node {node}", NoEffectWarning, stacklevel=5)

    def deregister_agent(self, agent: Any) -> None:
        """Remove an agent. Mesa calls this method for `agent.remove()`.

        Raises
        ------
        InputError
            If the agent is a party that would go on in the run.
        """
        if (
            self.running
            and self._has_fixed_parties
            and agent in self._created_agents
            and isinstance(agent, Party)
        ):
            fails = ", or let it fail with traitors and conduct" if hasattr(self.scenario, "conduct") else ""
            raise InputError(
                f"party {agent.label} cannot leave the run, because the parties of {type(self).__name__} are fixed; "
                f"create a model without it{fails}"
            )
        super().deregister_agent(agent)
        self._agents_by_node = None
        self._created_agents.pop(agent, None)
        for name in ("step", "advance"):
            _unwatch(agent, name)

    def remove_all_agents(self) -> None:
        """Remove all agents, like `remove` of each of them."""
        self._look()
        super().remove_all_agents()

    # Methods of agents that nobody calls ----------------------------------------------------------

    @cached_property
    def _uncalled(self) -> dict[tuple[type, str], int | None]:
        """The step since which each `step` or `advance` of the user's agents waits for a call; None if it does not."""
        return {}

    def _watch_methods(self, agent: Any) -> None:
        """Put a stand-in in front of the agent's own `step` and `advance`, until their first call."""
        for name in ("step", "advance"):
            if _is_own(getattr(type(agent), name)):
                since = None if getattr(agent, "_acts", False) else self.clock
                if self._uncalled.setdefault((type(agent), name), since) is not None:
                    vars(agent)[name] = partial(_first_call, agent, name)
                    self._has_additions = True

    def _stop_watching(self, kind: type, name: str) -> None:
        self._uncalled[kind, name] = None
        for agent in self._agents_by_type.get(kind, ()):
            _unwatch(agent, name)

    def _check_habits(self) -> None:
        """After a step, warn of code of the user that the run has not used."""
        model = type(self).__name__
        if self.steps == 1 and self.clock == 0:
            _tell(
                f"{model}.step does not call super().step(), so the clock stands still; name the method advance"
            )
        if not self._looked_at and not is_of_accord(type(self).parties):
            self._look()
        for (kind, name), since in list(self._uncalled.items()):
            if since is not None and self._agents_by_type.get(kind) and not self._may_call(kind, name, since):
                self._stop_watching(kind, name)
                _tell(f"{model} does not call {kind.__name__}.{name}; {self._advice_on(kind, name)}")
        if not self.running and _is_unused(self.__dict__.get("datacollector")):
            _tell(
                "the run has ended, but your DataCollector has no data; call datacollector.collect(model) after each "
                "step(), or in the method advance of a subclass"
            )

    def _may_call(self, kind: type, name: str, since: int) -> bool:
        """Return whether the model's code may call a method, although the stand-in has seen no call so far."""
        uses = [names for names, constants in self._own_words if name in names or name in constants]
        # `agents.do(Walker.step)` passes the stand-in
        is_direct = any(kind.__name__ in names and name in names for names in uses)
        return is_direct or (bool(uses) and (self.running or since == self.clock))

    @cached_property
    def _own_words(self) -> list[tuple[tuple[str, ...], list[str]]]:
        """The names and the texts in each method that the user has given the model, and in each function inside."""
        owners = self, *type(self).__mro__
        codes = [each.__code__ for owner in owners for each in vars(owner).values() if _is_own(each)]
        for code in codes:
            codes += [each for each in code.co_consts if isinstance(each, CodeType)]
        return [(code.co_names, [each for each in code.co_consts if isinstance(each, str)]) for code in codes]

    def check_idle_call(self, name: str) -> None:
        """Check a call of `step` or `advance` of a party that has no such method of its own.

        Raises
        ------
        InputError
            If the call comes from outside the model, and no agent has this method. The call then does nothing at all.
        """
        if any(name == own for _, own in self._uncalled):
            return
        told = (
            f"the parties of {type(self).__name__} have no {name} of their own, because the model moves them"
        )
        if self._is_fixed:
            raise InputError(f"{told}; call model.step()")
        if self._has_engine():
            _tell(f"{told}; call only super().advance()")

    def _advice_on(self, kind: type, name: str) -> str:
        """Return how the user can give parties of this model a behaviour, in place of a method that nobody calls."""
        if {"rule", "protocol"} & {*self.scenario.acting} and name == "step" and issubclass(kind, Party):
            parameter = "conduct" if issubclass(kind, Traitor) else self.scenario.acting[0]
            return f"pass the class to the model as {parameter}={kind.__name__}"
        call = f"call self.agents.shuffle_do({name!r}) in the method advance of your own model"
        for parameter in _BEHAVIOURS.split() if self._has_engine() else ():
            kinds = type(getattr(self.scenario, parameter, None)).__mro__
            if Parameters in kinds:
                base = kinds[kinds.index(Parameters) - 1]
                return (
                    f"derive a class from {base.__module__}.{base.__name__} and pass it as {parameter}=Class(), "
                    f"or {call}"
                )
        return call

    # Data -----------------------------------------------------------------------------------------

    @property
    def datacollector(self) -> mesa.DataCollector:
        """The recorded steps in the form that `mesa.batch_run` reads, unless you assign your own `DataCollector`."""
        return self.__dict__.get("datacollector") or RecordedData(self)

    @datacollector.setter
    def datacollector(self, collector: mesa.DataCollector) -> None:
        self.__dict__.update(datacollector=collector, _has_additions=True)


class RecordedData(mesa.DataCollector):  # type: ignore[misc]  # Mesa 3.3 has no types
    """The data that a model has recorded, as a `mesa.DataCollector`."""

    def __init__(self, model: MesaBridge) -> None:
        columns = model.step_columns()
        super().__init__(model_reporters={name: name for name in columns})
        # batch_run expects that the first entry is the state after the first step, not the initial state
        self.model_vars = {name: list(values[1:]) for name, values in columns.items()}
        self._collection_steps = list(range(1, model.clock + 1))
        self._model = model

    def collect(self, model: MesaBridge) -> None:
        """Do nothing, because the model records each step itself."""

    def get_agent_vars_dataframe(self) -> "DataFrame":
        """Return the frame `parties`, with Mesa's index of steps and ids.

        Raises
        ------
        InputError
            If the model records no data of its parties.
        """
        from pandas import DataFrame

        frame = DataFrame(self._model.party_columns())
        if frame.empty:
            raise InputError(
                f"{type(self._model).__name__} records no data of its parties; define party_columns, or assign "
                "model.datacollector = mesa.DataCollector(agent_reporters=...)"
            )
        return frame.set_index([frame["step"].rename("Step"), (frame["party"] + 1).rename("AgentID")])


def _is_own(method: Any) -> bool:
    """Return whether an attribute of a class is a method that the user wrote."""
    return isfunction(method) and not is_of_accord(method) and method.__module__ not in _OF_MESA


def _first_call(agent: Any, name: str, *arguments: Any, **keywords: Any) -> Any:
    """Stand in for a method of an agent: tell the model of the call, and call the method."""
    agent.model._stop_watching(type(agent), name)
    return getattr(type(agent), name)(agent, *arguments, **keywords)


def _unwatch(agent: Any, name: str) -> None:
    if getattr(vars(agent).get(name), "func", None) is _first_call:
        del vars(agent)[name]


def _is_unused(collector: Any) -> bool:
    """Return whether an object is a `DataCollector` with reporters that has never collected data."""
    if not isinstance(collector, mesa.DataCollector):
        return False
    has_reporters = collector.model_reporters or collector.agent_reporters or collector.agenttype_reporters
    has_data = any(collector.model_vars.values()) or collector._agent_records or collector._agenttype_records
    return bool(has_reporters and not has_data)


def _tell(sentence: str) -> None:
    warn(sentence, NoEffectWarning, stacklevel=4)
