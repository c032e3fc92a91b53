"""Acts: the calls in which the traitors of a `Society` could deviate. A run without any has tested no conduct."""

from collections import Counter
from collections.abc import Collection
from functools import partial
from inspect import getattr_static, isfunction
from typing import Any

import mesa

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.replaying import Replaying
from ...agents.party.parts import Agents
from ...agents.traitor import Traitor
from ...core.parameters import get_public_name
from ..dissemination.lies import can_server_follow_conduct, list_price_changing_conducts
from .cautions import get_caution_counts

__all__ = ["Acts", "can_act", "can_affect_price_spreading", "count_acts"]


class Acts:
    """Counts the calls of conducts, and of the methods of users' traitors.

    Attributes
    ----------
    occasions : set
        The methods of a conduct, such as "quote", that the model would have called if all agents were traitors.
        "spread" stands for the methods by which conducts state prices.
    """

    def __init__(self) -> None:
        self.occasions: set[str] = set()
        self._calls: Counter[type] = Counter()  # by the class of the conduct or of the traitor
        self._last_heard: Conduct | None = None
        self._truthful_in_hear: set[str] = (
            set()
        )  # the names of heard conducts that change only the prices in `spread`

    def note_heard_conduct(self, society: mesa.Model, conduct: Conduct) -> None:
        """Take note of a speaker's conduct in `hear`, and warn if it lies only in `spread`."""
        if conduct is self._last_heard:
            return
        self._last_heard = conduct

        distortions = [*filter(can_affect_price_spreading, list_price_changing_conducts(conduct))]
        if distortions and not any(part.quotes for part in distortions):
            for part in filter(can_affect_price_spreading, conduct.singles):
                if not part.quotes:
                    self._truthful_in_hear.add(get_public_name(type(part)))
            self.warn_of_truth_in_hear(society)

    def warn_of_truth_in_hear(self, society: mesa.Model) -> None:
        """Warn if a society has called both `spread` and `hear`, and a conduct lies only in the former."""
        if "spread" not in self.occasions:
            return
        for name in sorted(self._truthful_in_hear):
            get_caution_counts(society).tell(
                f"{name} in hear",
                f"conduct={name} lies in spread, but tells the truth in hear; to lie in both, use a conduct that "
                "quotes opinions, such as stubborn, or a Traitor with a method quote",
            )

    def count(self, agent: mesa.Agent, method: str) -> None:
        """Count a call of a method of an agent's conduct, if it has one."""
        if choice := getattr(agent, "conduct", None):
            for part in conducts.choose(choice).singles:
                if not isinstance(part, Agents) and _has_method(part, method):
                    self._calls[type(part)] += 1

    def watch_traitor_only_methods(self, agent: mesa.Agent, traitor: type, honest: type) -> None:
        """Count the first call of a method that the class `traitor` adds to the class `honest`.

        The user's code makes these calls. Until the first one, attributes of the agent stand in for its methods.
        """
        inherited = {*honest.__mro__, *Traitor.__mro__} - {traitor}
        added = {name for owner in traitor.__mro__ if owner not in inherited for name in vars(owner)}
        for name in sorted(added):
            if not name.startswith("__") and isfunction(getattr_static(agent, name)):
                vars(agent).setdefault(name, partial(self._make_first_call, agent, traitor, name))

    def _make_first_call(
        self, agent: mesa.Agent, traitor: type, method: str, /, *args: Any, **kwargs: Any
    ) -> Any:
        self._calls[traitor] += 1
        for name, value in [*vars(agent).items()]:
            if isinstance(value, partial) and value.func == self._make_first_call:
                del vars(agent)[name]
        return getattr(type(agent), method)(agent, *args, **kwargs)

    def describe_idle(self, part: Conduct) -> str:
        """Return the warning for a single conduct that was never called; otherwise an empty text."""
        kinds = part.classes if isinstance(part, Agents) else [type(part)]
        if not part.lies or any(self._calls[kind] for kind in kinds):
            return ""
        if isinstance(part, Agents):
            return (
                f"conduct={kinds[0].__name__} did not act, because none of its methods was called; hear and spread "
                "call quote, and your model must call step, as in self.agents.do('step')"
            )

        start = f"conduct={get_public_name(type(part))} did not act, because"
        if can_act(part, self.occasions):
            return f"{start} no such traitor spoke or traded; check that your model gives traitors a turn"
        calls = (
            "spread, bargain, or hear for an attribute that allows lies"
            if part.quotes
            else "bargain or clear"
        )
        return (
            f"{start} it needs a call of {calls}; choose another conduct, or honest if your own code plays the "
            "traitors"
        )


def can_act(conduct: Conduct, occasions: Collection[str]) -> bool:
    """Return whether a conduct has one of some methods. A class of traitors can also act in any other method."""
    return any(
        isinstance(part, Agents) or any(map(partial(_has_method, part), occasions))
        for part in conduct.singles
    )


def can_affect_price_spreading(single: Conduct) -> bool:
    """Return whether a single conduct acts in `spread`, which has no other deal to replay."""
    return single.lies and can_server_follow_conduct(type(single)) and not isinstance(single, Replaying)


def _has_method(part: Conduct, method: str) -> bool:
    return can_affect_price_spreading(part) if method == "spread" else part.defines(method)


def count_acts(agent: mesa.Agent, *methods: str) -> None:
    """Count calls of an agent's conduct, if its model is a society."""
    acts: Acts | None = getattr(agent.model, "_acts_of_accord", None)
    if acts is not None:
        acts.occasions.update(methods)
        if getattr(agent, "conduct", None):
            for method in methods:
                acts.count(agent, method)
