"""Acts: the calls in which the traitors of a `Society` could deviate. A run without any has tested no conduct."""

from collections import Counter
from collections.abc import Collection
from functools import partial
from inspect import getattr_static, isfunction
from typing import Any

import mesa

from ...agents.conducts import Conduct, conducts
from ...agents.conducts.forging import Forging
from ...agents.conducts.replaying import Replaying
from ...agents.party.parts import Agents
from ...agents.traitor import Traitor
from ...core.cautions import Caution
from ...core.parameters import get_public_name
from ..dissemination.lies import can_server_follow_conduct
from ..mesa_bridge.versions import count_steps_begun
from .cautions import get_caution_counts
from .talk import can_fall_silent, is_misreport, is_silent_in_step, quotes_lies, read_lies_in_talk

__all__ = ["Acts", "can_act", "can_affect_price_spreading", "count_acts", "count_offers", "keeps_silent"]

_NEVER_ACTED = "a conduct of the traitors never came into play, and had no effect"


class Acts:
    """Counts the calls of conducts, and of the methods of users' traitors.

    Attributes
    ----------
    occasions : set
        The methods of a conduct, such as "quote", that the model would have called if all agents were traitors.
        "spread" stands for the methods by which conducts state prices, "silence" for `silent` and `crash`, and
        "misreport" for this conduct in `hear`.
    actors : set
        The `unique_id` of each agent whose present conduct has acted.
    former_conducts : list
        The texts of the conducts that have acted, and that an agent has since lost.
    """

    def __init__(self) -> None:
        self.occasions: set[str] = set()
        self.actors: set[int] = set()
        self.former_conducts: list[str] = []
        self._calls: Counter[type] = Counter()  # by the class of the conduct or of the traitor
        self._has_talked = False
        self._offering: Conduct | None = None  # a conduct whose quotes have become offers

    def __setstate__(self, state: dict[str, Any]) -> None:
        vars(self).update({"actors": set(), "former_conducts": [], **state})  # old pickles lack these

    def note_talk(self, society: object) -> None:
        """Take note of a call of `hear` or `spread`."""
        if not self._has_talked:
            self._has_talked = True
            self._warn_of_quoted_offers(society)

    def note_offers(self, society: object, conduct: Conduct) -> None:
        """Take note of a conduct in `bargain`."""
        if self._offering is None:
            self._offering = next(filter(quotes_lies, conduct.singles), None)
            self._warn_of_quoted_offers(society)

    def _warn_of_quoted_offers(self, society: object) -> None:
        if self._has_talked and self._offering is not None and read_lies_in_talk(society) is None:
            name = get_public_name(type(self._offering))
            get_caution_counts(society).tell(
                "lies_in_talk",
                Caution(
                    f"conduct={name} also changes a traitor's offers in bargain",
                    subject="conduct",
                    value=name,
                    fix="to let it lie only in talk, set lies_in_talk = True in your Society, or False to keep these "
                    "results",
                    plain="the traitors lie in their offers as well as in what they tell their neighbours",
                ),
            )

    def count(self, agent: mesa.Agent, method: str) -> None:
        """Count a call of a method of an agent's conduct, if it has one."""
        if choice := getattr(agent, "conduct", None):
            for part in conducts.choose(choice).singles:
                if not isinstance(part, Agents) and _has_method(part, method):
                    self._calls[type(part)] += 1
                    self.actors.add(agent.unique_id)

    def watch_traitor_only_methods(self, agent: mesa.Agent, traitor: type, honest: type) -> None:
        """Count the first call of a method that the class `traitor` adds to the class `honest`.

        The user's code makes these calls. Until the first one, attributes of the agent stand in for its methods.
        """
        inherited = {*honest.__mro__, *Traitor.__mro__} - {traitor}
        added = {name for owner in traitor.__mro__ if owner not in inherited for name in vars(owner)}
        for name in sorted(added):
            if not name.startswith("__") and isfunction(getattr_static(agent, name)):
                vars(agent).setdefault(name, partial(self._make_first_call, agent, traitor, name))

    def stop_watching_methods(self, agent: mesa.Agent) -> None:
        """Remove the attributes that stand in for the methods of an agent."""
        for name, value in [*vars(agent).items()]:
            if isinstance(value, partial) and value.func == self._make_first_call:
                del vars(agent)[name]

    def _make_first_call(
        self, agent: mesa.Agent, traitor: type, method: str, /, *args: Any, **kwargs: Any
    ) -> Any:
        self._calls[traitor] += 1
        self.actors.add(agent.unique_id)
        self.stop_watching_methods(agent)
        return getattr(type(agent), method)(agent, *args, **kwargs)

    def describe_idle(self, part: Conduct, *, lies_in_talk: bool = False) -> Caution | None:
        """Return the caution about a single conduct that was never called; otherwise None."""
        kinds = part.classes if isinstance(part, Agents) else [type(part)]
        if not part.lies or any(self._calls[kind] for kind in kinds):
            return None
        if isinstance(part, Agents):
            return Caution.idle(
                "conduct",
                f"conduct={kinds[0].__name__} did not act",
                value=kinds[0].__name__,
                reason="none of its methods was called",
                fix="hear and spread call quote, and your model must call step, as in self.agents.do('step')",
                plain=_NEVER_ACTED,
            )

        name = get_public_name(type(part))
        if can_act(part, self.occasions):
            deed = "spoke" if lies_in_talk and quotes_lies(part) else "spoke or traded"
            return Caution.idle(
                "conduct",
                f"conduct={name} did not act",
                value=name,
                reason=f"no such traitor {deed}",
                fix="check that your model gives traitors a turn",
                plain=_NEVER_ACTED,
            )
        calls = _name_needed_calls(part, lies_in_talk)
        return Caution.idle(
            "conduct",
            f"conduct={name} did not act",
            value=name,
            reason=f"it needs a call of {calls}",
            fix="choose another conduct, or honest if your own code plays the traitors",
            plain=_NEVER_ACTED,
        )


def _name_needed_calls(part: Conduct, lies_in_talk: bool) -> str:
    """Return the calls in which a single conduct can act."""
    if is_misreport(part):
        return "bargain, clear, spread, or hear for a number that allows lies"
    if lies_in_talk and quotes_lies(part):
        return "spread, or of hear for an attribute that allows lies (with lies_in_talk, it trades honestly)"
    if isinstance(part, Forging):
        return "spread, or of hear for a number that allows lies"
    if part.quotes:
        return "spread, bargain, or hear for an attribute that allows lies"
    return "bargain or clear"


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
    match method:
        case "spread":
            return can_affect_price_spreading(part)
        case "silence":
            return can_fall_silent(part)
        case "misreport":
            return is_misreport(part) or isinstance(part, Forging)  # which overstates, too
    return part.defines(method)


def count_acts(agent: mesa.Agent, *methods: str) -> None:
    """Count calls of an agent's conduct, if its model is a society."""
    acts: Acts | None = getattr(agent.model, "_acts_of_accord", None)
    if acts is not None:
        acts.occasions.update(methods)
        if getattr(agent, "conduct", None):
            for method in methods:
                acts.count(agent, method)


def count_offers(agent: mesa.Agent, conduct: Conduct) -> None:
    """Count the calls that `bargain` makes of an agent's conduct, if its model is a society."""
    acts: Acts | None = getattr(agent.model, "_acts_of_accord", None)
    if acts is None:
        return
    if read_lies_in_talk(agent.model):
        count_acts(agent, "claim")
        return
    count_acts(agent, "claim", "quote")
    if conduct.lies:
        acts.note_offers(agent.model, conduct)


def keeps_silent(agent: mesa.Agent) -> bool:
    """Return whether an agent is silent or has crashed. The question counts as a call of these conducts."""
    count_acts(agent, "silence")
    choice = getattr(agent, "conduct", None)
    return bool(choice) and is_silent_in_step(conducts.choose(choice), count_steps_begun(agent.model))
