"""Habits of Mesa's users that have no effect in accord's models, such as a `step` of an agent that nobody calls.

The model notices these habits, and names the way that works. `docs/mesa.md` lists them.
"""

from functools import cached_property, partial
from inspect import isfunction
from types import CodeType
from typing import TYPE_CHECKING, Any

import mesa
from mesa import Agent

from ...agents.party.base import Party
from ...agents.traitor import Traitor
from ...core.cautions import Caution, CautionKind, issue_caution
from ...core.code_owners import is_own_definition
from ...core.errors import InputError
from ...core.parameters import Parameters, is_of_accord
from ...core.signatures import read_members
from ..scenario import Scenario
from .versions import agent_records, get_groups_of_mesa

__all__ = ["HabitChecks", "is_own", "is_unused_collector", "unwatch"]

_BEHAVIOUR_PARAMETERS = (
    "tactic", "trader", "exchange", "matching", "controller", "algorithm", "behaviour", "lock", "recovery", "rule",
    "protocol",
)  # fmt: skip
"""The parameters that define what honest parties do. If a model has several of them, the first one matters most."""


class HabitChecks(mesa.Model):
    """The part of `MesaBridge` that warns of code of the user that a run does not use."""

    _has_additions = False
    """Whether the user has added a data collector, or agents with their own `step` or `advance`."""

    if TYPE_CHECKING:  # `MesaBridge` and `AgreementModel` define these members
        clock: int
        _is_fixed: bool  # false while the model's own code runs, as in a step; true between such calls
        _looked_at: bool  # whether the parties have been created

        @property
        def scenario(self) -> Scenario: ...
        def advance(self) -> None: ...
        def parties(self) -> None: ...
        def _look(self) -> None: ...  # creates the parties
        @classmethod
        def _has_engine(cls) -> bool: ...  # whether code of accord moves the parties

    @cached_property
    def _uncalled_since(self) -> dict[tuple[type, str], int | None]:
        """The step from which a method of the user's agents has waited for its first call, by class and method name.

        The methods are `step` and `advance`. The value is None if the method is not watched: it has been called, the
        user has been warned of it, or accord itself calls it.
        """
        return {}

    def _watch_methods(self, agent: Agent) -> None:
        """Watch whether the methods `step` and `advance` that the user wrote for an agent are ever called.

        The agent gets a stand-in for each method: an instance attribute that hides the method until its first call.
        """
        for name in ("step", "advance"):
            if is_own(getattr(type(agent), name, None)):
                key = type(agent), name
                if key not in self._uncalled_since:
                    is_called_by_accord = getattr(agent, "_acts", False)
                    self._uncalled_since[key] = None if is_called_by_accord else self.clock
                if self._uncalled_since[key] is not None:
                    vars(agent)[name] = partial(_first_call, agent, name)
                    self._has_additions = True

    def _stop_watching(self, agent_class: type, name: str) -> None:
        self._uncalled_since[agent_class, name] = None
        for agent in get_groups_of_mesa(self).get(agent_class, ()):
            unwatch(agent, name)

    def _check_habits(self) -> None:
        """After a step, warn of code of the user that the run has not used."""
        model_name = type(self).__name__
        # Mesa counts the calls of `step` in `steps`, while only accord's own `step` advances `clock`.
        if self.steps == 1 and self.clock == 0:
            issue_caution(
                Caution(
                    f"{model_name}.step does not call super().step()",
                    CautionKind.IDLE_SETTING,
                    consequence="the clock stands still",
                    fix="name the method advance",
                    plain="the model's clock stood still during the run",
                )
            )
        if not self._looked_at and not is_of_accord(type(self).parties):
            self._look()  # the user's own `parties` may create agents whose methods must be watched
        for (agent_class, name), since in list(self._uncalled_since.items()):
            if since is None or not get_groups_of_mesa(self).get(agent_class):
                continue
            if not self._may_call(agent_class, name, since):
                self._stop_watching(agent_class, name)
                issue_caution(
                    Caution(
                        f"{model_name} does not call {agent_class.__name__}.{name}",
                        CautionKind.IDLE_SETTING,
                        fix=self._advice_on(agent_class, name),
                        plain="the model never called a method that its agents define",
                    )
                )
        if not self.running and is_unused_collector(self.__dict__.get("datacollector")):
            issue_caution(
                Caution(
                    "the run has ended, but your DataCollector has no data",
                    CautionKind.IDLE_SETTING,
                    fix="call datacollector.collect(model) after each step(), or in the method advance of a subclass",
                    plain="the model collected no data",
                )
            )

    def _may_call(self, agent_class: type, name: str, since: int) -> bool:
        """Return whether the model's code may call a method, although the stand-in has seen no call so far."""
        # A string counts as a mention, because Mesa calls methods by name, as in `agents.do("step")`.
        user_functions = self._names_and_strings_in_user_code
        is_mentioned = any(name in names or name in strings for names, strings in user_functions)

        # A call through the class, as in `agents.do(Walker.step)`, bypasses the stand-in.
        may_call_through_class = any(
            agent_class.__name__ in names and name in names for names, _ in user_functions
        )
        # A method has had no chance of a call if the watch began only at the current step.
        may_be_called_later = self.running or since == self.clock
        return may_call_through_class or (is_mentioned and may_be_called_later)

    @cached_property
    def _names_and_strings_in_user_code(self) -> list[tuple[tuple[str, ...], list[str]]]:
        """The names and the string constants in each method of the user's model, and in each nested function."""
        codes: list[CodeType] = []
        for owner in (self, *type(self).__mro__):
            codes += [method.__code__ for method in read_members(owner).values() if is_own(method)]

        names_and_strings = []
        # The code of a nested function is a constant of the outer one, so the list grows during the loop.
        for code in codes:
            codes += [constant for constant in code.co_consts if isinstance(constant, CodeType)]
            strings = [constant for constant in code.co_consts if isinstance(constant, str)]
            names_and_strings.append((code.co_names, strings))
        return names_and_strings

    def check_idle_call(self, name: str) -> None:
        """Check a call of `step` or `advance` of a party that has no such method of its own.

        Raises
        ------
        InputError
            If the call comes from outside the model, and no agent has this method. The call then does nothing at all.
        """
        some_agent_has_method = any(name == method for _, method in self._uncalled_since)
        if some_agent_has_method:
            return
        model_name = type(self).__name__
        reason = f"the parties of {model_name} have no {name} of their own, because the model moves them"
        if self._is_fixed:
            raise InputError(f"{reason}", "call model.step()")
        if self._has_engine():
            issue_caution(
                Caution(
                    reason,
                    CautionKind.IDLE_SETTING,
                    fix="call only super().advance()",
                    plain="a call that should have moved the parties had no effect",
                )
            )

    def _advice_on(self, agent_class: type, name: str) -> str:
        """Return how the user can give parties of this model a behaviour, in place of a method that nobody calls."""
        # `acting` lists the parameters of the scenario that accept a class of agents.
        accepts_agents = {"rule", "protocol", "mechanism"} & {*self.scenario.acting}
        if accepts_agents and name == "step" and issubclass(agent_class, Party):
            parameter = "conduct" if issubclass(agent_class, Traitor) else self.scenario.acting[0]
            return f"pass the class to the model as {parameter}={agent_class.__name__}"
        advice_to_call = f"call self.agents.shuffle_do({name!r}) in the method advance of your own model"
        if not self._has_engine():
            return advice_to_call

        for parameter in _BEHAVIOUR_PARAMETERS:
            ancestors = type(getattr(self.scenario, parameter, None)).__mro__
            if Parameters in ancestors:
                # The class directly below `Parameters` is the base of all behaviours of this kind.
                base = ancestors[ancestors.index(Parameters) - 1]
                return (
                    f"derive a class from {base.__module__.removesuffix('._base')}.{base.__name__} and pass it as "
                    f"{parameter}=Class(), or {advice_to_call}"
                )
        return advice_to_call


def is_own(method: Any) -> bool:
    """Return whether an attribute of a class is a method that the user wrote."""
    return isfunction(method) and is_own_definition(method)


def _first_call(agent: Agent, name: str, *arguments: Any, **keywords: Any) -> Any:
    """Stand in for a method of an agent: tell the model of the call, and call the method."""
    if isinstance(agent.model, HabitChecks):
        agent.model._stop_watching(type(agent), name)
    return getattr(type(agent), name)(agent, *arguments, **keywords)


def unwatch(agent: Agent, name: str) -> None:
    """Remove the stand-in for a method of an agent."""
    attribute = vars(agent).get(name)
    # A stand-in is a `partial` of `_first_call`.
    if getattr(attribute, "func", None) is _first_call:
        del vars(agent)[name]


def is_unused_collector(collector: Any) -> bool:
    """Return whether an object is a `DataCollector` with reporters that has never collected data."""
    if not isinstance(collector, mesa.DataCollector):
        return False
    has_reporters = collector.model_reporters or collector.agent_reporters or collector.agenttype_reporters
    has_data = any(collector.model_vars.values()) or any(agent_records(collector))
    return bool(has_reporters and not has_data)
